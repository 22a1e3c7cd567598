/** The row keys and positions before an update. */
export interface Layout {
  readonly keys: readonly string[];
  /** Pixels from the top of the list. */
  readonly startOf: (key: string) => number | undefined;
}

/** The median of this many rows is used, so that the list does not follow one row to its new place. */
const ANCHORS = 3;

/** The scroll adjustment that keeps the pointed row in place, or else the rows at the top of the viewport. */
export function scrollAdjustment(
  before: Layout,
  startAfter: Layout['startOf'],
  pointedKey: string | undefined,
  scrollTop: number,
): number {
  const shiftOf = (key: string): number => (startAfter(key) ?? NaN) - (before.startOf(key) ?? NaN);
  const pointedShift = pointedKey === undefined ? NaN : shiftOf(pointedKey);
  if (!Number.isNaN(pointedShift)) return pointedShift;
  if (scrollTop <= 0) return 0;
  const shifts: number[] = [];
  for (const key of before.keys) {
    if ((before.startOf(key) ?? -1) < scrollTop || Number.isNaN(shiftOf(key))) continue;
    if (shifts.push(shiftOf(key)) === ANCHORS) break;
  }
  return shifts.sort((a, b) => a - b)[shifts.length >> 1] ?? 0;
}
