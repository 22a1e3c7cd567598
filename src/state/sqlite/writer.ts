import { existsSync, statSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import type { Clock } from '../../base/clock.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { NOTHING_STORED } from '../change.ts';
import { freeBytes } from '../free-bytes.ts';
import { buildStore } from './build.ts';
import { Calls } from './calls.ts';
import { connect } from './connection.ts';
import { isCorruption, primaryCodeOf, SQLITE_IOERR } from './result-codes.ts';
import { salvage } from './salvage.ts';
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

export type WriteRequest = Page | { readonly kind: 'salvage' };

/** A failure rolls back the whole transaction. */
export type WriteReply =
  | { readonly kind: 'written'; readonly bytes: number }
  | { readonly kind: 'salvaged'; readonly keptAs: string }
  | { readonly kind: 'failed'; readonly reason: string; readonly isCorrupt: boolean };

export interface WriterOptions {
  readonly path: string;
}

interface Connection {
  readonly db: DatabaseSync;
  readonly calls: Calls;
  hasAllTables: boolean;
}

/** Runs in the worker thread. The first write creates the file. */
export class SqliteWriter {
  readonly #path: string;
  readonly #clock: Pick<Clock, 'now'>;
  #connection: Connection | undefined;

  constructor({ path }: WriterOptions, clock: Pick<Clock, 'now'>) {
    this.#path = path;
    this.#clock = clock;
  }

  handle(request: WriteRequest): WriteReply {
    try {
      if (request.kind === 'page') return this.#write(request);
      this.close();
      return { kind: 'salvaged', keptAs: salvage(this.#path, this.#clock.now()) };
    } catch (error) {
      const db = this.#connection?.db;
      // An I/O error can outlast its cause on the same descriptors, as after a remount. Closing also rolls back.
      if (primaryCodeOf(error) === SQLITE_IOERR) this.close();
      // On a full disk, SQLite has already rolled back.
      else if (db?.isTransaction === true) db.exec('ROLLBACK');
      const cause = freeBytes(this.#path) < LOW_SPACE_BYTES ? ': no space left on device' : '';
      const reason = `${messageOf(error)}${cause}`;
      return { kind: 'failed', reason, isCorrupt: isCorruption(error) };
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
    if (!isLast) return { kind: 'written', bytes: 0 };
    db.exec('COMMIT');
    connection.hasAllTables = true;
    return { kind: 'written', bytes: this.#size() };
  }

  #connect(): Connection {
    if (!existsSync(this.#path)) buildStore(this.#path, NOTHING_STORED);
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
