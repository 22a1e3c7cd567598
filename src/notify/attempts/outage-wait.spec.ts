import { beforeEach, describe, expect, it } from '@jest/globals';
import { sleep } from '../../base/clock.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { TestNetwork } from '../../cluster/link/testing/test-network.ts';
import { groupOf, groups, keyOf, Storm, type StormOptions } from '../delivery/testing/storm.ts';
import type { Notifier } from '../notifier.ts';
import { failing, SENT } from '../testing/pipeline-lab.ts';

const SECOND = 1000;
const PEER_TIMEOUT_SECONDS = 15;
const BACKLOG = groups(200);

interface Request {
  readonly group: string;
  /** The sender's position for the group. */
  readonly position: number;
  /** Whole seconds since the cluster settled. */
  readonly second: number;
}

describe('an outage in a cluster', () => {
  let network: TestNetwork;
  let replicas: Storm[];
  let clusters: Cluster[];
  let startMs: number;
  let isRejected: (request: Request) => boolean;
  let accepted: Request[];
  let rejected: Request[];

  const advance = (seconds: number): Promise<void> => network.clock.advance(seconds * SECOND);
  const begin = (receiver: string, names: readonly string[]): void =>
    replicas.forEach((replica) => replica.begin(receiver, names));
  const lastSecond = (requests: Request[]): number => Math.max(...requests.map((r) => r.second));

  /** The receivers `r` and `other` share a URL. */
  async function start(options: StormOptions = {}): Promise<void> {
    const { clock } = network;
    clusters = ['a', 'b', 'c'].map((name) => network.create(name).cluster);
    replicas = clusters.map((cluster, i) => {
      const webhook: Notifier = {
        destinationOf: () => ({ key: 'https://hooks/1', readBy: 'machines' }),
        notify: async (notification, signal) => {
          const request = {
            group: groupOf(notification),
            position: cluster.order.positionFor(notification.groupKey),
            second: Math.floor((clock.monotonic() - startMs) / SECOND),
          };
          const fails = isRejected(request);
          (fails ? rejected : accepted).push(request);
          await sleep(clock, 20, signal);
          return fails ? failing(true) : SENT;
        },
      };
      const random = new SeededRandom(i + 1);
      return new Storm(clock, { r: [webhook], other: [webhook] }, { ...options, cluster, random });
    });
    for (const cluster of clusters) cluster.start();
    await advance(20);
    startMs = clock.monotonic();
  }

  beforeEach(() => {
    network = new TestNetwork('gossip');
    accepted = [];
    rejected = [];
  });

  it('leaves a large backlog to the first replica of each group', async () => {
    isRejected = ({ second }) => second < 40;
    await start();
    // Each replica has a large backlog before its first peer wait ends.
    const names = groups(420);
    begin('r', names);
    await advance(100);
    expect(accepted.map(({ group }) => group).sort()).toEqual(names.toSorted());
    expect([...rejected, ...accepted].filter(({ position }) => position > 0)).toEqual([]);
  });

  it('repeats the peer wait after the recovery if the first replica still fails', async () => {
    isRejected = ({ second, position, group }) => second < 80 || (position === 0 && group === 'g0');
    await start();
    begin('r', BACKLOG);
    await advance(120);
    const recovery = accepted[0]?.second ?? NaN;
    const page = accepted.find(({ group }) => group === 'g0');
    expect(accepted).toHaveLength(BACKLOG.length);
    expect(page?.position).toBe(1);
    expect(page?.second).toBeGreaterThanOrEqual(recovery + PEER_TIMEOUT_SECONDS);
    expect(page?.second).toBeLessThanOrEqual(
      lastSecond(accepted.slice(0, -1)) + PEER_TIMEOUT_SECONDS,
    );
  });

  it('lets the first replica that notices the recovery send a small backlog', async () => {
    isRejected = ({ second }) => second < 100;
    await start();
    begin('r', groups(20));
    await advance(200);
    expect(accepted).toHaveLength(20);
    expect(lastSecond(accepted)).toBeLessThanOrEqual((accepted[0]?.second ?? NaN) + 1);
  });

  it('does not delay followers if only one replica cannot reach the destination', async () => {
    await start();
    const firewalled = ({ group, position }: Request): boolean =>
      clusters[0]?.order.positionFor(keyOf(group)) === position;
    isRejected = firewalled;
    begin('r', BACKLOG);
    await advance(60);
    expect(accepted).toHaveLength(BACKLOG.length);
    expect(lastSecond(accepted)).toBe(PEER_TIMEOUT_SECONDS);
  });

  describe('of other groups, with a page that fails on its first replica', () => {
    /** The seconds from the page's flush until it is accepted. */
    async function pageDelay(receiver: string, options?: StormOptions): Promise<number> {
      isRejected = ({ group, position }) => group !== 'page' || position === 0;
      await start(options);
      begin('r', BACKLOG);
      await advance(10);
      begin(receiver, ['page']);
      while (accepted.length === 0 && network.clock.monotonic() - startMs < 120 * SECOND)
        await advance(5);
      expect(accepted).toHaveLength(1);
      return lastSecond(accepted) - 10;
    }

    it('does not delay the page of another receiver', async () => {
      expect(await pageDelay('other')).toBe(PEER_TIMEOUT_SECONDS);
    });

    it('delays the page of the same receiver by 55 seconds', async () => {
      expect(await pageDelay('r')).toBe(PEER_TIMEOUT_SECONDS + 55);
    });

    it('sends the page of the same receiver 10 seconds before a short flush times out', async () => {
      const delay = await pageDelay('r', { intervalMs: 30 * SECOND });
      expect(delay).toBe(PEER_TIMEOUT_SECONDS + 20);
    });
  });

  it('does not delay a page that no peer has attempted', async () => {
    isRejected = ({ group }) => group !== 'page';
    await start();
    begin('r', BACKLOG);
    await advance(10);
    replicas
      .find((_, i) => clusters[i]?.order.positionFor(keyOf('page')) === 1)
      ?.begin('r', ['page']);
    await advance(30);
    expect(accepted).toEqual([{ group: 'page', position: 1, second: 10 + PEER_TIMEOUT_SECONDS }]);
  });
});
