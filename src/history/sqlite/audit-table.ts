import type { DatabaseSync, StatementSync } from 'node:sqlite';
import type { AuditEvent } from '../history-event.ts';
import { firstIdOf, floorIdOf, floorSql } from '../entry-id.ts';
import type { AuditQuery, RecordedAudit, Page } from '../history-store.ts';

/** The approximate size of an entry with its index, as in PostgreSQL. */
const BYTES = '200 + octet_length(detail) + octet_length(target)';

/** The audit log table. */
export class AuditTable {
  readonly #db: DatabaseSync;
  readonly #insert: StatementSync;
  readonly #prune: StatementSync;
  readonly #floor: StatementSync;
  /** Measured on first use, because only a full history needs it. */
  #bytes: number | undefined;

  constructor(db: DatabaseSync) {
    this.#db = db;
    this.#insert = db.prepare(
      `INSERT INTO audit SELECT max(?, coalesce(max(id) + 1, 0)), ?, ?, ?, ?, ? FROM audit RETURNING ${BYTES} AS bytes`,
    );
    this.#floor = db.prepare(`SELECT ${floorSql('audit', ':floor', 'at >= :from')} AS id`);
    this.#prune = db.prepare(
      `DELETE FROM audit WHERE id IN (SELECT id FROM audit ORDER BY id LIMIT ?) AND at < ? RETURNING ${BYTES} AS bytes`,
    );
  }

  get bytes(): number {
    return (this.#bytes ??= Number(
      this.#db.prepare(`SELECT total(${BYTES}) AS bytes FROM audit`).get()?.['bytes'],
    ));
  }

  add({ atMs, by, action, target, detail }: AuditEvent): void {
    this.#measure(this.#insert.all(firstIdOf(atMs), atMs, by, action, target, detail), 1);
  }

  query(query: AuditQuery): Page<RecordedAudit> {
    const { fromMs, toMs, by, actions, target, before, limit } = query;
    const filters = [
      ['id < ?', before],
      ['id >= ?', fromMs === -Infinity ? undefined : this.#floorOf(fromMs)],
      ['at >= ?', fromMs === -Infinity ? undefined : fromMs],
      ['at <= ?', toMs === Infinity ? undefined : toMs],
      ['who = ?', by],
      ['target = ?', target],
      ['action IN (SELECT value FROM json_each(?))', actions && JSON.stringify(actions)],
    ] as const;
    const given = filters.flatMap(([sql, value]) => (value === undefined ? [] : [{ sql, value }]));
    const where = ['1', ...given.map(({ sql }) => sql)].join(' AND ');
    const rows = this.#db
      .prepare(
        `SELECT id, at AS atMs, who AS "by", action, target, detail FROM audit WHERE ${where} ORDER BY id DESC LIMIT ?`,
      )
      .all(...given.map(({ value }) => value), limit) as unknown as readonly RecordedAudit[];
    return { rows, next: rows.length === limit ? rows.at(-1)?.id : undefined };
  }

  /** Deletes up to `maxRows` of the oldest entries before `beforeMs`, and returns their number. */
  prune(beforeMs: number, maxRows: number): number {
    const deleted = this.#prune.all(maxRows, beforeMs);
    this.#measure(deleted, -1);
    return deleted.length;
  }

  #measure(rows: readonly Record<string, unknown>[], sign: 1 | -1): void {
    if (this.#bytes === undefined) return;
    for (const { bytes } of rows) this.#bytes += sign * Number(bytes);
  }

  #floorOf(fromMs: number): number {
    return Number(this.#floor.get({ floor: floorIdOf(fromMs), from: fromMs })?.['id']);
  }
}
