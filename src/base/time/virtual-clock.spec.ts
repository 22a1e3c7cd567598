import { describe, expect, it } from '@jest/globals';
import { sleep } from '../clock.ts';
import { SeededRandom } from '../testing/seeded-random.ts';
import { VirtualClock } from './virtual-clock.ts';

describe('VirtualClock', () => {
  it('runs timers by due time, then in creation order, except canceled ones', async () => {
    const clock = new VirtualClock(1000);
    const ran: string[] = [];
    const timers = [20, 10, 20, 20, 31].map((delayMs, n) =>
      clock.after(delayMs, () => ran.push(`${n} at ${clock.now()}`)),
    );
    timers[2]?.cancel();
    await clock.advance(30);
    expect(ran).toEqual(['1 at 1010', '0 at 1020', '3 at 1020']);
    timers[0]?.cancel();
    expect(clock.pendingCount).toBe(1);
  });

  it('keeps that order among many timers, even if some are canceled twice', async () => {
    const clock = new VirtualClock(0);
    const random = new SeededRandom(1);
    const ran: number[] = [];
    const timers = Array.from({ length: 2000 }, (_, n) => {
      const delayMs = Math.floor(random.next() * 50);
      const timer = clock.after(delayMs, () => ran.push(n));
      return { n, delayMs, timer, isCanceled: random.next() < 0.3 };
    });
    for (const { timer, isCanceled } of [...timers, ...timers]) if (isCanceled) timer.cancel();
    await clock.complete(Promise.resolve());
    await clock.advance(50);
    const expected = timers
      .filter((each) => !each.isCanceled)
      .sort((a, b) => a.delayMs - b.delayMs);
    expect(ran).toEqual(expected.map(({ n }) => n));
  });

  it('finishes a long chain of promises before time passes', async () => {
    const clock = new VirtualClock(0);
    const chain = async (): Promise<number> => {
      await sleep(clock, 5, new AbortController().signal);
      for (let n = 0; n < 1000; n++) await Promise.resolve();
      return clock.now();
    };
    const finishedAt = chain();
    await clock.advance(10);
    expect(await finishedAt).toBe(5);
  });

  it('completes work ahead of the timers that are due at the same time', async () => {
    const clock = new VirtualClock(0);
    const ran: string[] = [];
    clock.after(10, () => ran.push('timer'));
    await clock.advanceExclusive(10);
    await clock.complete(new Promise((resolve) => clock.after(0, () => resolve(ran.push('work')))));
    await clock.advance(0);
    expect(ran).toEqual(['work', 'timer']);
  });
});
