import { describe, expect, it } from '@jest/globals';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { WatchedClock } from '../../base/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { TestNetwork } from '../../cluster/link/testing/test-network.ts';
import { OWN_META, tocsinMeta } from '../../cluster/membership.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { NotifierAdapter } from '../../receivers/notifier-adapter.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { startApplication } from '../lifecycle.ts';
import { configOf, createTestApp, storageOf } from '../testing/test-app.ts';

async function start(
  clock: ManualClock,
  disk: MemoryDisk,
  cluster = new ClusterConnection(),
): Promise<{ acknowledgements: Acknowledgements; store: MemoryStore }> {
  const store = new MemoryStore({ disk, clock, commitMs: () => 10 });
  const config = configOf(clock, 'route: { receiver: r }\nreceivers: [{ name: r }]');
  const app = await createTestApp({
    clock: new WatchedClock(clock),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
    storage: storageOf(disk, store),
    cluster,
  });
  await Promise.all([startApplication(app), clock.advance(0)]);
  return { acknowledgements: app.get(Acknowledgements), store };
}

describe('the acknowledgements file', () => {
  const lineOf = (id: string, atMs: number): string => {
    const times = { firedBeforeMs: atMs, atMs, changedAtMs: atMs };
    return `${JSON.stringify({ id, alerts: 'AAAAAAAAAP8=', by: 'Zoë', via: 'api', comment: '', ...times })}\n`;
  };

  it('is imported after a crash during the import, skipping invalid lines', async () => {
    const [clock, disk] = [new ManualClock(), new MemoryDisk()];
    disk.files.set('acknowledgements', `{"id":\n${lineOf('one', clock.now())}`);
    (await start(clock, disk)).store.crash();
    await start(clock, disk);
    await clock.advance(100);
    expect(disk.stored.records.map(({ id }) => id)).toEqual(['one']);
  });

  it('is imported again only if a rollback has changed it', async () => {
    const [clock, disk] = [new ManualClock(), new MemoryDisk()];
    const idsAfterRestart = async (): Promise<string[]> => {
      const { acknowledgements, store } = await start(clock, disk);
      await clock.advance(100);
      store.crash();
      return Array.from(acknowledgements.records(), ({ id }) => id);
    };
    disk.files.set('acknowledgements', lineOf('one', clock.now()));
    expect(await idsAfterRestart()).toEqual(['one']);
    disk.apply({ kind: 'record-gone', of: { kind: 'acknowledgement', id: 'one' } }, 0);
    expect(await idsAfterRestart()).toEqual([]);
    disk.files.set('acknowledgements', lineOf('two', clock.now()));
    expect(await idsAfterRestart()).toEqual(['two']);
  });
});

it.each([
  ['is sent while a member without the peer link is present', tocsinMeta(1), true],
  ['is not sent between current releases', OWN_META, false],
])('legacy gossip %s', async (_title, meta, isSent) => {
  const network = new TestNetwork('gossip');
  const { clock } = network;
  const peer = network.create('peer', meta).cluster;
  let received = 0;
  peer.gossipChannel('tocsin/acks', () => {
    received++;
    return false;
  });
  peer.start();
  const connection = new ClusterConnection(network.create('self').cluster);
  const { acknowledgements } = await start(clock, new MemoryDisk(), connection);
  await clock.advance(5000);
  const alert = new AlertBuilder(clock.now()).alert({ labels: { alertname: 'A' } });
  const alerts = [{ ...alert, endsAtMs: clock.now() + 3_600_000 }];
  const request = { alerts, by: 'ann', via: 'api', comment: '', forMs: 0 } as const;
  await Promise.all([acknowledgements.add(request, clock.now()), clock.advance(90_000)]);
  expect([acknowledgements.size, received > 0]).toEqual([1, isSent]);
});
