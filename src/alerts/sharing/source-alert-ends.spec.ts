import { expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { SourceAlertEnds } from './source-alert-ends.ts';
import type { SourceAlertRecord } from './source-alert-kind.ts';

function anEnd(fromHour: number, toHour: number): SourceAlertRecord {
  const [sinceMs, endsAtMs] = [fromHour * HOUR_MS, toHour * HOUR_MS];
  return {
    summary: {
      key: 1,
      version: endsAtMs,
      status: 'resolved',
      firing: { sinceMs, afterMs: endsAtMs, hasEnded: true },
      senderTimes: {},
      endsAtMs,
      isReplicaTime: false,
      isStored: false,
    },
    expiresAtMs: 200 * HOUR_MS,
  };
}

it('keeps the ends of the alerts that were firing when a peer left, until it returns', () => {
  const ends = new SourceAlertEnds();
  const deletable = (): boolean[] =>
    [anEnd(1, 2), anEnd(2, 4), anEnd(4, 5)].map((end) => ends.isEnded(end));
  ends.notePeers(2, 0);
  ends.notePeers(1, 3 * HOUR_MS);
  ends.notePeers(1, 6 * HOUR_MS);
  expect(deletable()).toEqual([true, false, true]);
  ends.notePeers(2, 7 * HOUR_MS);
  expect(deletable()).toEqual([true, true, true]);
});
