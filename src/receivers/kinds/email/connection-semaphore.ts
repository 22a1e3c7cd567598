import type { Clock, Timer } from '../../../base/clock.ts';

/** Enough to drain a burst through a fast server, and few enough to find a low server limit cheaply. */
const INITIAL_SOFT_LIMIT = 6;
/** Waits are counted in ticks, so that a blocked event loop is not mistaken for a slow server. */
const TICK_MS = 25;
/** A shorter wait does not justify another connection. */
const GROWTH_WAIT_MS = 100;
/** The longest wait for the soft limit. Leaves time for a server to reject a connection. */
const MAX_WAIT_MS = 500;
/** The soft limit is reset once the initial one has been sufficient for this long. */
const RESET_MS = 1000;
/** A send that takes longer may be on a dead connection, so it no longer counts against a strict limit. */
const STALL_MS = 5000;
/** A learned limit doubles at this interval, because the server may only have been busy. */
const RELAX_INTERVAL_MS = 2000;
const LEARNED_LIMIT_TTL_MS = 20_000;

/** The key of the waiters that are served only when no others wait. */
export const LOW_PRIORITY = '';

/** Returns a permit. Call it once. */
export type Release = (outcome: 'accepted' | 'failed') => void;

interface Permit {
  /** Undefined once the send has stalled. */
  stallTimer: Timer | undefined;
}

interface Waiter {
  readonly queuedAtTick: number;
  readonly admit: () => void;
}

/**
 * Limits the concurrent sends of one SMTP account. The limit is strict only if it is documented or the server asked
 * for it. Otherwise it is soft: it grows by one for each email that the server accepts while there is a backlog, and no
 * send waits longer than `MAX_WAIT_MS`. Waiters are served round-robin by key, and in order within a key.
 */
export class ConnectionSemaphore {
  readonly #clock: Clock;
  readonly #documentedLimit: number;
  readonly #permits = new Set<Permit>();
  /** In round-robin order. No queue is empty. */
  readonly #queues = new Map<string, Set<Waiter>>();
  #stalled = 0;
  #learned = { limit: Infinity, atMs: 0 };
  #softLimit = INITIAL_SOFT_LIMIT;
  /** When the initial soft limit was last exceeded. */
  #busyAtMs = -Infinity;
  /** Runs while sends are waiting for the soft limit. */
  #tickTimer: Timer | undefined;
  #ticks = 0;

  constructor(clock: Clock, documentedLimit = Infinity) {
    this.#clock = clock;
    this.#documentedLimit = documentedLimit;
  }

  /** The number of sends that are in progress and not stalled. */
  get active(): number {
    return this.#permits.size - this.#stalled;
  }

  get hasWaiters(): boolean {
    return this.#queues.size > 0;
  }

  /** The current limit on `active`. */
  get limit(): number {
    const strictLimit = this.#strictLimit();
    return strictLimit < Infinity ? strictLimit : this.#softLimit;
  }

  /** Rejects with the signal's reason if it aborts first. */
  async acquire(key: string, signal: AbortSignal): Promise<Release> {
    signal.throwIfAborted();
    this.#resetSoftLimitIfUnused();
    return new Promise((resolve, reject) => {
      const queue = this.#queues.get(key) ?? new Set();
      const dequeue = (): void => {
        signal.removeEventListener('abort', abort);
        queue.delete(waiter);
        if (queue.size === 0) this.#queues.delete(key);
      };
      const admit = (): void => {
        dequeue();
        resolve(this.#grant());
      };
      const abort = (): void => {
        dequeue();
        reject(signal.reason as Error);
      };
      const waiter = { queuedAtTick: this.#ticks, admit };
      signal.addEventListener('abort', abort);
      this.#queues.set(key, queue.add(waiter));
      this.#admit();
    });
  }

  /**
   * Lowers the limit to the number of other sends in progress. Call it before releasing the permit of a send that was
   * rejected for too many connections. Returns false if there is no other send to wait for.
   */
  learnLimit(): boolean {
    const others = this.#permits.size - 1;
    if (others < 1) return false;
    this.#learned = { limit: Math.min(others, this.#strictLimit()), atMs: this.#clock.monotonic() };
    // The server still counts stalled sends. Ignoring them would retry the rejected send in a tight loop.
    for (const permit of this.#permits) {
      if (permit.stallTimer !== undefined) continue;
      this.#stalled--;
      this.#watchForStall(permit);
    }
    return true;
  }

  #strictLimit(): number {
    const ageMs = this.#clock.monotonic() - this.#learned.atMs;
    if (ageMs >= LEARNED_LIMIT_TTL_MS) return this.#documentedLimit;
    const relaxed = this.#learned.limit * 2 ** Math.floor(ageMs / RELAX_INTERVAL_MS);
    return Math.min(relaxed, this.#documentedLimit);
  }

  #resetSoftLimitIfUnused(): void {
    const nowMs = this.#clock.monotonic();
    if (this.#permits.size > INITIAL_SOFT_LIMIT) this.#busyAtMs = nowMs;
    else if (nowMs - this.#busyAtMs >= RESET_MS) this.#softLimit = INITIAL_SOFT_LIMIT;
  }

  #grant(): Release {
    const permit: Permit = { stallTimer: undefined };
    this.#permits.add(permit);
    this.#watchForStall(permit);
    return (outcome) => {
      this.#resetSoftLimitIfUnused();
      if (outcome === 'accepted' && this.#hasBacklog()) this.#softLimit++;
      if (permit.stallTimer === undefined) this.#stalled--;
      else permit.stallTimer.cancel();
      this.#permits.delete(permit);
      this.#admit();
    };
  }

  #watchForStall(permit: Permit): void {
    permit.stallTimer = this.#clock.after(STALL_MS, () => {
      permit.stallTimer = undefined;
      this.#stalled++;
      this.#admit();
    });
  }

  #admit(): void {
    // A queue that moves to the end of the map is visited again by this loop.
    for (const [key, queue] of this.#queues) {
      if (this.active >= this.limit) break;
      const [waiter] = queue;
      this.#queues.delete(key);
      this.#queues.set(key, queue);
      if (key !== LOW_PRIORITY || this.#queues.size === 1) waiter?.admit();
    }
    if (this.hasWaiters && this.#strictLimit() === Infinity) {
      this.#tickTimer ??= this.#clock.after(TICK_MS, () => this.#tick());
    } else {
      this.#tickTimer?.cancel();
      this.#tickTimer = undefined;
    }
  }

  #tick(): void {
    this.#tickTimer = undefined;
    this.#ticks++;
    for (const queue of this.#queues.values()) {
      for (const waiter of queue) {
        if (this.#waitedMs(waiter) < MAX_WAIT_MS) break;
        waiter.admit();
      }
    }
    this.#softLimit = Math.max(this.#softLimit, this.active);
    this.#admit();
  }

  /** Whether a send has been waiting for the soft limit for `GROWTH_WAIT_MS`. */
  #hasBacklog(): boolean {
    if (this.#strictLimit() < Infinity) return false;
    for (const [first] of this.#queues.values()) {
      if (first !== undefined && this.#waitedMs(first) >= GROWTH_WAIT_MS) return true;
    }
    return false;
  }

  #waitedMs({ queuedAtTick }: Waiter): number {
    return (this.#ticks - queuedAtTick) * TICK_MS;
  }
}
