import { expect, it } from '@jest/globals';
import { AdaptiveRateLimiter } from './adaptive-rate-limiter.ts';

/** One request is accepted between two rate-limit responses that are a minute apart. */
function spacingAfter(pauseMs: number): number {
  const limiter = new AdaptiveRateLimiter();
  limiter.recordLimited(0, 0, 0);
  limiter.recordAccepted(1000);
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
