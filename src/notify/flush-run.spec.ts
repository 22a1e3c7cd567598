import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { FlushRun } from './flush-run.ts';

const TIMEOUT_MS = 60_000;

describe('a flush with a hanging request and a wait for min_interval', () => {
  function start(): { clock: ManualClock; run: FlushRun } {
    const clock = new ManualClock();
    const run = new FlushRun(clock.now(), false);
    run.allow(TIMEOUT_MS, clock);
    run.onAttempt(clock);
    run.addUnlimited(Promise.withResolvers().promise);
    return { clock, run };
  }

  it.each([1, 5])('keeps its timeout across %i reloads', async (reloads) => {
    const { clock, run } = start();
    await clock.advance(10_000);
    run.endIntervalWaits(TIMEOUT_MS, clock);
    run.retire();
    // Only the first reload retires the flush's pipeline.
    for (let i = 1; i < reloads; i++) {
      await clock.advance(10_000);
      run.endIntervalWaits(TIMEOUT_MS, clock);
    }
    await clock.advance(TIMEOUT_MS - clock.monotonic() - 1);
    expect(run.signal.aborted).toBe(false);
    await clock.advance(1);
    expect(run.signal.aborted).toBe(true);
  });

  it('times out at the end of a reload that outlasts its timeout', async () => {
    const { clock, run } = start();
    await clock.advance(TIMEOUT_MS - 1000);
    run.endIntervalWaits(TIMEOUT_MS, clock);
    await clock.advance(2000);
    expect(run.areRetriesCanceled).toBe(false);
    run.retire();
    await clock.advance(0);
    expect(run.signal.aborted).toBe(true);
  });
});
