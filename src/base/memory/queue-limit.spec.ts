import { expect, it } from '@jest/globals';
import { QueueLimit } from './queue-limit.ts';
import { FakeHeap } from '../testing/fake-heap.ts';
import { ManualClock } from '../testing/manual-clock.ts';

it('lets a burst exceed the share for a minute', async () => {
  const clock = new ManualClock();
  const limit = new QueueLimit(clock, 100, 1000);
  expect([100, 1000, 1001].map((bytes) => limit.targetBytes(bytes))).toEqual([
    undefined,
    undefined,
    900,
  ]);
  await clock.advance(60_000);
  expect(limit.targetBytes(101)).toBe(90);
});

it('grants the next burst its own minute', async () => {
  const clock = new ManualClock();
  const limit = new QueueLimit(clock, 100, 1000);
  limit.targetBytes(500);
  await clock.advance(120_000);
  expect([50, 500].map((bytes) => limit.targetBytes(bytes))).toEqual([undefined, undefined]);
});

it.each([
  ['ends a burst when alerts need its space', 0.63, 90],
  ['does not end a burst because of garbage', 0.4, undefined],
])('%s', (_, live, expected) => {
  const heap = new FakeHeap();
  heap.live = () => live;
  heap.garbage = 0.3;
  expect(new QueueLimit(new ManualClock(), 100, 1000, heap).targetBytes(500)).toBe(expected);
});
