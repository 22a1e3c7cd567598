import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { HOUR_MS } from '../../base/duration.ts';
import type { FlushRow as StoredFlush } from '../copy-history.ts';
import type { FlushEvent } from '../history-event.ts';
import type {
  AlertFlush,
  AlertFlushQuery,
  FlushQuery,
  NotificationQuery,
  NotificationSeries,
  RecordedFlush,
  Page,
  ShownAlert,
} from '../history-store.ts';
import { firstIdOf, floorIdOf, floorSql } from '../entry-id.ts';
import { clampTime } from '../firing-cursor.ts';
import {
  FINGERPRINT_BYTES,
  flushFilter,
  MAX_LISTED_ALERTS,
  MAX_SHOWN_PER_PAGE,
  positionOf,
  shownFingerprints,
} from '../flush-filter.ts';
import { isForRecipients } from '../recipient-filter.ts';
import { SentNotifications } from '../review/sent-notifications.ts';
import { type HourUsage, RANKED_ROWS, type Storm, stormRowsSql } from '../storms.ts';
import type { FiringTable } from './firing-table.ts';

/** Rows scanned per statement, which takes a few milliseconds. */
const SCAN_ROWS = 2000;

const OF_ALERT = `
SELECT f.group_id AS groupId, f.at AS atMs, f.last AS lastAtMs, f.ended AS endedAtMs, f.receiver, b.firing, b.detail,
  instr(b.alerts, :wanted) AS byteOffset
FROM flush f JOIN flush_body b ON b.id = f.body
WHERE f.group_id = :group AND f.id >= :floor AND max(f.last, f.ended) >= :from AND f.at <= :to
  AND (byteOffset > 0 OR length(b.alerts) >= ${MAX_LISTED_ALERTS * FINGERPRINT_BYTES})
ORDER BY f.id DESC LIMIT :limit`;

/** A flush with `alike` made no attempt. One without firing alerts may have: they can fire again during a retry. */
const ATTEMPTED = `
SELECT f.id, f.receiver, f.ended, hex(b.alerts), b.detail FROM flush f JOIN flush_body b ON b.id = f.body
WHERE f.id < :before AND f.id >= :floor AND f.alike IS NULL AND f.ended >= :from AND f.at <= :to
ORDER BY f.id DESC`;
type AttemptedRow = [id: number, receiver: string, ended: number, alerts: string, detail: string];

const HOURS = `
SELECT at / ${HOUR_MS} * ${HOUR_MS} AS fromMs, count(*) AS rows FROM flush WHERE id >= ? AND at >= ? GROUP BY 1`;
const OF_HOUR = `
flush f JOIN flush_body b ON b.id = f.body WHERE f.id >= :floor AND f.at >= :from AND f.at < :from + ${HOUR_MS}`;
/** 150 bytes are for the row and its index. */
const HOUR_BYTES = `SELECT sum(150 + octet_length(detail) + octet_length(alerts)) AS bytes FROM ${OF_HOUR}`;
const STORM_ROWS = stormRowsSql(`
SELECT f.id, detail ->> 'namesHash' AS name FROM ${OF_HOUR} ORDER BY f.id LIMIT ${RANKED_ROWS} OFFSET :offset`);

/** The oldest flushes that one call has deleted. */
export interface PrunedFlushes {
  readonly count: number;
  /** The latest of their last repeats. */
  readonly lastAtMs: number;
}

/** A row of `flush`, without its body. */
type FlushRow = Omit<StoredFlush, 'outcomes' | keyof Body>;

interface Body {
  readonly firing: number;
  readonly detail: string;
  readonly alerts: Buffer;
}

/** Recorded flushes. IDs are ordered by the end of the last repeat. */
export class FlushTable {
  readonly #db: DatabaseSync;
  readonly #firings: FiringTable;
  readonly #lastOfGroup: StatementSync;
  readonly #insert: StatementSync;
  readonly #insertBody: StatementSync;
  readonly #repeat: StatementSync;
  readonly #body: StatementSync;
  readonly #floor: StatementSync;
  #nextId: number;
  #count: number;

