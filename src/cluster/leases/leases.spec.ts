import { describe, expect, it } from '@jest/globals';
import { LaggingClock } from '../../base/testing/lagging-clock.ts';
import { TestNetwork, type TestReplica, TRANSPORTS } from '../link/testing/test-network.ts';

const LEASES = 20;

async function sentMessages({ registry }: TestReplica): Promise<number> {
  const pattern = /link_messages_total\{channel="leases",direction="sent"\} (\d+)/;
  return Number(pattern.exec(await registry.metrics())?.[1]);
}

describe.each(TRANSPORTS)('lease renewals over %s', (transport) => {
  /** Holds leases for `holdMs`, while each batch takes `batchMs`. */
  async function hold(
    holdMs: number,
    batchMs: number,
  ): Promise<{ messagesPerLease: number; lapsed: number }> {
    const network = new TestNetwork(transport);
    const [a, b] = [network.create('a'), network.create('b')];
    let lapsed = 0;
    b.cluster.leases.attach({
      read: () => new Uint8Array(),
      merge: () => undefined,
      lapsed: () => {
        lapsed++;
      },
    });
    for (const { cluster } of [a, b]) cluster.start();
    await network.clock.advance(2000);
    network.fault = () => batchMs;
    const leases = Array.from({ length: LEASES }, (_, i) => a.cluster.leases.create(`${i}`, 'g'));
    for (const lease of leases) lease.begin('attempt');
    await network.clock.advance(holdMs);
    for (const lease of leases) lease.end();
    await network.clock.advance(3 * batchMs + 100);
    return { messagesPerLease: (await sentMessages(a)) / LEASES, lapsed };
  }

  it('are sent every second', async () => {
    expect(await hold(12_500, 0)).toEqual({ messagesPerLease: 14, lapsed: 0 });
  });

  it('are sent once per batch on a slow link, and keep the lease alive', async () => {
    expect(await hold(12_500, 4100)).toEqual({ messagesPerLease: 5, lapsed: 0 });
  });

  it('do not accumulate behind a stalled batch', async () => {
    expect(await hold(12_500, 13_000)).toMatchObject({ messagesPerLease: 3 });
  });
});

describe.each(TRANSPORTS)('a replica with a slow peer over %s', (transport) => {
  /** The peer `a` has begun an attempt, and each further batch takes `batchMs`. */
  async function start(lagMs: number, batchMs: number) {
    const network = new TestNetwork(transport);
    const clock = new LaggingClock(network.clock);
    const [a, b] = [network.create('a').cluster, network.create('b', undefined, clock).cluster];
    const lapsed: string[] = [];
    b.leases.attach({
      read: () => new Uint8Array(),
      merge: () => undefined,
      lapsed: (key) => void lapsed.push(key),
    });
    for (const cluster of [a, b]) cluster.start();
    await network.clock.advance(2000);
    clock.lagMs = lagMs;
    // A replica lags from its second late check.
    await network.clock.advance(2000);
    const peerLease = a.leases.create('key', 'g');
    peerLease.begin('attempt');
    await network.clock.advance(2000);
    network.fault = (from) => (from === 'a' ? batchMs : 'none');
    return { network, clock, lapsed, peerLease, lease: b.leases.create('key', 'g') };
  }

  it.each([
    ['sends without its response', 0, 15_000, true],
    ['waits for its response while lagging', 500, 15_000, false],
    ['limits that wait', 500, 60_000, true],
  ])('%s', async (_, lagMs, batchMs, isEarlier) => {
    const { network, lease } = await start(lagMs, batchMs);
    let hasEnded = false;
    void lease.acquire(new AbortController().signal).then(() => (hasEnded = true));
    await network.clock.advance(batchMs - 1000);
    expect(hasEnded).toBe(isEarlier);
  });

  it('does not extend the wait for a peer that has become unreachable', async () => {
    const { network, lease } = await start(500, 0);
    network.fault = () => 'time-out';
    lease.begin('attempt');
    lease.end();
    await network.clock.advance(30_000);

    let hasEnded = false;
    void lease.acquire(new AbortController().signal).then(() => (hasEnded = true));
    await network.clock.advance(4000);
    expect(hasEnded).toBe(true);
  });

  it('does not extend the wait for a peer whose batches first fail during the query', async () => {
    const { network, lease } = await start(500, 0);
    network.fault = () => 'lose-batch';
    // The peer's last renewal must precede the query, or the query is repeated.
    await network.clock.advance(100);

    let hasEnded = false;
    void lease.acquire(new AbortController().signal).then(() => (hasEnded = true));
    await network.clock.advance(4000);
    expect(hasEnded).toBe(true);
  });

  it('repeats a query after a long pause, although the response is in time', async () => {
    const { network, clock, peerLease, lease } = await start(500, 0);
    peerLease.end();
    await network.clock.advance(1000);
    network.fault = (from) => (from === 'a' ? 9000 : 'none');
    const isAcquired = lease.acquire(new AbortController().signal);
    // The pause begins once the peer has responded, and delays the response.
    await network.clock.advance(600);
    clock.lagMs = 9000;
    network.fault = () => 'none';
    await network.clock.advance(8000);
    peerLease.begin('attempt');
    clock.lagMs = 0;
    await network.clock.advance(5000);
    expect(await isAcquired).toBe(false);
  });

  it.each([
    ['lets its lease lapse', 0, 15_000, ['key']],
    ['keeps its lease while lagging', 500, 15_000, []],
    ['limits that extension', 500, 90_000, ['key']],
  ])('%s', async (_, lagMs, batchMs, expected) => {
    const { network, lapsed } = await start(lagMs, batchMs);
    await network.clock.advance(batchMs - 1000);
    expect(lapsed).toEqual(expected);
  });
});
