import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { WatchedClock } from '../base/time/watched-clock.ts';
import { NotifierAdapter } from '../receivers/notifier-adapter.ts';
import { stateDirectory } from '../state/state-files.ts';
import { MemoryDisk } from '../state/testing/memory-store.ts';
import { exportOnShutdown } from './export-on-shutdown.ts';
import type { Application } from './lifecycle.ts';
import { configOf, createTestApp, storageOf } from './testing/test-app.ts';
import { flagsOf } from './virtual/virtual-app.ts';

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

function create({ isEnabled = true, isLoaded = true } = {}): Promise<Application> {
  const config = configOf(clock, 'route: { receiver: r }\nreceivers: [{ name: r }]');
  const disk = new MemoryDisk();
  const store = {
    isLoaded,
    load: () => Promise.resolve(disk.open()),
    expectFree: () => Promise.resolve(),
    commit: () => Promise.resolve(),
    close: () => Promise.resolve(),
  };
  return createTestApp({
    clock: new WatchedClock(clock),
    config: { load: () => Promise.resolve(config) },
    notifiers: new NotifierAdapter(),
    flags: { ...flagsOf(), exportOnShutdown: isEnabled },
    storage: Object.assign(storageOf(disk, store), { directory }),
    logger,
    hasApi: false,
  });
}

const files = (): string[] => readdirSync(directory, { recursive: true, encoding: 'utf8' }).sort();
const errors = (): unknown[] =>
  logger.lines.filter(({ level }) => level === 'error').map(({ fields }) => fields['err']);

it('writes both files, and marks them so that the next startup does not import them', async () => {
  expect(await exportOnShutdown(await create(), Infinity)).toBe(true);
  expect(files()).toEqual(['nflog', 'silences', 'tocsin', 'tocsin/exported']);
  expect(errors()).toEqual([]);
});

it('writes nothing unless it is enabled', async () => {
  await exportOnShutdown(await create({ isEnabled: false }), Infinity);
  expect(files()).toEqual(['tocsin']);
});

it('writes nothing on a server that does not own the directory', async () => {
  await exportOnShutdown(await create({ isLoaded: false }), Infinity);
  expect(files()).toEqual(['tocsin']);
  expect(errors()).toEqual(['the data directory is locked by another server, or unwritable']);
});

it('logs a failed write, and leaves no temporary file', async () => {
  mkdirSync(join(directory, 'silences'));
  expect(await exportOnShutdown(await create(), Infinity)).toBe(true);
  expect(files()).toEqual(['silences', 'tocsin']);
  expect(errors()).toEqual([expect.stringContaining('EISDIR')]);
});
