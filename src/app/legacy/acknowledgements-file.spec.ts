import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { NotifierAdapter } from '../../receivers/notifier-adapter.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import { startApplication } from '../lifecycle.ts';
import { configOf, createTestApp, storageOf } from '../testing/test-app.ts';

async function start(
  clock: ManualClock,
  disk: MemoryDisk,
): Promise<{ acknowledgements: Acknowledgements; store: MemoryStore }> {
  const store = new MemoryStore({ disk, clock, commitMs: () => 10 });
  const config = configOf(clock, 'route: { receiver: r }\nreceivers: [{ name: r }]');
  const app = await createTestApp({
    clock: new WatchedClock(clock),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
    storage: storageOf(disk, store),
    cluster: new ClusterConnection(),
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
