import { beforeEach, describe, expect, it } from '@jest/globals';
import type { AlertSharing } from '../alerts/sharing/alert-sharing.ts';
import { MINUTE_MS } from '../base/duration.ts';
import { ClockScheduler } from '../base/scheduler.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { stub } from '../base/testing/stub.ts';
import { testFlags } from '../base/testing/test-flags.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { TestNetwork } from '../cluster/link/testing/test-network.ts';
import { ConfigDrift } from './config-drift.ts';
import type { ConfigReloader } from './reloader.ts';

let network: TestNetwork;
let logger: MemoryLogger;
let drifts: Map<string, ConfigDrift>;

beforeEach(() => {
  network = new TestNetwork('gossip');
  logger = new MemoryLogger();
  drifts = new Map();
});

/** Starts a replica, and returns its configuration hashes for the test to change. */
function start(name: string, clusterShareAlerts = true): { main: number; extensions: number } {
  const { clock } = network;
  const { cluster } = network.create(name);
  const hashes = { main: 1, extensions: 0 };
  const scheduler = new ClockScheduler(clock, logger);
  const drift = new ConfigDrift(
    stub<ConfigReloader>({ hashes }),
    stub<AlertSharing>({ otherSitePeers: [], sharesAcrossSitesWith: () => false }),
    new ClusterConnection(cluster),
    scheduler,
    testFlags({ clusterShareAlerts }),
    clock,
    logger.with({ replica: name }),
  );
  drifts.set(name, drift);
  scheduler.start();
  cluster.start();
  return hashes;
}

const advance = (minutes: number): Promise<void> => network.clock.advance(minutes * MINUTE_MS);
const warnings = (): unknown[] =>
  logger.lines.filter(({ level }) => level !== 'debug').map(({ fields }) => fields);

describe('ConfigDrift', () => {
  it.each(['main', 'extensions'] as const)(
    'warns once on each replica if the %s file stays different',
    async (file) => {
      start('a');
      start('b')[file] = 2;
      await advance(14);
      const hint: unknown = expect.stringContaining('--no-cluster.share-alerts');
      expect(warnings()).toHaveLength(2);
      expect(warnings()).toContainEqual(
        expect.objectContaining({ replica: 'a', peers: 'b', hint }),
      );
    },
  );

  it('does not warn during or after a slow rollout', async () => {
    for (const hashes of [start('a'), start('b'), start('c')]) {
      hashes.main = 2;
      await advance(8);
    }
    await advance(4);
    expect(warnings()).toEqual([]);
  });

  it('reports a difference as recent, then as persistent, until it is fixed', async () => {
    start('a');
    const hashes = start('b');
    hashes.main = 2;
    await advance(2);
    expect(drifts.get('a')?.differenceOf('b')).toBe('recent');
    await advance(11);
    expect(drifts.get('a')?.differenceOf('b')).toBe('persistent');
    hashes.main = 1;
    await advance(2);
    expect(drifts.get('a')?.differenceOf('b')).toBeUndefined();
  });

  it('ignores a replica that does not share alerts', async () => {
    start('a');
    start('b', false).main = 2;
    await advance(12);
    expect(warnings()).toEqual([]);
  });
});
