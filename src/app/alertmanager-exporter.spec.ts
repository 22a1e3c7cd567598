import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../base/duration.ts';
import { Scheduler } from '../base/scheduler.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { WatchedClock } from '../base/time/watched-clock.ts';
import { Records } from '../cluster/records/records.ts';
import { Silences } from '../muting/silences/silences.ts';
import { NotifierAdapter } from '../receivers/notifier-adapter.ts';
import { encodeAlertmanagerFiles, readAlertmanagerFiles } from '../state/alertmanager-files.ts';
import { NOTHING_STORED, type StoredState } from '../state/change.ts';
import { ChangeQueue } from '../state/change-queue.ts';
import { type LogRecord, msToNs, type SilenceRecord } from '../state/records/records.ts';
import { stateDirectory } from '../state/state-files.ts';
import type { Opening } from '../state/state-store.ts';
import { aNotification, aSilence } from '../state/testing/changes.ts';
import { MemoryDisk } from '../state/testing/memory-store.ts';
import { AlertmanagerExporter } from './alertmanager-exporter.ts';
import { importFiles } from './import-files.ts';
import type { Application } from './lifecycle.ts';
import { configOf, createTestApp, storageOf } from './testing/test-app.ts';
import { flagsOf } from './virtual/virtual-app.ts';

const HEX = '0123456789abcdef';

let directory: string;
let clock: ManualClock;
let logger: MemoryLogger;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-export-'));
  mkdirSync(stateDirectory(directory));
  clock = new ManualClock();
  logger = new MemoryLogger();
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

async function start(exportOnShutdown?: boolean, { isLoaded = true } = {}): Promise<Application> {
  const config = configOf(clock, 'route: { receiver: r }\nreceivers: [{ name: r }]');
  const disk = new MemoryDisk();
  const store = {
    isLoaded,
    load: () => Promise.resolve(disk.open()),
    expectFree: () => Promise.resolve(),
    commit: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
  const app = await createTestApp({
    clock: new WatchedClock(clock),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
    flags: { ...flagsOf(), exportOnShutdown },
    storage: Object.assign(storageOf(disk, store), { directory }),
    logger,
    hasApi: false,
  });
  importFiles(app, 'new', NOTHING_STORED);
  return app;
}

/** Runs the time slices, and waits for the real disk. */
async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await Promise.all([clock.advance(0), setImmediate()]);
}

async function stop(app: Application): Promise<void> {
  let isInTime: boolean | undefined;
  void app
    .get(AlertmanagerExporter)
    .stop(Infinity)
    .then((result) => (isInTime = result));
  await until(() => isInTime !== undefined);
  expect(isInTime).toBe(true);
}

function activeSilence(id: string): SilenceRecord {
  const [startsAtNs, endsAtNs] = [msToNs(clock.now() - HOUR_MS), msToNs(clock.now() + 90 * DAY_MS)];
  return aSilence(id, { startsAtNs, updatedAtNs: startsAtNs, endsAtNs, expiresAtNs: endsAtNs });
}

function saveAsAlertmanager(ids: readonly string[], entries: readonly LogRecord[] = []): void {
  const { silences, log } = encodeAlertmanagerFiles(ids.map(activeSilence), entries);
  writeFileSync(join(directory, 'silences'), silences, { mode: 0o600 });
  writeFileSync(join(directory, 'nflog'), log);
}

const activeInFile = (): string[] =>
  readAlertmanagerFiles(directory)
    .silences.filter(({ endsAtNs }) => endsAtNs > msToNs(clock.now()))
    .map(({ id }) => id);
const files = (): string[] => readdirSync(directory, { recursive: true, encoding: 'utf8' }).sort();
const errors = (): unknown[] =>
  logger.lines.filter(({ level }) => level === 'error').map(({ fields }) => fields['err']);

