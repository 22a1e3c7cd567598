import { statSync } from 'node:fs';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { NOTHING_STORED, type StoredState } from '../change.ts';
import type { Opening } from '../state-store.ts';
import { connectToRead } from './connection.ts';
import { load } from './load.ts';
import { isCorruption, primaryCodeOf, SQLITE_ERROR } from './result-codes.ts';
import { readSalvageable } from './salvage.ts';
import { VERSION, versionOf } from './schema.ts';
import { scanWal } from './wal.ts';

/** Alerts are streamed from the file until `close`. */
export interface FoundState extends Pick<Opening, 'how'> {
  readonly stored: StoredState;
  /** Whether the file must be salvaged before it is written. */
  readonly isCorrupt: boolean;
  readonly close: () => void;
}

export const NOTHING_FOUND: FoundState = {
  how: 'new',
  stored: NOTHING_STORED,
  isCorrupt: false,
  close: () => undefined,
};

/**
 * Loads a store, or the readable data of a corrupt one. It writes nothing.
 * @throws CodedError `storage-newer`, or the error of the file system
 */
export function readStore(path: string, logger: Logger): FoundState {
  const size = statSync(path, { throwIfNoEntry: false })?.size;
  if (size === undefined) return NOTHING_FOUND;
  try {
    // A store is renamed into place with its tables, so it is never empty.
    if (size === 0) throw new CodedError('storage-damaged', 'the file is empty');
    return readWhole(path);
  } catch (error) {
    if (!isInvalidContent(error)) throw error;
    const { stored, incomplete } = readSalvageable(path);
    logger.error('state database corrupt; loaded the readable data', {
      file: path,
      damage: messageOf(error),
      ...(incomplete.length > 0 && { data_lost_from: incomplete.join(', ') }),
      silences: stored.silences.length,
      notification_log: stored.notifications.length,
      alerts: stored.alerts.length,
    });
    return { ...NOTHING_FOUND, how: 'salvaged', stored, isCorrupt: true };
  }
}

/** A corrupt schema fails as an invalid query, and a corrupt value as invalid JSON or an oversized number. */
function isInvalidContent(error: unknown): boolean {
  const { name } = error as Error;
  const isInvalidValue = name === 'SyntaxError' || name === 'RangeError';
  return isCorruption(error) || primaryCodeOf(error) === SQLITE_ERROR || isInvalidValue;
}

function readWhole(path: string): FoundState {
  const wal = scanWal(path);
  if (wal.damage !== undefined) throw new CodedError('storage-damaged', wal.damage);
  const db = connectToRead(path, wal);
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
    const stored = load(db);
    return {
      how: stored.lives.at(-1)?.isClosed === true ? 'clean' : 'unclean',
      stored: { ...stored, alerts: closingAfter(stored.alerts, close) },
      isCorrupt: false,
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
