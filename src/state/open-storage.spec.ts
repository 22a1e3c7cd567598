import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setImmediate } from 'node:timers/promises';
import { Registry } from '@prometheus-io/client';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { VirtualClock } from '../base/time/virtual-clock.ts';
import { stateFile } from './state-files.ts';
import { DISK_TIMEOUT_MS, openStorage } from './open-storage.ts';
import { StorageMetrics } from './storage.metrics.ts';
import type { Opening } from './state-store.ts';
import type { Storage } from './storage.ts';
import { anAlert, aSilence } from './testing/changes.ts';
import { takeAll } from './testing/open-test-state.ts';
import { DataDirectory } from './data-directory.ts';
import { lockFile } from './directory-lock.ts';
import { LockWait } from './lock-wait.ts';
import { SqliteStore } from './sqlite/sqlite-store.ts';

let directory: string;
let clock: VirtualClock;
let logger: MemoryLogger;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-storage-'));
  mkdirSync(dirname(stateFile(directory)));
  clock = new VirtualClock(0);
  logger = new MemoryLogger();
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const opened = (): Promise<Storage> =>
  openStorage({ directory, clock, logger, metrics: new StorageMetrics(new Registry()) });

it('starts without the state if the disk does not respond, and loads it once it does', async () => {
  const previous = await opened();
  await previous.store.commit([[{ kind: 'silence', record: aSilence('a') }]]);
  await previous.store.close();
  // Opening a named pipe blocks until its other end is opened.
  const pipe = join(directory, 'silences');
  execFileSync('mkfifo', [pipe]);
  const opening = opened();
  let storage: Storage | undefined;
  void opening.then((each) => (storage = each));
  while (storage === undefined) await clock.advance(DISK_TIMEOUT_MS).then(() => setImmediate());

  const problem = expect.stringContaining('did not respond for 15s');
  expect(storage.opening).toMatchObject({ how: 'partial', problem });
  expect(storage.opening.take().silences).toEqual([]);
  expect(logger.lines).toMatchObject([{ level: 'error', fields: { err: problem } }]);
  await expect(storage.store.commit([[]])).rejects.toThrow('is not loaded');
  await expect(storage.file('replicas').write('')).rejects.toThrow('is not locked');

  const { store } = storage;
  const load = (): Promise<Opening> => store.load().catch(load);
  const loaded = load();
  const otherEnd = await open(pipe, 'w');
  rmSync(pipe);
  await otherEnd.close();
  expect([...(await loaded).take().silences]).toEqual([aSilence('a')]);
  await store.commit([[]]);
  await store.close();
});

it('omits a state that was read without the lock, unless it has changed since', async () => {
  const write = async (atMs: number): Promise<void> => {
    const { store } = await opened();
    await store.commit([[{ kind: 'alive', atMs }, anAlert(atMs)]]);
    await store.close();
  };
  const options = { clock, logger, metrics: new StorageMetrics(new Registry()) };
  const alertCountsAfter = async (between: () => Promise<void>): Promise<number[]> => {
    const store = new SqliteStore({
      ...options,
      directory: new DataDirectory(directory, clock, logger),
    });
    // A directory in place of the lock file fails like a volume of another user.
    const lock = lockFile(dirname(stateFile(directory)));
    rmSync(lock);
    mkdirSync(lock);
    await expect(store.load()).rejects.toThrow('cannot write to');
    const unlocked = takeAll(store.readUnlocked());
    rmSync(lock, { recursive: true });
    await between();
    const loaded = takeAll(await store.load());
    await store.close();
    return [unlocked.alerts.length, loaded.alerts.length];
  };
  await write(1);
  expect(await alertCountsAfter(() => Promise.resolve())).toEqual([1, 0]);
  expect(await alertCountsAfter(() => write(2))).toEqual([1, 2]);
});

it('reads a directory in use, and loads it once it is free', async () => {
  const owner = await opened();
  await owner.store.commit([
    [{ kind: 'alive', atMs: 1 }, anAlert(1), { kind: 'silence', record: aSilence('a') }],
  ]);
  const registry = new Registry();
  const metrics = new StorageMetrics(registry);
  const { store, opening } = await openStorage({ directory, clock, logger, metrics });
  expect(opening.problem).toContain('another process uses the data directory');
  expect(opening.isInUse).toBe(true);
  // The unread alerts do not block the owner's commit.
  await owner.store.commit([[{ kind: 'silence', record: aSilence('b') }]]);
  expect(takeAll(opening)).toMatchObject({ silences: [aSilence('a')], alerts: [{ id: 1 }] });
  await expect(store.commit([[]])).rejects.toThrow('is not loaded');
  await expect(store.load()).rejects.toThrow('another process');
  expect(await registry.metrics()).toContain('directory_unavailable{reason="in_use"} 1');

  await owner.store.close();
  expect(takeAll(await store.load())).toMatchObject({
    silences: [aSilence('a'), aSilence('b')],
    alerts: [{ id: 1 }],
  });
  expect(await registry.metrics()).toContain('directory_unavailable{reason="in_use"} 0');
  await store.close();
});

(process.platform === 'linux' ? it : it.skip)(
  'takes the lock as soon as another container releases it',
  async () => {
    // From another network namespace, only the file lock is visible.
    const owner = new DatabaseSync(lockFile(dirname(stateFile(directory))));
    owner.exec('BEGIN EXCLUSIVE');
    const storage = await opened();
    owner.close();
    takeAll(await new LockWait(storage, clock).load());
    expect(storage.store.isLoaded).toBe(true);
    await storage.store.close();
  },
);

it('leaves a released lock to another container after an overlap of five minutes', async () => {
  const owner = new DatabaseSync(lockFile(dirname(stateFile(directory))));
  owner.exec('BEGIN EXCLUSIVE');
  const storage = await opened();
  let nowMs = 0;
  const wait = new LockWait(storage, { monotonic: () => nowMs });
  nowMs = 300_000;
  owner.close();
  await expect(wait.load()).rejects.toThrow('has released');
  await storage.store.close();
});

it('leaves a released lock to an owner in the same network namespace', async () => {
  const owner = await opened();
  const storage = await opened();
  await owner.store.close();
  await expect(new LockWait(storage, clock).load()).rejects.toThrow('has released');
  await storage.store.close();
});
