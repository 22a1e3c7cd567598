import type { Random } from '../../../base/random.ts';

/** A random fraction of the interval, in whole milliseconds, so that members do not act in lockstep. */
export function stagger(intervalMs: number, random: Random): number {
  return Math.floor(random.next() * intervalMs);
}

/** The first of `at`, `at + interval`, `at + 2 × interval`, … that is after `now`. */
export function nextOnGrid(at: number, intervalMs: number, now: number): number {
  if (at > now) return at;
  return at + intervalMs * (Math.floor((now - at) / intervalMs) + 1);
}
