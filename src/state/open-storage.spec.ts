import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { Registry } from '@prometheus-io/client';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { VirtualClock } from '../base/virtual-clock.ts';
import { NOTHING_STORED } from './change.ts';
import { stateFile } from './open-state.ts';
import { DISK_TIMEOUT_MS, openStorage } from './open-storage.ts';
import { StorageMetrics } from './storage.metrics.ts';
import type { Storage } from './storage.ts';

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

it('runs from memory, and saves nothing, if the disk does not respond at startup', async () => {
  // Opening a named pipe blocks until its other end is opened.
  execFileSync('mkfifo', [stateFile(directory)]);
  const opening = opened();
  await clock.advance(DISK_TIMEOUT_MS);
  const storage = await opening;
  let isClosed = false;
  const closed = storage.store.close().then(() => (isClosed = true));
  await clock.advance(0);
  expect(isClosed).toBe(false);
  await (await open(stateFile(directory), 'w')).close();
  await closed;

  expect(storage.opening.take()).toEqual(NOTHING_STORED);
  expect(storage.directory).toBeUndefined();
  const reason = expect.stringContaining('did not respond for 15s at startup; restart Tocsin');
  expect(logger.lines).toMatchObject([{ level: 'error', fields: { err: reason } }]);
  await expect(storage.store.commit([[]])).rejects.toMatchObject({ message: reason });
});

it('does not start if another process uses the directory', async () => {
  const { store } = await opened();
  await expect(opened()).rejects.toThrow('another process uses the data directory');
  await store.close();
});
