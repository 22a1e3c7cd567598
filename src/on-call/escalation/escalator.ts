import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { firingOf, isLaterFiring } from '../../alerts/firing/firing.ts';
import type { Clock } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { Flush } from '../../notify/flush.ts';
import type { EscalationRules, EscalationStep } from '../../notify/escalation-rule.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import {
  joinerFor,
  type MemberGroup,
  type GroupMembership,
  heldAlert,
} from '../../routing/dispatch/membership.ts';
import { isDue } from './deadlines.ts';
import { acknowledgedClock, mutedClock } from './escalation-clock.ts';
import { withEscalationLabels } from './escalation-labels.ts';
import {
  type EscalationState,
  type EscalationClocks,
  type GroupOperations,
  initialEscalationState,
} from './escalation-state.ts';
import type { EscalationDeps } from './deps.ts';
import { EscalationGroups } from './escalation-groups.ts';
import type { AlertStep } from './escalation-requests.ts';
import type { EscalationTarget, EscalationRoutes } from './escalation-routes.ts';
import { EscalationTimers } from './escalation-timers.ts';
import { RequestedSteps } from './requested-steps.ts';
import { Restarts } from './restarts.ts';
import { type EscalationView, type UpcomingEscalation, upcomingOf } from './upcoming.ts';

/**
 * Escalates alerts that are not acknowledged or not delivered in time. When a rule is due, the
 * alert joins the next receiver's escalation group and stays there until it resolves.
 */
export class Escalator<G extends EscalationState & MemberGroup<G>> implements EscalationView {
  readonly escalationGroups: EscalationGroups<G>;
  readonly timers: EscalationTimers<G>;
  readonly #restarts: Restarts;
  readonly #requested: RequestedSteps;
  readonly #routes: EscalationRoutes;
  readonly #clock: Clock;
  readonly #deps: EscalationDeps;
  readonly #dispatcher: GroupOperations<G>;
  /** The step that most recently added alerts to each escalation group. */
  readonly #reasons = new WeakMap<AggregationGroup, EscalationStep>();

