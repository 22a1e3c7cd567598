import type { Clock } from '../../base/clock.ts';
import { heapShareBytes, TRIMMED_SHARE } from '../../base/memory/heap-shares.ts';
import { updatedFiring } from '../firing/firing.ts';
import type { AlertSummary } from './alert-summary.ts';

/** The minimum retention. Prometheus resends a resolved alert for 15 minutes. */
const RETENTION_MS = 3_600_000;
/** Measured heap space of a tombstone, including its map entry. */
const TOMBSTONE_BYTES = 190;
/** Beyond this, the least recently updated tombstones are dropped. More would slow down the comparison with peers. */
const MAX_TOMBSTONES = Math.min(100_000, heapShareBytes('tombstones') / TOMBSTONE_BYTES);

const STATUSES = ['firing', 'resolved', 'expired'] as const;

/**
 * A packed summary with its expiry. V8 stores an array of numbers unboxed, in less than half the space of a summary. NaN
 * stands for undefined.
 */
type Tombstone = readonly [
  /** Monotonic. */
  expiresAtMs: number,
  version: number,
  status: number,
  endsAtMs: number,
  isReplicaTime: number,
  firingSinceMs: number,
  firingAfterMs: number,
  hasFiringEnded: number,
  ...senderTimes: number[],
];

/** The last known end of each alert, which keeps a stale firing copy from being accepted. */
export class Tombstones {
  readonly #clock: Clock;
  readonly #tombstones = new Map<number, Tombstone>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  get(key: number): AlertSummary | undefined {
    const tombstone = this.#tombstones.get(key);
    return tombstone && unpack(key, tombstone);
  }

  keys(): Iterable<number> {
    return this.#tombstones.keys();
  }

  /**
   * Records the end of an alert. `firingUntilMs` is the end time of the copy that was firing, which other replicas may still
   * hold.
   */
  add(end: AlertSummary, firingUntilMs = 0): void {
    const known = this.get(end.key);
    const isNewer = known === undefined || end.version > known.version;
    const summary = isNewer ? end : known;
    const firing = known ? updatedFiring(known.firing, end.firing) : end.firing;
    let [expiresAtMs] = this.#tombstones.get(end.key) ?? [0];
    // An end that peers merely repeat must not prolong the retention, or it would never expire.
    if (isNewer || firingUntilMs !== 0) {
      const retentionMs = Math.max(RETENTION_MS, firingUntilMs - this.#clock.now());
      expiresAtMs = Math.max(expiresAtMs, this.#clock.monotonic() + retentionMs);
      this.#tombstones.delete(end.key);
    }
    this.#tombstones.set(end.key, pack({ ...summary, firing }, expiresAtMs));
    if (this.#tombstones.size > MAX_TOMBSTONES) this.#evict();
  }

  collect(): void {
    const nowMs = this.#clock.monotonic();
    for (const [key, [expiresAtMs]] of this.#tombstones)
      if (expiresAtMs <= nowMs) this.#tombstones.delete(key);
  }

  /** Drops a tenth at once, because finding the first entry of a Map is slow after many deletions. */
  #evict(): void {
    for (const key of this.#tombstones.keys()) {
      if (this.#tombstones.size <= MAX_TOMBSTONES * TRIMMED_SHARE) return;
      this.#tombstones.delete(key);
    }
  }
}

function pack(summary: AlertSummary, expiresAtMs: number): Tombstone {
  const { firing, senderTimes } = summary;
  return [
    expiresAtMs,
    summary.version,
    STATUSES.indexOf(summary.status),
    summary.endsAtMs,
    Number(summary.isReplicaTime),
    firing.sinceMs,
    firing.afterMs,
    Number(firing.hasEnded),
    senderTimes.startsAtMs ?? NaN,
    senderTimes.resolvedAtMs ?? NaN,
    senderTimes.resentUntilMs ?? NaN,
  ];
}

function unpack(key: number, tombstone: Tombstone): AlertSummary {
  const [, version, status, endsAtMs, isReplicaTime, sinceMs, afterMs, hasEnded, ...times] =
    tombstone;
  const [startsAtMs, resolvedAtMs, resentUntilMs] = times.map((ms) =>
    Number.isNaN(ms) ? undefined : ms,
  );
  return {
    key,
    version,
    status: STATUSES[status] ?? 'expired',
    firing: { sinceMs, afterMs, hasEnded: hasEnded === 1 },
    senderTimes: { startsAtMs, resolvedAtMs, resentUntilMs },
    endsAtMs,
    isReplicaTime: isReplicaTime === 1,
    isStored: false,
  };
}
