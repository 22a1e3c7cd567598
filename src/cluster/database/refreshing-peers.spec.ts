import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { awaitPermission } from '../../notify/wait.ts';
import type { Claim } from '../claims/legacy/claim-message.ts';
import type { PeerClaim } from '../peer-wait.ts';
import { type SendingClaim, SendingClaims } from '../claims/legacy/sending-claims.ts';
import { SendingOrder } from '../sending-order.ts';
import { foreignPeer } from '../testing/fake-membership.ts';
import { RefreshingPeers } from './refreshing-peers.ts';

let clock: ManualClock;
let asOfMs: number;
let responds: boolean;
let refreshes: number;
let refreshMs: number;
let peers: RefreshingPeers;
/** The wrapped claim's methods. */
let wait: PeerClaim['wait'];
let mayNotify: PeerClaim['mayNotify'];
const signal = new AbortController().signal;

beforeEach(() => {
  clock = new ManualClock();
  asOfMs = 0;
  responds = true;
  refreshMs = 10;
  refreshes = 0;
  wait = () => Promise.resolve('first');
  mayNotify = () => Promise.resolve(true);
  const first: PeerClaim = {
    wait: () => wait(signal),
    mayNotify: () => mayNotify(signal),
    begin: () => undefined,
    end: () => undefined,
  };
  const inner = {
    settled: () => Promise.resolve(),
    isInformed: () => true,
    hasPeers: () => true,
    waitMs: () => 0,
    claim: () => first,
  };
  const log = {
    get asOfMs() {
      return asOfMs;
    },
    refresh: async (): Promise<void> => {
      refreshes++;
      await new Promise<void>((resolve) => clock.after(responds ? refreshMs : 3000, resolve));
      if (responds) asOfMs = clock.monotonic();
    },
  };
  peers = new RefreshingPeers(inner, log, clock);
});

/** How long a claim waits, in milliseconds. */
async function waited(): Promise<number> {
  const beganMs = clock.monotonic();
  let endedMs = Infinity;
  const claim = peers.claim('g');
  void claim
    .wait(signal)
    .then(() => awaitPermission(claim, signal, () => true))
    .then(() => (endedMs = clock.monotonic()));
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
    const [one, two] = [waited(), peers.claim('h').wait(signal)];
    expect(await one).toBeGreaterThan(1400);
    await two;
    expect(refreshes).toBe(1);
  });

  it('has time for a failed refresh within its flush timeout', async () => {
    await clock.advance(30_000);
    refreshMs = 60_000;
    const takenMs = await waited();
    expect(takenMs).toBeGreaterThan(8000);
    expect(takenMs).toBeLessThan(peers.waitMs('g'));
  });

  it('sends if the refresh fails, and does not repeat it for each group', async () => {
    await clock.advance(30_000);
    responds = false;
    expect(await waited()).toBeLessThan(10_000);
    const before = refreshes;
    expect(await waited()).toBeLessThanOrEqual(100);
    expect(refreshes).toBe(before);
  });

  it('sends even if the log is stale again after every claim', async () => {
    mayNotify = () => new Promise((resolve) => clock.after(5000, () => resolve(true)));
    expect(await waited()).toBeLessThan(12_000);
    expect(refreshes).toBe(1);
  });

  it('refreshes the log before it claims the group for a retry', async () => {
    await clock.advance(30_000);
    const refreshesAtClaims: number[] = [];
    mayNotify = async () => refreshesAtClaims.push(refreshes) > 0;
    void awaitPermission(peers.claim('g'), signal, () => true);
    await clock.advance(2000);
    expect(refreshesAtClaims).toEqual([1]);
  });

  it('yields to a peer that started to send during the refresh', async () => {
    const claims = new Map<string, SendingClaims>();
    const claimOf = (self: string): SendingClaim => {
      const order = new SendingOrder(self);
      order.update([foreignPeer('a'), foreignPeer('b')]);
      const broadcast = (claim: Claim): void =>
        claims.forEach((other, to) => to === self || clock.after(50, () => other.receive(claim)));
      const times = { responseMs: 700, holdMs: 5000, pollMs: 200 };
      claims.set(self, new SendingClaims({ self, clock, order, broadcast, ...times }));
      return claims.get(self)?.claim('g') as SendingClaim;
    };
    const [other, own] = [claimOf('a'), claimOf('b')];
    // The log becomes stale during the claim.
    wait = () => new Promise((resolve) => clock.after(3500, () => resolve('later')));
    mayNotify = () => own.mayNotify(false, signal);
    refreshMs = 6000;
    asOfMs = clock.monotonic();
    let sentMs = Infinity;
    // The next flush of the first replica.
    clock.after(4000, () => {
      void awaitPermission(
        { mayNotify: () => other.mayNotify(true, signal) },
        signal,
        () => true,
      ).then(() => {
        other.begin();
        clock.after(4000, () => {
          other.end();
          sentMs = clock.monotonic();
        });
      });
    });
    const beganMs = clock.monotonic() + (await waited());
    expect(beganMs).toBeGreaterThanOrEqual(sentMs);
  });
});
