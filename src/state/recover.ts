import type { Clock } from '../base/clock.ts';
import type { Logger } from '../base/logger.ts';
import { readableRows } from './change.ts';
import { codeOf } from './directory-access.ts';
import { importLmdb, withLmdb } from './import-lmdb.ts';
import { connect } from './sqlite/connection.ts';
import { fileIdOf, hasHotJournal, hasWal, sizeOf } from './sqlite/database-files.ts';
import {
  damageOf,
  type FoundState,
  NOTHING_FOUND,
  readLiveStore,
  readStore,
} from './sqlite/read-store.ts';
import { isCorruption } from './sqlite/result-codes.ts';
import { readSalvageable, salvage } from './sqlite/salvage.ts';
import { lmdbStateFile, stateFile } from './state-files.ts';

/** How long startup searches for readable rows. Each read of a bad sector can take seconds. */
const SEARCH_TIMEOUT_MS = 5000;

export type Recovery = 'salvaged' | 'taken-over';
export type RecoveryLogger = Pick<Logger, 'info' | 'error'>;

/** Whether `state.db` alone does not have the whole state. Corruption shows only when it is read. */
export function needsRecovery(storagePath: string): boolean {
  return hasPendingJournal(stateFile(storagePath)) || hasLmdb(storagePath);
}

/** Leaves the whole state in a healthy `state.db`. It writes and syncs: hold the lock, and close all connections. */
export function recover(
  storagePath: string,
  nowMs: number,
  logger: RecoveryLogger,
): Recovery | undefined {
  const path = stateFile(storagePath);
  if (hasPendingJournal(path)) applyJournal(path);
  const damage = damageOf(path);
  if (damage !== undefined) {
    const { stored, incomplete, keptAs } = salvage(path, nowMs);
    logger.error('state database corrupt; moved aside and rebuilt from the readable data', {
      kept_as: keptAs,
      damage,
      ...(incomplete.length > 0 && { data_lost_from: incomplete.join(', ') }),
      silences: [...stored.silences].length,
      notification_log: stored.notifications.length,
      alerts: stored.alerts.length,
    });
  }
  const imported = hasLmdb(storagePath) ? importLmdb(storagePath, logger) : undefined;
  return damage === undefined ? imported : 'salvaged';
}

/** Reads as much as possible without a write. @throws CodedError `storage-newer` */
export function readUnrecovered(
  storagePath: string,
  clock: Pick<Clock, 'monotonic'>,
  logger: RecoveryLogger,
): FoundState {
  const path = stateFile(storagePath);
  try {
    const found = readStore(path);
    // An interrupted commit may have moved rows without breaking the structure.
    if (hasHotJournal(path)) return { ...found, how: 'partial' };
    return hasLmdb(storagePath) ? withLmdb(found, storagePath, logger) : found;
  } catch (error) {
    if (codeOf(error) === 'storage-newer') throw error;
  }
  try {
    const endMs = clock.monotonic() + SEARCH_TIMEOUT_MS;
    const { stored } = readSalvageable(path, () => clock.monotonic() > endMs);
    return { ...NOTHING_FOUND, how: 'partial', stored };
  } catch {
    return { ...NOTHING_FOUND, how: 'partial' };
  }
}

/** Reads as much as possible of a directory that another process has locked. @throws CodedError `storage-newer` */
export function readInUse(
  storagePath: string,
  clock: Pick<Clock, 'monotonic'>,
  logger: RecoveryLogger,
): FoundState {
  let found: FoundState | undefined;
  try {
    found = readLiveStore(stateFile(storagePath));
  } catch (error) {
    if (codeOf(error) === 'storage-newer') throw error;
  }
  const { stored, close } = found ?? readUnrecovered(storagePath, clock, logger);
  return { how: 'partial', stored: { ...stored, alerts: readableRows(stored.alerts) }, close };
}

function hasPendingJournal(path: string): boolean {
  return sizeOf(path) > 0 && (hasHotJournal(path) || hasWal(path));
}

function applyJournal(path: string): void {
  try {
    connect(path).close();
  } catch (error) {
    if (!isCorruption(error) || damageOf(path) === undefined) throw error;
  }
}

function hasLmdb(storagePath: string): boolean {
  return fileIdOf(lmdbStateFile(storagePath)) !== undefined;
}
