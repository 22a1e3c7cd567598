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

it.each([
  { pauseMs: 2000, spacingMs: 10_000 },
  { pauseMs: 45_000, spacingMs: 45_000 },
])(
  'spaces requests by at most $spacingMs ms after a pause of $pauseMs ms',
  ({ pauseMs, spacingMs }) => {
    expect(spacingAfter(pauseMs)).toBe(spacingMs);
  },
);

it('does not count the idle time before the last accepted request', () => {
  expect(spacingAfter(2000, 59_000)).toBe(3000);
});
