import type { Alert } from '../../alerts/alert.ts';
import { type Clock, wallTimeOf } from '../../base/clock.ts';
import type { EscalationDeps } from './deps.ts';
import { type EscalationClock, resetClock } from './escalation-clock.ts';
import type { EscalationState } from './escalation-state.ts';

/**
 * An escalation restarts when the alert's acknowledgement ends. The alert stays in its escalation groups, which owe its
 * resolution, and each of them awaits its turn. Turns are not stored: a new process evaluates all overdue rules again.
 */
export class Restarts {
  readonly #deps: EscalationDeps;
  readonly #clock: Clock;

  constructor(deps: EscalationDeps, clock: Clock) {
    this.#deps = deps;
    this.#clock = clock;
  }

  /** Resets a clock that started before the restart. */
  currentClock(alert: Alert, clock: EscalationClock | undefined): EscalationClock | undefined {
    if (clock === undefined || clock.kind === 'acknowledged') return clock;
    return this.#precedesRestart(clock.sinceMs, alert) ? resetClock(clock) : clock;
  }

  /** A group's clock starts only in its turn, so it also proves the turns of peers and of the previous process. */
  awaitsTurn(
    state: EscalationState,
    alert: Alert,
    clock = state.clocks.get(alert.labels),
  ): boolean {
    if (!state.group.route.isEscalation) return false;
    const reachedAtMs = state.reachedAtMs?.get(alert.labels) ?? -Infinity;
    const sinceMs =
      clock === undefined || clock.kind === 'acknowledged' ? -Infinity : clock.sinceMs;
    return this.#precedesRestart(Math.max(reachedAtMs, sinceMs), alert);
  }

  beginTurn(state: EscalationState, alert: Alert): void {
    if (!this.awaitsTurn(state, alert)) return;
    (state.reachedAtMs ??= new WeakMap()).set(alert.labels, this.#clock.monotonic());
  }

  #precedesRestart(monotonicMs: number, alert: Alert): boolean {
    const restartedAtMs = this.#deps.restartedAtMs(alert);
    return restartedAtMs > -Infinity && wallTimeOf(monotonicMs, this.#clock) < restartedAtMs;
  }
}
