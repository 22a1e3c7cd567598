import type { DatabaseSync } from 'node:sqlite';
import { CodedError } from '../../base/errors.ts';
import type {
  FoundAlert,
  GroupRow,
  ProcessRun,
  PartRow,
  StoredRecords,
  StoredState,
} from '../change.ts';
import { notificationOf, recordOf, type Row, silenceOf } from './record-rows.ts';
import { hasTable } from './schema.ts';

/** SQLITE_CORRUPT and SQLITE_NOTADB. */
const CORRUPTION_CODES: readonly unknown[] = [11, 26];

/** Alert rows per query. Few, because a page is read before the heap limit is checked, and rows can be large. */
const PAGE = 20;

/** `key` names the columns of the primary key. */
type ReadTable = (table: string, key: readonly string[]) => Row[];

export function isCorruption(error: unknown): boolean {
  if (error instanceof CodedError) return error.code === 'storage-damaged';
  // No `instanceof`: under Jest, Node's errors come from another realm.
  if (typeof error !== 'object' || error === null || !('errcode' in error)) return false;
  // The low byte of an extended result code is the primary code.
  return CORRUPTION_CODES.includes(Number(error.errcode) & 0xff);
}

export type SalvagedState = StoredState & { readonly alerts: readonly FoundAlert[] };

/** Skips alerts and groups. @throws if any row is corrupt */
export function loadRecords(db: DatabaseSync): StoredRecords & Pick<StoredState, 'numbers'> {
  return {
    silences: read(db, 'SELECT * FROM silence').map(silenceOf),
    notifications: read(db, 'SELECT * FROM notification').map(notificationOf),
    records: readTable(db, 'record').map(recordOf),
    numbers: new Map(readTable(db, 'meta').map(numberOf)),
  };
}

/** Alerts are read lazily. @throws if any part is corrupt */
export function load(db: DatabaseSync): StoredState {
  checkIntegrity(db);
  const small = stored(
    (table) => readTable(db, table),
    (row, of) => [of(row)],
  );
  const alertCount = Number(read(db, 'SELECT count(*) AS count FROM alert')[0]?.['count']);
  return { ...small, alerts: allAlerts(db), alertCount };
}

/** Checks the structure of all pages, in about 0.1 s for 200,000 alerts. */
function checkIntegrity(db: DatabaseSync): void {
  const found = db.prepare('PRAGMA quick_check(1)').get()?.['quick_check'];
  if (found !== 'ok') throw new CodedError('storage-damaged', String(found));
}

function* allAlerts(db: DatabaseSync): Generator<FoundAlert> {
  const page = alertsWhere(db, `id > ? ORDER BY id LIMIT ${PAGE}`);
  for (let last = -1; ;) {
    const alerts = page(last);
    yield* alerts;
    if (alerts.length < PAGE) return;
    last = alerts.at(-1)?.id ?? Infinity;
  }
}

/** Reads rows as arrays, which takes half the time. */
function alertsWhere(
  db: DatabaseSync,
  condition: string,
): (...values: readonly number[]) => FoundAlert[] {
  const statement = db.prepare(
    `SELECT id, labels, annotations, url, life, starts, ends, updated, detail, timeout,
       resent OR EXISTS (SELECT 1 FROM alert_resent r WHERE r.id = alert.id), notified
     FROM alert WHERE ${condition}`,
  );
  statement.setReturnArrays(true);
  return (...values) =>
    (statement.all(...values) as unknown as readonly AlertColumns[]).map(alertOf);
}

/**
 * Reads as much of a corrupt store as possible. Tables with integer keys are bisected around the corruption; the others
 * are read from both ends up to the first corrupt page.
 */
export function loadReadable(db: DatabaseSync): SalvagedState {
  const readable: ReadTable = (table, key) => {
    const [id = ''] = key;
    if (id !== 'id' || table === 'silence') return fromBothEnds(db, table, key);
    const sql = `SELECT * FROM ${table} WHERE id BETWEEN ? AND ?`;
    return byRanges(db, table, (from, to) => read(db, sql, from, to));
  };
  const small = stored(readable, (row, of) => {
    try {
      return [of(row)];
    } catch {
      return [];
    }
  });
  const alerts = byRanges(db, 'alert', (from, to) =>
    alertsWhere(db, 'id BETWEEN ? AND ?')(from, to),
  );
  return { ...small, alerts };
}

