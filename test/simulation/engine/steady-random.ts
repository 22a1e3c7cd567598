import type { Schedule } from './schedule.ts';
import { SeededRandom } from './seeded-random.ts';

/** Starts a new stream at each instant of virtual time, so that one draw more or less changes no later number. */
export class SteadyRandom extends SeededRandom {
  readonly #schedule: Schedule;
  #instant: { readonly atMs: number; readonly random: SeededRandom } | undefined;

  constructor(schedule: Schedule, seed: number, stream = '') {
    super(seed, stream);
    this.#schedule = schedule;
  }

  override fork(stream: string): SeededRandom {
    return new SteadyRandom(this.#schedule, this.seed, stream);
  }

  override streamOf(user: string): SeededRandom {
    return this.fork(user);
  }

  override next(): number {
    const atMs = this.#schedule.nowMs;
    if (this.#instant?.atMs !== atMs) this.#instant = { atMs, random: super.fork(`${atMs}`) };
    return this.#instant.random.next();
  }
}