describe("the export of Alertmanager's files", () => {
  it('updates existing files at shutdown, and keeps their mode and the original', async () => {
    saveAsAlertmanager(['kept', 'expired']);
    const original = readFileSync(join(directory, 'silences'));
    const app = await start();
    void app.get(Silences).expire('expired', clock.now());
    await stop(app);
    expect(activeInFile()).toEqual(['kept']);
    expect(statSync(join(directory, 'silences')).mode & 0o777).toBe(0o600);
    expect(readFileSync(join(stateDirectory(directory), 'silences.imported'))).toEqual(original);
  });

  it('updates the silences while the server runs, for a rollback after a crash', async () => {
    saveAsAlertmanager(['kept', 'expired']);
    const app = await start();
    app.get(Scheduler).start();
    void app.get(Silences).expire('expired', clock.now());
    await clock.advance(5000);
    await until(() => activeInFile().length === 1);
    expect(activeInFile()).toEqual(['kept']);
  });

  it.each([
    [1000, 5000],
    [2000, MINUTE_MS],
    [20_000, 15 * MINUTE_MS],
  ])('exports the changes to %d silences every %d ms, and at shutdown', async (size, pauseMs) => {
    saveAsAlertmanager(['a', 'b', 'c']);
    const app = await start();
    const silences = Object.defineProperty(app.get(Silences), 'size', { value: size });
    const exporter = app.get(AlertmanagerExporter);
    /** Lets the real disk finish an export, which would otherwise make the checks skip their turn. */
    const advance = async (ms: number): Promise<void> => {
      await clock.advance(ms);
      await clock.complete(exporter.idle);
    };
    app.get(Scheduler).start();
    void silences.expire('a', clock.now());
    await advance(5000);
    expect(activeInFile()).toEqual(['b', 'c']);
    void silences.expire('b', clock.now());
    await advance(pauseMs - 1);
    expect(activeInFile()).toEqual(['b', 'c']);
    await advance(1);
    expect(activeInFile()).toEqual(['c']);
    void silences.expire('c', clock.now());
    await stop(app);
    expect(activeInFile()).toEqual([]);
  });

  it('creates the files only if the variable is true', async () => {
    await stop(await start());
    expect(files()).toEqual(['tocsin']);
    await stop(await start(true));
    expect(files()).toEqual(['nflog', 'silences', 'tocsin', 'tocsin/exported']);
    expect(errors()).toEqual([]);
  });

  it('writes nothing if the variable is false', async () => {
    saveAsAlertmanager(['a']);
    const app = await start(false);
    void app.get(Silences).expire('a', clock.now());
    await stop(app);
    expect(activeInFile()).toEqual(['a']);
  });

  it('writes nothing on a server that does not own the directory', async () => {
    await stop(await start(true, { isLoaded: false }));
    expect(files()).toEqual(['tocsin']);
    expect(errors()).toEqual(['the data directory is locked by another server, or unwritable']);
  });

  it('does not overwrite what Alertmanager has saved since the import', async () => {
    saveAsAlertmanager(['a']);
    const app = await start();
    saveAsAlertmanager(['a', 'b']);
    await stop(app);
    expect(activeInFile()).toEqual(['a', 'b']);
    expect(errors()).toEqual([expect.stringContaining('was not imported completely')]);
  });

  it('does not overwrite a corrupt file', async () => {
    writeFileSync(join(directory, 'silences'), 'corrupt');
    await stop(await start());
    expect(readFileSync(join(directory, 'silences'), 'utf8')).toBe('corrupt');
  });

  it("deletes the temporary files of a killed export, but not Alertmanager's", async () => {
    saveAsAlertmanager([]);
    const killed = ['silences', 'tocsin/exported'].map((name) => `${name}.tocsin-${HEX}.tmp`);
    for (const name of [...killed, `silences.${HEX}`]) writeFileSync(join(directory, name), '');
    await stop(await start());
    expect(files()).toEqual(['nflog', 'silences', `silences.${HEX}`, 'tocsin']);
  });

  it('logs a failed write, and leaves no temporary file', async () => {
    const app = await start(true);
    mkdirSync(join(directory, 'silences'));
    await stop(app);
    expect(files()).toEqual(['silences', 'tocsin']);
    expect(errors()).toEqual([expect.stringContaining('EISDIR')]);
  });
});

describe('a start after an export', () => {
  /** `meanwhile` runs during the absence. The silence `own` was created in Tocsin. */
  async function restart(
    absenceMs: number,
    meanwhile: () => void,
    how: Opening['how'] = 'clean',
  ): Promise<{ readonly active: readonly string[] } & Pick<StoredState, 'hasAlertmanagerRun'>> {
    saveAsAlertmanager([]);
    const app = await start();
    const silences = app.get(Silences);
    for (const id of ['kept', 'own']) silences.merge(activeSilence(id), clock.now());
    app.get(Records).merge({ silences: [], notifications: [aNotification('own')], records: [] });
    await stop(app);
    meanwhile();
    const lives = [{ id: 1, beganMs: 0, aliveMs: clock.now() - absenceMs, isClosed: true }];
    const { numbers } = app.get(ChangeQueue);
    const { hasAlertmanagerRun = false } = importFiles(app, how, {
      ...NOTHING_STORED,
      lives,
      numbers,
    });
    const active = ['kept', 'own'].filter(
      (id) => silences.get(id, clock.now() + 1)?.state === 'active',
    );
    return { active, hasAlertmanagerRun };
  }

  it('keeps the silences and alerts if no other program has run', async () => {
    expect(await restart(6 * DAY_MS, () => undefined)).toEqual({
      active: ['kept', 'own'],
      hasAlertmanagerRun: false,
    });
  });

  it('keeps the alerts that are salvaged from a corrupt database', async () => {
    const { hasAlertmanagerRun } = await restart(0, () => undefined, 'salvaged');
    expect(hasAlertmanagerRun).toBe(false);
  });

  it('expires a silence that Alertmanager has deleted, and distrusts the stored alerts', async () => {
    const meanwhile = (): void => saveAsAlertmanager(['kept'], [aNotification('g')]);
    expect(await restart(6 * DAY_MS, meanwhile)).toEqual({
      active: ['kept'],
      hasAlertmanagerRun: true,
    });
  });

  it('expires them if the silences file is empty again, as at the first import', async () => {
    const meanwhile = (): void => saveAsAlertmanager([], [aNotification('g')]);
    expect((await restart(6 * DAY_MS, meanwhile)).active).toEqual([]);
  });

  it('keeps a silence that Alertmanager cannot have deleted yet', async () => {
    const { active } = await restart(DAY_MS, () => saveAsAlertmanager(['kept']));
    expect(active).toEqual(['kept', 'own']);
  });

  it('keeps the silences if the file is corrupt', async () => {
    const meanwhile = (): void => writeFileSync(join(directory, 'silences'), 'corrupt');
    expect((await restart(6 * DAY_MS, meanwhile)).active).toEqual(['kept', 'own']);
  });
});
