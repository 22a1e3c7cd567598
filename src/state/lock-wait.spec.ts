import { beforeEach, expect, it } from '@jest/globals';
import { ClockScheduler } from '../base/scheduler.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { stub } from '../base/testing/stub.ts';
import { ChangeQueue } from './change-queue.ts';
import type { Storage } from './storage.ts';
import { MemoryDisk, MemoryStore } from './testing/memory-store.ts';

let clock: ManualClock;
let disk: MemoryDisk;
let queue: ChangeQueue;
beforeEach(async () => {
  clock = new ManualClock();
  disk = new MemoryDisk();
  disk.isInUse = true;
  const logger = new MemoryLogger();
  const store = new MemoryStore({ disk, clock, commitMs: () => 0 });
  const storage = stub<Storage>({ store, opening: disk.open() });
  queue = new ChangeQueue(storage, new ClockScheduler(clock, logger), clock, logger);
  queue.start();
  await clock.advance(60_000);
});

async function setLock(isInUse: boolean, forMs: number): Promise<void> {
  disk.isInUse = isInUse;
  await clock.advance(forMs);
}

it('takes a lock that has stayed free for 30 seconds', async () => {
  await setLock(false, 29_000);
  expect(queue.isWaitingForLock).toBe(true);
  expect(queue.problem?.reason).toContain('another process has released the data directory');
  await clock.advance(3000);
  expect([queue.isWaitingForLock, queue.isLoaded, queue.problem]).toEqual([false, true, undefined]);
});

it('leaves the lock to an owner that restarts several times', async () => {
  for (let restart = 0; restart < 5; restart++) {
    await setLock(false, 25_000);
    await setLock(true, 2000);
  }
  expect(queue.isLoaded).toBe(false);
});

it('takes a free lock before the first claim resolves', async () => {
  await setLock(false, 5100);
  await clock.complete(queue.claimDirectory());
  expect(queue.isLoaded).toBe(true);
});

it('takes the lock within a second of its release after a claim', async () => {
  await clock.complete(queue.claimDirectory());
  expect(queue.isWaitingForLock).toBe(true);
  await setLock(false, 1000);
  expect(queue.isLoaded).toBe(true);
});

it('delays a claim for at most two seconds on a hung disk', async () => {
  disk.isInUse = false;
  disk.faults.set({ kind: 'hung' });
  let isResolved = false;
  void queue.claimDirectory().then(() => (isResolved = true));
  await clock.advance(2000);
  expect([isResolved, queue.isLoaded]).toEqual([true, false]);
});

it('takes a free lock at shutdown', async () => {
  await setLock(false, 5000);
  expect(await clock.complete(queue.stop())).toBe(true);
});

it('stops waiting if the directory turns out to be unwritable', async () => {
  disk.faults.set({ kind: 'read-only' });
  await setLock(false, 32_000);
  expect([queue.isWaitingForLock, queue.isLoaded]).toEqual([false, false]);
});
