import { toTimestamp } from '../../../base/time-format.ts';
import type { Steps } from '../../../base/time-slices.ts';
import type { DutyChange, OverridePreview } from '../../../contract/schedules.ts';
import type { Segment } from '../../../on-call/schedules/schedule.ts';

const MAX_CHANGES = 50;
const DUTIES = [
  ['onCall', 'member'],
  ['backup', 'next'],
] as const;

/** Compares two versions of a schedule. Both must cover the same period. */
export function* dutyChanges(
  current: Iterator<Segment, unknown>,
  proposed: Iterator<Segment, unknown>,
): Steps<OverridePreview> {
  const changes: DutyChange[] = [];
  for (const [a, b] of overlappingPairs(current, proposed)) {
    for (const [duty, field] of DUTIES) {
      const [before, after] = [a[field], b[field]];
      if (before === after) continue;
      addChange(changes, {
        duty,
        startsAt: toTimestamp(Math.max(a.startsAtMs, b.startsAtMs)),
        endsAt: toTimestamp(Math.min(a.endsAtMs, b.endsAtMs)),
        ...(before !== undefined && { before }),
        ...(after !== undefined && { after }),
      });
    }
    if (changes.length > MAX_CHANGES)
      return { changes: changes.slice(0, MAX_CHANGES), truncated: true };
    yield;
  }
  return { changes };
}

/** Extends the previous change of the same duty if `change` continues it. */
function addChange(changes: DutyChange[], change: DutyChange): void {
  const index = changes.findLastIndex(({ duty }) => duty === change.duty);
  const last = changes[index];
  if (
    last?.endsAt === change.startsAt &&
    last.before === change.before &&
    last.after === change.after
  )
    changes[index] = { ...last, endsAt: change.endsAt };
  else changes.push(change);
}

function* overlappingPairs(
  first: Iterator<Segment, unknown>,
  second: Iterator<Segment, unknown>,
): Generator<readonly [Segment, Segment]> {
  let [a, b] = [first.next(), second.next()];
  while (a.done !== true && b.done !== true) {
    yield [a.value, b.value];
    const order = a.value.endsAtMs - b.value.endsAtMs;
    if (order <= 0) a = first.next();
    if (order >= 0) b = second.next();
  }
}