  constructor(
    routes: EscalationRoutes,
    clock: Clock,
    deps: EscalationDeps,
    groups: GroupOperations<G>,
  ) {
    this.escalationGroups = new EscalationGroups(
      routes,
      (...from) => deps.notifiedFiring(...from),
      groups,
    );
    this.#restarts = new Restarts(deps, clock);
    this.timers = new EscalationTimers(routes, clock, deps, groups);
    this.#requested = new RequestedSteps(routes, deps.requests, (step, key) =>
      this.#hasReached(step, key),
    );
    this.#routes = routes;
    this.#clock = clock;
    this.#deps = deps;
    this.#dispatcher = groups;
  }

  get rules(): EscalationRules {
    return this.#routes.rules;
  }

  /** Brings escalation groups up to date before a flush reads its alerts. */
  beforeFlush(running: G, nowMs: number): void {
    this.escalationGroups.syncFromLog(running, nowMs);
    this.escalationGroups.dropAcknowledged(
      running,
      (alert) => this.#deps.acknowledged(alert, nowMs) || this.#restarts.awaitsTurn(running, alert),
    );
    // If the group is now empty, no flush follows that would end these clocks.
    if (running.group.destroyed && running.clocks.size > 0)
      this.timers.setClocks(running, new Map());
  }

  turnOf({ route, labels }: AggregationGroup): Pick<Flush, 'awaitsTurn'> {
    const state = route.isEscalation ? this.#dispatcher.groupAt(route, labels) : undefined;
    return state ? { awaitsTurn: (alert) => this.#restarts.awaitsTurn(state, alert) } : {};
  }

  /** Evaluates the group if a step was requested for one of its alerts. */
  checkRequests(source: G): void {
    if (this.#requested.pending(source.group).length === 0) return;
    this.#clock.after(0, () => this.timers.evaluate(source, this.#clock.monotonic()));
  }

  /** Called when a flush begins. */
  onFlush(source: G, flush: Flush): void {
    if (this.#routes.targetsOf(source.group.route).length === 0) return;
    this.timers.onFlush(source, flush);
    this.checkRequests(source);
  }

  /** Re-arms a group. */
  resume(source: G, after: 'restart' | 'reload'): void {
    this.timers.setClocks(source, this.timers.deadlines.resumedClocks(source, after));
    this.checkRequests(source);
  }

  /**
   * The groups that an updated alert stays in. The escalation of a new firing starts over.
   */
  membershipAfterUpdate(alert: Alert, membership: GroupMembership<G>): GroupMembership<G> {
    const { labels, updatedAtMs } = alert;
    if (isResolvedAt(alert, updatedAtMs)) return membership;
    const previous = firingOf(heldAlert(labels, membership) ?? alert);
    if (!isLaterFiring(firingOf(alert), previous)) {
      for (const each of membership.groups) this.timers.rearmIfMissed(each, alert);
      return membership;
    }
    for (const each of membership.groups) this.timers.onNewFiring(each, labels, previous);
    return this.escalationGroups.leaveOnNewFiring(labels, membership);
  }

  /** Adds to a re-routed alert's membership the previous groups that still hold it. */
  keepPreviousGroups(
    alert: Alert,
    membership: GroupMembership<G> | undefined,
    entered: GroupMembership<G>,
  ): GroupMembership<G> {
    return (membership?.groups ?? [])
      .filter(({ group }) => group.has(alert.labels) && group.insert(alert))
      .reduce((all, each) => joinerFor(each)(all), entered);
  }

  /**
   * Handles the timer: escalates the due alerts that still fire, unless the rule's condition is
   * met.
   */
  escalate(source: G, dueMs: number): void {
    const nowMs = Math.max(this.#clock.monotonic(), dueMs);
    source.evaluatedAtMs = nowMs;
    const targets = this.timers.deadlines.targetsOf(source.group.route);
    const flush = this.#dispatcher.flushNow(source.group);
    const clocks = this.timers.syncedClocks(source);
    const alerts = flush.alerts.filter(({ alert: { labels }, status }) => {
      const clock = clocks.get(labels);
      return status === 'firing' && targets.some((each) => isDue(labels, clock, each, nowMs));
    });
    const eligible = this.#actionable({ ...flush, alerts }, clocks, nowMs);
    for (const each of targets) {
      const due = eligible.filter(({ labels }) => isDue(labels, clocks.get(labels), each, nowMs));
      this.#startNextClocks(source.group, each, due);
      const escalated = this.#needingEscalation(source.group, each, due);
      if (escalated.length === 0) continue;
      const reason = { from: source.group.route.options.receiver, rule: each.rule };
      this.#enter(source.group, { route: each.route, reason }, escalated, (entered, joined) =>
        this.timers.deadlines.backdateInsertedStep(entered, each, joined, clocks),
      );
    }
    this.timers.setClocks(source, clocks);
    this.#escalateRequested(source.group, flush);
  }

  #escalateRequested(source: AggregationGroup, flush: Flush): void {
    const pending = this.#requested.pending(source);
    if (pending.length === 0) return;
    const firing = this.#deps.unmuted(flush).filter(({ status }) => status === 'firing');
    const eligible = new Set(firing.map(({ alert }) => alert.labels));
    for (const [route, steps] of Map.groupBy(pending, (step) => step.route)) {
      const alerts = steps.map(({ alert }) => alert).filter(({ labels }) => eligible.has(labels));
      const reason = this.#requested.reasonOf(route, alerts);
      if (reason !== undefined) this.#enter(source, { route, reason }, alerts);
    }
  }

  #enter(
    source: AggregationGroup,
    { route, reason }: { readonly route: Route; readonly reason: EscalationStep },
    alerts: readonly Alert[],
    onJoin?: (entered: G, joined: readonly Alert[]) => void,
  ): void {
    this.#deps.escalated(reason.rule.unless);
    const byHolder = Map.groupBy(alerts, ({ labels }) =>
      this.escalationGroups.holderOf(labels, source.key, route),
    );
    for (const [holder, escalated] of byHolder) {
      const entered = holder ?? this.escalationGroups.enter(source.labels, route, escalated);
      for (const alert of escalated) this.#restarts.beginTurn(entered, alert);
      this.#reasons.set(entered.group, reason);
      if (holder === undefined) onJoin?.(entered, escalated);
      this.#dispatcher.flushSoon(entered);
    }
  }

  /** The target may still hold an alert from an earlier firing. A flush starts its clock for the next step. */
  #startNextClocks(
    { labels }: AggregationGroup,
    { route }: EscalationTarget,
    due: readonly Alert[],
  ): void {
    const target = this.#dispatcher.groupAt(route, labels);
    if (target === undefined || this.#routes.targetsOf(route).length === 0) return;
    if (due.some((each) => target.group.has(each.labels) && !target.clocks.has(each.labels)))
      this.#dispatcher.flushSoon(target);
  }

  /** Returns the alerts that are neither acknowledged nor muted, and stops the other clocks. */
  #actionable(flush: Flush, clocks: EscalationClocks, nowMs: number): readonly Alert[] {
    const unmuted = new Set(this.#deps.unmuted(flush));
    const eligible: Alert[] = [];
    for (const flushed of flush.alerts) {
      const { alert } = flushed;
      const clock = this.#restarts.currentClock(alert, clocks.get(alert.labels));
      if (clock?.kind === 'acknowledged' || this.#deps.acknowledged(alert, flush.nowMs))
        clocks.set(alert.labels, acknowledgedClock(clock));
      else if (unmuted.has(flushed)) eligible.push(alert);
      else if (clock !== undefined) clocks.set(alert.labels, mutedClock(clock, nowMs));
    }
    return eligible;
  }

  /** Omits alerts that have already reached the target or, for `unless: delivered`, that were delivered. */
  #needingEscalation(
    group: AggregationGroup,
    { rule, route }: EscalationTarget,
    due: readonly Alert[],
  ): Alert[] {
    const remaining = due.filter((alert) => !this.#hasReached({ alert, route }, group.key));
    if (rule.unless !== 'delivered' || remaining.length === 0) return remaining;
    const log = this.#deps.delivered(group.route.options.receiver, group.key);
    return remaining.filter(
      (alert) => log.count(alert.labels, this.#deps.restartedAtMs(alert)) < log.integrations,
    );
  }

  #hasReached({ alert, route }: AlertStep, groupKey: string): boolean {
    const holder = this.escalationGroups.holderOf(alert.labels, groupKey, route);
    return holder !== undefined && !this.#restarts.awaitsTurn(holder, alert);
  }

  nextSteps(source: AggregationGroup, alert: Alert): readonly Route[] {
    return this.#requested.next(source, alert);
  }

  reasonOf(group: AggregationGroup): EscalationStep | undefined {
    return (
      this.#reasons.get(group) ??
      this.#requested.reasonOf(group.route, group.alerts()) ??
      this.#routes.originOf(group.route)?.steps[0]
    );
  }

  /** Adds the escalation labels if the group is an escalation group. */
  withReason(group: AggregationGroup, labels: Pairs): Pairs {
    const reason = this.reasonOf(group);
    if (reason === undefined) return labels;
    return withEscalationLabels(labels, { ...reason, from: this.#routes.tree.teamOf(reason.from) });
  }

  upcoming(
    group: AggregationGroup,
    isWanted: (labels: LabelSet) => boolean = () => true,
  ): readonly UpcomingEscalation[] {
    const state = this.#dispatcher.groupAt(group.route, group.labels) ?? initialEscalationState();
    const nowMs = this.#clock.now();
    const alerts = [...group.alerts()].filter(
      (alert) =>
        isWanted(alert.labels) &&
        !isResolvedAt(alert, nowMs) &&
        !this.#deps.acknowledged(alert, nowMs),
    );
    return this.timers.deadlines
      .targetsOf(group.route)
      .flatMap((target) => {
        const remaining = (waiting: readonly Alert[]): readonly Alert[] =>
          this.#needingEscalation(group, target, waiting);
        return upcomingOf(target, state, alerts, remaining, this.#clock) ?? [];
      })
      .sort((a, b) => a.dueMs - b.dueMs);
  }
}
