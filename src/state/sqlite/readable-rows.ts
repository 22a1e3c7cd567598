import { DatabaseSync } from 'node:sqlite';
import type { Row } from './record-rows.ts';
import { createTables, hasNanoseconds } from './schema.ts';

/** Limits the work per table: skipping one corrupt region takes at most 106 queries. */
const MAX_REGIONS = 200;

export interface ReadableRows {
  readonly rows: readonly Row[];
  /** False if rows may be missing. */
  readonly isComplete: boolean;
}

interface Column {
  readonly name: string;
  readonly type: string;
  readonly notnull: number;
  /** The position in the primary key, from 1; otherwise 0. */
  readonly pk: number;
}

/** Reads the rows of a table around its corrupt pages, which it stops searching once `isOverdue`. Never throws. */
export function readableRows(
  db: DatabaseSync,
  table: string,
  isOverdue: () => boolean,
): ReadableRows {
  try {
    const columns = columnsOf(table);
    const key = columns.filter(({ pk }) => pk > 0).sort((a, b) => a.pk - b.pk);
    const hasRowId = key.length === 1 && key[0]?.type === 'INTEGER';
    const found = hasRowId ? byRowId(db, table, isOverdue) : fromBothEnds(db, table, key);
    const rows = found.rows.filter((row) => columns.every((column) => hasType(row, column)));
    return { rows, isComplete: found.isComplete && rows.length === found.rows.length };
  } catch {
    return { rows: [], isComplete: false };
  }
}

/** From a new database, because the file's own schema may be corrupt. */
function columnsOf(table: string): Column[] {
  using db = new DatabaseSync(':memory:');
  createTables(db);
  return db.prepare(`PRAGMA table_info(${table})`).all() as unknown as Column[];
}

/** A value of another type could not be written to the new file. */
function hasType(row: Row, { name, type, notnull, pk }: Column): boolean {
  const value = row[name];
  if (value === null) return notnull === 0 && pk === 0;
  if (type === 'INTEGER') return typeof value === 'bigint' || Number.isInteger(value);
  return type === 'TEXT' ? typeof value === 'string' : ArrayBuffer.isView(value);
}

function byRowId(db: DatabaseSync, table: string, isOverdue: () => boolean): ReadableRows {
  const select = db.prepare(`SELECT * FROM ${table} WHERE id >= ? ORDER BY id`);
  const isReadable = (id: number): boolean => {
    if (isOverdue()) return false;
    try {
      return Number(select.get(id)?.['id'] ?? id) >= id;
    } catch {
      return false;
    }
  };
  const rows: Row[] = [];
  let next: number | undefined = 0;
  for (let regions = 0; next !== undefined && regions < MAX_REGIONS; regions++) {
    try {
      for (const row of select.iterate(next)) {
        if (Number(row['id']) < next) throw new Error('rows out of order');
        rows.push(row);
        next = Number(row['id']) + 1;
      }
      return { rows, isComplete: regions === 0 };
    } catch {
      next = firstAfter(next, isReadable);
    }
  }
  return { rows, isComplete: false };
}

/** Finds the end of a corrupt region by exponential search, because IDs are sparse and the highest may be unknown. */
function firstAfter(unreadable: number, isReadable: (id: number) => boolean): number | undefined {
  let low = unreadable;
  let high = low + 1;
  while (!isReadable(high)) {
    [low, high] = [high, high + (high - unreadable)];
    if (!Number.isSafeInteger(high)) return undefined;
  }
  while (high - low > 1) {
    const middle = low + Math.floor((high - low) / 2);
    if (isReadable(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** Text keys cannot be searched in that way, so the rows between the first and the last corrupt page are lost. */
function fromBothEnds(db: DatabaseSync, table: string, key: readonly Column[]): ReadableRows {
  const found = new Map<string, Row>();
  const scan = (order: 'ASC' | 'DESC'): boolean => {
    const by = key.map(({ name }) => `${name} ${order}`).join();
    const select = db.prepare(`SELECT * FROM ${table} ORDER BY ${by}`);
    select.setReadBigInts(hasNanoseconds(table));
    try {
      for (const row of select.iterate()) {
        const id = JSON.stringify(key.map(({ name }) => String(row[name])));
        // Corrupt page links can repeat rows.
        if (found.has(id)) return false;
        found.set(id, row);
      }
      return true;
    } catch {
      return false;
    }
  };
  const isComplete = scan('ASC');
  if (!isComplete) scan('DESC');
  return { rows: [...found.values()], isComplete };
}
