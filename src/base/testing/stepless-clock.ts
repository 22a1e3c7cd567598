import type { Clock } from '../clock.ts';
import type { WatchedClock } from '../time/watched-clock.ts';
import { stub } from './stub.ts';

/** Stands in for a `WatchedClock`, but passes jumps through instead of reporting them. */
export function steplessClock(clock: Pick<Clock, 'now' | 'monotonic'>): WatchedClock {
  return stub<WatchedClock>({
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    onStep: () => undefined,
  });
}
