import { describe, expect, it } from '@jest/globals';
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
