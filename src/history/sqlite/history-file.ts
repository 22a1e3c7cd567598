import { existsSync, renameSync } from 'node:fs';
import { DatabaseSync } from 'node:sqlite';
import type { Clock } from '../../base/clock.ts';
import { messageOf, stackOf } from '../../base/errors.ts';
import { BEGIN_WRITE, connect } from '../../state/sqlite/connection.ts';
import {
  AUXILIARY_SUFFIXES,
  fileIdOf,
  nextCopyName,
  readToEnd,
} from '../../state/sqlite/database-files.ts';
import { fileBytesOf, pragma } from '../../state/sqlite/pragma.ts';
import { isCorruption } from '../../state/sqlite/result-codes.ts';
import { RejectedDataError } from '../../state/write-errors.ts';
import type { AuditQuery, FiringQuery, FlushQuery, HistoryLimits } from '../history-store.ts';
import type {
  AlertFlushQuery,
  Appended,
  Deletion,
  HistorySize,
  NotificationQuery,
  RouteQuery,
} from '../history-store.ts';
import { type HistoryEvent, PRUNED_KEY } from '../history-event.ts';
import { prunedOf, sumDeletions } from '../pruning.ts';
import { AuditTable } from './audit-table.ts';
import { FiringTable } from './firing-table.ts';
import { FlushTable } from './flush-table.ts';
import { MarkerTable } from './marker-table.ts';
import { Pruner, type Tables } from './pruning.ts';
import { addIndexes, createSchema, VERSION } from './schema.ts';
import {
  floorBytesOf,
  JOURNAL_BYTES,
  measureVolume,
  VolumeBudget,
  type VolumeUsage,
} from './volume.ts';

/** SQLite's path for a database without a file. */
export const IN_MEMORY = ':memory:';
/** How long one query may occupy the thread before it returns a partial page. */
const SLICE_MS = 50;
const CACHE_KIB = 8192;
/** How long writes continue without the indexes after their build has failed. */
const INDEX_RETRY_MS = 600_000;
/** The journal of a transaction that shrinks the file is several times its step, and must fit in the free space. */
const SHRINK_STEP = { minBytes: 16 * 1024, maxBytes: 1024 * 1024, ofFreeSpace: 1 / 16 };
/** SQLITE_TOOBIG, SQLITE_CONSTRAINT and SQLITE_MISMATCH. */
const DATA_ERRORS = [18, 19, 20];

/** Options of {@link HistoryFile}. */
export interface HistoryFileOptions {
  readonly path: string;
  readonly limits: HistoryLimits;
  /** Default: `SLICE_MS`. */
  readonly sliceMs?: number;
  /** Default: `measureVolume`. */
  readonly measure?: (path: string) => VolumeUsage;
}

interface BatchPart {
  /** 0 starts a new batch. */
  readonly index: number;
  readonly events: readonly HistoryEvent[];
}

interface LastPart extends BatchPart {
  /** See `VolumeBudget`. */
  readonly stateUsedBytes?: number | undefined;
}

/** A problem that a call has worked around. */
export interface Notice {
  readonly kind: 'recreated' | 'unindexed';
  readonly err: string;
  readonly stack?: string | undefined;
}

/** Synchronous access to the history database. A corrupt file is moved aside and recreated. */
export class HistoryFile {
  readonly #options: HistoryFileOptions;
  readonly #clock: Pick<Clock, 'now' | 'monotonic'>;
  readonly #report: (notice: Notice) => void;
  readonly #budget = new VolumeBudget();
  /** The result of `#budget` at the last write. */
  #volumeBytes = Infinity;
  #freeBytes = Infinity;
  #open: Tables | undefined;
  #indexed: Tables | undefined;
  #indexRetryAtMs = -Infinity;
  /** Committed deletions that no successful `append` has returned yet. */
  #deleted: readonly Deletion[] = [];
  /** The ID of the last opened file; see `fileIdOf`. */
  #fileId: string | undefined;
  #isNew = false;
  /** Events staged for `append`. */
  #parts: (readonly HistoryEvent[])[] = [];

  constructor(
    options: HistoryFileOptions,
    clock: Pick<Clock, 'now' | 'monotonic'>,
    report: (notice: Notice) => void,
  ) {
    this.#options = options;
    this.#clock = clock;
    this.#report = report;
  }

