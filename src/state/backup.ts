// A backup is a store that no server has run on. Its state.db records the size of its history.db.
import { mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CodedError } from '../base/errors.ts';
import type { Change, StoredState } from './change.ts';
import { sync } from './sqlite/build.ts';
import { fileIdOf, removeDatabase, sizeOf } from './sqlite/database-files.ts';
import { stateDirectory } from './state-files.ts';
import type { StateStore } from './state-store.ts';

const HISTORY_BYTES = 'backup history bytes';

/** A backup's history file, which belongs to a higher layer. */
export interface BackupHistory<T> {
  /** The file's path under a `--storage.path`. */
  readonly fileOf: (directory: string) => string;
  readonly copyInto: (directory: string) => Promise<T>;
}

/**
 * Replaces the whole content of the locked store in `directory`. The history, which can take long, is first copied aside,
 * so that an interrupted copy leaves the previous backup intact, and no new one.
 */
export async function writeBackup<T>(
  directory: string,
  store: StateStore,
  changes: readonly Change[],
  { fileOf, copyInto }: BackupHistory<T>,
): Promise<T> {
  const staging = join(stateDirectory(directory), 'partial');
  const [staged, file] = [fileOf(staging), fileOf(directory)];
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(dirname(staged), { recursive: true, mode: 0o700 });
  try {
    const result = await copyInto(staging);
    const size: Change = { kind: 'number', name: HISTORY_BYTES, value: sizeOf(staged) };
    await store.commit([[{ kind: 'cleared' }, ...changes, size]]);
    removeDatabase(file);
    if (fileIdOf(staged) !== undefined) renameSync(staged, file);
    sync(dirname(file));
    return result;
  } finally {
    rmSync(staging, { recursive: true, force: true });
  }
}

/** @throws CodedError if the store is a backup that has lost its history file, or a part of it */
export function expectCompleteBackup(
  { numbers, lives }: Pick<StoredState, 'numbers' | 'lives'>,
  historyFile: string,
): void {
  const [expected, actual] = [numbers.get(HISTORY_BYTES), sizeOf(historyFile)];
  if (lives.length > 0 || expected === undefined || expected === actual) return;
  throw new CodedError(
    'storage-damaged',
    `incomplete backup: ${historyFile} has ${actual} bytes, expected ${expected}`,
  );
}
