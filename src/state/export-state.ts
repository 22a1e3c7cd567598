import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { CodedError } from '../base/errors.ts';
import { hadAccessControl } from './access-marker.ts';
import {
  ALERTMANAGER_FILES,
  encodeAlertmanagerFiles,
  writeAlertmanagerFiles,
} from './alertmanager-files.ts';
import type { StoredRecords, StoredState } from './change.ts';
import { writeOwnExport } from './import-alertmanager.ts';
import { readLegacyStore } from './lmdb/legacy-store.ts';
import { lmdbStateFile, stateFile } from './state-files.ts';
import { openSnapshot } from './sqlite/connection.ts';
import { loadRecords } from './sqlite/load.ts';
import { isCorruption } from './sqlite/result-codes.ts';
import { versionOf } from './sqlite/schema.ts';

export interface ExportOptions {
  /** `--storage.path`; a server may be running on it. */
  readonly from: string;
  readonly to: string;
  /** Whether to overwrite existing files. */
  readonly force: boolean;
  /** Called for each unreadable entry, which is skipped. */
  readonly unread: (what: string) => void;
}

export interface Exported {
  readonly silences: number;
  readonly log: number;
  readonly hasAccessControl: boolean;
}

/**
 * Writes the silences and the notification log as Alertmanager's files.
 * @throws CodedError if the store is missing or corrupt, or an output file exists
 */
export async function exportState({ from, to, force, unread }: ExportOptions): Promise<Exported> {
  const stored = readRecords(from, unread);
  const paths = Object.values(ALERTMANAGER_FILES).map((name) => join(to, name));
  const existing = paths.find((path) => existsSync(path));
  if (existing !== undefined && !force)
    throw new CodedError('export-exists', `${existing} exists; --force overwrites it`);
  const silences = [...stored.silences];
  const files = encodeAlertmanagerFiles(silences, stored.notifications);
  if (realpathSync(to) === realpathSync(from))
    for (const file of ['silences', 'log'] as const) await writeOwnExport(to, file, files[file]);
  else await writeAlertmanagerFiles(to, files);
  return {
    silences: silences.length,
    log: stored.notifications.length,
    hasAccessControl: hadAccessControl(stored),
  };
}

/** Safe while a server is running. @throws CodedError if the store is missing or corrupt */
export function readRecords(
  directory: string,
  unread: ExportOptions['unread'],
): StoredRecords & Pick<StoredState, 'numbers' | 'lives'> {
  const path = stateFile(directory);
  const lmdbPath = lmdbStateFile(directory);
  if (!existsSync(path) && existsSync(lmdbPath))
    return readLegacyStore(readFileSync(lmdbPath), unread).stored;
  if (!existsSync(path)) throw new CodedError('export-nothing', `state store not found: ${path}`);
  try {
    using db = openSnapshot(path);
    if (versionOf(db) === 0) throw new CodedError('storage-damaged', 'the file is empty');
    return loadRecords(db);
  } catch (error) {
    if (!isCorruption(error)) throw error;
    const remedy = 'start the server once to recover the readable data';
    throw new CodedError('storage-damaged', `the state store ${path} is corrupt; ${remedy}`);
  }
}
