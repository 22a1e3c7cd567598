import { isNewer, type Override, reverses } from './override-kind.ts';

/** The suffix after `~` marks the elapsed part of an override that was replaced. */
const HALF_ID = /^(.+)\.[12](~\d+)?$/;

export function isSwapId(id: string): boolean {
  return HALF_ID.test(id);
}

/**
 * The swap ID of each override that is half of a swap. A swap is stored as the overrides `ID.1` and `ID.2`, in which two
 * members replace each other. `all` must include the ended and deleted overrides of the schedule.
 */
export function swapIds(all: readonly Override[]): ReadonlyMap<Override, string> {
  const ids = new Map<Override, string>();
  for (const [id, halves] of Map.groupBy(all, (each) => HALF_ID.exec(each.id)?.[1])) {
    if (id === undefined) continue;
    for (const half of halves) if (halves.some((each) => mirrors(each, half))) ids.set(half, id);
  }
  return ids;
}

/** A member who swapped a shift, or takes back a cover, is not absent. A `later` override can then put them on call. */
export function yieldsTo(
  replacement: Override,
  later: Override,
  swaps: ReadonlyMap<Override, string>,
): boolean {
  const isTakenBack = later.takesBack === true && reverses(later, replacement);
  return (isTakenBack || swaps.has(replacement)) && isNewer(later, replacement);
}

function mirrors(a: Override, b: Override): boolean {
  return a.member !== b.member && a.replaces === b.member && b.replaces === a.member;
}
