import { beforeEach, describe, expect, it } from '@jest/globals';
import { Sites } from '../../alerts/sharing/sites.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { ClockScheduler } from '../../base/scheduler.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { TestNetwork } from '../../cluster/link/testing/test-network.ts';

const SERVICE = { host: 'alerts-headless', port: 9094 };

let network: TestNetwork;
let replicas: Map<string, { cluster: Cluster; sites: Sites; scheduler: ClockScheduler }>;

beforeEach(() => {
  network = new TestNetwork('gossip');
  replicas = new Map();
});

/** Without `destinations`, the replica has only the channel of 0.14.0. */
function start(
  name: string,
  destinations: string | undefined,
  settings = destinations ?? '',
): void {
  const { clock } = network;
  const { cluster, logger } = network.create(name);
  const { link, directory, configuredPeers } = cluster;
  if (destinations === undefined) {
    const open = link.channel.bind(link);
    link.channel = (channel, handlers) =>
      open(channel.replace('destinations', 'unknown'), handlers);
  }
  const sites = new Sites({ link, directory, configuredPeers, clock, logger });
  const scheduler = new ClockScheduler(clock, logger);
  sites.setDestinations(destinations ?? '', settings);
  scheduler.every('sites', 1000, () => sites.tick());
  scheduler.start();
  cluster.start();
  replicas.set(name, { cluster, sites, scheduler });
}

async function kill(name: string): Promise<void> {
  replicas.get(name)?.scheduler.stop();
  await replicas.get(name)?.cluster.close();
  replicas.delete(name);
}

const advance = (minutes: number): Promise<void> => network.clock.advance(minutes * MINUTE_MS);

/** Such as `a declines b`. */
function declined(): string[] {
  return [...replicas]
    .flatMap(([name, { sites }]) => sites.otherPeers.map((peer) => `${name} declines ${peer}`))
    .sort();
}

describe('a replica with other destinations that joins while all members still run', () => {
  /** Lists the replicas by the order of their first start. */
  function listInDns(...positions: number[]): void {
    network.dns.set(
      SERVICE.host,
      positions.map((position) => `10.0.0.${position}`),
    );
  }

  beforeEach(async () => {
    network.options = { peers: [SERVICE] };
    listInDns(1);
    start('a', 'old');
    await advance(1);
  });

  it('belongs to the site for 15 minutes, once one DNS name lists both', async () => {
    start('b', 'new');
    await advance(1);
    expect(declined()).toEqual(['a declines b', 'b declines a']);
    listInDns(1, 2);
    await advance(0.5);
    expect(declined()).toEqual([]);
    await advance(13);
    expect(declined()).toEqual([]);
    await advance(1);
    expect(declined()).toEqual(['a declines b', 'b declines a']);
  });

  it('belongs to the site if another replacement has joined just before', async () => {
    start('b', 'new');
    await advance(0.1);
    start('c', 'new');
    await advance(0.1);
    listInDns(1, 2, 3);
    await advance(0.5);
    expect(declined()).toEqual([]);
  });

  it('stays apart if it restarts a known site with the same DNS name', async () => {
    listInDns(1, 2);
    start('b', 'west');
    await advance(16);
    await kill('b');
    await advance(1);
    listInDns(1, 3);
    start('c', 'west');
    // Also once the departed member is forgotten.
    for (let minute = 0; minute < 16; minute += 0.5) {
      await advance(0.5);
      expect(declined()).toEqual(['a declines c', 'c declines a']);
    }
  });
});

describe('a replica with other destinations whose address DNS listed before the other started', () => {
  beforeEach(async () => {
    network.options = { peers: [SERVICE] };
    network.dns.set(SERVICE.host, ['10.0.0.1', '10.0.0.2']);
    start('a', 'east');
    await advance(2);
  });

  it('is another site, as when two data centers start one after the other', async () => {
    start('b', 'west');
    await advance(1);
    expect(declined()).toEqual(['a declines b', 'b declines a']);
  });

  it('belongs to the site if the address was removed meanwhile, as when a pod reuses one', async () => {
    network.dns.set(SERVICE.host, ['10.0.0.1']);
    await advance(1);
    network.dns.set(SERVICE.host, ['10.0.0.1', '10.0.0.2']);
    start('b', 'west');
    await advance(1);
    expect(declined()).toEqual([]);
  });
});

describe('a replica of 0.14.0', () => {
  it('is in the site of an upgraded one with the same files, without a rollout', async () => {
    start('old', undefined, 'team, host 1');
    start('upgraded', 'team', 'team, host 1');
    await advance(20);
    expect(declined()).toEqual([]);
  });

  it('stays apart from another site', async () => {
    start('east', undefined, 'east, host 1');
    start('west', 'west', 'west, host 1');
    await advance(3);
    expect(declined()).toEqual(['east declines west', 'west declines east']);
  });
});
