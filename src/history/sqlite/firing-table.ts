import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { HOUR_MS } from '../../base/duration.ts';
import type { EndedEvent, FiringEvent } from '../history-event.ts';
import type {
  FiringQuery,
  LabelCondition,
  RecordedFiring,
  Page,
  ShownAlert,
} from '../history-store.ts';
import {
  clampTime,
  fingerprintCursorOf,
  lastFingerprintOf,
  MAX_TIME_MS,
  parseCursor,
} from '../firing-cursor.ts';
import { NO_TEXTS, type Texts } from '../flush-filter.ts';
import { labelFilter, labelSubstrings } from '../label-filter.ts';
import { type HourUsage, RANKED_ROWS, type Storm, stormRowsSql } from '../storms.ts';

/** Rows scanned per statement, which takes a few milliseconds. */
const SCAN_ROWS = 2000;
const ORDER = 'ORDER BY starts DESC, id DESC';
/** A unary plus keeps SQLite from choosing an index for that term. */
const OVERLAPS = '(+ends IS NULL OR +ends >= :since)';
/** Both read only the index `firing_span`. */
const STARTED_EARLIER = [
  'starts FROM firing WHERE ends IS NULL AND starts <= min(:starts, :split - 1)',
  '+starts FROM firing WHERE ends >= :since AND +starts <= min(:starts, :split - 1)',
];

const HOURS = `
SELECT starts / ${HOUR_MS} * ${HOUR_MS} AS fromMs, count(*) AS rows FROM firing WHERE starts >= ? GROUP BY 1`;
const OF_HOUR = `firing WHERE starts >= :from AND starts < :from + ${HOUR_MS}`;
/** 100 bytes are for the indexes. */
const HOUR_BYTES = `
SELECT sum(100 + octet_length(labels) + octet_length(annotations) + octet_length(url)) AS bytes FROM ${OF_HOUR}`;
const STORM_ROWS = stormRowsSql(`
SELECT id, labels ->> 'alertname' AS name FROM ${OF_HOUR} ORDER BY starts, id LIMIT ${RANKED_ROWS} OFFSET :offset`);

interface FiringRow {
  readonly id: number;
  readonly starts: number;
  readonly ends: number | null;
}

/** Firing periods of alerts. */
export class FiringTable {
  readonly #db: DatabaseSync;
  readonly #last: StatementSync;
  readonly #insert: StatementSync;
  readonly #end: StatementSync;
  readonly #textsAt: StatementSync;
  readonly #first: StatementSync;
  readonly #byId: StatementSync;
  readonly #prune: StatementSync;

