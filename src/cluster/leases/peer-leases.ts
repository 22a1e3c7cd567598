import type { Clock } from '../../base/clock.ts';
import type { LeaseMessage } from './lease-message.ts';

/** A lease lapses this long after its last message arrived, on the reader's monotonic clock. */
export const LEASE_MS = 5000;
/** How long the log entry of a peer's attempt may take to arrive under load. */
const RECENT_MS = 120_000;
const MAX_RECENT = 100_000;

export interface PeerLease {
  readonly peer: string;
  readonly message: Exclude<LeaseMessage, { state: 'released' }>;
  /** When the lease entered the state of `message`. Renewals do not change it. */
  readonly sinceMs: number;
  readonly expiresAtMs: number;
}

export interface PeerLeaseListener {
  /** A lease was released, has lapsed or has changed state. */
  changed(key: string): void;
  /** A peer started an attempt and never reported its end. Precedes `changed`. */
  lapsed(peer: string, key: string, attempt: string): void;
}

/** The leases that peers have announced. */
export class PeerLeases {
  readonly #clock: Clock;
  readonly #listener: PeerLeaseListener;
  /** Leases by claim key, then by peer. */
  readonly #leases = new Map<string, Map<string, PeerLease>>();
  /** When a peer last announced an attempt, by key; oldest first. Times are monotonic. */
  readonly #attempts = new Map<string, number>();

  constructor(clock: Clock, listener: PeerLeaseListener) {
    this.#clock = clock;
    this.#listener = listener;
  }

  get isEmpty(): boolean {
    return this.#leases.size === 0;
  }

  of(key: string): readonly PeerLease[] {
    return [...(this.#leases.get(key)?.values() ?? [])];
  }

  /** Whether a peer may have a newer log entry than this replica. */
  wasRecentlyAttempted(key: string): boolean {
    return this.#clock.monotonic() - this.lastAttemptMs(key) < RECENT_MS;
  }

  /** The monotonic time at which a peer last announced or renewed an attempt. */
  lastAttemptMs(key: string): number {
    return this.#attempts.get(key) ?? -Infinity;
  }

  update(peer: string, message: LeaseMessage): void {
    const { key } = message;
    if (message.state === 'released') {
      this.#remove(key, peer);
      return;
    }
    const byPeer = this.#leases.get(key) ?? new Map<string, PeerLease>();
    const nowMs = this.#clock.monotonic();
    const previous = byPeer.get(peer);
    const sinceMs = previous?.message.state === message.state ? previous.sinceMs : nowMs;
    if (message.state === 'sending') this.#noteAttempt(key, nowMs);
    byPeer.set(peer, { peer, message, sinceMs, expiresAtMs: nowMs + LEASE_MS });
    this.#leases.set(key, byPeer);
    this.#listener.changed(key);
  }

  lapseWhere(hasLapsed: (lease: PeerLease) => boolean): void {
    const all = [...this.#leases.values()].flatMap((byPeer) => [...byPeer.values()]);
    for (const { peer, message } of all.filter(hasLapsed)) {
      if (message.state === 'sending') this.#listener.lapsed(peer, message.key, message.attempt);
      this.#remove(message.key, peer);
    }
  }

  #remove(key: string, peer: string): void {
    const byPeer = this.#leases.get(key);
    byPeer?.delete(peer);
    if (byPeer?.size === 0) this.#leases.delete(key);
    this.#listener.changed(key);
  }

  #noteAttempt(key: string, nowMs: number): void {
    this.#attempts.delete(key);
    this.#attempts.set(key, nowMs);
    for (const [oldest, announcedMs] of this.#attempts) {
      if (nowMs - announcedMs < RECENT_MS && this.#attempts.size <= MAX_RECENT) return;
      this.#attempts.delete(oldest);
    }
  }
}
