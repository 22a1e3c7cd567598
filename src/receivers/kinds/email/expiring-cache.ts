import type { Clock } from '../../../base/clock.ts';

/** The least recently used entry is evicted beyond this size. */
const MAX_ENTRIES = 10_000;
const DEFAULT_IDLE_TTL_MS = 3_600_000;

interface Entry<T> {
  readonly value: T;
  readonly usedMs: number;
}

/** An LRU cache whose entries expire when unused. */
export class ExpiringCache<T> {
  readonly #clock: Clock;
  readonly #idleTtlMs: number;
  /** Least recently used first. */
  readonly #entries = new Map<string, Entry<T>>();

  constructor(clock: Clock, idleTtlMs: number = DEFAULT_IDLE_TTL_MS) {
    this.#clock = clock;
    this.#idleTtlMs = idleTtlMs;
  }

  /** Refreshes the entry's expiry. */
  get(key: string): T | undefined {
    const entry = this.#entries.get(key);
    if (entry === undefined) return undefined;
    const isExpired = this.#clock.monotonic() - entry.usedMs >= this.#idleTtlMs;
    if (isExpired) this.#entries.delete(key);
    else this.set(key, entry.value);
    return isExpired ? undefined : entry.value;
  }

  set(key: string, value: T): void {
    this.#entries.delete(key);
    this.#entries.set(key, { value, usedMs: this.#clock.monotonic() });
    const [oldest = key] = this.#entries.keys();
    if (this.#entries.size > MAX_ENTRIES) this.#entries.delete(oldest);
  }

  delete(key: string): void {
    this.#entries.delete(key);
  }
}
