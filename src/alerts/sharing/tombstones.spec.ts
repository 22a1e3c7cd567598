import { expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import type { AlertSummary } from './alert-summary.ts';
import { Tombstones } from './tombstones.ts';

const RESOLVED: AlertSummary = {
  key: 1,
  version: 2,
  status: 'resolved',
  firing: { sinceMs: 3, afterMs: 4, hasEnded: true },
  senderTimes: { startsAtMs: 0, resolvedAtMs: 6, resentUntilMs: 7 },
  endsAtMs: 8,
  isReplicaTime: false,
  isStored: true,
};
const EXPIRED: AlertSummary = {
  ...RESOLVED,
  status: 'expired',
  firing: { sinceMs: 3, afterMs: 0, hasEnded: false },
  senderTimes: {},
  isReplicaTime: true,
};

it.each([RESOLVED, EXPIRED])('keeps every field of an alert that has $status', (end) => {
  const tombstones = new Tombstones(new ManualClock());
  tombstones.add(end);
  expect(tombstones.get(end.key)).toEqual({ ...end, isStored: false });
});

it('prolongs the retention only for a later version', async () => {
  const clock = new ManualClock();
  const tombstones = new Tombstones(clock);
  for (const version of [2, 3]) {
    tombstones.add(RESOLVED);
    tombstones.add({ ...RESOLVED, key: 2, version });
    await clock.advance(1_800_000);
  }
  tombstones.collect();
  expect([...tombstones.keys()]).toEqual([2]);
});
