// The quoted rule names are those of README.md.
import { TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import type { Link, Step } from './chain.ts';
import { type DueTime, dueTimeOf } from './due-time.ts';
import { type Arrival, earliest, isInFuture, sharing } from './incident.ts';
import type { IncidentDraft } from './incident-draft.ts';
import type { RuleAlert, Situation, StepState } from './situation.ts';

/** A running timer, and the alerts that keep it running. */
export interface PendingStep<A> extends DueTime {
  readonly link: Link;
  readonly alerts: readonly A[];
}

/** Runs the timers that lead from one step to the next, during one call of `advance`. */
export class StepTimers<A extends RuleAlert> {
  readonly #draft: IncidentDraft<A>;
  readonly #situation: Situation<A>;
  readonly #unacknowledged: readonly A[];

  constructor(draft: IncidentDraft<A>, situation: Situation<A>, unacknowledged: readonly A[]) {
    this.#draft = draft;
    this.#situation = situation;
    this.#unacknowledged = unacknowledged;
  }

  /** "Run": starts, continues or stops the link's timer. */
  run(link: Link): PendingStep<A> | undefined {
    const { from, rule } = link;
    const runningSinceMs = this.runningSinceMs(link);
    const waiting = this.#waitingAlerts(link)
      .map((alert) => ({ alert, arrival: this.#draft.arrival(from, alert) }))
      .filter(({ alert, arrival }) =>
        // An alert that has not reached the previous step starts no timer, but keeps one running.
        arrival === undefined
          ? runningSinceMs !== undefined && !alert.isMuted
          : runsTimer(arrival, link),
      );
    const alerts = waiting.map(({ alert }) => alert);
    const arrivals = waiting.flatMap(({ arrival }) => (arrival?.kind === 'running' ? arrival : []));
    // An alert is undelivered at most since it reached the step, or since a replica that missed its resend reported it as resolved.
    const startsMs = waiting.flatMap(({ alert, arrival }) => {
      if (arrival === undefined || rule.unless !== 'delivered') return arrival?.sinceMs ?? [];
      return Math.max(
        arrival.atMs,
        arrival.sinceMs,
        this.#situation.stateOf(from).resolvedAtMs(alert),
      );
    });
    const sinceMs = earliest([runningSinceMs, ...startsMs]);
    if (waiting.length === 0 || sinceMs === undefined) {
      this.#draft.stopTimer(from, link.timer);
      return undefined;
    }
    this.#draft.startTimer(from, link.timer, sinceMs, this.#kindAtStart(link, sinceMs));
    // "Downtime": the timer runs, but is not due until the sender has confirmed one of its alerts.
    if (alerts.every(({ awaitsResend }) => awaitsResend)) return undefined;
    if (rule.unless === 'delivered' && arrivals.length === 0)
      arrivals.push(this.#draft.reachAsReplacement(from, alerts));
    const { nowMs, resumed, isolation } = this.#situation;
    // "Clock step": while the clock is behind a restored timer, that timer counts from the restart.
    const startMs = resumed && isInFuture(sinceMs, nowMs) ? resumed.atMs : sinceMs;
    const timer = {
      rule,
      sinceMs: startMs,
      from: this.#situation.stateOf(from),
      arrivals,
      resumed,
      isolation,
    };
    return { link, alerts, ...dueTimeOf(timer) };
  }

  /**
   * When the link's timer started; undefined unless it is running. The end of a schedule gap voids any timer, and a delivery
   * voids a fallback's timer.
   */
  runningSinceMs(link: Link): number | undefined {
    const timer = this.#draft.facts(link.from).timers.get(link.timer);
    if (timer === undefined || timer.kind === 'stopped') return undefined;
    const { sinceMs } = timer;
    const state = this.#situation.stateOf(link.from);
    if (sinceMs < state.gapEndedAtMs) return undefined;
    const isDelivered = link.rule.unless === 'delivered' && isDeliveredSince(state, sinceMs);
    return isDelivered ? undefined : sinceMs;
  }

  /** The alerts that the link's `unless` condition does not stop, and that have yet to reach its step. */
  #waitingAlerts(link: Link): readonly A[] {
    const alerts = this.#unacknowledged.filter((alert) => this.#draft.awaits(link, alert));
    return link.rule.unless === 'delivered' ? this.#undelivered(link.from, alerts) : alerts;
  }

  /** "Inserted step": classifies a timer as `inserted` if its first run was due before this configuration was loaded. */
  #kindAtStart({ from, to, rule, timer }: Link, sinceMs: number): 'running' | 'inserted' {
    const known = this.#draft.facts(from).timers.get(timer);
    if (known !== undefined) return known.kind === 'inserted' ? 'inserted' : 'running';
    const { resumed } = this.#situation;
    const isOverdue = resumed !== undefined && sinceMs + rule.afterMs < resumed.atMs;
    const isStep = to.route.stepId !== undefined && rule.unless === 'acknowledged';
    return isStep && isOverdue ? 'inserted' : 'running';
  }

  /**
   * "Delivery": returns the undelivered alerts. Notes each final delivery in its arrival, where it counts until the next
   * handover.
   */
  #undelivered(step: Step, alerts: readonly A[]): readonly A[] {
    const { nowMs } = this.#situation;
    const state = this.#situation.stateOf(step);
    const { delivered = [], undelivered = [] } = Object.groupBy(alerts, (alert) => {
      const known = this.#draft.arrival(step, alert);
      if ((known?.deliveredAtMs ?? -Infinity) > state.handoverAtMs) return 'noted';
      return state.isDelivered(alert) ? 'delivered' : 'undelivered';
    });
    const note = sharing((known: Arrival) => ({ ...known, deliveredAtMs: nowMs }));
    if (delivered.length > 0 && !state.awaitsCallOutcome)
      this.#draft.changeArrivals(step, delivered, (_alert, known) => known && note(known));
    return undelivered;
  }
}

export function runsTimer({ kind }: Arrival, { skipsMutedStep }: Link): boolean {
  return kind === 'running' || (kind === 'deferred' && skipsMutedStep);
}

/** Whether the step was paged since then. A peer may have reached and notified it slightly earlier than this replica. */
export function isDeliveredSince({ deliveredAtMs }: StepState, sinceMs: number): boolean {
  return deliveredAtMs + TIME_TOLERANCE_MS >= sinceMs;
}
