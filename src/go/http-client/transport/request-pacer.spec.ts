import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { RequestPacer } from './request-pacer.ts';

/** A clock that can move without running its timers, as for a busy or suspended process. */
class StallingClock extends ManualClock {
  stalledMs = 0;

  override monotonic(): number {
    return super.monotonic() + this.stalledMs;
  }
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

describe('RequestPacer', () => {
  it('starts a burst in batches and in order, without waiting for any response', async () => {
    const clock = new ManualClock();
    const pacer = new RequestPacer(clock);
    const started: number[] = [];
    for (const n of upTo(1000)) void pacer.run(() => new Promise(() => started.push(n)));
    expect(started).toEqual(upTo(32));
    await clock.advance(0);
    expect(started).toEqual(upTo(1000));
  });

  it('rejects the requests that were queued before a suspension, and no later one', async () => {
    const clock = new StallingClock();
    const pacer = new RequestPacer(clock);
    const send = (): Promise<string> =>
      pacer
        .run(() => Promise.resolve('sent'))
        .catch((error: unknown) => (error as { code: string }).code);
    const outcomes = upTo(100).map(send);
    clock.stalledMs = 30_000;
    await clock.advance(0);
    expect((await Promise.all(outcomes)).slice(32)).toEqual(Array(68).fill('http_overdue'));
    expect(await send()).toBe('sent');
  });

  it('does not mistake a long queue or an idle period for a suspension', async () => {
    const clock = new StallingClock();
    const pacer = new RequestPacer(clock);
    await clock.advance(60_000);
    const all = Promise.all(
      upTo(100).map(() => pacer.run(() => Promise.resolve((clock.stalledMs += 100)))),
    );
    await clock.advance(0);
    expect((await all).at(-1)).toBe(10_000);
  });
});
