// Unchanged resends are not shared while every replica receives them. A replica that starts to miss them asks its peers
// shortly before its copy expires.
import type { Clock } from '../../base/clock.ts';
import { type Alert, isResentRegularly, isResolvedAt, lifetimeMs } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import { isSameTime, keyOf } from './alert-summary.ts';

const MIN_LEAD_MS = 2000;
const MAX_LEAD_MS = 30_000;

export class Renewals {
  readonly #store: AlertStore;
  readonly #clock: Clock;
  readonly #relayed = new WeakSet<Alert>();
  readonly #requested = new WeakSet<Alert>();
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

  /** Records that the alert was copied from or to a peer, which shows that the sender does not post to every replica. */
  markRelayed(alert: Alert): void {
    this.#relayed.add(alert);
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

/** When to ask the peers for a later end. Prometheus resends long before: after a quarter of the lifetime. */
function renewalTimeMs(alert: Alert): number {
  return alert.endsAtMs - leadMs(alert);
}

function isRoutineResend(alert: Alert, previous: Alert): boolean {
  const nowMs = alert.updatedAtMs;
  if (isResolvedAt(alert, nowMs)) return isResolvedAt(previous, nowMs);
  if (alert.firing?.afterMs !== previous.firing?.afterMs) return false;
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
