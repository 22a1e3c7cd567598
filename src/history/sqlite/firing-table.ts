import type { DatabaseSync, StatementSync } from 'node:sqlite';
import type { EndedEvent, FiringEvent } from '../history-event.ts';
import type {
  FiringQuery,
  LabelCondition,
  NotedFiring,
  Page,
  ShownAlert,
} from '../history-store.ts';
import { bounded, LAST_MS, placeOf } from '../firing-cursor.ts';
import { NO_TEXTS, type Texts } from '../flush-test.ts';
import { labelTest, labelTexts } from '../label-test.ts';

/** How many rows SQLite goes through at a time: some milliseconds. */
const STEP = 2000;
const ORDER = 'ORDER BY starts DESC, id DESC';

interface FiringRow {
  readonly id: number;
  readonly starts: number;
  readonly ends: number | null;
}

/** Alerts from their beginning to their end. */
export class FiringTable {
  readonly #db: DatabaseSync;
  readonly #last: StatementSync;
  readonly #insert: StatementSync;
  readonly #end: StatementSync;
  readonly #textsAt: StatementSync;
  readonly #first: StatementSync;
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
    this.#prune = db.prepare(
      'DELETE FROM firing WHERE id IN (SELECT id FROM firing WHERE ends < ? ORDER BY ends LIMIT ?)',
    );
  }

  /** One that is said to fire on after its end was noted has not ended. What is noted late changes nothing that came after. */
  begin({ fingerprint, startsMs, labels, annotations, url }: FiringEvent): void {
    const last = this.#lastOf(fingerprint, LAST_MS);
    if (last !== undefined && last.starts > startsMs) return;
    if (last?.starts === startsMs) {
      if (last.ends !== null) this.#end.run(null, last.id);
      return;
    }
    // Its end was missed.
    if (last?.ends === null) this.#end.run(startsMs, last.id);
    this.#insert.run(fingerprint, startsMs, labels, annotations, url);
  }

  end({ fingerprint, endsMs }: EndedEvent): void {
    const last = this.#lastOf(fingerprint, endsMs);
    if (last?.ends === null) this.#end.run(endsMs, last.id);
  }

  /** What an alert said at a time. */
  textsAt(fingerprint: string, atMs: number): Texts {
    const found = this.#textsAt.get(fingerprint, atMs) ?? this.#first.get(fingerprint);
    return found === undefined ? NO_TEXTS : (found as unknown as Texts);
  }

  shown(fingerprint: string, isFiring: boolean, atMs: number): ShownAlert {
    const { labels, annotations } = this.textsAt(fingerprint, atMs);
    return { fingerprint, isFiring, labels, annotations };
  }

  query(
    { fromMs, toMs, fingerprint, conditions, before, limit }: FiringQuery,
    isLate: () => boolean,
  ): Page<NotedFiring, string> {
    const passes = labelTest(conditions);
    const only = fingerprint === undefined ? '' : 'AND fingerprint = :fingerprint';
    const { sql, values } = textConditions(conditions);
    const name = fingerprint === undefined ? {} : { fingerprint };
    const step = (below: string, from: string): Record<'floor' | 'select', StatementSync> => {
      const within = `FROM firing WHERE ${below} ${only}`;
      return {
        floor: this.#db.prepare(`SELECT starts, id ${within} ${ORDER} LIMIT 1 OFFSET ${STEP}`),
        select: this.#db.prepare(
          `SELECT * ${within} AND ${from} AND (ends IS NULL OR ends >= :since) ${sql} ${ORDER}`,
        ),
      };
    };
    const overTime = step(
      '(starts, id) < (:starts, :id)',
      '(starts, id) >= (:fromStarts, :fromId)',
    );
    // SQLite seeks such a pair by its time alone, and the alerts of a rule all begin at the same instant.
    const inInstant = step(
      'starts = :starts AND id < :id',
      'starts = :fromStarts AND id >= :fromId',
    );
    const rows: NotedFiring[] = [];
    let at = placeOf(before) ?? { starts: bounded(toMs), id: Number.MAX_SAFE_INTEGER };
    for (;;) {
      const near = inInstant.floor.get({ ...at, ...name });
      const { select } = near === undefined ? overTime : inInstant;
      const next = (near ?? overTime.floor.get({ ...at, ...name })) as typeof at | undefined;
      const { starts: fromStarts, id: fromId } = next ?? { starts: -LAST_MS, id: 0 };
      const range = { ...at, fromStarts, fromId, since: bounded(fromMs), ...name, ...values };
      for (const row of select.iterate(range) as Iterable<unknown>) {
        const { id, starts, ends, ...rest } = row as FiringRow & Omit<NotedFiring, 'endsMs'>;
        if (passes(rest.labels)) {
          const { labels, annotations, url } = rest;
          const times = { startsMs: starts, endsMs: ends ?? undefined };
          rows.push({ fingerprint: rest.fingerprint, labels, annotations, url, ...times });
        }
        if (rows.length === limit || isLate()) return { rows, next: `${starts}.${id}` };
      }
      if (next === undefined) return { rows, next: undefined };
      at = { starts: next.starts, id: next.id };
      if (isLate()) return { rows, next: `${at.starts}.${at.id}` };
    }
  }

  /** Removes the first that ended before; answers how many. */
  prune(beforeMs: number, most: number): number {
    return Number(this.#prune.run(beforeMs, most).changes);
  }

  /** The last that began until then. */
  #lastOf(fingerprint: string, untilMs: number): FiringRow | undefined {
    return this.#last.get(fingerprint, untilMs) as FiringRow | undefined;
  }
}

/** What SQLite looks for in the texts of labels. */
function textConditions(conditions: readonly LabelCondition[]): {
  readonly sql: string;
  readonly values: Readonly<Record<string, string>>;
} {
  const texts = labelTexts(conditions);
  return {
    sql: texts.map((_, i) => `AND instr(labels, :text${i})`).join(' '),
    values: Object.fromEntries(texts.map((text, i) => [`text${i}`, text])),
  };
}
