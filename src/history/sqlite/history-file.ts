import { existsSync, renameSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import type { Clock } from '../../base/clock.ts';
import { messageOf } from '../../base/errors.ts';
import { BEGIN_WRITE, connect } from '../../state/sqlite/connection.ts';
import {
  AUXILIARY_SUFFIXES,
  fileIdOf,
  nextCopyName,
  readToEnd,
} from '../../state/sqlite/database-files.ts';
import { isCorruption } from '../../state/sqlite/result-codes.ts';
import { freeBytes } from '../../state/free-bytes.ts';
import { RejectedDataError } from '../../state/write-errors.ts';
import type { AuditQuery, FiringQuery, FlushQuery, HistoryLimits } from '../history-store.ts';
import type { AlertFlushQuery, HistorySize, NotificationQuery } from '../history-store.ts';
import { type HistoryEvent, PRUNED_KEY } from '../history-event.ts';
import { AuditTable } from './audit-table.ts';
import { FiringTable } from './firing-table.ts';
import { FlushTable } from './flush-table.ts';
import { MarkerTable } from './marker-table.ts';
import { createSchema, VERSION } from './schema.ts';

/** SQLite's path for a database without a file. */
export const IN_MEMORY = ':memory:';
/** How long one query may occupy the thread before it returns a partial page. */
const SLICE_MS = 50;
const CACHE_KIB = 8192;
/** Writes pause below this much free disk space, which is reserved for alerts and silences. */
export const RESERVE_BYTES = 16 * 1024 * 1024;
/** Rows deleted per table and write, in addition to the number of new events. */
const PRUNE_BATCH_ROWS = 200;
/** Firing periods outlive the flushes that refer to them by this long. */
const FIRING_GRACE_MS = 3_600_000;
/** Free space above which an incremental vacuum runs. Files of earlier releases have larger pages. */
const VACUUM_THRESHOLD_BYTES = 16 * 1024 * 1024;
const VACUUM_STEP_BYTES = 1024 * 1024;
/** SQLITE_TOOBIG, SQLITE_CONSTRAINT and SQLITE_MISMATCH. */
const DATA_ERRORS = [18, 19, 20];

/** Options of {@link HistoryFile}. */
export interface HistoryFileOptions {
  readonly path: string;
  readonly limits: HistoryLimits;
  /** Default: `SLICE_MS`. */
  readonly sliceMs?: number;
}

interface OpenDatabase {
  readonly db: DatabaseSync;
  readonly firings: FiringTable;
  readonly flushes: FlushTable;
  readonly audit: AuditTable;
  readonly markers: MarkerTable;
}

/** Synchronous access to the history database. A corrupt file is moved aside and recreated. */
export class HistoryFile {
  readonly #options: HistoryFileOptions;
  readonly #clock: Pick<Clock, 'now' | 'monotonic'>;
  readonly #report: (problem: string) => void;
  #open: OpenDatabase | undefined;
  /** The ID of the last opened file; see `fileIdOf`. */
  #fileId: string | undefined;
  #isNew = false;
  /** Events staged for `append`; undefined until `begin`. */
  #parts: (readonly HistoryEvent[])[] | undefined;

  /** `report` receives the reason whenever the file is moved aside. */
  constructor(
    options: HistoryFileOptions,
    clock: Pick<Clock, 'now' | 'monotonic'>,
    report: (problem: string) => void,
  ) {
    this.#options = options;
    this.#clock = clock;
    this.#report = report;
  }

  /** Starts a batch, which `add` fills and `append` writes. */
  begin(): void {
    this.#parts = [];
  }

  add(events: readonly HistoryEvent[]): void {
    if (this.#parts === undefined)
      throw new Error('history batch incomplete: the worker thread restarted');
    this.#parts.push(events);
  }

  /** See `HistoryStore.append`. */
  append(): { readonly isNew: boolean } {
    const events = this.#parts?.flat();
    this.#parts = undefined;
    if (events === undefined)
      throw new Error('history batch incomplete: the worker thread restarted');
    const { path } = this.#options;
    if (path !== IN_MEMORY && freeBytes(path) < RESERVE_BYTES)
      throw new Error('low disk space; history writes paused');
    return this.#use((open) => {
      open.db.exec(BEGIN_WRITE);
      try {
        for (const event of events) add(open, event);
      } catch (error) {
        throw isDataError(error) ? new RejectedDataError(error) : error;
      }
      this.#prune(open, events.length + PRUNE_BATCH_ROWS);
      this.#vacuum(open);
      open.db.exec('COMMIT');
      const isNew = this.#isNew;
      this.#isNew = false;
      return { isNew };
    });
  }

  flushes(query: FlushQuery): ReturnType<FlushTable['query']> {
    return this.#use(({ flushes }) => flushes.query(query, this.#slice()));
  }

  alertFlushes(query: AlertFlushQuery): ReturnType<FlushTable['ofAlert']> {
    return this.#use(({ flushes }) => flushes.ofAlert(query));
  }

  notifications(query: NotificationQuery): ReturnType<FlushTable['notifications']> {
    return this.#use(({ flushes }) => flushes.notifications(query, this.#slice()));
  }

  markers(fromMs: number): ReturnType<MarkerTable['since']> {
    return this.#use(({ markers }) => markers.since(fromMs));
  }

  firings(query: FiringQuery): ReturnType<FiringTable['query']> {
    return this.#use(({ firings }) => firings.query(query, this.#slice()));
  }

  audit(query: AuditQuery): ReturnType<AuditTable['query']> {
    return this.#use(({ audit }) => audit.query(query));
  }

  size(): HistorySize {
    return this.#use(({ db, flushes }) => ({
      flushes: flushes.count,
      oldestAtMs: flushes.oldestAtMs,
      bytes: pragma(db, 'page_count') * pragma(db, 'page_size'),
    }));
  }

  close(): void {
    this.#open?.db.close();
    this.#open = undefined;
  }

  #slice(): () => boolean {
    const endMs = this.#clock.monotonic() + (this.#options.sliceMs ?? SLICE_MS);
    return () => this.#clock.monotonic() > endMs;
  }

  #use<T>(work: (open: OpenDatabase) => T): T {
    const { path } = this.#options;
    for (let failures = 0; ; failures++) {
      try {
        return work(this.#currentDatabase());
      } catch (error) {
        // Closing rolls back any open transaction.
        this.close();
        if (!isCorruption(error) || failures > 1) throw error;
        readToEnd(path);
        if (failures > 0) this.#moveAside('damaged', messageOf(error));
      }
    }
  }

  #currentDatabase(): OpenDatabase {
    const { path } = this.#options;
    if (path === IN_MEMORY) return (this.#open ??= this.#openDatabase());
    if (this.#fileId !== undefined && this.#fileId !== fileIdOf(path)) {
      // It was deleted or replaced, and lacks what was written so far.
      this.close();
      this.#isNew = true;
    }
    if (this.#open === undefined) {
      this.#open = this.#openDatabase();
      this.#fileId = fileIdOf(path);
    }
    return this.#open;
  }

  #openDatabase(): OpenDatabase {
    const { path } = this.#options;
    let db = path === IN_MEMORY ? new DatabaseSync(path) : connect(path);
    try {
      if (pragma(db, 'user_version') > VERSION) {
        db.close();
        this.#moveAside('later', 'written by a newer release');
        db = connect(path);
      }
      if (pragma(db, 'user_version') === 0) {
        createSchema(db);
        this.#isNew = true;
      }
      db.exec(`PRAGMA cache_size = -${CACHE_KIB}`);
      const firings = new FiringTable(db);
      return {
        db,
        firings,
        flushes: new FlushTable(db, firings),
        audit: new AuditTable(db),
        markers: new MarkerTable(db),
      };
    } catch (error) {
      if (db.isOpen) db.close();
      throw error;
    }
  }

  #moveAside(how: 'damaged' | 'later', reason: string): void {
    const { path } = this.#options;
    const aside = nextCopyName(path, how, this.#clock.now());
    for (const end of ['', ...AUXILIARY_SUFFIXES])
      if (existsSync(`${path}${end}`)) renameSync(`${path}${end}`, `${aside}${end}`);
    this.#report(`${reason}; moved to ${aside}`);
  }

  /** Deletes a batch of expired or excess rows. The batch is larger than the write, so pruning keeps up. */
  #prune({ db, firings, flushes, audit, markers }: OpenDatabase, maxRows: number): void {
    const { retentionMs, maxBytes, maxFlushes } = this.#options.limits;
    const tooOldMs = this.#clock.now() - retentionMs;
    const usedPages = pragma(db, 'page_count') - pragma(db, 'freelist_count');
    const isLarge = usedPages * pragma(db, 'page_size') > maxBytes;
    const beforeMs = isLarge ? Math.max(tooOldMs, timeOfOldest(db, maxRows)) : tooOldMs;
    const prunedAtMs = flushes.prune(beforeMs, maxFlushes, maxRows);
    if (prunedAtMs !== undefined) markers.put({ key: PRUNED_KEY, atMs: prunedAtMs, detail: '{}' });
    markers.prune(tooOldMs);
    firings.prune(beforeMs - (isLarge ? 0 : FIRING_GRACE_MS), maxRows);
    audit.prune(beforeMs, maxRows);
  }

  #vacuum({ db }: OpenDatabase): void {
    const pageBytes = pragma(db, 'page_size');
    if (pragma(db, 'freelist_count') * pageBytes > VACUUM_THRESHOLD_BYTES)
      db.exec(`PRAGMA incremental_vacuum(${VACUUM_STEP_BYTES / pageBytes})`);
  }
}

