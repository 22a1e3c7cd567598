import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { Registry } from '@prometheus-io/client';
import { CodedError, messageOf } from '../base/errors.ts';
import type { Logger } from '../base/logger.ts';
import { NodeClock } from '../base/node/node-clock.ts';
import { ReplacedFile } from '../base/node/replaced-file.ts';
import type { StateCopier, StateCopy } from '../cli/state-copy.ts';
import type { Copied } from '../history/copy-history.ts';
import { copyStoredHistory } from '../history/copy-stored-history.ts';
import { historyFile } from '../history/sqlite/sqlite-history.ts';
import { ACKNOWLEDGEMENT_KIND } from '../on-call/acknowledgements/acknowledgement-kind.ts';
import { expectCompleteBackup, writeBackup } from '../state/backup.ts';
import {
  type AlertRow,
  type Change,
  NOTHING_STORED,
  type StoredRecords,
  type StoredState,
} from '../state/change.ts';
import { readRecords } from '../state/export-state.ts';
import { markersOfPresentFiles } from '../state/import-alertmanager.ts';
import { openStorage } from '../state/open-storage.ts';
import { isConnectionString } from '../state/postgres/connection-string.ts';
import { parseDatabaseUrl } from '../state/postgres/database-url.ts';
import { compareVersions, type EncodedRecord, recordKey } from '../state/records/encoded-record.ts';
import { encodeRecord, encodeStored, putEncodedChange } from '../state/records/record-changes.ts';
import { KnownVersions } from '../state/shared/known-versions.ts';
import type { SharedDatabase } from '../state/shared/shared-database.ts';
import type { Opening } from '../state/state-store.ts';
import { StorageMetrics } from '../state/storage.metrics.ts';
import { addManualPages, readManualPages } from './copy-manual-pages.ts';
import { ACKNOWLEDGEMENTS_FILE, readAcknowledgementsFile } from './legacy/acknowledgements-file.ts';

/** Records per database transaction. */
const BATCH_SIZE = 500;

type OnUnreadable = StateCopy['unread'];

/** A directory or database. Records stay encoded, so kinds that this release does not know are copied too. */
interface RecordStore {
  read(): Promise<readonly EncodedRecord[]>;
  /** The records must be newer than the stored ones. A database has no table for the manual pages. */
  write(records: readonly EncodedRecord[], pages: readonly AlertRow[]): Promise<void>;
  /** Set if the store is new or a backup. A merge would keep the silences that the source has expired and deleted. */
  readonly replace?: (
    records: readonly EncodedRecord[],
    pages: readonly AlertRow[],
    copyHistory: HistoryCopier,
  ) => Promise<Copied>;
  close(): Promise<void>;
}

type HistoryCopier = (to: string) => Promise<Copied>;

/** Replaces a backup. Into any other store, merges the records, then the history, which may be large. */
export const copyState: StateCopier = async ({ from, to, unread, reached }) => {
  const found = await readSource(from, unread);
  const pages = isConnectionString(from) ? [] : readManualPages(from, unread);
  const copyHistory: HistoryCopier = (store) => copyStoredHistory(from, store, reached);
  const target = await (isConnectionString(to) ? openDatabase(to) : openDirectory(to, unread));
  try {
    if (target.replace !== undefined) {
      const history = await target.replace(found, pages, copyHistory);
      return { records: { found: found.length, copied: found.length }, keptNewer: 0, history };
    }
    const known = new KnownVersions();
    const existing = await target.read();
    known.add(existing);
    const { records } = known.pendingWritesFor(found.map((record) => ({ kind: 'put', record })));
    await target.write(records, pages);
    const keptNewer = countSuperseded(found, existing);
    const history = await copyHistory(to);
    return { records: { found: found.length, copied: records.length }, keptNewer, history };
  } finally {
    await target.close();
  }
};

function countSuperseded(records: readonly EncodedRecord[], by: readonly EncodedRecord[]): number {
  const others = new Map(by.map((record) => [recordKey(record), record]));
  return records.filter(
    (record) => compareVersions(others.get(recordKey(record)) ?? record, record) > 0,
  ).length;
}

/** A server may be running on the source. */
async function readSource(from: string, unread: OnUnreadable): Promise<readonly EncodedRecord[]> {
  if (isConnectionString(from)) {
    const database = await openDatabase(from);
    return database.read().finally(() => database.close());
  }
  const stored = readRecords(from, unread);
  expectCompleteBackup(stored, historyFile(from));
  return recordsOf(from, stored, unread);
}

