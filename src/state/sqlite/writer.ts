import { statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import type { Clock } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import type { LogFields } from '../../base/logger.ts';
import { NOTHING_STORED, type ProcessRun } from '../change.ts';
import { freeBytes } from '../free-bytes.ts';
import { recover, type Recovery, type RecoveryLogger } from '../recover.ts';
import { stateFile } from '../state-files.ts';
import { buildStore } from './build.ts';
import { Calls } from './calls.ts';
import { connect } from './connection.ts';
import { lastRunOf } from './load.ts';
import { isCorruption } from './result-codes.ts';
import { addMissingTables, versionOf } from './schema.ts';
import type { Call } from './statements.ts';

/** With less free space, a failed write is attributed to a full disk, whatever SQLite reports. */
const LOW_SPACE_BYTES = 1024 * 1024;

/** One page of a transaction. */
export interface Page {
  readonly kind: 'page';
  readonly calls: readonly Call[];
  readonly isFirst: boolean;
  readonly isLast: boolean;
}

export type WriteRequest = Page | { readonly kind: 'recover' };

/** A failure rolls back the whole transaction. `isLost`: earlier commits may be lost too. */
export type WriteReply =
  | { readonly kind: 'written' }
  | { readonly kind: 'committed'; readonly bytes: number; readonly lastRun: ProcessRun | undefined }
  | { readonly kind: 'recovered'; readonly how: Recovery | undefined }
  | { readonly kind: 'failed'; readonly reason: string; readonly isLost: boolean };

export interface LogLine {
  readonly level: keyof RecoveryLogger;
  readonly message: string;
  readonly fields: LogFields | undefined;
}

export interface WriterOptions {
  /** `--storage.path`. */
  readonly directory: string;
}

interface Connection {
  readonly db: DatabaseSync;
  readonly calls: Calls;
  hasAllTables: boolean;
}

/** Runs in the worker thread. The first write creates the file. */
export class SqliteWriter {
  readonly #directory: string;
  readonly #path: string;
  readonly #clock: Pick<Clock, 'now'>;
  readonly #logger: RecoveryLogger;
  #connection: Connection | undefined;

  constructor({ directory }: WriterOptions, clock: Pick<Clock, 'now'>, logger: RecoveryLogger) {
    this.#directory = directory;
    this.#path = stateFile(directory);
    this.#clock = clock;
    this.#logger = logger;
  }

  handle(request: WriteRequest): WriteReply {
    try {
      if (request.kind === 'page') return this.#write(request);
      return { kind: 'recovered', how: recover(this.#directory, this.#clock.now(), this.#logger) };
    } catch (error) {
      // Rolls back. An I/O error can also outlast its cause on the same descriptors, as after a remount.
      this.close();
      const cause = freeBytes(this.#path) < LOW_SPACE_BYTES ? ': no space left on device' : '';
      const isLost = request.kind === 'page' && isCorruption(error);
      return { kind: 'failed', reason: `${messageOf(error)}${cause}`, isLost };
    }
  }

  close(): void {
    this.#connection?.db.close();
    this.#connection = undefined;
  }

  #write({ calls, isFirst, isLast }: Page): WriteReply {
    const connection = (this.#connection ??= this.#connect());
    const { db } = connection;
    if (isFirst) db.exec('BEGIN IMMEDIATE');
    // The earlier pages went to a worker that has crashed.
    if (!db.isTransaction) throw new Error('the transaction was interrupted by a worker restart');
    if (isFirst && !connection.hasAllTables) addMissingTables(db);
    for (const call of calls) connection.calls.run(call);
    if (!isLast) return { kind: 'written' };
    const lastRun = lastRunOf(db);
    db.exec('COMMIT');
    connection.hasAllTables = true;
    return { kind: 'committed', bytes: this.#size(), lastRun };
  }

  #connect(): Connection {
    if (statSync(this.#path, { throwIfNoEntry: false }) === undefined)
      buildStore(this.#path, NOTHING_STORED);
    const db = connect(this.#path);
    try {
      db.exec('PRAGMA synchronous = FULL');
      if (versionOf(db) === 0) throw new CodedError('storage-damaged', 'the file is empty');
      return { db, calls: new Calls(db), hasAllTables: false };
    } catch (error) {
      db.close();
      throw error;
    }
  }

  #size(): number {
    return [this.#path, `${this.#path}-wal`].reduce(
      (sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0),
      0,
    );
  }
}
