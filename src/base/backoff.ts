import type { Random } from './random.ts';

export interface BackoffSchedule {
  readonly initialMs: number;
  readonly factor: number;
  readonly maxMs: number;
}

export interface BackoffOptions extends BackoffSchedule {
  /** Random spread around the nominal delay: 0.5 means ±50%. */
  readonly jitter: number;
}

/** The delay before a retry, without jitter. The first retry is number 0. */
export function backoffMs({ initialMs, factor, maxMs }: BackoffSchedule, retry: number): number {
  return Math.min(initialMs * factor ** retry, maxMs);
}

/** Exponential backoff with jitter. */
export class Backoff {
  #retries = 0;
  readonly #options: BackoffOptions;
  readonly #random: Random;

  constructor(options: BackoffOptions, random: Random) {
    this.#options = options;
    this.#random = random;
  }

  nextMs(): number {
    const { jitter } = this.#options;
    const spread = 1 - jitter + 2 * jitter * this.#random.next();
    return backoffMs(this.#options, this.#retries++) * spread;
  }
}
