import { expect, it } from '@jest/globals';
import { AdaptiveRateLimiter } from './adaptive-rate-limiter.ts';

/** One request is accepted between two rate-limit responses that are a minute apart. */
function spacingAfter(pauseMs: number, acceptedMs = 1000): number {
  const limiter = new AdaptiveRateLimiter();
  limiter.recordLimited(0, 0, 0);
  limiter.recordAccepted(acceptedMs);
  limiter.recordLimited(60_000, 60_000, pauseMs);
  limiter.recordStart(60_000 + pauseMs);
  return limiter.delayMs(60_000 + pauseMs, 0);
}

it.each([2000, 45_000])(
  'spaces requests by at most ten seconds after a pause of %i ms',
  (pauseMs) => {
    expect(spacingAfter(pauseMs)).toBe(10_000);
  },
);

it('does not count the idle time before the last accepted request', () => {
  expect(spacingAfter(2000, 59_000)).toBe(3000);
});

it('replaces the spacing with a slow start after 10 idle seconds', () => {
  const limiter = new AdaptiveRateLimiter();
  limiter.recordLimited(0, 0, 0);
  limiter.recordAccepted(1000);
  limiter.recordLimited(2000, 2000, 4000);
  limiter.recordStart(17_000);
  expect(limiter.delayMs(17_000, 1)).toBeGreaterThan(0);
  limiter.recordAccepted(17_000);
  expect(limiter.delayMs(17_050, 1)).toBe(0);
});

it('refunds the spacing of the latest start only', () => {
  const limiter = new AdaptiveRateLimiter();
  limiter.recordLimited(0, 0, 0);
  limiter.recordAccepted(1000);
  limiter.recordLimited(2000, 2000, 1000);
  limiter.recordStart(3000);
  limiter.recordStart(5000);
  limiter.refund(3000);
  expect(limiter.delayMs(5000, 0)).toBeGreaterThan(1000);
  limiter.refund(5000);
  expect(limiter.delayMs(5000, 0)).toBe(0);
});
