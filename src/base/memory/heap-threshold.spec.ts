import { beforeEach, expect, it } from '@jest/globals';
import { HeapThreshold } from './heap-threshold.ts';
import { FakeHeap } from '../testing/fake-heap.ts';
import { ManualClock } from '../testing/manual-clock.ts';

let clock: ManualClock;
let heap: FakeHeap;
let threshold: HeapThreshold;

beforeEach(() => {
  clock = new ManualClock();
  heap = new FakeHeap();
  threshold = new HeapThreshold(heap, clock, 0.7);
});

it('is not exceeded by garbage', () => {
  heap.live = () => 0.69;
  heap.garbage = 0.3;
  expect(threshold.isExceeded()).toBe(false);
});

it('does not collect for a small amount of garbage just below the threshold', () => {
  heap.live = () => 0.69;
  heap.garbage = 0.04;
  expect([threshold.isExceeded(), heap.collections]).toEqual([false, 0]);
});

it('counts reserved bytes as live', () => {
  heap.live = () => 0.5;
  expect(threshold.isExceeded(0.3 * heap.limitBytes)).toBe(true);
});

it('collects at most once a second while exceeded, and clears once the objects are garbage', async () => {
  heap.live = () => 0.8;
  expect([threshold.isExceeded(), threshold.isExceeded(), heap.collections]).toEqual([
    true,
    true,
    1,
  ]);
  heap.live = () => 0.2;
  heap.garbage = 0.6;
  await clock.advance(1000);
  expect(threshold.isExceeded()).toBe(false);
});
