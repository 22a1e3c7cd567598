import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { FIRST_REPLICA } from '../testing/first-replica.ts';
import { RefreshingPeers } from './refreshing-peers.ts';

let clock: ManualClock;
let asOfMs: number;
let responds: boolean;
let refreshes: number;
let peers: RefreshingPeers;
const signal = new AbortController().signal;

beforeEach(() => {
  clock = new ManualClock();
  asOfMs = 0;
  responds = true;
  refreshes = 0;
  const log = {
    get asOfMs() {
      return asOfMs;
    },
    refresh: async (): Promise<void> => {
      refreshes++;
      await new Promise<void>((resolve) => clock.after(responds ? 10 : 3000, resolve));
      if (responds) asOfMs = clock.monotonic();
    },
  };
  peers = new RefreshingPeers(FIRST_REPLICA, log, clock);
});

/** How long catching up takes, in milliseconds. */
async function waited(): Promise<number> {
  const beganMs = clock.monotonic();
  let endedMs = Infinity;
  void peers.catchUp(signal).then(() => (endedMs = clock.monotonic()));
  for (let i = 0; i < 300 && endedMs === Infinity; i++) await clock.advance(100);
  return Math.round(endedMs - beganMs);
}

describe('a replica that notifies', () => {
  it('does not refresh a current log', async () => {
    expect(await waited()).toBeLessThanOrEqual(100);
    expect(refreshes).toBe(0);
  });

  it('refreshes once for all groups after a pause, then waits a grace period', async () => {
    await clock.advance(30_000);
    expect(peers.isUpToDate()).toBe(false);
    const [one, two] = [waited(), peers.catchUp(signal)];
    expect(await one).toBeGreaterThan(1400);
    await two;
    expect(refreshes).toBe(1);
  });

  it('sends if the refresh fails, and does not repeat it for each group', async () => {
    await clock.advance(30_000);
    responds = false;
    expect(await waited()).toBeLessThan(10_000);
    const before = refreshes;
    expect(await waited()).toBeLessThanOrEqual(100);
    expect(refreshes).toBe(before);
  });
});
