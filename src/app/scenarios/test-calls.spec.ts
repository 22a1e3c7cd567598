import { describe, expect, it } from '@jest/globals';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { ClusterReceiverHealth } from '../../generation/cluster-receiver-health.ts';
import { ReceiverTester } from '../../receivers/receiver-test.ts';
import { ExampleTeam } from '../testing/example-team.ts';

/** `sent`, or the error. */
async function test(
  team: ExampleTeam,
  replica: number,
  person = 'alice',
  method = 'call',
): Promise<string> {
  const tester = team.replica(replica).parts.app.get(ReceiverTester);
  const [result] = (await team.settle(tester.test(person, { method }))).integrations;
  return result?.status === 'failed' ? result.message : 'sent';
}

/** Without call outcomes, only `min_interval` keeps calls apart. */
const withoutOutcomes = (text: string): string => text.replace(/^.*\.StatusURL.*\n/m, '');

describe.each(TRANSPORTS)('test calls over %s', (transport) => {
  const start = (): Promise<ExampleTeam> => ExampleTeam.start({ transport, edit: withoutOutcomes });

  it('obey the min_interval of a test on another replica', async () => {
    const team = await start();
    expect(await test(team, 0)).toBe('sent');
    await team.cluster.advance(5000);
    expect(await test(team, 1)).toMatch(/previous test is within min_interval; try again in 2\ds/);
    await team.cluster.advance(25_000);
    expect(await test(team, 1)).toBe('sent');
    expect(team.calls).toHaveLength(2);
  });

  it('obey the min_interval of a page on every replica, but do not delay the page', async () => {
    const team = await start();
    team.fire('Outage');
    await team.cluster.advance(25_000);
    expect(await test(team, 0)).toBe('sent');
    await team.cluster.advance(10_000);
    expect(team.calls).toHaveLength(2);
    for (const replica of [0, 1])
      expect(await test(team, replica)).toContain('in progress, waiting or within min_interval');
  });

  it('are limited to 10 per person and hour, without marking the phone as failing', async () => {
    const team = await start();
    const results = [];
    for (let count = 0; count < 11; count++) {
      results.push(await test(team, count % 2));
      await team.cluster.advance(MINUTE_MS);
    }
    expect(results).toEqual([
      ...Array<string>(10).fill('sent'),
      expect.stringContaining('at most 10 tests per hour'),
    ]);
    expect(await test(team, 0, 'bob')).toBe('sent');
    const health = await team.settle(team.replica(0).parts.app.get(ClusterReceiverHealth).read());
    expect(health.integrations.filter((each) => each.failingSinceMs !== undefined)).toEqual([]);
    await team.cluster.advance(HOUR_MS - 11 * MINUTE_MS);
    expect(await test(team, 0)).toBe('sent');
  });
});
