import { type Alert, type Firing, firingSinceOf, isResolvedAt } from '../../alerts/alert.ts';
import { firingOf } from '../../alerts/firing/firing.ts';
import type { Clock } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Flush } from '../../notify/flush.ts';
import type { NotifiedFiring } from '../../notify/log-reader.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';
import type { MemberGroup } from '../../routing/dispatch/membership.ts';
import { ClockSync } from './clock-sync.ts';
import { Deadlines, isDue } from './deadlines.ts';
import type { EscalationDeps } from './deps.ts';
import {
  acknowledgedClock,
  dueAtMs,
  type EscalationClock,
  mutedClock,
  runningClock,
} from './escalation-clock.ts';
import type { EscalationRoutes } from './escalation-routes.ts';
import {
  type EscalationClocks,
  type EscalationState,
  type GroupOperations,
  NO_CLOCKS,
} from './escalation-state.ts';
import { FirstClocks } from './first-clocks.ts';
import { Restarts } from './restarts.ts';

/** How long an escalation waits after a stall, during which peers may have received a resolution or acknowledgement. */
const CATCH_UP_MS = 5000;

/** Maintains the clocks of a group's alerts, shares them with peers, and sets the timer that calls `Escalator.escalate`. */
export class EscalationTimers<G extends EscalationState & MemberGroup<G>> {
  readonly deadlines: Deadlines;
  readonly #routes: EscalationRoutes;
  readonly #clock: Clock;
  readonly #deps: EscalationDeps;
  readonly #dispatcher: GroupOperations<G>;
  readonly #restarts: Restarts;
  readonly #firstClocks: FirstClocks;
  readonly #sync: ClockSync<G> | undefined;

  constructor(
    routes: EscalationRoutes,
    clock: Clock,
    deps: EscalationDeps,
    groups: GroupOperations<G>,
  ) {
    this.#routes = routes;
    this.#clock = clock;
    this.#deps = deps;
    this.#dispatcher = groups;
    this.#restarts = new Restarts(deps, clock);
    this.deadlines = new Deadlines(routes, deps, clock);
    this.#firstClocks = new FirstClocks(routes, deps);
    this.#sync = deps.clockRecords && new ClockSync(deps.clockRecords, clock);
  }

  /** Re-evaluates the group with this record. */
  syncClocks(recordKey: string): void {
    const source = this.#sync?.groupOf(recordKey);
    if (source !== undefined) this.evaluate(source, this.#clock.monotonic());
  }

  /** A copy of the group's clocks, merged with those of its peers. */
  syncedClocks(source: G): EscalationClocks {
    const clocks = new Map(source.clocks);
    this.#sync?.sync(source, clocks);
    return clocks;
  }

  /** Runs the clocks of unmuted alerts and pauses those of muted ones. */
  onFlush(source: G, flush: Flush): void {
    const { route, key } = source.group;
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
    this.setClocks(source, clocks);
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
    this.setClocks(source, clocks);
  }

  onNewFiring(source: G, labels: LabelSet, previous: Firing): void {
    if (!source.clocks.delete(labels)) return;
    // After a missed end, the record may already have the new firing's clock.
    if (previous.hasEnded) this.#sync?.end(source, labels);
    this.#dispatcher.changed(source);
  }

  /** A flapping alert may have been resolved at the moment when its escalation was due. */
  rearmIfMissed(source: G, { labels, updatedAtMs }: Alert): void {
    const held = source.group.get(labels);
    if (held === undefined || !isResolvedAt(held, updatedAtMs)) return;
    const clock = source.clocks.get(labels);
    const targets = this.deadlines.targetsOf(source.group.route);
    if (!targets.some((each) => isDue(labels, clock, each, source.evaluatedAtMs))) return;
    source.evaluatedAtMs = -Infinity;
    this.#arm(source);
  }

  setClocks(source: G, clocks: EscalationClocks): void {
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
    for (const target of this.deadlines.targetsOf(source.group.route))
      for (const clock of source.clocks.values()) {
        const atMs = dueAtMs(clock, target);
        if (atMs > source.evaluatedAtMs && atMs < dueMs) dueMs = atMs;
      }
    if (dueMs === Infinity) return;
    const delayMs = Math.max(dueMs - this.#clock.monotonic(), 0);
    source.escalationTimer = this.#clock.after(delayMs, () => this.evaluate(source, dueMs));
  }

  evaluate(source: G, dueMs: number): void {
    const due = (): void => this.#dispatcher.due(source, dueMs);
    if (!this.#deps.hasStalled()) {
      due();
      return;
    }
    source.escalationTimer?.cancel();
    source.escalationTimer = this.#clock.after(CATCH_UP_MS, due);
  }
}

/** Whether the log lists the alert's current firing. */
function wasNotified(alert: Alert, log: NotifiedFiring): boolean {
  return (log.sinceMs ?? -Infinity) >= firingSinceOf(alert) && log.count(alert.labels) > 0;
}
