import { describe, expect, it } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import type { Replica } from '../support/replica.ts';
import { InteropCluster } from './cluster.ts';
import { type Kind, WAIT_MS } from './replica.ts';

const LIMIT_MS = 200_000;

const memberCount = async (replica: Replica): Promise<number> =>
  (await replica.cluster()).peers.length;

/** The number of reconnects that reached a process which did not acknowledge the ping. */
const rejectedReconnects = ({ server }: Replica): number =>
  server.program.output.match(/reconnect: failure.*expected member not found.*without a response/g)
    ?.length ?? 0;

describe('the address of a crashed member', () => {
  it.concurrent.each<Kind>(['tocsin', 'alertmanager'])(
    'does not merge the cluster with the %s that gets it',
    async (kind) => {
      await using production = await InteropCluster.create();
      await using staging = await InteropCluster.create();
      const seed = await production.start('tocsin');
      const lost = await production.start('tocsin');
      await eventually(async () => (await memberCount(seed)) === 2, 'two members', WAIT_MS);
      await production.kill(lost);
      await eventually(async () => (await memberCount(seed)) === 1, 'one member', WAIT_MS);
      const stranger = await staging.start(kind, { gossip: lost.gossip });
      // The seed still gossips to the dead member when it learns of the replacement.
      await production.start('tocsin');
      await production.together();
      await eventually(() => rejectedReconnects(seed) >= 2, 'two reconnects', WAIT_MS);
      expect([await memberCount(seed), await memberCount(stranger)]).toEqual([2, 1]);
    },
    LIMIT_MS,
  );
});

describe('an Alertmanager that is not a configured peer', () => {
  it.concurrent(
    'responds to the identity check that precedes a push/pull',
    () =>
      InteropCluster.with(async (cluster) => {
        const flags = [...cluster.flags, '--cluster.pushpull-interval=1s'];
        const seed = await cluster.start('tocsin', { flags });
        const alertmanager = await cluster.start('alertmanager');
        const pushPulls = /Stream connection from/g;
        await cluster.together();
        expect(alertmanager.server.program.output.match(pushPulls)?.length).toBeGreaterThan(2);
        expect(seed.server.program.output).not.toContain('push/pull failed');
      }),
    LIMIT_MS,
  );
});
