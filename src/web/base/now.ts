import { useSyncExternalStore } from 'react';
import { pageDefaults } from './page-defaults.ts';
import { Store } from './store.ts';

/** Uses `Date.now` only to measure elapsed time, because `performance.now` stops while a device sleeps. */
class ServerClock {
  #offsetMs = pageDefaults.nowMs === undefined ? 0 : pageDefaults.nowMs - Date.now();

  readonly now = (): number => Date.now() + this.#offsetMs;

  /**
   * Adjusts the clock by a response that has just arrived. The server read `serverMs` after the request was sent,
   * so a clock between that and `roundTripMs` later is right, and a slow response does not set it back.
   */
  sync(serverMs: number, roundTripMs: number): void {
    const earliestMs = serverMs - Date.now();
    this.#offsetMs = Math.max(earliestMs, Math.min(this.#offsetMs, earliestMs + roundTripMs));
  }
}

const clock = new ServerClock();
const ticks = new Store(clock.now());

/** One timer for the whole page, so that all countdowns update in a single render. */
export function startClock(): void {
  window.setInterval(() => {
    if (!document.hidden) ticks.set(clock.now());
  }, 1000);
}

/** The server's time, in milliseconds since the epoch. The browser's clock may be wrong. */
export const serverNow = clock.now;

/** `serverNow`, updated every second. */
export function useNow(): number {
  return useSyncExternalStore(ticks.subscribe, ticks.current);
}

/** Makes a request, and sets the clock by the `now` of its response. */
export async function withClockSync<T extends { readonly now: string }>(
  request: () => Promise<T>,
): Promise<T> {
  const sentAtMs = performance.now();
  const response = await request();
  clock.sync(Date.parse(response.now), Math.ceil(performance.now() - sentAtMs));
  ticks.set(clock.now());
  return response;
}
