import { existsSync, readFileSync, renameSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import type { Clock } from '../base/clock.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';
import { NOTHING_STORED, type StoredState } from './change.ts';
import { type DirectoryLock, lockDirectory } from './directory-lock.ts';
import { expectWritable, OPEN_FAILED, prepareDirectory } from './directory-access.ts';
import { copyFromReadOnlyDisk } from './read-only-disk.ts';
import { readLegacyStore } from './lmdb/legacy-store.ts';
import { mergeStored } from './merge-stored.ts';
import { AUXILIARY_SUFFIXES, buildStore, replaceStored, sync } from './sqlite/build.ts';
import { isCorruption, load } from './sqlite/load.ts';
import { keepAside, logSalvage, salvage } from './sqlite/salvage.ts';
import { VERSION, versionOf } from './sqlite/schema.ts';
import { SqliteStore } from './sqlite/sqlite-store.ts';
import type { Opening, StateStore } from './state-store.ts';
import type { StorageMetrics } from './storage.metrics.ts';

/** The stored number that identifies the imported LMDB state. */
const TAKEN_OVER = 'taken-over';

export interface OpenStateOptions {
  /** `--storage.path`. The state is in its subdirectory `tocsin`. */
  readonly directory: string;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: StorageMetrics;
}

export interface OpenState {
  readonly opening: Opening;
  readonly store: StateStore;
}

export function stateFile(directory: string): string {
  return join(directory, 'tocsin', 'state.db');
}

/** The LMDB file of releases before 0.2. */
export function lmdbStateFile(directory: string): string {
  return join(directory, 'tocsin', 'state.mdb');
}

/**
 * Opens and loads the state. A corrupt file is moved aside and its readable data copied into a new one. On a read-only
 * file system, a temporary copy is opened.
 * @throws CodedError if the directory is in use or not writable
 */
export function openState(options: OpenStateOptions): OpenState {
  const { directory, logger } = options;
  const copy = copyFromReadOnlyDisk(filesOf(directory), logger);
  if (copy === undefined) return openIn(options);
  const { opening, store } = openIn({ ...options, directory: copy.directory });
  const close = (): Promise<void> => store.close().finally(() => copy.release());
  return { opening, store: { commit: (pages) => store.commit(pages), close } };
}

function filesOf(directory: string): readonly string[] {
  const path = stateFile(directory);
  return [path, ...AUXILIARY_SUFFIXES.map((end) => `${path}${end}`), lmdbStateFile(directory)];
}

function openIn(options: OpenStateOptions): OpenState {
  const { directory, clock, logger, metrics } = options;
  const path = stateFile(directory);
  const stateDirectory = dirname(path);
  prepareDirectory(stateDirectory);
  const lock = lockDirectory(stateDirectory, logger);
  try {
    expectWritable(filesOf(directory));
    const taken = importLmdb(lmdbStateFile(directory), path, options);
    const found = read(path, options);
    if (found.how === 'new') prepareStore(path);
    const life = 1 + (found.stored.lives.at(-1)?.id ?? 0);
    const store = new SqliteStore({ path, life, clock, logger, metrics });
    return {
      opening: takenOnce({ ...found, how: taken ?? found.how }),
      store: closingAll(store, found, lock),
    };
  } catch (error) {
    lock.release();
    if (error instanceof CodedError) throw error;
    throw new CodedError(OPEN_FAILED, `cannot open the state store ${path}: ${messageOf(error)}`);
  }
}

/** Creates the file before a request has to wait for it. On a full disk, the first successful commit creates it. */
function prepareStore(path: string): void {
  try {
    buildStore(path, NOTHING_STORED);
  } catch {
    // The first commit reports the error.
  }
}

/** Alerts are streamed from the file until `close`. */
interface Found extends Pick<Opening, 'how'> {
  readonly stored: StoredState;
  readonly close: () => void;
}

const NOTHING_FOUND: Found = { how: 'new', stored: NOTHING_STORED, close: () => undefined };

function takenOnce({ how, stored }: Found): Opening {
  let held = stored;
  return {
    how,
    take: () => {
      const taken = held;
      held = NOTHING_STORED;
      return taken;
    },
  };
}

function closingAll(store: StateStore, found: Found, lock: DirectoryLock): StateStore {
  return {
    commit: (pages) => store.commit(pages),
    close: async () => {
      found.close();
      await store.close();
      lock.release();
    },
  };
}

function read(path: string, { clock, logger }: OpenStateOptions): Found {
  if (!existsSync(path)) return NOTHING_FOUND;
  try {
    return readWhole(path);
  } catch (error) {
    if (!isCorruption(error)) throw error;
    logSalvage(logger, salvage(path, messageOf(error), clock.now()));
    return { ...readWhole(path), how: 'salvaged' };
  }
}

function readWhole(path: string): Found {
  const db = connectToRead(path);
  const close = (): void => {
    if (db.isOpen) db.close();
  };
  try {
    const version = versionOf(db);
    if (version > VERSION)
      throw new CodedError(
        'storage-newer',
        `the state store ${path} was written by a later release: upgrade, or use another --storage.path`,
      );
    // The file was created but never written.
    if (version === 0) {
      close();
      return NOTHING_FOUND;
    }
    const stored = load(db);
    const how = stored.lives.at(-1)?.isClosed === true ? 'clean' : 'unclean';
    return { how, stored: { ...stored, alerts: closingAfter(stored.alerts, close) }, close };
  } catch (error) {
    close();
    throw error;
  }
}

/**
 * WAL mode needs a shared-memory file, which may not fit on a full disk. Exclusive locking mode does without it, and is
 * safe because nothing else opens the store until loading has finished.
 */
function connectToRead(path: string): DatabaseSync {
  const shared = new DatabaseSync(path);
  try {
    versionOf(shared);
    return shared;
  } catch (error) {
    shared.close();
    if (isCorruption(error)) throw error;
    const alone = new DatabaseSync(path);
    alone.exec('PRAGMA locking_mode = EXCLUSIVE');
    return alone;
  }
}

/** Closes the connection after the last row, because it may hold an exclusive lock. */
function* closingAfter<T>(rows: Iterable<T>, close: () => void): Generator<T> {
  try {
    yield* rows;
  } finally {
    close();
  }
}

/**
 * Imports an LMDB store atomically, then renames its file. If that release ran again after an earlier import, the two
 * states are merged. Returns undefined if there is no such file.
 */
function importLmdb(
  lmdbPath: string,
  path: string,
  options: OpenStateOptions,
): 'taken-over' | 'salvaged' | undefined {
  if (!existsSync(lmdbPath)) return undefined;
  const { logger } = options;
  const { stored, damage, aliveMs } = readLegacyStore(readFileSync(lmdbPath), (what) =>
    logger.error('skipping unreadable entry in state.mdb', { what }),
  );
  const known = read(path, options);
  known.close();
  if (known.stored.numbers.get(TAKEN_OVER) !== aliveMs) {
    const all = mergeStored(known.stored, stored);
    const noted = { ...all, numbers: new Map([...all.numbers, [TAKEN_OVER, aliveMs]]) };
    if (known.how === 'new') buildStore(path, noted);
    else replaceStored(path, noted);
  }
  const kept = `${lmdbPath}.imported`;
  if (existsSync(kept)) {
    const earlier = `${kept}-${statSync(kept).mtime.toISOString()}`;
    // It exists if a previous startup was interrupted right after this step.
    if (!existsSync(earlier)) keepAside(kept, earlier);
  }
  sync(dirname(path));
  renameSync(lmdbPath, kept);
  const fields = { file: kept, silences: stored.silences.length, alerts: stored.alerts.length };
  if (damage === undefined) {
    logger.info('imported state.mdb', fields);
    return 'taken-over';
  }
  const what = 'state.mdb corrupt; imported the readable data';
  logger.error(what, { ...fields, damage });
  return 'salvaged';
}
