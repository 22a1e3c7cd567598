/** Random numbers by seed (mulberry32): from 0 up to, not including, 1. */
export function seeded(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/**
 * The seed of a run, unless one is `given`. Full runs look for new faults, each with a seed of its own; the short ones of CI
 * always have the same, so that a commit fails for its own faults alone.
 */
export function seedOfRun(given: string | undefined, isFull: boolean): number {
  return Number(given ?? (isFull ? Date.now() % 2 ** 31 : 1));
}
