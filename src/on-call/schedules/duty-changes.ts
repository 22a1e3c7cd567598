import type { Steps } from '../../base/time-slices.ts';
import { replacementOf } from './roster.ts';
import type { Period } from './rotation.ts';
import type { Segment } from './schedule.ts';

const MAX_CHANGES = 50;

/** A period in which a duty changes hands. Undefined is nobody. */
export interface DutyChange extends Period {
  readonly duty: 'onCall' | 'backup' | 'step';
  /** The person whom the escalation step names. */
  readonly person?: string;
  readonly before: string | undefined;
  readonly after: string | undefined;
}

export interface DutyChanges {
  readonly changes: readonly DutyChange[];
  readonly isTruncated: boolean;
}

/** Compares two versions of a schedule. Both must cover the same period. */
export function* dutyChanges(
  current: Iterator<Segment, unknown>,
  proposed: Iterator<Segment, unknown>,
  namedPeople: readonly string[],
): Steps<DutyChanges> {
  const changes: DutyChange[] = [];
  for (const [a, b] of overlappingPairs(current, proposed)) {
    const period = {
      startsAtMs: Math.max(a.startsAtMs, b.startsAtMs),
      endsAtMs: Math.min(a.endsAtMs, b.endsAtMs),
    };
    addChange(changes, { duty: 'onCall', before: a.member, after: b.member, ...period });
    addChange(changes, { duty: 'backup', before: a.next, after: b.next, ...period });
    for (const person of namedPeople) {
      const [before, after] = [replacementOf(person, a), replacementOf(person, b)];
      addChange(changes, { duty: 'step', person, before, after, ...period });
    }
    if (changes.length > MAX_CHANGES)
      return { changes: changes.slice(0, MAX_CHANGES), isTruncated: true };
    yield;
  }
  return { changes, isTruncated: false };
}

/** Extends the previous change of the same duty if `change` continues it. */
function addChange(changes: DutyChange[], change: DutyChange): void {
  if (change.before === change.after) return;
  const index = changes.findLastIndex(
    ({ duty, person }) => duty === change.duty && person === change.person,
  );
  const last = changes[index];
  if (
    last?.endsAtMs === change.startsAtMs &&
    last.before === change.before &&
    last.after === change.after
  )
    changes[index] = { ...last, endsAtMs: change.endsAtMs };
  else changes.push(change);
}

export function* overlappingPairs(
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
