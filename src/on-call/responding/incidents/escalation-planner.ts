import { Injectable } from '@nestjs/common';
import { type Alert, firingSinceOf, isResolvedAt } from '../../../alerts/alert.ts';
import { Clock } from '../../../base/clock.ts';
import { sortedInSteps } from '../../../base/sort-in-steps.ts';
import { forEachInSteps, type Steps } from '../../../base/time-slices.ts';
import {
  type EscalationPreview,
  MAX_ESCALATED_ALERTS,
} from '../../../contract/incident-actions.ts';
import { MutedRoutes, mutesOf } from '../../../explain/alert-states.ts';
import {
  planReassignment,
  reassignedView,
  type ReassignmentPlan,
} from '../../../explain/reassignments.ts';
import { ActiveGroups } from '../../../on-call/readers/active-groups.ts';
import type { GroupReader } from '../../../on-call/readers/group-reader.ts';
import { compareFingerprints, type LabelSet } from '../../../labels/label-set.ts';
import {
  type Acknowledgement,
  isInEffect,
} from '../../../on-call/acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../../on-call/acknowledgements/acknowledgements.ts';
import { AcknowledgementsService } from '../../../on-call/acknowledgements/acknowledgements.service.ts';
import {
  type AlertStep,
  EscalationRequests,
} from '../../../on-call/escalation/escalation-requests.ts';
import type { Responder } from '../../../on-call/escalation/holders.ts';
import type { AggregationGroup } from '../../../routing/dispatch/aggregation-group.ts';
import type { Route } from '../../../routing/tree/route.ts';
import { digestOf, recipientsOf } from './previews.ts';

interface Plan {
  readonly steps: readonly AlertStep[];
  /** With one, `steps` are only those of the other alerts whose acknowledgement would end. */
  readonly reassignment: ReassignmentPlan | undefined;
  /** The selected alerts that escalate, and all others whose acknowledgement would end. */
  readonly affected: readonly Alert[];
  /** The digests of the previews that list everyone whom the plan pages: its own, and one that also lists the requester's restart. */
  readonly digests: readonly string[];
  readonly preview: EscalationPreview;
}

export interface PlanRequest {
  /** Undefined if the requester is unknown. */
  readonly by?: string | undefined;
  /** Set to reassign the alerts. */
  readonly to?: string | undefined;
  /** Defaults to the user `by`. */
  readonly responder?: Responder | undefined;
}

/** A firing, unmuted alert on one of its routes. */
interface RoutedAlert {
  readonly alert: Alert;
  readonly group: AggregationGroup;
}

interface RouteEffect extends RoutedAlert {
  /** The steps that the request makes due. */
  readonly next: readonly Route[];
}

/** Computes the effect of "Escalate now", for both the preview and the confirmation. */
@Injectable()
export class EscalationPlanner {
  constructor(
    private readonly requests: EscalationRequests,
    private readonly coverage: AcknowledgementsService,
    private readonly acknowledgements: Acknowledgements,
    private readonly groups: ActiveGroups,
    private readonly clock: Clock,
  ) {}

  /** The routes of the steps that any of the alerts can reach. */
  escalationRoutes(alerts: readonly Alert[]): readonly Route[] {
    const { all, tree } = this.groups.current.routes;
    const matched = new Set(alerts.flatMap(({ labels }) => tree.match(labels)));
    return all.filter(({ origin }) => origin !== undefined && matched.has(origin));
  }

