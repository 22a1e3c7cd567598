// Unchanged resends are not shared while every replica receives them. A replica that starts to miss them asks its peers
// shortly before its copy expires.
import type { Clock } from '../../base/clock.ts';
import { type Alert, isResentRegularly, isResolvedAt, lifetimeMs } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import { isSameTime, keyOf } from './alert-summary.ts';

const MIN_LEAD_MS = 2000;
const MAX_LEAD_MS = 30_000;
const MAX_SENDER_WAIT_MS = 30_000;

/**
 * How a replica got a resend that its sender has not posted to it.
 * - `provisional`: from a peer's summary, without the body. The sender's request may still arrive.
 * - `missed`: from a peer's copy. The request did not arrive, so the replica does not wait for the next one.
 */
type ResendState = 'provisional' | 'missed';

export class Renewals {
  readonly #store: AlertStore;
  readonly #clock: Clock;
  readonly #relayed = new WeakSet<Alert>();
  readonly #requested = new WeakSet<Alert>();
  readonly #resendStates = new WeakMap<Alert, ResendState>();
  /** A lower bound for the renewal times, so that most checks need no scan. */
  #nextMs = -Infinity;

  constructor(store: AlertStore, clock: Clock) {
    this.#store = store;
    this.#clock = clock;
  }

  /** Schedules the alert's renewal. Call it for each firing alert that the store accepts. */
  schedule(alert: Alert): void {
    this.#nextMs = Math.min(this.#nextMs, renewalTimeMs(alert));
  }

  /** Records that the alert was copied from or to a peer, so the sender may not be posting to every replica. */
  markRelayed(alert: Alert): void {
    this.#relayed.add(alert);
  }

  /** Undefined again as soon as the sender posts the alert to this replica. */
  resendState(alert: Alert | undefined): ResendState | undefined {
    return alert && this.#resendStates.get(alert);
  }

  setResendState(alert: Alert, state: ResendState): void {
    this.#resendStates.set(alert, state);
  }

  /** Whether the peers can do without an update from a sender until they ask for it. */
  isRoutine(alert: Alert, previous: Alert): boolean {
    if (this.#relayed.has(previous) && extendsShortLifetime(alert, previous)) return false;
    return isRoutineResend(alert, previous);
  }

  /** The keys of the alerts that are about to expire. Each copy is returned once. */
  takeDue(): number[] {
    const nowMs = this.#clock.now();
    if (nowMs < this.#nextMs) return [];
    this.#nextMs = Infinity;
    const due: number[] = [];
    for (const alert of this.#store.values()) {
      if (isResolvedAt(alert, nowMs)) continue;
      if (renewalTimeMs(alert) > nowMs) {
        this.schedule(alert);
      } else if (!this.#requested.has(alert)) {
        this.#requested.add(alert);
        due.push(keyOf(alert.labels));
      }
    }
    return due;
  }
}

/**
 * How long a provisional copy that expires in `remainingMs` waits for its sender: half of Prometheus' resend interval. The
 * fetch that follows must precede the next resend, which the peer would otherwise not announce.
 */
export function senderWaitMs(remainingMs: number): number {
  return Math.min(MAX_SENDER_WAIT_MS, remainingMs / 8);
}

/** When to ask the peers for a later end. Prometheus resends long before: after a quarter of the lifetime. */
function renewalTimeMs(alert: Alert): number {
  return alert.endsAtMs - leadMs(alert);
}

function isRoutineResend(alert: Alert, previous: Alert): boolean {
  const nowMs = alert.updatedAtMs;
  if (isResolvedAt(alert, nowMs)) return isResolvedAt(previous, nowMs);
  if (alert.firing?.afterMs !== previous.firing?.afterMs) return false;
  if (alert.recoveredAtMs !== previous.recoveredAtMs) return false;
  // Peers ask only once, so a resend this late may be the one that they are waiting for.
  if (previous.endsAtMs - nowMs <= 1.5 * leadMs(previous)) return false;
  if (alert.endsAtMs < previous.endsAtMs && !isSameTime(alert.endsAtMs, previous.endsAtMs))
    return false;
  // Annotations with `$value` change with every resend, so they wait for the next renewal if that is soon.
  return alert.annotations === previous.annotations || isResentRegularly(alert);
}

/**
 * Whether a resend must reach the peers that the sender does not post to. If this replica crashed with it, their copies
 * could expire before the next one.
 */
function extendsShortLifetime(alert: Alert, previous: Alert): boolean {
  return (
    !isResolvedAt(alert, alert.updatedAtMs) &&
    !isSameTime(alert.endsAtMs, previous.endsAtMs) &&
    isResentRegularly(alert)
  );
}

function leadMs(alert: Alert): number {
  return Math.min(MAX_LEAD_MS, Math.max(MIN_LEAD_MS, lifetimeMs(alert) / 5));
}
