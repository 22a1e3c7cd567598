import { expect, it } from '@jest/globals';
import { NodeClock } from './node-clock.ts';
import { watchEventLoop } from './event-loop-delay.ts';

const INTERVAL_MS = 100;

it('reports the delay excluding the sampling interval', async () => {
  const clock = new NodeClock();
  const pass = (ms: number): Promise<void> => new Promise((resolve) => clock.after(ms, resolve));
  const runDueTimers = async (): Promise<void> => {
    for (let turn = 0; turn < 2; turn++) await new Promise(setImmediate);
  };
  const startMs = clock.monotonic();
  // Updates the event loop's cached time, from which the first interval is measured.
  await runDueTimers();
  const read = watchEventLoop(INTERVAL_MS);
  expect(read()).toBeUndefined();
  await pass(1.1 * INTERVAL_MS);
  await runDueTimers();
  const blockedAtMs = clock.monotonic();
  while (clock.monotonic() - blockedAtMs < 5 * INTERVAL_MS);
  await runDueTimers();
  const delays = read();
  // Two intervals are not part of the delay: the one before sampling starts, and the sample's own.
  const excludedMs = clock.monotonic() - startMs - 1000 * (delays?.max ?? NaN);
  expect(excludedMs).toBeGreaterThan(1.5 * INTERVAL_MS);
  expect(delays?.max).toBeGreaterThan((3 * INTERVAL_MS) / 1000);
  expect(delays?.p99).toBeGreaterThan((3 * INTERVAL_MS) / 1000);
});
