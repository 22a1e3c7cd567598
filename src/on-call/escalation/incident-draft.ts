import { type Link, passes, type Step } from './chain.ts';
import {
  type Arrival,
  arrivalOf,
  type Incident,
  isCurrent,
  NO_FACTS,
  type RunningArrival,
  type StepFacts,
  type StepTimer,
} from './incident.ts';
import type { RuleAlert, Situation } from './situation.ts';

/** Reads and writes the arrivals and timers of an incident for `advance`. Writes copy, so the original stays unchanged. */
export class IncidentDraft<A extends RuleAlert> {
  #incident: Incident;
  readonly #situation: Situation<A>;

  constructor(incident: Incident, situation: Situation<A>) {
    this.#incident = incident;
    this.#situation = situation;
  }

  get incident(): Incident {
    return this.#incident;
  }

  facts({ id }: Step): StepFacts {
    return this.#incident.get(id) ?? NO_FACTS;
  }

  arrival(step: Step, alert: A): Arrival | undefined {
    return arrivalOf(this.facts(step), alert, this.#situation.stateOf(step).gapEndedAtMs);
  }

  /** Whether the alert passes the link's matchers, and has yet to reach its step. */
  awaits(link: Link, alert: A): boolean {
    return this.arrival(link.to, alert) === undefined && passes(link, alert.labels);
  }

  /** Replaces the arrivals for which `change` returns one. Returns whether there were any. */
  changeArrivals(
    step: Step,
    alerts: readonly A[],
    change: (alert: A, known: Arrival | undefined) => Arrival | undefined,
  ): boolean {
    let arrivals: Map<string, Arrival> | undefined;
    for (const alert of alerts) {
      const changed = change(alert, this.arrival(step, alert));
      if (changed === undefined) continue;
      // The replica that received the alert may have a clock that is ahead.
      const { sinceMs, afterMs } = alert.firing;
      const atMs = Math.max(changed.atMs, sinceMs, afterMs + 1, alert.restartedAtMs);
      arrivals ??= new Map(this.facts(step).arrivals);
      arrivals.set(alert.fingerprint, isCurrent(changed, alert) ? changed : { ...changed, atMs });
    }
    if (arrivals !== undefined) this.update(step, { arrivals });
    return arrivals !== undefined;
  }

  /**
   * "Replacement": records that the alerts arrive at the step now. The step's earlier alerts may have ended before its first
   * attempt, so the next step gives it a grace period.
   */
  reachAsReplacement(step: Step, alerts: readonly A[]): RunningArrival {
    const { nowMs } = this.#situation;
    const times = { atMs: nowMs, sinceMs: nowMs, resumedAtMs: nowMs };
    const arrival: RunningArrival = { kind: 'running', ...times, revision: 0 };
    this.changeArrivals(step, alerts, () => arrival);
    return arrival;
  }

  startTimer(step: Step, name: string, sinceMs: number, kind: 'running' | 'inserted'): void {
    const known = this.facts(step).timers.get(name);
    if (known?.sinceMs === sinceMs) return;
    // A later start begins a new run, which must win against the peers' copies of the previous one.
    const isNewRun = known?.sinceMs !== undefined && sinceMs > known.sinceMs;
    const stoppedAtMs = isNewRun ? this.#situation.nowMs : (known?.stoppedAtMs ?? 0);
    this.setTimer(step, name, { kind, sinceMs, stoppedAtMs });
  }

  stopTimer(step: Step, name: string): void {
    const known = this.facts(step).timers.get(name);
    if (known !== undefined && known.kind !== 'stopped')
      this.setTimer(step, name, { kind: 'stopped', stoppedAtMs: this.#situation.nowMs });
  }

  setTimer(step: Step, name: string, timer: StepTimer): void {
    this.update(step, { timers: new Map(this.facts(step).timers).set(name, timer) });
  }

  update(step: Step, facts: Partial<StepFacts>): void {
    this.#incident = new Map(this.#incident).set(step.id, { ...this.facts(step), ...facts });
  }
}