  constructor(db: DatabaseSync, firings: FiringTable) {
    this.#db = db;
    this.#firings = firings;
    this.#lastOfGroup = db.prepare(
      'SELECT id, alike FROM flush WHERE group_id = ? ORDER BY id DESC LIMIT 1',
    );
    this.#insert = db.prepare('INSERT INTO flush VALUES (?, ?, ?, ?, 0, ?, ?, ?, ?, ?)');
    this.#insertBody = db.prepare('INSERT INTO flush_body VALUES (?, ?, ?, ?)');
    this.#repeat = db.prepare(
      'UPDATE flush SET id = ?, last = ?, repeats = repeats + 1 WHERE id = ?',
    );
    this.#body = db.prepare('SELECT firing, detail, alerts FROM flush_body WHERE id = ?');
    this.#floor = db.prepare(
      `SELECT ${floorSql('flush', ':floor', 'max(last, ended) >= :from')} AS id`,
    );
    const found = db.prepare('SELECT count(*) AS count, max(id) AS last FROM flush').get();
    this.#count = Number(found?.['count']);
    this.#nextId = Number(found?.['last']) + 1;
  }

  get count(): number {
    return this.#count;
  }

  get oldestAtMs(): number | undefined {
    const row = this.#db.prepare('SELECT at FROM flush ORDER BY id LIMIT 1').get();
    return row && Number(row['at']);
  }

  add(event: FlushEvent): void {
    const { atMs, endedAtMs, groupId, receiver, outcomes, alike = null, firing } = event;
    const id = Math.max(this.#nextId, firstIdOf(endedAtMs));
    this.#nextId = id + 1;
    const last = this.#lastOfGroup.get(groupId) as Pick<FlushRow, 'id' | 'alike'> | undefined;
    if (alike !== null && last?.alike === alike) {
      this.#repeat.run(id, atMs, last.id);
      return;
    }
    this.#insertBody.run(id, firing, event.detail, event.alerts);
    const words = outcomes.join(' ');
    this.#insert.run(id, atMs, endedAtMs, atMs, groupId, receiver, words, alike, id);
    this.#count++;
  }

  query(query: FlushQuery, isTimeUp: () => boolean): Page<RecordedFlush> {
    const { group, limit } = query;
    const matches = flushFilter(query, (fingerprint) =>
      this.#firings.textsAt(fingerprint, Infinity),
    );
    const only = group === undefined ? '' : 'AND group_id = :group';
    const name = group === undefined ? {} : { group };
    const below = `FROM flush WHERE id < :before ${only}`;
    const floor = this.#db.prepare(
      `SELECT id ${below} AND id > :lowest ORDER BY id DESC LIMIT 1 OFFSET ${SCAN_ROWS}`,
    );
    const lowest = this.#floorOf(query.fromMs);
    const { sql, values } = conditionsOf(query);
    const select = this.#db.prepare(`SELECT * ${below} AND id >= :floor ${sql} ORDER BY id DESC`);
    const rows: RecordedFlush[] = [];
    let shown = 0;
    let before = query.before ?? Number.MAX_SAFE_INTEGER;
    for (;;) {
      const next = Number(floor.get({ before, lowest, ...name })?.['id'] ?? lowest);
      const range = { before, floor: next, ...name, ...values };
      for (const each of select.iterate(range) as Iterable<unknown>) {
        const row = each as FlushRow;
        const body = this.#bodyOf(row);
        const flush = { receiver: row.receiver, ...body };
        if (isForRecipients(query, flush) && matches(flush)) {
          const alerts = this.#shown(body, row.last);
          shown += alerts.length;
          rows.push(toRecord(row, body, alerts));
        }
        if (rows.length === limit || shown >= MAX_SHOWN_PER_PAGE || isTimeUp())
          return { rows, next: row.id };
      }
      if (next === lowest) return { rows, next: undefined };
      before = next;
      if (isTimeUp()) return { rows, next };
    }
  }

  ofAlert({ groups, fingerprint, fromMs, toMs, limit }: AlertFlushQuery): readonly AlertFlush[] {
    const select = this.#db.prepare(OF_ALERT);
    const wanted = Buffer.from(fingerprint, 'hex');
    const values = {
      wanted,
      floor: this.#floorOf(fromMs),
      from: clampTime(fromMs),
      to: clampTime(toMs),
      limit,
    };
    return groups
      .flatMap((group) => select.all({ ...values, group }))
      .map(({ byteOffset, ...row }) => ({
        ...(row as unknown as Omit<AlertFlush, 'position'>),
        position: positionOf(Number(byteOffset)),
      }));
  }

  notifications(query: NotificationQuery, isTimeUp: () => boolean): Page<NotificationSeries> {
    const floorOf = this.#db.prepare(
      `SELECT id FROM flush WHERE id < ? AND id > ? ORDER BY id DESC LIMIT 1 OFFSET ${SCAN_ROWS}`,
    );
    const lowest = this.#floorOf(query.fromMs);
    const select = this.#db.prepare(ATTEMPTED);
    select.setReturnArrays(true);
    const span = { from: clampTime(query.fromMs), to: clampTime(query.toMs) };
    const sent = new SentNotifications(query);
    let before = query.before ?? Number.MAX_SAFE_INTEGER;
    do {
      const floor = Number(floorOf.get(before, lowest)?.['id'] ?? lowest);
      for (const row of select.iterate({ ...span, before, floor }) as Iterable<unknown>) {
        const [id, receiver, endedAtMs, alerts, detail] = row as AttemptedRow;
        sent.add({ receiver, endedAtMs, alerts, detail });
        if (isTimeUp()) return { rows: sent.series, next: id };
      }
      before = floor;
    } while (before > lowest && !isTimeUp());
    return { rows: sent.series, next: before > lowest ? before : undefined };
  }

  /** Deletes those of the oldest `maxRows` flushes that last repeated before `beforeMs`. */
  prune(beforeMs: number, maxRows: number): PrunedFlushes | undefined {
    const expired = this.#db
      .prepare('SELECT * FROM (SELECT id, last FROM flush ORDER BY id LIMIT ?) WHERE last < ?')
      .all(maxRows, beforeMs) as unknown as readonly FlushRow[];
    if (expired.length === 0) return undefined;
    return {
      count: this.delete(expired.map(({ id }) => id)),
      lastAtMs: expired.reduce((ms, { last }) => Math.max(ms, last), 0),
    };
  }

  hoursSince(fromMs: number): readonly HourUsage[] {
    const hours = this.#db.prepare(HOURS).all(floorIdOf(fromMs), fromMs);
    return hours as unknown as readonly HourUsage[];
  }

  bytesOf({ fromMs }: HourUsage): number {
    const hour = { floor: floorIdOf(fromMs), from: fromMs };
    return Number(this.#db.prepare(HOUR_BYTES).get(hour)?.['bytes']);
  }

  idsOf({ fromMs, offset, rows }: Storm): readonly number[] {
    return this.#db
      .prepare(`${STORM_ROWS} LIMIT :rows`)
      .all({ floor: floorIdOf(fromMs), from: fromMs, offset, rows })
      .map(({ id }) => Number(id));
  }

  /** Returns the number of deleted flushes. */
  delete(ids: readonly number[]): number {
    const isListed = 'id IN (SELECT value FROM json_each(?))';
    const bodies = this.#db
      .prepare(`DELETE FROM flush WHERE ${isListed} RETURNING body`)
      .all(JSON.stringify(ids))
      .map(({ body }) => body);
    this.#db.prepare(`DELETE FROM flush_body WHERE ${isListed}`).run(JSON.stringify(bodies));
    this.#count -= bodies.length;
    return bodies.length;
  }

  /** The lowest ID that a flush since `fromMs` can have. */
  #floorOf(fromMs: number): number {
    return Number(this.#floor.get({ floor: floorIdOf(fromMs), from: clampTime(fromMs) })?.['id']);
  }

  #bodyOf({ body }: FlushRow): Body {
    const found = this.#body.get(body) as unknown as Body | undefined;
    if (found === undefined) return { firing: 0, detail: '{}', alerts: Buffer.alloc(0) };
    const { buffer, byteOffset, byteLength } = found.alerts;
    return { ...found, alerts: Buffer.from(buffer, byteOffset, byteLength) };
  }

  #shown({ alerts, firing }: Body, atMs: number): readonly ShownAlert[] {
    return shownFingerprints(alerts).map((fingerprint, i) =>
      this.#firings.shown(fingerprint, i < firing, atMs),
    );
  }
}

