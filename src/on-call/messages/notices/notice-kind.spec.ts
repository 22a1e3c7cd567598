import { expect, it } from '@jest/globals';
import { ReplicatedMap } from '../../../state/records/replicated-map.ts';
import { NOTICE_KIND, type NoticeRecord } from './notice-kind.ts';

const NOW_MS = Date.parse('2027-01-04T08:00:00Z');

function record(dueMs: number, confirmedMs?: number): NoticeRecord {
  return {
    schedule: 'ops',
    notice: 'check',
    member: 'bob',
    startsAtMs: NOW_MS,
    endsAtMs: NOW_MS + 1000,
    dueAtMs: NOW_MS + dueMs,
    ...(confirmedMs !== undefined && {
      confirmation: { by: 'bob', via: 'link', atMs: NOW_MS + confirmedMs },
    }),
  };
}

it.each([
  ['the first due time', record(1), record(2)],
  ['a confirmation over a later due time', record(1, 2), record(3)],
  ['a confirmation over an earlier due time', record(2, 3), record(1)],
  ['the first confirmation', record(1, 2), record(1, 3)],
])('a merge keeps %s', (_title, winner, loser) => {
  expect(new ReplicatedMap(NOTICE_KIND).compare(winner, loser)).toBeGreaterThan(0);
});
