import { type Alert, isResolvedAt, MAX_RESENT_LIFETIME_MS } from '../../alerts/alert.ts';
import { storedIdentity } from '../../alerts/source-identity.ts';
import type { LoggedState } from '../../notify/log-reader.ts';

/** The current state of a restored alert. */
export interface Evidence {
  /** From the notification log, one for each integration of each of the alert's groups. */
  readonly logged: readonly (LoggedState | undefined)[];
  readonly hasPeers: boolean;
  /** A muted alert is missing from the log although it fires. */
  readonly isMuted: boolean;
}

/**
 * Firing alerts that were read from disk and have not been received since. They may have resolved
 * while this replica was down, and must then not notify, escalate or inhibit again.
 */
export class RestoredAlerts {
  /** Every update of an alert is a new object, so a resend removes it from this set. */
  readonly #unconfirmed: WeakSet<Alert>;
  readonly #lastAliveMs: number;
  readonly #startedAtMs: number;
  readonly #minDowntimeMs: number;

  constructor(
    alerts: readonly Alert[],
    lastAliveMs: number,
    startedAtMs: number,
    stoppedByMs = lastAliveMs,
  ) {
    this.#unconfirmed = new WeakSet(alerts.filter((alert) => !isResolvedAt(alert, startedAtMs)));
    this.#lastAliveMs = lastAliveMs;
    this.#startedAtMs = startedAtMs;
    this.#minDowntimeMs = startedAtMs - stoppedByMs;
  }

  isUnconfirmed(alert: Alert, nowMs: number): boolean {
    return this.#unconfirmed.has(alert) && !isResolvedAt(alert, nowMs);
  }

  /** Whether an unconfirmed alert fires only because the downtime was added to its end. A source may never resend. */
  awaitsResend(alert: Alert, nowMs: number): boolean {
    if (!this.isUnconfirmed(alert, nowMs) || storedIdentity(alert) !== '') return false;
    const lifetimeMs = alert.endsAtMs - this.#startedAtMs;
    return lifetimeMs <= MAX_RESENT_LIFETIME_MS && lifetimeMs < this.#minDowntimeMs;
  }

  /** When an unconfirmed alert had ended at the latest; undefined if it may still be firing. */
  endOf(alert: Alert, { logged, hasPeers, isMuted }: Evidence): number | undefined {
    const knownUntilMs = Math.max(this.#lastAliveMs, alert.updatedAtMs);
    const newer = logged.filter((each) => each !== undefined && each.timestampMs > knownUntilMs);
    const resolutions = newer
      .flatMap((each) => each?.resolvedAtMs ?? [])
      .filter((atMs) => atMs > knownUntilMs);
    // An end after a notification would make that integration report the resolution again.
    if (resolutions.length > 0) return Math.min(...resolutions);

    // The entry with the resolution may have been replaced or may have expired. A wrong guess is
    // harmless only if peers have the alert and its sender is about to send it again.
    const lifetimeMs = alert.endsAtMs - this.#startedAtMs;
    if (!hasPeers || isMuted || lifetimeMs > MAX_RESENT_LIFETIME_MS) return undefined;
    if (logged.length === 0 || logged.some((each) => each?.status === 'firing')) return undefined;
    const wouldHaveTimedOut = this.#minDowntimeMs > lifetimeMs;
    return newer[0]?.timestampMs ?? (wouldHaveTimedOut ? this.#startedAtMs : undefined);
  }
}
