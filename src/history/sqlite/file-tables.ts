import { existsSync } from 'node:fs';
import { DatabaseSync, type StatementSync } from 'node:sqlite';
import { CodedError, messageOf } from '../../base/errors.ts';
import { freeBytes } from '../../state/free-bytes.ts';
import { BEGIN_WRITE } from '../../state/sqlite/connection.ts';
import type { Added, HistoryRows, HistoryTables } from '../copy-history.ts';
import type { Marker } from '../history-store.ts';
import { MarkerTable } from './marker-table.ts';
import { createSchema, VERSION } from './schema.ts';
import { RESERVE_BYTES } from './volume.ts';

/** How long to wait for a running server's lock. */
const BUSY_TIMEOUT_MS = 10_000;

/** Statements for copying one table. Parameters are named after its columns. */
interface Sql {
  /** Reads the next page. */
  readonly read: string;
  /** `same` is 1 if the row exists, 0 if a different row has its ID, and null if the ID is free. */
  readonly find: string;
  readonly insert: readonly string[];
  /** Updates an existing row that has since ended or repeated. */
  readonly update: string | undefined;
}

const SQL: Readonly<Record<keyof HistoryRows, Sql>> = {
  audit: {
    read: 'SELECT * FROM audit WHERE id > :id ORDER BY id LIMIT 500',
    find: `
SELECT (SELECT (at, who, action, target, detail) = (:at, :who, :action, :target, :detail) FROM audit WHERE id = :id) AS same`,
    insert: ['INSERT INTO audit VALUES (:id, :at, :who, :action, :target, :detail)'],
    update: undefined,
  },
  firing: {
    read: `
SELECT id, fingerprint, starts, labels, annotations, url,
  coalesce(ends, max(starts, coalesce((SELECT last FROM flush ORDER BY id DESC LIMIT 1), starts))) AS ends
FROM firing WHERE (starts, id) > (:starts, :id) ORDER BY starts, id LIMIT 500`,
    find: 'SELECT (SELECT 1 FROM firing WHERE fingerprint = :fingerprint AND starts = :starts) AS same',
    insert: [
      'INSERT INTO firing VALUES (NULL, :fingerprint, :starts, :ends, :labels, :annotations, :url)',
    ],
    update:
      'UPDATE firing SET ends = :ends WHERE fingerprint = :fingerprint AND starts = :starts AND ends < :ends',
  },
  flush: {
    read: `
SELECT f.*, b.firing, b.detail, b.alerts FROM flush f JOIN flush_body b ON b.id = f.body
WHERE f.id > :id ORDER BY f.id LIMIT 100`,
    find: `
SELECT coalesce((SELECT (detail, alerts) = (:detail, :alerts) FROM flush_body WHERE id = :body),
  (SELECT 0 FROM flush WHERE id = :id)) AS same`,
    insert: [
      'INSERT INTO flush_body VALUES (:body, :firing, :detail, :alerts)',
      `INSERT INTO flush VALUES (:id, :at, :ended, :last, :repeats, :group_id, :receiver, :outcomes, :alike, :body)`,
    ],
    update: `
UPDATE OR IGNORE flush SET id = :id, last = :last, repeats = :repeats
WHERE group_id = :group_id AND id >= :body AND id < :id AND body = :body`,
  },
};

const FIRST = { id: -1, starts: Number.MIN_SAFE_INTEGER };

/** Row-level access to a history file. A missing file reads as empty and is created on the first write. */
export class FileTables implements HistoryTables {
  readonly #path: string;
  readonly #statements = new Map<string, StatementSync>();
  #open: DatabaseSync | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  read<Table extends keyof HistoryRows>(
    table: Table,
    after: HistoryRows[Table] | undefined,
  ): Promise<readonly HistoryRows[Table][]> {
    if (!existsSync(this.#path)) return Promise.resolve([]);
    return this.#use((db) => {
      if (versionOf(db) === 0) return [];
      const rows = this.#prepare(db, SQL[table].read).all({ ...(after ?? FIRST) });
      return rows as unknown as readonly HistoryRows[Table][];
    });
  }

  add<Table extends keyof HistoryRows>(
    table: Table,
    rows: readonly HistoryRows[Table][],
  ): Promise<Added<HistoryRows[Table]>> {
    return this.#write((db) => {
      const { find, insert, update } = SQL[table];
      const rejected: HistoryRows[Table][] = [];
      let count = 0;
      for (const row of rows) {
        const same = this.#prepare(db, find).get({ ...row })?.['same'];
        if (same === 0) rejected.push(row);
        else if (same === 1 && update !== undefined) this.#prepare(db, update).run({ ...row });
        if (same !== null) continue;
        for (const sql of insert) this.#prepare(db, sql).run({ ...row });
        count++;
      }
      return { count, rejected };
    });
  }

  readMarkers(): Promise<readonly Marker[]> {
    if (!existsSync(this.#path)) return Promise.resolve([]);
    return this.#use((db) => (MarkerTable.exists(db) ? new MarkerTable(db).all() : []));
  }

  addMarkers(markers: readonly Marker[]): Promise<void> {
    return this.#write((db) => {
      const table = new MarkerTable(db);
      for (const marker of markers) table.put(marker);
    });
  }

  close(): Promise<void> {
    this.#open?.close();
    return Promise.resolve();
  }

  #prepare(db: DatabaseSync, sql: string): StatementSync {
    let statement = this.#statements.get(sql);
    if (statement === undefined) {
      statement = db.prepare(sql);
      statement.setAllowUnknownNamedParameters(true);
      this.#statements.set(sql, statement);
    }
    return statement;
  }

  #write<T>(transaction: (db: DatabaseSync) => T): Promise<T> {
    return this.#use((db) => {
      if (freeBytes(this.#path) < RESERVE_BYTES)
        throw new Error('low disk space; the remainder is reserved for alerts and silences');
      if (versionOf(db) === 0) createSchema(db);
      db.exec(BEGIN_WRITE);
      const result = transaction(db);
      db.exec('COMMIT');
      return result;
    });
  }

  #use<T>(work: (db: DatabaseSync) => T): Promise<T> {
    try {
      const db = (this.#open ??= new DatabaseSync(this.#path, { timeout: BUSY_TIMEOUT_MS }));
      if (versionOf(db) > VERSION)
        throw new Error('written by a newer release; use that release to copy it');
      return Promise.resolve(work(db));
    } catch (error) {
      return Promise.reject(
        new CodedError('history', `${this.#path}: ${messageOf(error)}`, { cause: error }),
      );
    }
  }
}

function versionOf(db: DatabaseSync): number {
  return Number(db.prepare('PRAGMA user_version').get()?.['user_version']);
}
