import { type Alert, firingSinceOf, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import type { NotifiedFiring } from '../../notify/log-reader.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { EscalationDeps } from './deps.ts';
import { type EscalationClock, startedClock } from './escalation-clock.ts';
import type { EscalationRoutes } from './escalation-routes.ts';

interface FlushContext {
  readonly route: Route;
  readonly log: NotifiedFiring;
  /** Wall-clock time of the flush. */
  readonly nowMs: number;
  /** Monotonic time of the flush. */
  readonly atMs: number;
}

/** Starts the clock of an alert that has neither a local nor a recorded one. */
export class FirstClocks {
  readonly #routes: EscalationRoutes;
  readonly #deps: EscalationDeps;

  constructor(routes: EscalationRoutes, deps: EscalationDeps) {
    this.#routes = routes;
    this.#deps = deps;
  }

  of(alert: Alert, flush: FlushContext): EscalationClock | undefined {
    const elapsedMs = this.#initialElapsedMs(alert, flush);
    if (elapsedMs === undefined) return undefined;
    const clock = startedClock(flush.atMs - elapsedMs, flush.atMs);
    const isEstimate = elapsedMs > 0 || this.#mayLackRecords(alert, flush);
    return isEstimate ? { ...clock, origin: 'estimate' } : clock;
  }

  /**
   * The initial value of a clock without a record. If a peer that shares no clocks notified the
   * alert first, the true value is unknown; the estimate errs toward escalating early. Undefined if
   * an alert has fired again and the chain has not reached this receiver yet.
   */
  #initialElapsedMs(alert: Alert, { route, log, nowMs }: FlushContext): number | undefined {
    if (log.sinceMs === undefined || log.count(alert.labels) === 0) return 0;
    const restartedAtMs = this.#deps.restartedAtMs(alert);
    if (log.sinceMs < restartedAtMs) return 0;
    const firingSinceMs = Math.max(firingSinceOf(alert), restartedAtMs);
    const sinceDueMs = nowMs - firingSinceMs - (this.#routes.originOf(route)?.afterMs ?? 0);
    if (sinceDueMs < 0 && route.isEscalation) return undefined;
    // The log lists only an earlier firing, and this one was muted at the previous flush.
    if (log.sinceMs < firingSinceMs && sinceDueMs > route.options.groupIntervalMs) return 0;
    const isRecent = log.sinceMs >= nowMs - route.options.groupIntervalMs;
    if (isRecent && this.#deps.isInformed()) return 0;
    return Math.max(sinceDueMs, 0);
  }

  /** Whether peers that this replica has not heard from may have notified the firing and started its clock. */
  #mayLackRecords(alert: Alert, { nowMs, route: { options } }: FlushContext): boolean {
    const isCaughtUp = this.#deps.clockRecords?.isWritable !== false && this.#deps.isInformed();
    return !isCaughtUp && nowMs - firingSinceOf(alert) > options.groupWaitMs + TIME_TOLERANCE_MS;
  }
}
