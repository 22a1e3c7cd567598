import { type Clock, sleep } from '../../base/clock.ts';
import type { Lease } from '../leases/lease.ts';
import type { PeerPosition } from '../peer-wait.ts';
import type { Ordering } from '../sending-order.ts';

/** Normally, the peers' log entries arrive within this time. */
const MAX_LOG_AGE_MS = 4000;
const MAX_ATTEMPTS = 3;
const ATTEMPT_TIMEOUT_MS = 3000;
const RETRY_DELAY_MS = 200;
/** After a refresh, peers get this long to record notifications in flight. */
const GRACE_MS = 1500;
/** After a failed refresh, no other starts for this long. */
const COOLDOWN_MS = 10_000;

/** This replica's view of the entries that peers have recorded. */
export interface SharedLog {
  /** Monotonic time up to which the view is complete. */
  readonly asOfMs: number;
  /** Resolves within seconds, whether or not it succeeds. */
  refresh(): Promise<void>;
}

/**
 * Refreshes the notification log before sending, if a pause or partition has left it stale. If the refresh fails, the
 * replica sends anyway: late and perhaps as a duplicate, but never lost.
 */
export class RefreshingPeers implements PeerPosition {
  readonly #peers: PeerPosition;
  readonly #log: SharedLog;
  readonly #clock: Clock;
  #refreshing: Promise<void> | undefined;
  #cooldownUntilMs = -Infinity;

  constructor(peers: PeerPosition, log: SharedLog, clock: Clock) {
    this.#peers = peers;
    this.#log = log;
    this.#clock = clock;
  }

  settled(signal: AbortSignal): Promise<void> {
    return this.#peers.settled(signal);
  }

  isInformed(): boolean {
    return this.#peers.isInformed();
  }

  hasPeers(): boolean {
    return this.#peers.hasPeers();
  }

  waitMs(groupKey: string, ordering?: Ordering): number {
    return this.#peers.waitMs(groupKey, ordering);
  }

  wait(groupKey: string, signal: AbortSignal, ordering?: Ordering): Promise<void> {
    return this.#peers.wait(groupKey, signal, ordering);
  }

  lease(key: string, groupKey: string): Lease {
    return this.#peers.lease(key, groupKey);
  }

  isUpToDate(): boolean {
    return this.#peers.isUpToDate() && !this.#needsRefresh();
  }

  async catchUp(signal: AbortSignal): Promise<void> {
    await Promise.all([this.#peers.catchUp(signal), this.#refreshIfStale(signal)]);
  }

  #needsRefresh(): boolean {
    return !this.#isCurrent() && this.#clock.monotonic() >= this.#cooldownUntilMs;
  }

  /** Concurrent callers share one refresh. */
  async #refreshIfStale(signal: AbortSignal): Promise<void> {
    if (signal.aborted || !this.#needsRefresh()) return;
    this.#refreshing ??= this.#refresh().finally(() => (this.#refreshing = undefined));
    const aborted = new Promise<void>((resolve) => {
      signal.addEventListener('abort', () => resolve(), { once: true });
    });
    await Promise.race([this.#refreshing, aborted]);
  }

  #isCurrent(): boolean {
    return this.#clock.monotonic() - this.#log.asOfMs < MAX_LOG_AGE_MS;
  }

  async #refresh(): Promise<void> {
    const never = new AbortController().signal;
    for (let attempt = 0; attempt < MAX_ATTEMPTS && !this.#isCurrent(); attempt++) {
      if (attempt > 0) await sleep(this.#clock, RETRY_DELAY_MS, never);
      await Promise.race([this.#log.refresh(), sleep(this.#clock, ATTEMPT_TIMEOUT_MS, never)]);
    }
    if (this.#isCurrent()) await sleep(this.#clock, GRACE_MS, never);
    else this.#cooldownUntilMs = this.#clock.monotonic() + COOLDOWN_MS;
  }
}