function conditionsOf({ fromMs, toMs, receiver, outcomes }: FlushQuery): {
  readonly sql: string;
  readonly values: Readonly<Record<string, string | number>>;
} {
  const filters = [
    ['max(last, ended) >= :from', { from: fromMs }, fromMs > -Infinity],
    ['at <= :to', { to: toMs }, toMs < Infinity],
    ['receiver = :receiver', { receiver: receiver ?? '' }, receiver !== undefined],
    [
      'EXISTS (SELECT 1 FROM json_each(:outcomes) WHERE instr(outcomes, value))',
      { outcomes: JSON.stringify(outcomes ?? []) },
      outcomes !== undefined,
    ],
  ] as const;
  const given = filters.filter(([, , isGiven]) => isGiven);
  return {
    sql: given.map(([sql]) => `AND ${sql}`).join(' '),
    values: Object.assign({}, ...given.map(([, values]) => values)) as Record<string, string>,
  };
}

function toRecord(row: FlushRow, body: Body, alerts: readonly ShownAlert[]): RecordedFlush {
  return {
    id: row.id,
    atMs: row.at,
    endedAtMs: row.ended,
    lastAtMs: row.last,
    repeats: row.repeats,
    groupId: row.group_id,
    receiver: row.receiver,
    detail: body.detail,
    alerts,
  };
}
