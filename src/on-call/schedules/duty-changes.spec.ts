import { expect, it } from '@jest/globals';
import { finish } from '../../base/time-slices.ts';
import type { Segment } from './schedule.ts';
import { dutyChanges } from './duty-changes.ts';

/** Each word is a segment of `lengthMs`: the initial of the member, then that of the backup. */
function segments(text: string, lengthMs: number): Iterator<Segment> {
  return text
    .split(' ')
    .map(([member, next], index) => ({
      startsAtMs: index * lengthMs,
      endsAtMs: (index + 1) * lengthMs,
      member,
      next,
      override: undefined,
      replacements: new Map(),
    }))
    .values();
}

const period = (startsAtMs: number, endsAtMs: number): object => ({ startsAtMs, endsAtMs });

it('lists each change of a duty once, although the segments have different boundaries', () => {
  expect(finish(dutyChanges(segments('ab bc', 3), segments('cb cb c', 2), []))).toEqual({
    isTruncated: false,
    changes: [
      { duty: 'onCall', before: 'a', after: 'c', ...period(0, 3) },
      { duty: 'onCall', before: 'b', after: 'c', ...period(3, 6) },
      { duty: 'backup', before: 'c', after: 'b', ...period(3, 4) },
      { duty: 'backup', before: 'c', ...period(4, 6) },
    ],
  });
});

it('truncates the list after 50 changes', () => {
  const { changes, isTruncated } = finish(
    dutyChanges(segments('a b '.repeat(60), 1), segments('b', 120), []),
  );
  expect([changes.length, isTruncated]).toEqual([50, true]);
});
