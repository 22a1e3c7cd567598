import { expect, it } from '@jest/globals';
import type { FastifyReply } from 'fastify';
import { AlertStore } from '../../alerts/alert-store.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { OperationsController } from '../../api/operations/operations.controller.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { BusyClock } from '../../base/testing/busy-clock.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { TestNetwork } from '../../cluster/link/testing/test-network.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { NotifierAdapter } from '../../receivers/notifier-adapter.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { type Application, startApplication, stopApplication } from '../lifecycle.ts';
import { configOf, createTestApp, storageOf } from '../testing/test-app.ts';

async function start(network: TestNetwork, name: string): Promise<Application> {
  const { clock } = network;
  const config = configOf(clock, 'route: { receiver: r }\nreceivers: [{ name: r }]');
  const app = await createTestApp({
    clock: new WatchedClock(clock),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
    cluster: new ClusterConnection(network.create(name).cluster),
  });
  await Promise.all([startApplication(app), clock.advance(0)]);
  return app;
}

function readinessOf(app: Application): number {
  let status = 200;
  const reply = { code: (code: number) => (status = code) };
  app.get(OperationsController).ready(reply as unknown as FastifyReply);
  return status;
}

it('a joining replica is not ready until it has the acknowledgements of its peer', async () => {
  const network = new TestNetwork('gossip');
  const nowMs = network.clock.now();
  const first = await start(network, 'a');
  const times = { firedBeforeMs: nowMs, atMs: nowMs, changedAtMs: nowMs };
  first
    .get(Acknowledgements)
    .merge({ id: 'one', alerts: [], by: 'ann', via: 'api', comment: '', ...times }, nowMs);
  await network.clock.advance(5000);
  const joined = await start(network, 'b');
  expect(readinessOf(joined)).toBe(503);
  while (readinessOf(joined) !== 200) await network.clock.advance(1);
  expect(joined.get(Acknowledgements).size).toBe(1);
});

it('a restore pauses for probes, and is not ready and sends nothing until it is complete', async () => {
  const clock = new ManualClock();
  const disk = new MemoryDisk();
  const config = configOf(
    clock,
    `route: { receiver: r, group_wait: 10s }
receivers: [{ name: r, webhook_configs: [{ url: http://r }] }]`,
  );
  const notifiedCounts: number[] = [];
  const notifier: Notifier = {
    notify: ({ alerts }) => {
      notifiedCounts.push(alerts.length);
      return Promise.resolve({ kind: 'sent' });
    },
  };
  const create = (slices: TimeSlices): Promise<Application> =>
    createTestApp({
      clock: new WatchedClock(clock),
      slices,
      storage: storageOf(disk, new MemoryStore({ disk, clock, commitMs: () => 0 })),
      config: { load: () => Promise.resolve(config) },
      notifiers: { notifierOf: () => notifier },
    });
  const first = await create(new TimeSlices(clock));
  await clock.complete(startApplication(first));
  const builder = new AlertBuilder(clock.now(), first.get(LabelInterner));
  const endsAtMs = clock.now() + HOUR_MS;
  const alerts = Array.from({ length: 100 }, (_, n) =>
    builder.alert({ labels: { alertname: 'Down', n: String(n) }, endsAtMs }),
  );
  first.get(AlertStore).put(alerts, clock.now());
  await Promise.all([stopApplication(first), clock.advance(1000)]);
  // Without stored groups, the first restored alert creates one that is due immediately.
  for (const { id } of disk.stored.groups) disk.apply({ kind: 'group-gone', id }, 1);
  await clock.advance(20_000);

  const restarted = await create(new TimeSlices(new BusyClock(clock, () => 10)));
  const started = startApplication(restarted);
  const storeSizes = new Set<number>();
  while (readinessOf(restarted) === 503) {
    expect(notifiedCounts).toEqual([]);
    storeSizes.add(restarted.get(AlertStore).size);
    await clock.advance(10);
  }
  await Promise.all([started, clock.advance(1000)]);
  expect(storeSizes.size).toBeGreaterThan(2);
  expect(notifiedCounts).toEqual([100]);
});
