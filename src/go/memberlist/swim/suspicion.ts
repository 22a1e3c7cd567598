import type { SwimConfig } from './options.ts';

/** Bounds of the suspicion timeout. `expected` confirmations reduce it to `minMs`. */
export interface SuspicionTimeouts {
  readonly minMs: number;
  readonly maxMs: number;
  readonly expected: number;
}

/** Matches memberlist to the millisecond. `n` includes dead members. */
export function suspicionTimeouts(n: number, numbers: SwimConfig): SuspicionTimeouts {
  const scale = Math.max(1, Math.log10(Math.max(1, n)));
  const minMs =
    (numbers.suspicionMultiplier * Math.floor(scale * 1000) * numbers.probeIntervalMs) / 1000;
  const wanted = numbers.suspicionMultiplier - 2;
  return {
    minMs,
    maxMs: numbers.suspicionMaxTimeoutMultiplier * minMs,
    // Neither the suspect nor this member can confirm.
    expected: n - 2 < wanted ? 0 : Math.max(0, wanted),
  };
}

/** Lifeguard's suspicion timer: each independent confirmation shortens it. */
export class Suspicion {
  readonly #timeouts: SuspicionTimeouts;
  readonly #startedAt: number;
  readonly #accusers: Set<string>;
  #confirmations = 0;
  #deadline: number;
  #lagMs = 0;

  /** The original accuser, `from`, never counts as a confirmation. */
  constructor(from: string, timeouts: SuspicionTimeouts, now: number) {
    this.#timeouts = timeouts;
    this.#startedAt = now;
    this.#accusers = new Set([from]);
    this.#deadline = now + (timeouts.expected < 1 ? timeouts.minMs : timeouts.maxMs);
  }

  /** When the suspect is declared dead. */
  get deadline(): number {
    return Math.min(this.#deadline + this.#lagMs, this.#startedAt + this.#timeouts.maxMs);
  }

  get confirmations(): number {
    return this.#confirmations;
  }

  /** Discounts a period in which this process did not run, up to the maximum timeout. */
  discount(from: number, to: number): void {
    this.#lagMs += Math.max(0, to - Math.max(from, this.#startedAt));
  }

  /** Returns whether the confirmation counted: it is from a new member, and more were expected. */
  confirm(from: string): boolean {
    const { expected, minMs, maxMs } = this.#timeouts;
    if (this.#confirmations >= expected || this.#accusers.has(from)) return false;
    this.#accusers.add(from);
    this.#confirmations += 1;
    const share = Math.log(this.#confirmations + 1) / Math.log(expected + 1);
    const timeoutMs = Math.max(minMs, Math.floor(maxMs - share * (maxMs - minMs)));
    this.#deadline = this.#startedAt + timeoutMs;
    return true;
  }
}
