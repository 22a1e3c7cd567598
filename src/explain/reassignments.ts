// What reassigning alerts would do, and what it has done.
import { type Alert, isResolvedAt } from '../alerts/alert.ts';
import { CodedError } from '../base/errors.ts';
import { forEachInSteps, type Steps } from '../base/time-slices.ts';
import { toTimestamp } from '../base/time/time-format.ts';
import type {
  Reassigned,
  ReassignmentObstacle,
  ReassignmentTarget,
} from '../contract/reassignments.ts';
import type { GroupReader } from '../generation/group-reader.ts';
import type { Acknowledgements } from '../on-call/acknowledgements/acknowledgements.ts';
import type { ReassignedAlert } from '../on-call/escalation/escalation-requests.ts';
import type { EscalationView } from '../on-call/escalation/escalation-view.ts';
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
}

interface ReassignmentRequest {
  /** A name, which may have the prefix `team:` or `person:`. Without one, a team takes precedence. */
  readonly to: string;
  /** Undefined if the requester is unknown. */
  readonly by: string | undefined;
}

interface PlanSource {
  readonly groups: GroupReader;
  readonly acknowledgements: Pick<Acknowledgements, 'of'>;
  readonly nowMs: number;
}

/** @throws CodedError `not_found` */
export function* planReassignment(
  selected: readonly Alert[],
  { to: name, by }: ReassignmentRequest,
  { groups, acknowledgements, nowMs }: PlanSource,
): Steps<ReassignmentPlan> {
  const { escalation } = groups;
  const to = escalation?.targets.list().find((each) => [each.name, targetId(each)].includes(name));
  if (escalation === undefined || to === undefined)
    throw new CodedError(
      'not_found',
      `unknown target ${JSON.stringify(name)}: expected a person in escalation steps, or the schedule of a team that a route uses`,
    );
  const firstStepsOf = escalation.firstStepsOf(targetId(to));
  const mutedRoutes = new MutedRoutes(groups.routes, nowMs);
  const alerts: ReassignedAlert[] = [];
  const routes = new Set<Route>();
  const obstacles = new Set<ReassignmentObstacle>();
  // A step without a recipient falls back to the team's own integrations, which wake nobody.
  const pagesSomebodyElse = (route: Route): boolean =>
    !escalation.notifies(route, by) &&
    groups.integrationsOf(route).some(({ person, stepId }) => (person ?? stepId) !== undefined);
  yield* forEachInSteps(selected, (alert) => {
    const steps = isResolvedAt(alert, nowMs) ? [] : firstStepsOf(alert);
    const [first] = steps;
    if (first === undefined) return;
    if (mutesOf(alert.labels, groups.routes, mutedRoutes, nowMs).length > 0) return;
    const isHome = first.origin === undefined;
    if (isHome && mutedRoutes.of(first) !== undefined) return;
    if (!escalation.isElsewhere(first, alert) && acknowledgements.of(alert, nowMs) === undefined)
      obstacles.add('current');
    else if (!steps.some(pagesSomebodyElse)) obstacles.add('nobody');
    else {
      alerts.push({ alert, isHome });
      for (const route of steps) routes.add(route);
    }
  });
  const [obstacle = 'muted'] = obstacles;
  return { to, alerts, routes: [...routes], obstacle: alerts.length > 0 ? undefined : obstacle };
}

/** Describes the latest reassignment of any of the alerts. */
export function reassignedView(
  alerts: Iterable<Alert>,
  escalation: EscalationView | undefined,
): { readonly reassigned?: Reassigned } {
  const last = escalation?.lastReassignmentOf(alerts);
  if (escalation === undefined || last === undefined) return {};
  const { target, by, note, changedAtMs, hasReturned, isHome } = last;
  return {
    reassigned: {
      to: parseTarget(target),
      by,
      ...(note !== '' && { note }),
      at: toTimestamp(changedAtMs),
      ...(hasReturned && !isHome && { hasReturned }),
      people: escalation.targets.peopleOf(target),
    },
  };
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
