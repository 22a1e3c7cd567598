import { describe, expect, it } from '@jest/globals';
import { sleep } from '../../base/clock.ts';
import { TestNetwork, TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { Notifier } from '../notifier.ts';
import { groupOf, Storm } from './testing/storm.ts';

const SECOND = 1000;
const INTERVAL_MS = 30 * SECOND;

describe.each(TRANSPORTS)('a slow gateway with min_interval, over %s', (transport) => {
  /** Group B becomes due during the first request, which is for group A. Returns each request's groups and second. */
  async function requestsOf(digest: boolean, firstResponseMs: number): Promise<string[]> {
    const network = new TestNetwork(transport);
    const { clock } = network;
    const requests: string[] = [];
    const gateway: Notifier = {
      destinationOf: () => ({
        key: 'sms',
        readBy: 'people',
        rateLimit: { burst: 1, everyMs: INTERVAL_MS },
      }),
      notify: async (notification, signal) => {
        const groups = (notification.digest ?? [notification]).map(groupOf).sort();
        requests.push(`${groups.join()} at ${Math.round((clock.monotonic() - startMs) / SECOND)}`);
        if (requests.length === 1) await sleep(clock, firstResponseMs, signal);
        return { kind: 'sent' };
      },
    };
    const settings = { minInterval: { everyMs: INTERVAL_MS, destinationKey: 'sms' } };
    const replicas = ['a', 'b', 'c'].map((name) => {
      const { cluster } = network.create(name);
      const replica = new Storm(clock, { r: [gateway] }, { cluster, digest, settings });
      cluster.start();
      return replica;
    });
    await clock.advance(20 * SECOND);
    const startMs = clock.monotonic();
    for (const replica of replicas) replica.begin('r', ['A']);
    await clock.advance(2 * SECOND);
    for (const replica of replicas) replica.begin('r', ['B']);
    await clock.advance(100 * SECOND);
    return requests;
  }

  it('gets each group once without digests', async () => {
    expect(await requestsOf(false, 20 * SECOND)).toEqual(['A at 0', 'B at 15']);
  });

  // The second replica's turn begins 4 seconds after the interval.
  it('gets the group of a hanging request again after the waiting group without digests', async () => {
    expect(await requestsOf(false, 200 * SECOND)).toEqual(['A at 0', 'B at 15', 'A at 49']);
  });

  it('gets the group of a hanging request again in the digest of the waiting group', async () => {
    expect(await requestsOf(true, 200 * SECOND)).toEqual(['A at 0', 'A,B at 15']);
  });
});