function stored(
  rows: ReadTable,
  decode: <T>(row: Row, of: (row: Row) => T) => T[],
): Omit<StoredState, 'alerts'> {
  const table = <T>(name: string, key: readonly string[], of: (row: Row) => T): T[] =>
    rows(name, key).flatMap((row) => decode(row, of));
  return {
    silences: table('silence', ['id'], silenceOf),
    notifications: table(
      'notification',
      ['group_key', 'receiver', 'integration', 'idx'],
      notificationOf,
    ),
    records: table('record', ['kind', 'id'], recordOf),
    groups: table('alert_group', ['id'], groupOf),
    parts: table('alert_part', ['fingerprint'], partOf),
    numbers: new Map(table('meta', ['name'], numberOf)),
    lives: table('life', ['id'], processRunOf),
  };
}

function readTable(db: DatabaseSync, table: string): Row[] {
  if (table === 'record' && !hasTable(db, table)) return [];
  return read(db, `SELECT * FROM ${table}`);
}

function read(db: DatabaseSync, sql: string, ...values: readonly number[]): Row[] {
  const statement = db.prepare(sql);
  // Nanosecond timestamps need bigints. The other tables are larger and do not.
  statement.setReadBigInts(/ (silence|notification|record)\b/.test(sql));
  return statement.all(...values);
}

/** Bisects unreadable ranges down to single rows. */
function byRanges<T>(
  db: DatabaseSync,
  table: string,
  read: (from: number, to: number) => T[],
): T[] {
  const range = (from: number, to: number): T[] => {
    try {
      return read(from, to);
    } catch {
      if (from >= to) return [];
      const middle = Math.floor((from + to) / 2);
      return [...range(from, middle), ...range(middle + 1, to)];
    }
  };
  return range(0, highestId(db, table));
}

/** Falls back to an upper bound if the last page is corrupt. */
function highestId(db: DatabaseSync, table: string): number {
  try {
    return Number(read(db, `SELECT max(id) AS id FROM ${table}`)[0]?.['id'] ?? 0);
  } catch {
    return 2 ** 32;
  }
}

function fromBothEnds(db: DatabaseSync, table: string, key: readonly string[]): Row[] {
  const found = new Map<string, Row>();
  for (const order of ['ASC', 'DESC']) {
    const by = key.map((column) => `${column} ${order}`).join();
    try {
      const statement = db.prepare(`SELECT * FROM ${table} ORDER BY ${by}`);
      statement.setReadBigInts(true);
      for (const row of statement.iterate() as Iterable<Row>)
        found.set(JSON.stringify(key.map((column) => String(row[column]))), row);
    } catch {
      // Keep the rows read so far.
    }
  }
  return [...found.values()];
}

type AlertColumns = readonly [
  id: number,
  labels: string,
  annotations: string,
  url: string,
  life: number,
  starts: number,
  ends: number,
  updated: number,
  detail: string | null,
  timeout: number,
  resent: number,
  notified: number,
];

function alertOf(row: AlertColumns): FoundAlert {
  const [id, labels, annotations, url, life, starts, ends, updated, detail] = row;
  const [, , , , , , , , , timeout, resent, notified] = row;
  const flags = { timeout: timeout === 1, resent: resent === 1, notified: notified === 1 };
  return { id, labels, annotations, url, life, times: { starts, ends, updated, detail, ...flags } };
}

function numberOf(row: Row): [name: string, value: number] {
  return [String(row['name']), Number(row['value'])];
}

function groupOf(row: Row): GroupRow {
  const { id, route, grouping, labels, last } = row as Row & GroupRow;
  return { id, route, grouping, labels, nextFlush: Number(row['next_flush']), last };
}

function partOf(row: Row): PartRow {
  const routes = JSON.parse(String(row['routes'])) as string[];
  return { fingerprint: String(row['fingerprint']), updated: Number(row['updated']), routes };
}

function processRunOf(row: Row): ProcessRun {
  const [id, beganMs, aliveMs] = [row['id'], row['began'], row['alive']].map(Number);
  return {
    id: id ?? 0,
    beganMs: beganMs ?? 0,
    aliveMs: aliveMs ?? 0,
    isClosed: Number(row['closed']) === 1,
  };
}
