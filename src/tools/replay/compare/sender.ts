import { RESOLVED_RETENTION_MS } from '../../../alerts/alert.ts';
import type { Clock, Timer } from '../../../base/clock.ts';
import { MINUTE_MS } from '../../../base/duration.ts';
import type { Firing } from '../recording/recording.ts';
import type { LabelSet } from '../../../labels/label-set.ts';
import { FIRING_MS, type VirtualServer } from '../../../app/virtual/virtual-server.ts';

/** Prometheus's default `--rules.alert.resend-delay`. */
const RESEND_DELAY_MS = MINUTE_MS;

/** Resends resolutions as Prometheus does, because they can recreate a group and so shift the flushes of other alerts. */
export class Sender {
  readonly #server: VirtualServer;
  readonly #clock: Clock;
  /** By fingerprint. */
  readonly #resends = new Map<string, Timer>();

  constructor(server: VirtualServer, clock: Clock) {
    this.#server = server;
    this.#clock = clock;
  }

  fire(firing: Firing): LabelSet {
    const labels = this.#server.post({ ...firing, endsAtMs: this.#clock.now() + FIRING_MS });
    this.#resends.get(labels.fingerprint)?.cancel();
    return labels;
  }

  resolve(firing: Firing, endsAtMs: number): void {
    const { fingerprint } = this.#server.post({ ...firing, endsAtMs });
    const delayMs = resendIntervalMs(firing);
    const untilMs = Math.min(endsAtMs + RESOLVED_RETENTION_MS, firing.pendingAgainAtMs ?? Infinity);
    const resend = (): void => this.resolve(firing, endsAtMs);
    if (this.#clock.now() + delayMs >= untilMs) this.#resends.delete(fingerprint);
    else this.#resends.set(fingerprint, this.#clock.after(delayMs, resend));
  }
}

/** Prometheus resends at the first evaluation after the delay. */
function resendIntervalMs({ evaluationIntervalMs: intervalMs }: Firing): number {
  if (intervalMs === undefined) return RESEND_DELAY_MS;
  return (Math.floor(RESEND_DELAY_MS / intervalMs) + 1) * intervalMs;
}
