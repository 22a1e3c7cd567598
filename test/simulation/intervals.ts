/** A half-open interval of virtual time. */
export type Interval = readonly [fromMs: number, toMs: number];

export function without(whole: Interval, holes: readonly Interval[]): Interval[] {
  let left: Interval[] = [whole];
  for (const [holeFrom, holeTo] of holes) {
    left = left.flatMap(([from, to]): Interval[] => {
      if (holeTo <= from || holeFrom >= to) return [[from, to]];
      const parts: Interval[] = [];
      if (from < holeFrom) parts.push([from, holeFrom]);
      if (holeTo < to) parts.push([holeTo, to]);
      return parts;
    });
  }
  return left;
}

export function overlaps([from, to]: Interval, [otherFrom, otherTo]: Interval): boolean {
  return from <= otherTo && otherFrom <= to;
}

export function overlapsAny(interval: Interval, others: readonly Interval[]): boolean {
  return others.some((each) => overlaps(interval, each));
}

/** Sorts intervals and merges those that are at most `gapMs` apart. Empty ones are dropped. */
export function union(intervals: readonly Interval[], gapMs = 0): Interval[] {
  const joined: [number, number][] = [];
  for (const [from, to] of intervals.toSorted(([a], [b]) => a - b)) {
    if (to <= from) continue;
    const last = joined.at(-1);
    if (last !== undefined && from <= last[1] + gapMs) last[1] = Math.max(last[1], to);
    else joined.push([from, to]);
  }
  return joined;
}

/** Whether the intervals cover all of `whole`. */
export function covers(intervals: readonly Interval[], whole: Interval): boolean {
  return without(whole, intervals).length === 0;
}

export function containing(intervals: readonly Interval[], atMs: number): Interval | undefined {
  return intervals.find(([from, to]) => from <= atMs && atMs < to);
}

/** The parts of the intervals that lie within `bounds`. */
export function within(intervals: readonly Interval[], [fromMs, toMs]: Interval): Interval[] {
  return intervals
    .map(([from, to]): Interval => [Math.max(from, fromMs), Math.min(to, toMs)])
    .filter(([from, to]) => from < to);
}
