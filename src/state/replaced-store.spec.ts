import { cpSync, mkdtempSync, renameSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import type { DiskStorage } from './open-storage.ts';
import { stateFile } from './state-files.ts';
import { anAlert } from './testing/changes.ts';
import { openTestState, takeAll } from './testing/open-test-state.ts';

let root: string;
let directory: string;
let storage: DiskStorage;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-replaced-'));
  directory = join(root, 'data');
  storage = await openTestState(directory);
  await write(storage, 1);
  await storage.store.close();
  cpSync(directory, join(root, 'backup'), { recursive: true });
  storage = await openTestState(directory);
  takeAll(storage.opening);
  await write(storage, 2);
});
afterEach(async () => {
  await storage.store.close();
  rmSync(root, { recursive: true, force: true });
});

function write({ store }: DiskStorage, id: number): Promise<void> {
  return store.commit([[{ kind: 'alive', atMs: id }, anAlert(id)]]);
}

/** Returns the IDs of the alerts that have to be merged. */
async function reload(): Promise<number[]> {
  await expect(write(storage, 3)).rejects.toThrow(/deleted or replaced|changed by another/);
  expect(storage.store.isLoaded).toBe(false);
  const { alerts } = takeAll(await storage.store.load());
  await write(storage, 4);
  return alerts.map(({ id }) => id);
}

function replaceWith(name: string): void {
  rmSync(directory, { recursive: true });
  renameSync(join(root, name), directory);
}

it('a deleted directory is created and locked again', async () => {
  rmSync(directory, { recursive: true });
  expect(await reload()).toEqual([]);
  const second = await openTestState(directory);
  expect(second.opening.problem).toContain('another process uses');
  await second.store.close();
});

it('an older copy of the store is not merged', async () => {
  replaceWith('backup');
  expect(await reload()).toEqual([]);
});

it('another store is merged, as when a volume is mounted late', async () => {
  const volume = await openTestState(join(root, 'volume'));
  await write(volume, 7);
  await volume.store.close();
  replaceWith('volume');
  expect(await reload()).toEqual([7]);
});

it('a process that finds the commits of another yields until that one has stopped', async () => {
  using other = new DatabaseSync(stateFile(directory));
  other.exec(`INSERT INTO life VALUES (9, ${Date.now()}, ${Date.now()}, 0)`);
  await expect(write(storage, 3)).rejects.toThrow('changed by another process');
  await expect(storage.store.load()).rejects.toThrow('another process writes');
  expect(storage.expectLocked).toThrow('another process writes');
  other.exec('UPDATE life SET closed = 1');
  other.close();
  expect(takeAll(await storage.store.load()).alerts).toHaveLength(2);
  await write(storage, 4);
});
