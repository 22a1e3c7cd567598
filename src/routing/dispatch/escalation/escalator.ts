import { type Alert, firingSinceOf, isResolvedAt } from '../../../alerts/alert.ts';
import { firingOf, isLaterFiring } from '../../../alerts/firing/firing.ts';
import type { Clock } from '../../../base/clock.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import type { Pairs } from '../../../labels/pairs.ts';
import type { FlushedAlert } from '../../../notify/notifier.ts';
import type { Flush } from '../../../notify/flush.ts';
import type { EscalationRules, EscalationStep } from '../../../notify/escalation-rule.ts';
import type { NotifiedFiring } from '../../../notify/log-reader.ts';
import type { Route } from '../../tree/route.ts';
import type { AggregationGroup } from '../aggregation-group.ts';
import { joinerFor, type MemberGroup, type GroupMembership, heldAlert } from '../membership.ts';
import { ClockSync } from './clock-sync.ts';
import { Deadlines, isDue } from './deadlines.ts';
import {
  acknowledgedClock,
  dueAtMs,
  type EscalationClock,
  mutedClock,
  runningClock,
} from './escalation-clock.ts';
import { withEscalationLabels } from './escalation-labels.ts';
import {
  type EscalationState,
  type EscalationClocks,
  type GroupOperations,
  NO_CLOCKS,
  initialEscalationState,
} from './escalation-state.ts';
import type { EscalationDeps } from './deps.ts';
import { EscalationGroups } from './escalation-groups.ts';
import type { AlertStep } from './escalation-requests.ts';
import type { EscalationTarget, EscalationRoutes } from './escalation-routes.ts';
import { FirstClocks } from './first-clocks.ts';
import { RequestedSteps } from './requested-steps.ts';
import { Restarts } from './restarts.ts';
import { type EscalationView, type UpcomingEscalation, upcomingOf } from './upcoming.ts';

/** How long an escalation waits after a stall, during which peers may have received a resolution or acknowledgement. */
const CATCH_UP_MS = 5000;

/**
 * Escalates alerts that are not acknowledged or not delivered in time. When a rule is due, the
 * alert joins the next receiver's escalation group and stays there until it resolves.
 */
