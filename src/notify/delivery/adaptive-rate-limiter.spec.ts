import { expect, it } from '@jest/globals';
import { AdaptiveRateLimiter } from './adaptive-rate-limiter.ts';

const SECOND = 1000;

/** Sends a backlog one request at a time, and returns when each was accepted. `pauseOf` returns 0 to accept a request. */
function drain(count: number, pauseOf: (nowMs: number, accepted: number[]) => number): number[] {
  const limiter = new AdaptiveRateLimiter();
  const accepted: number[] = [];
  let nowMs = 0;
  while (accepted.length < count) {
    nowMs += Math.ceil(limiter.delayMs(nowMs, 0));
    limiter.recordStart(nowMs);
    const pauseMs = pauseOf(nowMs, accepted);
    if (pauseMs > 0) limiter.recordLimited(nowMs, nowMs, pauseMs);
    else {
      limiter.recordAccepted(nowMs);
      accepted.push(nowMs);
    }
  }
  return accepted;
}

/** A service that pauses once, after `burst` requests. */
const pausingOnce = (burst: number, pauseMs: number) => (nowMs: number, accepted: number[]) =>
  nowMs === 0 && accepted.length === burst ? pauseMs : 0;

it('gets several requests per pause through a gateway that allows no burst', () => {
  const timesMs = drain(45, (nowMs, accepted) =>
    nowMs - (accepted.at(-1) ?? -Infinity) < SECOND ? 10 * SECOND : 0,
  );
  expect(timesMs.at(-1)).toBeLessThan(240 * SECOND);
});

it('delays a backlog by at most 20 seconds once that limit has ended', () => {
  const timesMs = drain(1000, pausingOnce(1, 10 * SECOND));
  expect(timesMs[1]).toBe(10 * SECOND);
  expect(timesMs.at(-1)).toBeLessThanOrEqual(30 * SECOND);
});

it.each([
  ['a burst', 2, 10 * SECOND],
  ['no accepted request', 0, 10 * SECOND],
  ['a short pause', 1, 5 * SECOND],
])('leaves no gaps after %s', (_case, burst, pauseMs) => {
  expect(drain(100, pausingOnce(burst, pauseMs)).at(-1)).toBe(pauseMs);
});
