import { SECOND } from '../plan/time.ts';

/** All timers are multiples of this, and the changes fall halfway between. */
const SLOT_MS = 10 * SECOND;
const SLOTS = 9;
/** The changes after the first alert fires. Two give 1,296 stories, and three 6,048. */
const CHANGES = 2;

/** The times at which each of two alerts in one group fires and resolves, alternately. In milliseconds. */
export type Story = readonly [readonly number[], readonly number[]];

/** Every story in which the first alert fires at the start of a slot, and the changes follow in different slots. */
export function allStories(): Story[] {
  return slotsFrom(2 * SLOT_MS).flatMap((startMs) =>
    continueStory([[startMs], []], slotsFrom(startMs + SLOT_MS / 2), CHANGES),
  );
}

function continueStory([a, b]: Story, slots: readonly number[], changes: number): Story[] {
  if (changes === 0) return [[a, b]];
  return slots.flatMap((atMs, i) => [
    ...continueStory([[...a, atMs], b], slots.slice(i + 1), changes - 1),
    ...continueStory([a, [...b, atMs]], slots.slice(i + 1), changes - 1),
  ]);
}

function slotsFrom(fromMs: number): number[] {
  return Array.from({ length: SLOTS }, (_, i) => fromMs + i * SLOT_MS);
}

export function inBatches(stories: readonly Story[], size: number): Story[][] {
  return [...Map.groupBy(stories, (_, i) => Math.floor(i / size)).values()];
}