  /** Stages a part of a batch that `append` completes. */
  add({ index, events }: BatchPart): void {
    if (index === 0) this.#parts = [];
    if (index !== this.#parts.length)
      throw new Error('history batch incomplete: the worker thread restarted');
    this.#parts.push(events);
  }

  /** See `HistoryStore.append`. */
  append({ stateUsedBytes, ...last }: LastPart): Required<Appended> {
    this.add(last);
    const events = this.#parts.splice(0).flat();
    return this.#use((open) => {
      // First, so that the budget starts from the size with indexes, and an upgrade deletes nothing for them.
      this.#addIndexes(open);
      this.#fitVolume(open, stateUsedBytes);
      open.db.exec(BEGIN_WRITE);
      try {
        for (const event of events) add(open, event);
      } catch (error) {
        throw isDataError(error) ? new RejectedDataError(error) : error;
      }
      this.#pruneAndCommit(open, (pruner) => pruner.prune(events.length));
      const appended = { isNew: this.#isNew, deleted: this.#deleted };
      this.#isNew = false;
      this.#deleted = [];
      return appended;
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

  routes(query: RouteQuery): ReturnType<MarkerTable['routes']> {
    return this.#use(({ markers }) => markers.routes(query));
  }

  firings(query: FiringQuery): ReturnType<FiringTable['query']> {
    return this.#use(({ firings }) => firings.query(query, this.#slice()));
  }

  audit(query: AuditQuery): ReturnType<AuditTable['query']> {
    return this.#use(({ audit }) => audit.query(query));
  }

  size(): HistorySize {
    return this.#use(({ db, flushes, markers }) => {
      const pruned = markers.get(PRUNED_KEY);
      return {
        flushes: flushes.count,
        oldestAtMs: flushes.oldestAtMs,
        bytes: fileBytesOf(db),
        ...(pruned && { pruned: prunedOf(pruned) }),
        ...(this.#volumeBytes < this.#options.limits.maxBytes && {
          volumeBytes: this.#volumeBytes,
        }),
      };
    });
  }

  close(): void {
    this.#open?.db.close();
    this.#open = undefined;
  }

  /** Not on opening, which must also work on a full or read-only disk. */
  #addIndexes(open: Tables): void {
    if (this.#indexed === open || this.#clock.monotonic() < this.#indexRetryAtMs) return;
    try {
      addIndexes(open.db);
      this.#indexed = open;
    } catch (error) {
      if (isCorruption(error)) throw error;
      if (open.db.isTransaction) open.db.exec('ROLLBACK');
      this.#indexRetryAtMs = this.#clock.monotonic() + INDEX_RETRY_MS;
      this.#report({ kind: 'unindexed', err: messageOf(error), stack: stackOf(error) });
    }
  }

  /** Releases the space that the state needs, in transactions of its own: the disk may be too full for the write. */
  #fitVolume(open: Tables, stateUsedBytes: number | undefined): void {
    const { path, measure = measureVolume } = this.#options;
    if (path === IN_MEMORY) return;
    const usage = measure(path);
    this.#freeBytes = usage.freeBytes;
    // Read once, because each query outside a transaction locks the file and checks its journal.
    const fileBytes = fileBytesOf(open.db);
    const budgetBytes = this.#budget.limit(usage, fileBytes, stateUsedBytes);
    // Measuring the audit log reads all of it, so it is skipped where the floor cannot apply.
    this.#volumeBytes =
      budgetBytes < floorBytesOf(Infinity)
        ? Math.max(budgetBytes, floorBytesOf(open.audit.bytes))
        : budgetBytes;
    if (fileBytes <= this.#volumeBytes) return;
    for (let canShrink = true; canShrink && fileBytesOf(open.db) > this.#volumeBytes;) {
      const { minBytes, maxBytes, ofFreeSpace } = SHRINK_STEP;
      const stepBytes = Math.min(maxBytes, minBytes + ofFreeSpace * measure(path).freeBytes);
      open.db.exec(BEGIN_WRITE);
      canShrink = this.#pruneAndCommit(open, (pruner) => pruner.shrink(stepBytes));
    }
  }

  #pruneAndCommit<T>(open: Tables, work: (pruner: Pruner) => T): T {
    const limits = {
      ...this.#options.limits,
      volumeBytes: this.#volumeBytes,
      freeBytes: this.#freeBytes,
    };
    const pruner = new Pruner(open, limits, this.#clock.now());
    const result = work(pruner);
    open.db.exec('COMMIT');
    this.#deleted = sumDeletions([...this.#deleted, ...pruner.deleted]);
    return result;
  }

  #slice(): () => boolean {
    const endMs = this.#clock.monotonic() + (this.#options.sliceMs ?? SLICE_MS);
    return () => this.#clock.monotonic() > endMs;
  }

  #use<T>(work: (open: Tables) => T): T {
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

  #currentDatabase(): Tables {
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

  #openDatabase(): Tables {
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
      // Building an index sorts, and a container may have no writable temporary directory.
      db.exec('PRAGMA temp_store = MEMORY');
      db.exec(`PRAGMA cache_size = -${CACHE_KIB}; PRAGMA journal_size_limit = ${JOURNAL_BYTES}`);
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
    this.#report({ kind: 'recreated', err: `${reason}; moved to ${aside}` });
  }
}

/** Whether an insert failed because of its values. Errors without a result code come from binding them. */
function isDataError(error: unknown): boolean {
  const { errcode } = error as { errcode?: number };
  return errcode === undefined || DATA_ERRORS.includes(errcode & 0xff);
}

function add({ firings, flushes, audit, markers }: Tables, event: HistoryEvent): void {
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