  constructor(db: DatabaseSync) {
    this.#db = db;
    const of = 'FROM firing WHERE fingerprint = ?';
    this.#last = db.prepare(
      `SELECT id, starts, ends ${of} AND starts <= ? ORDER BY starts DESC LIMIT 1`,
    );
    this.#insert = db.prepare('INSERT INTO firing VALUES (NULL, ?, ?, NULL, ?, ?, ?)');
    this.#end = db.prepare('UPDATE firing SET ends = ? WHERE id = ?');
    const texts = `SELECT labels, annotations ${of}`;
    this.#textsAt = db.prepare(`${texts} AND starts <= ? ORDER BY starts DESC LIMIT 1`);
    this.#first = db.prepare(`${texts} ORDER BY starts LIMIT 1`);
    this.#byId = db.prepare(
      'SELECT fingerprint, labels, annotations, url, starts AS startsMs, ends FROM firing WHERE id = ?',
    );
    this.#prune = db.prepare(
      'DELETE FROM firing WHERE id IN (SELECT id FROM firing WHERE ends < ? ORDER BY ends LIMIT ?)',
    );
  }

  /** Reopens a closed period with the same start. Ignores an event older than the latest period. */
  begin({ fingerprint, startsMs, labels, annotations, url }: FiringEvent): void {
    const last = this.#lastOf(fingerprint, MAX_TIME_MS);
    if (last !== undefined && last.starts > startsMs) return;
    if (last?.starts === startsMs) {
      if (last.ends !== null) this.#end.run(null, last.id);
      return;
    }
    // The end of the previous period was missed.
    if (last?.ends === null) this.#end.run(startsMs, last.id);
    this.#insert.run(fingerprint, startsMs, labels, annotations, url);
  }

  end({ fingerprint, endsMs }: EndedEvent): void {
    const last = this.#lastOf(fingerprint, endsMs);
    if (last?.ends === null) this.#end.run(endsMs, last.id);
  }

  /** Labels and annotations of an alert at `atMs`, falling back to its earliest ones. */
  textsAt(fingerprint: string, atMs: number): Texts {
    const found = this.#textsAt.get(fingerprint, atMs) ?? this.#first.get(fingerprint);
    return found === undefined ? NO_TEXTS : (found as unknown as Texts);
  }

  shown(fingerprint: string, isFiring: boolean, atMs: number): ShownAlert {
    const { labels, annotations } = this.textsAt(fingerprint, atMs);
    return { fingerprint, isFiring, labels, annotations };
  }

  query(query: FiringQuery, isTimeUp: () => boolean): Page<RecordedFiring, string> {
    const page = this.#find(query, isTimeUp);
    if (query.omitsAnnotations !== true) return page;
    return { ...page, rows: page.rows.map((row) => ({ ...row, annotations: '{}' })) };
  }

  #find(query: FiringQuery, isTimeUp: () => boolean): Page<RecordedFiring, string> {
    const { fromMs, fingerprint, byFingerprint = false, limit } = query;
    // One alert has few periods. Of all alerts, those that started before the range are found by their end.
    const splitMs = fingerprint === undefined ? clampTime(fromMs) : -MAX_TIME_MS;
    const only = fingerprint === undefined ? '' : 'AND fingerprint = :fingerprint';
    const started = `starts FROM firing WHERE starts <= :starts AND starts >= :split AND ${OVERLAPS} ${only}`;
    const page = byFingerprint
      ? this.#select([started], query, splitMs, isTimeUp)
      : this.#queryById(query, splitMs, isTimeUp);
    if (page.next !== undefined || splitMs === -MAX_TIME_MS) return page;
    const rest = { ...query, limit: limit - page.rows.length };
    const { rows, next } = this.#select(STARTED_EARLIER, rest, splitMs, isTimeUp);
    return { rows: [...page.rows, ...rows], next };
  }

  /** Returns the periods after the cursor that any of the `sources` selects. Each is the end of a `SELECT` of their start. */
  #select(
    sources: readonly string[],
    { fromMs, toMs, fingerprint, conditions, before, limit, byFingerprint = false }: FiringQuery,
    splitMs: number,
    isTimeUp: () => boolean,
  ): Page<RecordedFiring, string> {
    const passes = labelFilter(conditions);
    const { sql, values } = textConditions(conditions);
    const cursor = parseCursor(before);
    const [key, isAfter, order] = byFingerprint
      ? ['fingerprint', 'fingerprint > :after', 'key']
      : ['id', 'id < :after', 'key DESC'];
    // Sorts keys only, because thousands of alerts can have the same start.
    const parts = sources.map(
      (source) =>
        `SELECT id, ${key} AS key, ${source} AND (+starts < :starts OR ${isAfter}) ${sql}`,
    );
    const select = this.#db.prepare(`${parts.join(' UNION ALL ')} ORDER BY 3 DESC, ${order}`);
    const range = {
      starts: cursor?.starts ?? clampTime(toMs),
      after: byFingerprint
        ? ((cursor && lastFingerprintOf(cursor)) ?? '')
        : (cursor?.id ?? Number.MAX_SAFE_INTEGER),
      split: splitMs,
      since: clampTime(fromMs),
      ...(fingerprint !== undefined && { fingerprint }),
      ...values,
    };
    const rows: RecordedFiring[] = [];
    for (const { id } of select.iterate(range)) {
      const { ends, ...row } = this.#byId.get(Number(id)) as unknown as Omit<
        RecordedFiring,
        'endsMs'
      > &
        Pick<FiringRow, 'ends'>;
      if (passes(row.labels)) rows.push({ ...row, endsMs: ends ?? undefined });
      if (rows.length === limit || isTimeUp())
        return {
          rows,
          next: byFingerprint ? fingerprintCursorOf(row) : `${row.startsMs}.${Number(id)}`,
        };
    }
    return { rows, next: undefined };
  }

  /** Returns the periods that started at or after `splitMs`, in steps that bound a search without matches. */
  #queryById(
    { fromMs, toMs, fingerprint, conditions, before, limit }: FiringQuery,
    splitMs: number,
    isTimeUp: () => boolean,
  ): Page<RecordedFiring, string> {
    const passes = labelFilter(conditions);
    const only = fingerprint === undefined ? '' : 'AND fingerprint = :fingerprint';
    const { sql, values } = textConditions(conditions);
    const name = fingerprint === undefined ? {} : { fingerprint };
    const step = (below: string, from: string): Record<'floor' | 'select', StatementSync> => {
      const within = `FROM firing WHERE ${below} ${only}`;
      return {
        floor: this.#db.prepare(`SELECT starts, id ${within} ${ORDER} LIMIT 1 OFFSET ${SCAN_ROWS}`),
        select: this.#db.prepare(`SELECT * ${within} AND ${from} AND ${OVERLAPS} ${sql} ${ORDER}`),
      };
    };
    const overTime = step(
      '(starts, id) < (:starts, :id)',
      '(starts, id) >= (:fromStarts, :fromId)',
    );
    // SQLite seeks a (starts, id) pair by `starts` alone, and all alerts of a rule start at the same time.
    const sameStart = step(
      'starts = :starts AND id < :id',
      'starts = :fromStarts AND id >= :fromId',
    );
    const rows: RecordedFiring[] = [];
    let at = parseCursor(before) ?? { starts: clampTime(toMs), id: Number.MAX_SAFE_INTEGER };
    while (at.starts >= splitMs) {
      const near = sameStart.floor.get({ ...at, ...name });
      const { select } = near === undefined ? overTime : sameStart;
      const floor = (near ?? overTime.floor.get({ ...at, ...name })) as typeof at | undefined;
      const next = floor !== undefined && floor.starts >= splitMs ? floor : undefined;
      const { starts: fromStarts, id: fromId } = next ?? { starts: splitMs, id: 0 };
      const range = { ...at, fromStarts, fromId, since: clampTime(fromMs), ...name, ...values };
      for (const row of select.iterate(range) as Iterable<unknown>) {
        const { id, starts, ends, ...rest } = row as FiringRow & Omit<RecordedFiring, 'endsMs'>;
        if (passes(rest.labels)) {
          const { labels, annotations, url } = rest;
          const times = { startsMs: starts, endsMs: ends ?? undefined };
          rows.push({ fingerprint: rest.fingerprint, labels, annotations, url, ...times });
        }
        if (rows.length === limit || isTimeUp()) return { rows, next: `${starts}.${id}` };
      }
      if (next === undefined) break;
      at = { starts: next.starts, id: next.id };
      if (isTimeUp()) return { rows, next: `${at.starts}.${at.id}` };
    }
    return { rows, next: undefined };
  }

  /** Deletes up to `maxRows` periods that ended before `beforeMs`, and returns their number. */
  prune(beforeMs: number, maxRows: number): number {
    return Number(this.#prune.run(beforeMs, maxRows).changes);
  }

  hoursSince(fromMs: number): readonly HourUsage[] {
    return this.#db.prepare(HOURS).all(fromMs) as unknown as readonly HourUsage[];
  }

  bytesOf({ fromMs }: HourUsage): number {
    return Number(this.#db.prepare(HOUR_BYTES).get({ from: fromMs })?.['bytes']);
  }

  idsOf({ fromMs, offset, rows }: Storm): readonly number[] {
    return this.#db
      .prepare(`${STORM_ROWS} LIMIT :rows`)
      .all({ from: fromMs, offset, rows })
      .map(({ id }) => Number(id));
  }

  /** Returns the number of deleted periods. */
  delete(ids: readonly number[]): number {
    const sql = 'DELETE FROM firing WHERE id IN (SELECT value FROM json_each(?))';
    return Number(this.#db.prepare(sql).run(JSON.stringify(ids)).changes);
  }

  /** Deletes the `count` periods that were recorded last, and returns their number. */
  deleteNewest(count: number): number {
    const sql = 'DELETE FROM firing WHERE id IN (SELECT id FROM firing ORDER BY id DESC LIMIT ?)';
    return Number(this.#db.prepare(sql).run(count).changes);
  }

  /** Latest period that started at or before `untilMs`. */
  #lastOf(fingerprint: string, untilMs: number): FiringRow | undefined {
    return this.#last.get(fingerprint, untilMs) as FiringRow | undefined;
  }
}

/** SQL prefilter on the JSON text of the labels. */
function textConditions(conditions: readonly LabelCondition[]): {
  readonly sql: string;
  readonly values: Readonly<Record<string, string>>;
} {
  const texts = labelSubstrings(conditions);
  return {
    sql: texts.map((_, i) => `AND instr(labels, :text${i})`).join(' '),
    values: Object.fromEntries(texts.map((text, i) => [`text${i}`, text])),
  };
}