async function openDatabase(url: string): Promise<RecordStore> {
  const { PostgresDatabase } = await import('../state/postgres/postgres-database.ts');
  const database: SharedDatabase = new PostgresDatabase(parseDatabaseUrl(url));
  return {
    read: async () => {
      const records: EncodedRecord[] = [];
      for (;;) {
        const page = await database.read(undefined, records.at(-1));
        records.push(...page.records);
        if (page.isLast) return records;
      }
    },
    write: async (records) => {
      for (let at = 0; at < records.length; at += BATCH_SIZE)
        await database.write({
          replica: { name: '', address: '' },
          beat: 0,
          gone: [],
          records: records.slice(at, at + BATCH_SIZE),
        });
    },
    close: () => database.close(),
  };
}

/** @throws CodedError if the directory is not writable, or a server is running on it */
async function openDirectory(directory: string, unread: OnUnreadable): Promise<RecordStore> {
  // Held back until the store has opened: a failure to open is an error, not a skipped record.
  const early: string[] = [];
  let report: OnUnreadable = (what) => void early.push(what);
  const { opening, store } = await openStorage({
    directory,
    clock: new NodeClock(),
    logger: errorLogger((what) => report(what)),
    metrics: new StorageMetrics(new Registry()),
  });
  if (opening.problem !== undefined) {
    await store.close();
    throw new CodedError('storage-write', opening.problem);
  }
  report = unread;
  for (const what of early) unread(what);
  const stored = opening.take();
  const changesOf = (records: readonly EncodedRecord[]): Change[] =>
    records.flatMap((record) => {
      try {
        return [putEncodedChange(record)];
      } catch (error) {
        unread(`${recordKey(record)}: ${messageOf(error)}`);
        return [];
      }
    });
  const replace: RecordStore['replace'] = (records, pages, copyInto) => {
    // Alertmanager's files may be left from the state that a restore discards.
    const markers = Array.from(markersOfPresentFiles(directory), ([name, value]): Change => ({
      kind: 'number',
      name,
      value,
    }));
    const changes = [...changesOf(records), ...addManualPages(pages, NOTHING_STORED), ...markers];
    return writeBackup(directory, store, changes, { fileOf: historyFile, copyInto });
  };
  return {
    read: () => Promise.resolve(recordsOf(directory, stored, unread)),
    write: (records, pages) => store.commit([changesOf(records), addManualPages(pages, stored)]),
    ...(!mayBelongToServer(directory, opening, stored) && { replace }),
    close: () => store.close(),
  };
}

/** A server that has lost its state.db still has its history. */
function mayBelongToServer(directory: string, { how }: Opening, { lives }: StoredState): boolean {
  if (how === 'new') return existsSync(historyFile(directory));
  return lives.length > 0 || how === 'salvaged' || how === 'taken-over';
}

/** The latest version of each record, including acknowledgements that no server has imported yet. */
function recordsOf(
  directory: string,
  stored: StoredRecords & { readonly numbers: ReadonlyMap<string, number> },
  unread: OnUnreadable,
): EncodedRecord[] {
  const file = new ReplacedFile(join(directory, 'tocsin', ACKNOWLEDGEMENTS_FILE));
  const legacy = readAcknowledgementsFile(file, stored.numbers, errorLogger(unread));
  const latest = new Map(encodeStored(stored).map((record) => [recordKey(record), record]));
  for (const acknowledgement of legacy?.acknowledgements ?? []) {
    const record = encodeRecord(ACKNOWLEDGEMENT_KIND, acknowledgement);
    const known = latest.get(recordKey(record));
    if (known === undefined || compareVersions(record, known) > 0)
      latest.set(recordKey(record), record);
  }
  return [...latest.values()];
}

/** Reports errors and discards other levels. */
function errorLogger(unread: OnUnreadable): Logger {
  const discard = (): void => undefined;
  const logger: Logger = {
    debugEnabled: false,
    debug: discard,
    info: discard,
    warn: discard,
    error: (message, fields) =>
      unread(fields?.['err'] === undefined ? message : `${message}: ${messageOf(fields['err'])}`),
    with: () => logger,
  };
  return logger;
}