export class Escalator<G extends EscalationState & MemberGroup<G>> implements EscalationView {
  readonly escalationGroups: EscalationGroups<G>;
  readonly #restarts: Restarts;
  readonly #deadlines: Deadlines;
  readonly #firstClocks: FirstClocks;
  readonly #requested: RequestedSteps;
  readonly #routes: EscalationRoutes;
  readonly #clock: Clock;
  readonly #deps: EscalationDeps;
  readonly #dispatcher: GroupOperations<G>;
  readonly #sync: ClockSync<G> | undefined;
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
    this.#deadlines = new Deadlines(routes, deps, clock);
    this.#firstClocks = new FirstClocks(routes, deps);
    this.#requested = new RequestedSteps(routes, deps.requests, (step, key) =>
      this.#hasReached(step, key),
    );
    this.#routes = routes;
    this.#clock = clock;
    this.#deps = deps;
    this.#dispatcher = groups;
    this.#sync = deps.clockRecords && new ClockSync(deps.clockRecords, clock);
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
    if (running.group.destroyed && running.clocks.size > 0) this.#setClocks(running, new Map());
  }

  turnOf({ route, labels }: AggregationGroup): Pick<Flush, 'awaitsTurn'> {
    const state = route.isEscalation ? this.#dispatcher.groupAt(route, labels) : undefined;
    return state ? { awaitsTurn: (alert) => this.#restarts.awaitsTurn(state, alert) } : {};
  }

  /** Re-evaluates the group with this record. */
  syncClocks(recordKey: string): void {
    const source = this.#sync?.groupOf(recordKey);
    if (source !== undefined) this.#evaluate(source, this.#clock.monotonic());
  }

  /** Evaluates the group if a step was requested for one of its alerts. */
  checkRequests(source: G): void {
    if (this.#requested.pending(source.group).length === 0) return;
    this.#clock.after(0, () => this.#evaluate(source, this.#clock.monotonic()));
  }

  /**
   * Called when a flush begins. Runs the clocks of unmuted alerts and pauses those of muted ones.
   */
  onFlush(source: G, flush: Flush): void {
    const { route, key } = source.group;
    if (this.#routes.targetsOf(route).length === 0) return;
    const { nowMs } = flush;
    const eligible = new Set(this.#deps.unmuted(flush));
    const log = this.#deps.notifiedFiring(route.options.receiver, key);
    const clocks: EscalationClocks = new Map();
    const atMs = this.#clock.monotonic();
    const peerWaitMs = this.#dispatcher.peerWaitMs(source.group);
    const recordedClockOf = this.#sync?.recordedClocks(source);
    const firstClockOf = (alert: Alert): EscalationClock | undefined =>
      this.#firstClocks.of(alert, { route, log, nowMs, atMs });
    const clockOf = (flushed: FlushedAlert): EscalationClock | undefined => {
      const { alert } = flushed;
      const known = source.clocks.get(alert.labels) ?? recordedClockOf?.(alert);
      const clock = this.#restarts.currentClock(alert, known);
      // The alert may fire again before this flush reports its resolution.
      if (flushed.status === 'resolved') return clock;
      if (this.#deps.acknowledged(alert, nowMs)) return acknowledgedClock(clock);
      if (this.#restarts.awaitsTurn(source, alert, clock)) return clock;
      if (eligible.has(flushed))
        return clock ? runningClock(clock, atMs, peerWaitMs) : firstClockOf(alert);
      // An alert that joined a flush during the peer wait was notified without a clock. Its estimate must be
      // taken now; a later one would include the time spent muted.
      const started = clock ?? (wasNotified(alert, log) ? firstClockOf(alert) : undefined);
      return started && mutedClock(started, atMs);
    };
    for (const flushed of flush.alerts) {
      if (flushed.status === 'resolved' && firingOf(flushed.alert).hasEnded) {
        this.#sync?.end(source, flushed.alert.labels);
        continue;
      }
      const clock = clockOf(flushed);
      if (clock !== undefined) clocks.set(flushed.alert.labels, clock);
    }
    this.#setClocks(source, clocks);
    this.checkRequests(source);
  }

  /** Deletes the clocks of ended firings. An alert that has fired again since keeps the clock of its new firing. */
  endClocks(source: G, alerts: readonly Alert[]): void {
    const ended = alerts.filter(
      (alert) =>
        source.clocks.has(alert.labels) &&
        firingOf(source.group.get(alert.labels) ?? alert).hasEnded,
    );
    if (ended.length === 0) return;
    const clocks = new Map(source.clocks);
    for (const { labels } of ended) clocks.delete(labels);
    this.#setClocks(source, clocks);
  }

  /** Re-arms a group. */
  resume(source: G, after: 'restart' | 'reload'): void {
    this.#setClocks(source, this.#deadlines.resumedClocks(source, after));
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
      for (const each of membership.groups) this.#rearmIfMissed(each, alert);
      return membership;
    }
    for (const each of membership.groups) {
      if (!each.clocks.delete(labels)) continue;
      // After a missed end, the record may already have the new firing's clock.
      if (previous.hasEnded) this.#sync?.end(each, labels);
      this.#dispatcher.changed(each);
    }
    return this.escalationGroups.leaveOnNewFiring(labels, membership);
  }

  /** A flapping alert may have been resolved at the moment when its escalation was due. */
  #rearmIfMissed(source: G, { labels, updatedAtMs }: Alert): void {
    const held = source.group.get(labels);
    if (held === undefined || !isResolvedAt(held, updatedAtMs)) return;
    const clock = source.clocks.get(labels);
    const targets = this.#deadlines.targetsOf(source.group.route);
    if (!targets.some((each) => isDue(labels, clock, each, source.evaluatedAtMs))) return;
    source.evaluatedAtMs = -Infinity;
    this.#arm(source);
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

  #setClocks(source: G, clocks: EscalationClocks): void {
    const hasChanged = clocks.size > 0 || source.clocks.size > 0;
    for (const labels of source.clocks.keys())
      if (!clocks.has(labels)) this.#sync?.end(source, labels);
    if (this.#routes.targetsOf(source.group.route).length > 0) this.#sync?.sync(source, clocks);
    source.clocks = clocks.size > 0 ? clocks : NO_CLOCKS;
    this.#arm(source);
    if (hasChanged) this.#dispatcher.changed(source);
  }

  /** Sets the timer for the earliest deadline that has not been evaluated. */
  #arm(source: G): void {
    source.escalationTimer?.cancel();
    source.escalationTimer = undefined;
    let dueMs = Infinity;
    for (const target of this.#deadlines.targetsOf(source.group.route))
      for (const clock of source.clocks.values()) {
        const atMs = dueAtMs(clock, target);
        if (atMs > source.evaluatedAtMs && atMs < dueMs) dueMs = atMs;
      }
    if (dueMs === Infinity) return;
    const delayMs = Math.max(dueMs - this.#clock.monotonic(), 0);
    source.escalationTimer = this.#clock.after(delayMs, () => this.#evaluate(source, dueMs));
  }

  #evaluate(source: G, dueMs: number): void {
    const due = (): void => this.#dispatcher.due(source, dueMs);
    if (!this.#deps.hasStalled()) {
      due();
      return;
    }
    source.escalationTimer?.cancel();
    source.escalationTimer = this.#clock.after(CATCH_UP_MS, due);
  }

  /**
   * Handles the timer: escalates the due alerts that still fire, unless the rule's condition is
   * met.
   */
  escalate(source: G, dueMs: number): void {
    const nowMs = Math.max(this.#clock.monotonic(), dueMs);
    source.evaluatedAtMs = nowMs;
    const targets = this.#deadlines.targetsOf(source.group.route);
    const flush = this.#dispatcher.flushNow(source.group);
    const clocks = new Map(source.clocks);
    this.#sync?.sync(source, clocks);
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
        this.#deadlines.backdateInsertedStep(entered, each, joined, clocks),
      );
    }
    this.#setClocks(source, clocks);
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
    return this.#deadlines
      .targetsOf(group.route)
      .flatMap((target) => {
        const remaining = (waiting: readonly Alert[]): readonly Alert[] =>
          this.#needingEscalation(group, target, waiting);
        return upcomingOf(target, state, alerts, remaining, this.#clock) ?? [];
      })
      .sort((a, b) => a.dueMs - b.dueMs);
  }
}

/** Whether the log lists the alert's current firing. */
function wasNotified(alert: Alert, log: NotifiedFiring): boolean {
  return (log.sinceMs ?? -Infinity) >= firingSinceOf(alert) && log.count(alert.labels) > 0;
}
