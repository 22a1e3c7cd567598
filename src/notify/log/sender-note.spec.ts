import { expect, it } from '@jest/globals';
import { stub } from '../../base/testing/stub.ts';
import type { LogEntry, ReceiverData } from './log-entry.ts';
import { senderOf, withSender } from './sender-note.ts';

const noted = withSender(new Map([['thread', 'x']]), '副本:9094', 12n);
const entry = (receiverData: ReceiverData, sentNs: bigint): LogEntry => ({
  ...stub<LogEntry>({ delivery: { sentNs } }),
  receiverData,
});

it('names the sender, unless another program has copied the note to a later notification', () => {
  expect([senderOf(entry(noted, 12n)), senderOf(entry(noted, 13n))]).toEqual([
    '副本:9094',
    undefined,
  ]);
});

it('removes the sender of an earlier notification, and keeps other receiver data', () => {
  expect([...withSender(noted, undefined, 13n)]).toEqual([['thread', 'x']]);
});
