// What reassigning alerts would do, and what it has done.
import { type Alert, isResolvedAt } from '../alerts/alert.ts';
import { CodedError } from '../base/errors.ts';
import { forEachInSteps, type Steps } from '../base/time-slices.ts';
import { toTimestamp } from '../base/time/time-format.ts';
import type {
  OthersAlerts,
  Reassigned,
  ReassignmentObstacle,
  ReassignmentTarget,
} from '../contract/reassignments.ts';
import type { GroupReader } from '../on-call/readers/group-reader.ts';
import type { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import type { ReassignedAlert } from '../on-call/escalation/escalation-requests.ts';
import type { EscalationView } from '../on-call/escalation/escalation-view.ts';
import type { HeldByOthers, Responder } from '../on-call/escalation/holders.ts';
import { parseTarget, targetId } from '../on-call/escalation/targets.ts';
import type { Route } from '../routing/tree/route.ts';
import { MutedRoutes, mutesOf } from './alert-states.ts';

export interface ReassignmentPlan {
  readonly to: ReassignmentTarget;
  /** Empty if there is an obstacle. */
  readonly alerts: readonly ReassignedAlert[];
  /** The steps that are paged immediately. */
  readonly routes: readonly Route[];
  readonly obstacle: ReassignmentObstacle | undefined;
  /** The other teams and people whose escalation it stops. */
  readonly takenFrom: readonly string[];
}

interface ReassignmentRequest {
  /** A name, which may have the prefix `team:` or `person:`. Without one, a team takes precedence. */
  readonly to: string;
  /** Undefined if the requester is unknown. */
  readonly by: string | undefined;
  /** Defaults to the user `by`. */
  readonly responder?: Responder;
}

interface Candidate extends ReassignedAlert {
  readonly steps: readonly Route[];
  /** False if the target already holds the alert, and only its acknowledgement ends. */
  readonly isMoved: boolean;
}

interface PlanSource {
  readonly groups: GroupReader;
  readonly acknowledgements: Pick<Acknowledgements, 'of'>;
  readonly nowMs: number;
}

/** @throws CodedError `not_found` */
export function* planReassignment(
  selected: readonly Alert[],
  { to: name, by, responder = { kind: 'user', name: by } }: ReassignmentRequest,
  { groups, acknowledgements, nowMs }: PlanSource,
): Steps<ReassignmentPlan> {
  const { escalation } = groups;
  const named = escalation?.targets
    .list()
    .find((each) => [each.name, targetId(each)].includes(name));
  if (escalation === undefined || named === undefined)
    throw new CodedError(
      'not_found',
      `unknown target ${JSON.stringify(name)}: expected a person in escalation steps, or the schedule of a team that a route uses`,
    );
  const to = ownTeamFor(named, selected, by, escalation) ?? named;
  const firstStepsOf = escalation.firstStepsOf(targetId(to));
  const mutedRoutes = new MutedRoutes(groups.routes, nowMs);
  const candidates: Candidate[] = [];
  const obstacles = new Set<ReassignmentObstacle>();
  // A step without a recipient falls back to the team's own integrations, which wake nobody.
  const pagesSomebody = (route: Route): boolean =>
    groups.integrationsOf(route).some(({ person, stepId }) => (person ?? stepId) !== undefined);
  yield* forEachInSteps(selected, (alert) => {
    const steps = isResolvedAt(alert, nowMs) ? [] : firstStepsOf(alert);
    const [first] = steps;
    if (first === undefined) return;
    if (mutesOf(alert.labels, groups.routes, mutedRoutes, nowMs).length > 0) return;
    const isHome = first.origin === undefined;
    if (isHome && mutedRoutes.of(first) !== undefined) return;
    const isMoved = escalation.isElsewhere(first, alert);
    // A user who takes an alert back is paged for it. Otherwise, reassigning asks somebody else for help.
    const mayPageRequester = isMoved && escalation.holders.targetOf(alert) !== undefined;
    const paged = steps.filter((route) => mayPageRequester || !escalation.notifies(route, by));
    if (!isMoved && acknowledgements.of(alert, nowMs) === undefined) obstacles.add('current');
    else if (!paged.some(pagesSomebody)) obstacles.add('nobody');
    else candidates.push({ alert, isHome, steps, isMoved });
  });
  const held = groups.heldByOthers(selected, responder);
  const { own = [], others = [] } = Object.groupBy(candidates, ({ alert }) =>
    held.has(alert) ? 'others' : 'own',
  );
  // If none of the user's own alerts would move, they can only have meant the others.
  const chosen = others.length === 0 || own.some(({ isMoved }) => isMoved) ? own : others;
  const [obstacle = 'muted'] = obstacles;
  return {
    to,
    alerts: chosen.map(({ alert, isHome }) => ({ alert, isHome })),
    routes: [...new Set(chosen.flatMap(({ steps }) => steps))],
    obstacle: chosen.length > 0 ? undefined : obstacle,
    takenFrom: [
      ...new Set(chosen.flatMap(({ alert, isMoved }) => (isMoved ? (held.get(alert) ?? []) : []))),
    ],
  };
}

/** A user on call who names themselves takes their team's alerts back, so that their backup follows as usual. */
function ownTeamFor(
  { kind, name }: ReassignmentTarget,
  alerts: readonly Alert[],
  by: string | undefined,
  escalation: EscalationView,
): ReassignmentTarget | undefined {
  const { holders, targets } = escalation;
  const away = alerts.find((alert) => holders.targetOf(alert) !== undefined);
  const origin = kind === 'person' ? away && holders.originOf(away) : undefined;
  if (origin === undefined || ![name, by].every((each) => escalation.notifies(origin, each)))
    return undefined;
  const team = { kind: 'team', name: targets.nameOf(origin.options.receiver) } as const;
  return targets.receiverOf(targetId(team)) === origin.options.receiver ? team : undefined;
}

/** Describes the latest reassignment of any of the alerts. One that still applies takes precedence over a return. */
export function reassignedView(
  alerts: Iterable<Alert>,
  escalation: EscalationView | undefined,
): { readonly reassigned?: Reassigned } {
  if (escalation?.holders.hasReassignments !== true) return {};
  const { holders, targets } = escalation;
  const all = [...alerts];
  const away = all.filter((alert) => holders.targetOf(alert) !== undefined);
  const last = escalation.lastReassignmentOf(away.length > 0 ? away : all);
  if (last === undefined) return {};
  const { target, by, note, changedAtMs, hasReturned, isHome } = last;
  const alike = all.filter((alert) => {
    const record = escalation.lastReassignmentOf([alert]);
    return record?.target === target && record.hasReturned === hasReturned;
  });
  const isUnanswered = hasReturned && !isHome;
  const byUser = isHome ? 'givenBack' : 'reassigned';
  return {
    reassigned: {
      kind: isUnanswered ? 'returned' : byUser,
      to: parseTarget(target),
      holder: (alike[0] && holders.nameOf(alike[0])) ?? '',
      ...(alike.length < all.length && { alerts: alike.length }),
      by,
      ...(note !== '' && !isUnanswered && { note }),
      at: toTimestamp(changedAtMs),
      ...(isUnanswered && { hasReturned: true }),
      people: targets.peopleOf(target),
    },
  };
}

export function othersView(held: HeldByOthers): readonly OthersAlerts[] {
  return Array.from(
    Map.groupBy(held, ([, holder]) => holder),
    ([holder, all]) => ({ holder, alerts: all.map(([{ labels }]) => labels.fingerprint) }),
  );
}

export function holderNames(held: HeldByOthers): readonly string[] {
  return [...new Set(held.values())];
}

/** Returns a test of whether an alert's last reassignment can page the person, who may then respond outside their scope. */
export function assigneeTest(
  person: string | undefined,
  escalation: EscalationView | undefined,
): (alert: Alert) => boolean {
  if (person === undefined || escalation === undefined) return () => false;
  const known = new Map<string, boolean>();
  return (alert) => {
    const target = escalation.lastReassignmentOf([alert])?.target;
    if (target === undefined) return false;
    const isAssignee = known.get(target) ?? escalation.targets.peopleOf(target).includes(person);
    known.set(target, isAssignee);
    return isAssignee;
  };
}
