import type { Clock } from '../../base/clock.ts';
import { mergeFirings } from '../firing.ts';
import { type AlertSummary, withLastResend } from './alert-summary.ts';

/** The minimum retention. Prometheus resends a resolved alert for 15 minutes. */
const RETENTION_MS = 3_600_000;
/** Beyond this, the least recently updated tombstones are dropped. */
export const MAX_TOMBSTONES = 100_000;

interface Tombstone {
  summary: AlertSummary;
  /** Monotonic. */
  readonly expiresAtMs: number;
}

/** The last known end of each alert, which keeps a stale firing copy from being accepted. */
export class Tombstones {
  readonly #clock: Clock;
  readonly #tombstones = new Map<number, Tombstone>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get(key: number): AlertSummary | undefined {
    return this.#tombstones.get(key)?.summary;
  }

  keys(): Iterable<number> {
    return this.#tombstones.keys();
  }

  /** `firingUntilMs` is the end time of the copy that was firing, which other replicas may still hold. */
  add(end: AlertSummary, firingUntilMs = 0): void {
    const known = this.#tombstones.get(end.key);
    const retentionMs = Math.max(RETENTION_MS, firingUntilMs - this.#clock.now());
    const isNewer = known === undefined || end.version > known.summary.version;
    const summary = isNewer
      ? { ...withLastResend(end, known?.summary), isStored: false }
      : known.summary;
    const firing = known ? mergeFirings(known.summary.firing, end.firing) : end.firing;
    const merged = firing === summary.firing ? summary : { ...summary, firing };
    if (known !== undefined) known.summary = merged;
    // An end that peers merely repeat must not prolong the retention, or it would never expire.
    if (!isNewer && firingUntilMs === 0) return;
    this.#tombstones.delete(end.key);
    this.#tombstones.set(end.key, {
      summary: merged,
      expiresAtMs: Math.max(known?.expiresAtMs ?? 0, this.#clock.monotonic() + retentionMs),
    });
    if (this.#tombstones.size > MAX_TOMBSTONES) this.#evict();
  }

  collect(): void {
    const nowMs = this.#clock.monotonic();
    for (const [key, { expiresAtMs }] of this.#tombstones)
      if (expiresAtMs <= nowMs) this.#tombstones.delete(key);
  }

  /** Drops a tenth at once, because finding the first entry of a Map is slow after many deletions. */
  #evict(): void {
    for (const key of this.#tombstones.keys()) {
      if (this.#tombstones.size <= MAX_TOMBSTONES * 0.9) return;
      this.#tombstones.delete(key);
    }
  }
}
