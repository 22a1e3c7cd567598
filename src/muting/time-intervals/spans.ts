import { DAY_MS } from '../../base/duration.ts';
import { boundaryAfter, isInside } from './is-inside.ts';
import type { TimeInterval } from './schema.ts';
import type { WallClock } from './wall-clock.ts';

/** Covers the longest search for conflicts. */
const MAX_CACHED_DAYS = 128;

/** A time in which intervals neither start nor end. The end is exclusive, and at UTC midnight at the latest. */
export interface Span {
  readonly isInside: boolean;
  readonly endsAtMs: number;
}

/** Splits time at the edges of a union of intervals. Cached by day, because many schedules walk through the same months. */
export class Spans {
  readonly #intervals: readonly TimeInterval[];
  readonly #clock: WallClock;
  readonly #days = new Map<number, readonly Span[]>();

  constructor(intervals: readonly TimeInterval[], clock: WallClock) {
    this.#intervals = intervals;
    this.#clock = clock;
  }

  at(atMs: number): Span {
    const day = Math.floor(atMs / DAY_MS);
    let spans = this.#days.get(day);
    if (spans === undefined) {
      if (this.#days.size >= MAX_CACHED_DAYS) this.#days.clear();
      spans = this.#split(day * DAY_MS, (day + 1) * DAY_MS);
      this.#days.set(day, spans);
    }
    for (const span of spans) if (atMs < span.endsAtMs) return span;
    return { isInside: false, endsAtMs: Infinity };
  }

  #split(fromMs: number, toMs: number): readonly Span[] {
    const spans: Span[] = [];
    for (let nextMs = fromMs; nextMs < toMs;) {
      const atMs = nextMs;
      const holds = this.#intervals.some((each) => isInside(each, atMs, this.#clock));
      nextMs = Math.min(
        toMs,
        ...this.#intervals.map((each) => boundaryAfter(each, atMs, this.#clock)),
      );
      if (spans.at(-1)?.isInside === holds) spans.pop();
      spans.push({ isInside: holds, endsAtMs: nextMs });
    }
    return spans;
  }
}
