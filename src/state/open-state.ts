import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Clock } from '../base/clock.ts';
import { CodedError, messageOf } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';
import { NOTHING_STORED } from './change.ts';
import { expectWritable, prepareDirectory, touch, WRITE_FAILED } from './directory-access.ts';
import { type DirectoryLock, lockDirectory } from './directory-lock.ts';
import { importLmdb, readWithLmdb } from './import-lmdb.ts';
import { AUXILIARY_SUFFIXES, missingFeature } from './sqlite/connection.ts';
import { type FoundState, NOTHING_FOUND, readStore } from './sqlite/read-store.ts';
import { SqliteStore } from './sqlite/sqlite-store.ts';
import type { Opening, StateStore } from './state-store.ts';
import type { StorageMetrics } from './storage.metrics.ts';

/** Error code for a store that the file system cannot read. */
export const READ_FAILED = 'storage-read';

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

export function storeFiles(directory: string): readonly string[] {
  const path = stateFile(directory);
  return [path, ...AUXILIARY_SUFFIXES.map((end) => `${path}${end}`), lmdbStateFile(directory)];
}

/**
 * Loads the state, also from a disk that cannot be written. Creating a missing file and replacing a corrupt one are left
 * to the first commit. Read the alerts before it.
 * @throws CodedError `READ_FAILED`, or another code if the directory is in use or belongs to another user
 */
export function openState(options: OpenStateOptions): OpenState {
  const { directory, clock, logger, metrics } = options;
  const path = stateFile(directory);
  const files = { path, lmdbPath: lmdbStateFile(directory) };
  let lock = acquireIfWritable(options);
  try {
    const hasLmdb = existsSync(files.lmdbPath);
    if (hasLmdb && lock === undefined) {
      const reason = `cannot import ${files.lmdbPath}; make the disk writable and restart Tocsin`;
      return unsavedState(reason, metrics, readWithLmdb(files, logger));
    }
    const found = hasLmdb ? importLmdb(files, clock.now(), logger) : readStore(path, logger);
    const { isCorrupt, close: closeReader } = found;
    const store = new SqliteStore({
      ...options,
      path,
      isCorrupt,
      life: 1 + (found.stored.lives.at(-1)?.id ?? 0),
      prepare: async () => {
        closeReader();
        if (lock !== undefined) return;
        // The calls that follow would block the event loop on a hung disk.
        await touch(dirname(path));
        lock = acquire(options);
      },
    });
    const close = async (): Promise<void> => {
      closeReader();
      await store.close();
      lock?.release();
    };
    return { opening: takenOnce(found), store: { commit: (pages) => store.commit(pages), close } };
  } catch (error) {
    lock?.release();
    if (error instanceof CodedError) throw error;
    throw new CodedError(READ_FAILED, `cannot open the state store ${path}: ${messageOf(error)}`);
  }
}

/** A state whose every commit fails with `reason`. */
export function unsavedState(
  reason: string,
  metrics: StorageMetrics,
  found: FoundState = NOTHING_FOUND,
): OpenState {
  const { close } = found;
  const store: StateStore = {
    commit: () => {
      metrics.failed();
      return Promise.reject(new CodedError(WRITE_FAILED, reason));
    },
    close: () => Promise.resolve().then(close),
  };
  return { opening: takenOnce(found), store };
}

/** Linux remounts a disk read-only after an I/O error, and a process that restarts then must still notify. */
function acquireIfWritable(options: OpenStateOptions): DirectoryLock | undefined {
  try {
    return acquire(options);
  } catch (error) {
    // Each commit tries again, and reports the error.
    if (error instanceof CodedError && error.code === WRITE_FAILED) return undefined;
    throw error;
  }
}

function acquire({ directory, logger }: OpenStateOptions): DirectoryLock {
  const stateDirectory = dirname(stateFile(directory));
  prepareDirectory(stateDirectory);
  const missing = missingFeature(stateDirectory);
  const lock = lockDirectory(stateDirectory, logger, { hasFileLocks: missing !== 'file locks' });
  try {
    expectWritable(storeFiles(directory));
  } catch (error) {
    lock.release();
    throw error;
  }
  if (missing === 'shared memory')
    logger.warn(
      'the file system does not support shared memory; other programs cannot read the databases while Tocsin runs',
      { directory: stateDirectory },
    );
  return lock;
}

function takenOnce({ how, stored }: FoundState): Opening {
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
