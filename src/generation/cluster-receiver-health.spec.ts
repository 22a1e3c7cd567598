import { describe, expect, it } from '@jest/globals';
import { stub } from '../base/testing/stub.ts';
import { type Steps, TimeSlices } from '../base/time-slices.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { TestNetwork, TRANSPORTS } from '../cluster/link/testing/test-network.ts';
import { LabelSet } from '../labels/label-set.ts';
import type { Integration } from '../notify/notifier.ts';
import { ClusterReceiverHealth } from './cluster-receiver-health.ts';
import type { IntegrationHealth } from '../routing/dispatch/receiver-health.ts';
import type { ReceiverMonitor } from './receiver-monitor.ts';

const IDLE: IntegrationHealth = {
  integration: { receiver: '值班', name: 'webhook', index: 0 } as Integration,
  failingSinceMs: undefined,
  lastSuccessAtMs: undefined,
  lastError: undefined,
  pausedUntilMs: undefined,
  undelivered: new Set(),
};

describe.each(TRANSPORTS)('ClusterReceiverHealth over %s', (transport) => {
  it('gives the same result on every replica, and names a peer that does not respond', async () => {
    const network = new TestNetwork(transport);
    const { clock } = network;
    const start = (name: string, health: Partial<IntegrationHealth>): ClusterReceiverHealth => {
      const { cluster, logger } = network.create(name);
      const monitor = stub<ReceiverMonitor>({
        *receiverHealth(): Steps<readonly IntegrationHealth[]> {
          yield;
          return [{ ...IDLE, ...health }];
        },
      });
      const service = new ClusterReceiverHealth(
        monitor,
        new ClusterConnection(cluster),
        new TimeSlices(clock),
        clock,
        logger,
      );
      cluster.start();
      return service;
    };
    const undelivered = new Set([LabelSet.of({ severity: 'critical' })]);
    const replicas = [
      start('a', { lastSuccessAtMs: 10, lastError: 'timeout' }),
      start('b', { failingSinceMs: 40, lastError: 'status 500', undelivered }),
      start('c', { lastSuccessAtMs: 20, failingSinceMs: 30, lastError: 'status 403', undelivered }),
    ];
    await clock.advance(10_000);
    const readAll = async () => {
      const results = Promise.all(replicas.map((each) => each.read()));
      await clock.advance(2500);
      return results;
    };

    const merged = {
      lastSuccessAtMs: 20,
      failingSinceMs: 30,
      lastError: 'status 403',
      undelivered: 1,
      undeliveredCritical: 1,
    };
    for (const result of await readAll())
      expect(result).toMatchObject({ integrations: [merged], unavailablePeers: [] });

    network.fault = (_from, to) => (to === 'c' ? 'lose-batch' : 'none');
    const [first] = await readAll();
    expect(first).toMatchObject({
      integrations: [{ lastSuccessAtMs: 10, failingSinceMs: 40 }],
      unavailablePeers: ['c'],
    });
  });
});