  /** @throws CodedError `not_found` */
  *plan(selected: readonly Alert[], request: PlanRequest): Steps<Plan> {
    const { by, to, responder = { kind: 'user', name: by } } = request;
    const nowMs = this.clock.now();
    const groups = this.groups.current;
    const source = { groups, acknowledgements: this.acknowledgements, nowMs };
    const reassignment =
      to === undefined
        ? undefined
        : yield* planReassignment(selected, { to, by, responder }, source);
    const routed = yield* this.#routed(selected);
    const held = groups.heldByOthers(selected, responder);
    const mine = routed.filter(({ alert }) => !held.has(alert));
    const meant = mine.length > 0 ? mine : routed;
    const own: RouteEffect[] = [];
    yield* forEachInSteps(reassignment ? [] : meant, (each) => own.push(this.#escalated(each, by)));
    const alerts = reassignment?.alerts.map(({ alert }) => alert) ?? escalatedAlerts(own);
    const labelSets = new Set(alerts.map(({ labels }) => labels));
    const all = [...new Set(alerts.flatMap((alert) => this.requests.acknowledgementsOf(alert)))];
    const active = all.filter((each) => isInEffect(each, nowMs));
    const covered = active.length === 0 ? undefined : this.coverage.coveredAlerts();
    yield;
    const othersOf = (id: string): readonly Alert[] =>
      covered?.get(id)?.filter(({ labels }) => !labelSets.has(labels)) ?? [];
    const others = [...new Set(active.flatMap(({ id }) => othersOf(id)))];
    const uncovered = uncoveredWithout(active, covered ?? new Map());
    const isRestarted = ({ labels }: Alert): boolean => uncovered.has(labels);
    const redirected = yield* this.#redirect(others.filter(isRestarted), by);
    const effects = [...own.filter(({ alert }) => labelSets.has(alert.labels)), ...redirected];
    const steps = effects.flatMap(({ alert, next }) => next.map((route) => ({ alert, route })));
    const due = new Set(reassignment?.routes ?? steps.map(({ route }) => route));
    // The recipients of a reassignment are only the target's.
    const pagedBesides = reassignment ? steps.map(({ route }) => route) : [];
    const restarted = new Set<Route>();
    const withRequester = new Set<Route>();
    yield* forEachInSteps(effects, (each) => {
      if (!isRestarted(each.alert)) return;
      for (const route of this.#restartedSteps(each, by)) restarted.add(route);
      for (const route of this.#restartedSteps(each, undefined)) withRequester.add(route);
    });
    const skipped = [...withRequester].filter((route) => !restarted.has(route));
    const requested = this.escalationRoutes(alerts).filter((route) =>
      alerts.some((alert) => this.requests.isDue({ alert, route })),
    );
    const recipientsAt = (routes: Iterable<Route>): EscalationPreview['recipients'] =>
      recipientsOf([...new Set(routes)], groups, nowMs);
    const recipients = recipientsAt(due);
    // Ended acknowledgements distinguish a restarted escalation from its previous run.
    const facts = [
      ...steps.map(({ alert, route }) => [alert.labels.fingerprint, route.options.receiver]),
      ...all.map((each) => [each.id, each.by]),
      ...recipients,
      ...(reassignment ? alerts.map((alert) => reassignmentFact(alert, reassignment, groups)) : []),
    ];
    const digest = digestOf([...facts, ...recipientsAt(skipped)]);
    const preview = {
      id: `${Math.ceil(Math.max(nowMs, ...alerts.map(firingSinceOf)))}-${digest}`,
      alerts: alerts.map(({ labels }) => labels.fingerprint),
      recipients,
      restarted: recipientsAt([...pagedBesides, ...restarted].filter((route) => !due.has(route))),
      otherAlerts: escalatedAlerts(redirected).length,
      requested: recipientsAt(requested),
      acknowledgements: active.map((each) => ({
        id: each.id,
        by: each.by,
        otherAlerts: othersOf(each.id).length,
      })),
      ...(reassignment && reassignmentFields(reassignment)),
      ...(routed.some(({ group }) => groups.escalation?.canReassign(group.route)) && {
        canReassign: true as const,
      }),
      ...reassignedView(selected, groups.escalation),
    };
    return {
      steps,
      reassignment,
      affected: [...alerts, ...others],
      digests: [digest, digestOf(facts)],
      preview,
    };
  }

  *#routed(alerts: readonly Alert[]): Steps<readonly RoutedAlert[]> {
    const groups = this.groups.current;
    const nowMs = this.clock.now();
    const mutedRoutes = new MutedRoutes(groups.routes, nowMs);
    const routed: RoutedAlert[] = [];
    yield* forEachInSteps(alerts, (alert) => {
      if (isResolvedAt(alert, nowMs)) return;
      if (mutesOf(alert.labels, groups.routes, mutedRoutes, nowMs).length > 0) return;
      for (const { group } of groups.of(alert.labels))
        if (
          !group.route.isEscalation &&
          !mutedRoutes.of(group.route) &&
          groups.escalation?.isElsewhere(group.route, alert) !== true
        )
          routed.push({ alert, group });
    });
    return routed;
  }

  #escalated({ alert, group }: RoutedAlert, by: string | undefined): RouteEffect {
    return {
      alert,
      group,
      next: this.groups.current.escalation?.nextSteps(group, alert, by) ?? [],
    };
  }

  /** Escalates the alerts whose restart would page the requester. Sorted, so that replicas apply the limit alike. */
  *#redirect(alerts: readonly Alert[], by: string | undefined): Steps<readonly RouteEffect[]> {
    const { escalation } = this.groups.current;
    const sorted = yield* sortedInSteps(alerts, (a, b) => compareFingerprints(a.labels, b.labels));
    const redirected = new Set<Alert>();
    const effectOf = (each: RoutedAlert): RouteEffect => {
      const restart = { ...each, next: [] };
      if (redirected.size >= MAX_ESCALATED_ALERTS && !redirected.has(each.alert)) return restart;
      if (!this.#restartedSteps(restart, by).some((route) => escalation?.notifies(route, by)))
        return restart;
      redirected.add(each.alert);
      return this.#escalated(each, by);
    };
    const effects: RouteEffect[] = [];
    yield* forEachInSteps(yield* this.#routed(sorted), (each) => effects.push(effectOf(each)));
    return effects;
  }

  /** The steps that are notified as soon as the alert's acknowledgement ends. */
  #restartedSteps({ alert, group, next }: RouteEffect, by: string | undefined): readonly Route[] {
    const groups = this.groups.current;
    const { escalation } = groups;
    if (escalation === undefined || !groups.restartsPaging(group.route)) return [];
    const first = escalation.sentWith(group.route, alert);
    return next.length === 0 ? first : first.filter((route) => !escalation.notifies(route, by));
  }
}

function reassignmentFields({
  to,
  obstacle,
  alerts,
  takenFrom,
}: ReassignmentPlan): Partial<EscalationPreview> {
  return {
    to,
    ...(obstacle && { obstacle }),
    ...(!obstacle && alerts.every(({ isHome }) => isHome) && { isGivenBack: true }),
    ...(takenFrom.length > 0 && { takenFrom }),
  };
}

/** Includes the previous reassignment, so that a preview is outdated once a colleague has acted. */
function reassignmentFact(alert: Alert, { to }: ReassignmentPlan, groups: GroupReader): unknown {
  const { atMs, hasReturned } = groups.escalation?.lastReassignmentOf([alert]) ?? {};
  return [alert.labels.fingerprint, to, atMs, hasReturned];
}

function escalatedAlerts(effects: readonly RouteEffect[]): readonly Alert[] {
  return [...new Set(effects.flatMap(({ alert, next }) => (next.length > 0 ? alert : [])))];
}

/** The alerts that only the `ending` acknowledgements cover. */
function uncoveredWithout(
  ending: readonly Acknowledgement[],
  covered: ReadonlyMap<string, readonly Alert[]>,
): ReadonlySet<LabelSet> {
  const ids = new Set(ending.map(({ id }) => id));
  const uncovered = new Set<LabelSet>();
  for (const id of ids) for (const { labels } of covered.get(id) ?? []) uncovered.add(labels);
  for (const [id, alerts] of covered)
    if (!ids.has(id)) for (const { labels } of alerts) uncovered.delete(labels);
  return uncovered;
}
