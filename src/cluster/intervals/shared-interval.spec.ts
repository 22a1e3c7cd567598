import { beforeEach, describe, expect, it } from '@jest/globals';
import { TestNetwork, TRANSPORTS } from '../link/testing/test-network.ts';
import { Reservations } from './reservations.ts';
import { SharedInterval } from './shared-interval.ts';

const SECOND = 1000;
const KEY = 'gateway';

const blocksNobody = (): boolean => false;

let network: TestNetwork;

function start(name: string, intervalMs: number) {
  const { clock } = network;
  const { cluster } = network.create(name);
  const reservations = new Reservations(cluster, clock);
  const replica = {
    interval: new SharedInterval({ reservations, clock, cluster }, KEY, intervalMs),
    reservations,
    failovers: 0,
  };
  reservations.onFailover([KEY], () => replica.failovers++);
  cluster.start();
  return replica;
}

async function startThree(intervalMs = 60 * SECOND) {
  const replicas = [
    start('a', intervalMs),
    start('b', intervalMs),
    start('c', intervalMs),
  ] as const;
  await network.clock.advance(5 * SECOND);
  return replicas;
}

/** Advances the clock to the replica's turn, and returns how many seconds that took. */
async function secondsUntilTurn({ interval }: { interval: SharedInterval }): Promise<number> {
  const { clock } = network;
  const startMs = clock.monotonic();
  do await clock.advance(100);
  while (interval.delayMs() > 0);
  return Math.round((clock.monotonic() - startMs) / SECOND);
}

describe.each(TRANSPORTS)('SharedInterval over %s', (transport) => {
  beforeEach(() => {
    network = new TestNetwork(transport);
  });

  it('reserves the interval after an accepted request, and then gives each replica a turn', async () => {
    const [a, b, c] = await startThree();
    const end = a.interval.begin(blocksNobody);
    await network.clock.advance(20 * SECOND);
    end(true);
    expect(await secondsUntilTurn(a)).toBe(40);
    expect(await secondsUntilTurn(b)).toBe(4);
    expect(await secondsUntilTurn(c)).toBe(4);
    expect([b.failovers, c.failovers]).toEqual([0, 0]);
  });

  it('announces a failed request to the next replica only', async () => {
    const [a, b, c] = await startThree();
    a.interval.begin(blocksNobody)(false);
    expect(await secondsUntilTurn(b)).toBe(14);
    expect([a.failovers, b.failovers, c.failovers]).toEqual([0, 1, 0]);
    expect(b.interval.replacesOverdueRequest).toBe(false);
  });

  it('reports a failover to new listeners until the turn of the replica has ended', async () => {
    const [a, b] = await startThree();
    const calls: string[] = [];
    a.interval.begin(blocksNobody)(false);
    await network.clock.advance(17 * SECOND);
    b.reservations.onFailover([KEY], () => calls.push('before'));
    b.reservations.onFailover(['other'], () => calls.push('other'));
    await network.clock.advance(2 * SECOND);
    b.reservations.onFailover([KEY], () => calls.push('after'));
    expect(calls).toEqual(['before']);
  });

  it('ends the peer waits of a follower once before its turn', async () => {
    const [a, b] = await startThree();
    const calls: string[] = [];
    a.reservations.onFailover([KEY], () => calls.push('first'));
    b.reservations.onFailover([KEY], () => calls.push('follower'));
    b.reservations.onFailover(['other'], () => calls.push('other'));
    expect([a.interval.takeOver(), b.interval.takeOver()]).toEqual([false, true]);
    expect([calls, b.interval.delayMs()]).toEqual([['follower'], 100]);
    await network.clock.advance(100);
    expect([b.interval.takeOver(), b.interval.delayMs()]).toEqual([false, 0]);
  });

  it('gives the next replica its turn when the leases of a hanging request are overdue', async () => {
    const [a, b] = await startThree(30 * SECOND);
    const end = a.interval.begin(blocksNobody);
    expect(await secondsUntilTurn(b)).toBe(30);
    expect(await secondsUntilTurn(a)).toBe(4);
    end(false);
    await network.clock.advance(SECOND);
    expect(b.failovers).toBe(1);
  });

  it('takes over a hanging request after 15 seconds if other groups are waiting', async () => {
    const [a, b, c] = await startThree();
    a.interval.begin(() => true);
    expect(await secondsUntilTurn(b)).toBe(15);
    expect([b.interval.replacesOverdueRequest, c.interval.replacesOverdueRequest]).toEqual([
      true,
      false,
    ]);
  });

  it('ends a takeover if the slow request is accepted first', async () => {
    const [a, b] = await startThree();
    const end = a.interval.begin(() => true);
    await network.clock.advance(12 * SECOND);
    end(true);
    expect(await secondsUntilTurn(b)).toBe(52);
    expect(b.interval.replacesOverdueRequest).toBe(false);
  });

  it('does not delay the next request beside one that is slower than the interval', async () => {
    const [a] = await startThree(5 * SECOND);
    a.interval.begin(() => true);
    expect(await secondsUntilTurn(a)).toBe(5);
  });

  it('reserves no more than the interval for a hanging request', async () => {
    const [a, b] = await startThree(5 * SECOND);
    a.interval.begin(blocksNobody);
    expect(await secondsUntilTurn(b)).toBe(9);
  });

  it('reserves nothing for retries until a peer has had a request accepted', async () => {
    const [a, b] = await startThree();
    a.interval.begin(blocksNobody)(false);
    await secondsUntilTurn(b);
    const endRetry = a.interval.begin(blocksNobody);
    await network.clock.advance(5 * SECOND);
    expect(b.interval.delayMs()).toBe(0);
    endRetry(false);
    b.interval.begin(blocksNobody)(true);
    await secondsUntilTurn(a);
    a.interval.begin(blocksNobody);
    expect(await secondsUntilTurn(b)).toBe(30);
  });
});

describe('SharedInterval beside an Alertmanager', () => {
  it('reports no failover', async () => {
    network = new TestNetwork('gossip');
    const [a, b] = await startThree();
    network.create('z', new Uint8Array()).cluster.start();
    await network.clock.advance(5 * SECOND);
    a.interval.begin(blocksNobody)(false);
    await secondsUntilTurn(b);
    expect(b.failovers).toBe(0);
  });
});
