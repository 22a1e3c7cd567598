import type { DatabaseSync } from 'node:sqlite';
import { CodedError, messageOf } from '../../base/errors.ts';
import { type FoundAlert, NOTHING_STORED, type ProcessRun, type StoredState } from '../change.ts';
import type { Opening } from '../state-store.ts';
import { connectToRead, openSnapshot } from './connection.ts';
import { fileIdOf, readToEnd, sizeOf } from './database-files.ts';
import { lastRunOf, load, loadAlerts, loadLive } from './load.ts';
import { isInvalidContent } from './result-codes.ts';
import { VERSION, versionOf } from './schema.ts';

/** Silences and alerts are streamed from the file until `close`. */
export interface FoundState extends Pick<Opening, 'how'> {
  readonly stored: StoredState;
  /** See `fileIdOf`. */
  readonly fileId?: string | undefined;
  readonly close: () => void;
}

export const NOTHING_FOUND: FoundState = {
  how: 'new',
  stored: NOTHING_STORED,
  close: () => undefined,
};

/**
 * Reads a store, and writes nothing.
 * @throws CodedError `storage-newer`, an error of the file system, or one for which `isInvalidContent` is true
 */
export function readStore(path: string): FoundState {
  const fileId = fileIdOf(path);
  if (fileId === undefined) return NOTHING_FOUND;
  // A store is renamed into place with its tables, so it is never empty.
  if (sizeOf(path) === 0) throw new CodedError('storage-damaged', 'the file is empty');
  return { fileId, ...readFrom(connectToRead(path), path, load) };
}

/** Reads a store that a server is writing; undefined if it is missing. @throws like `readStore` */
export function readLiveStore(path: string): FoundState | undefined {
  return fileIdOf(path) === undefined ? undefined : readFrom(openSnapshot(path), path, loadLive);
}

/** Like `readLiveStore`, but only the alerts. */
export function* readLiveAlerts(path: string): Generator<FoundAlert> {
  if (fileIdOf(path) === undefined) return;
  using db = openSnapshot(path);
  // One transaction for all pages would block the server's commits.
  if (db.isTransaction) db.exec('COMMIT');
  yield* loadAlerts(db);
}

/** What is corrupt; undefined if nothing is. @throws the error of the file system */
export function damageOf(path: string): string | undefined {
  readToEnd(path);
  try {
    const alerts = readStore(path).stored.alerts[Symbol.iterator]();
    while (alerts.next().done !== true);
    return undefined;
  } catch (error) {
    if (!isInvalidContent(error)) throw error;
    readToEnd(path);
    return messageOf(error);
  }
}

/** Undefined if it cannot be read. */
export function readLastRun(path: string): ProcessRun | undefined {
  try {
    using db = connectToRead(path);
    return lastRunOf(db);
  } catch {
    return undefined;
  }
}

function readFrom(db: DatabaseSync, path: string, read: typeof load): FoundState {
  const close = (): void => {
    if (db.isOpen) db.close();
  };
  try {
    // Applies all the checks of the writer's connection.
    db.exec('PRAGMA writable_schema = RESET');
    if (versionOf(db) > VERSION)
      throw new CodedError(
        'storage-newer',
        `the state store ${path} was written by a later release: upgrade, or use another --storage.path`,
      );
    const stored = read(db);
    return {
      how: stored.lives.at(-1)?.isClosed === true ? 'clean' : 'unclean',
      stored: { ...stored, alerts: closingAfter(stored.alerts, close) },
      close,
    };
  } catch (error) {
    close();
    throw error;
  }
}

function* closingAfter<T>(rows: Iterable<T>, close: () => void): Generator<T> {
  try {
    yield* rows;
  } finally {
    close();
  }
}