/** Whether an insert failed because of its values. Errors without a result code come from binding them. */
function isDataError(error: unknown): boolean {
  const { errcode } = error as { errcode?: number };
  return errcode === undefined || DATA_ERRORS.includes(errcode & 0xff);
}

function add({ firings, flushes, audit, markers }: OpenDatabase, event: HistoryEvent): void {
  switch (event.kind) {
    case 'firing':
      firings.begin(event);
      break;
    case 'ended':
      firings.end(event);
      break;
    case 'flush':
      flushes.add(event);
      break;
    case 'audit':
      audit.add(event);
      break;
    case 'marker':
      markers.put(event);
      break;
  }
}

/** Earliest time, across the tables, of the row at offset `count`; -Infinity if no table has that many. */
function timeOfOldest(db: DatabaseSync, count: number): number {
  const times = [
    'SELECT last AS time FROM flush ORDER BY id',
    'SELECT ends AS time FROM firing WHERE ends IS NOT NULL ORDER BY ends',
    'SELECT at AS time FROM audit ORDER BY id',
  ].flatMap((sql) => {
    const row = db.prepare(`${sql} LIMIT 1 OFFSET ?`).get(count);
    return row === undefined ? [] : [Number(row['time'])];
  });
  return times.length === 0 ? -Infinity : Math.min(...times);
}

function pragma(db: DatabaseSync, name: string): number {
  return Number(Object.values(db.prepare(`PRAGMA ${name}`).get() ?? {})[0]);
}
