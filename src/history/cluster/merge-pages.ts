import { isDeepStrictEqual } from 'node:util';
import { fingerprintCursorOf, parseCursor } from '../firing-cursor.ts';
import type { Page, RecordedFiring } from '../history-store.ts';

/** Keeps a page below the peer link's message limit, even at three bytes per character. */
const MAX_PAGE_CHARACTERS = 512 * 1024;

/** A sort order that is the same on every replica, so that one cursor is valid on all of them. */
export interface PageOrder<Row, Cursor> {
  cursorOf(row: Row): Cursor;
  /** Negative if `a` comes first. */
  compare(a: Cursor, b: Cursor): number;
  /** Combines rows from different replicas that describe the same event. Keeps the order. */
  deduplicate?(rows: readonly Row[]): readonly Row[];
}

/** IDs are derived from the time of the entry. Two replicas can assign the same one. */
export function idOrder<Row extends { readonly id: number }>(): PageOrder<Row, number> {
  return { cursorOf: ({ id }) => id, compare: (a, b) => b - a, deduplicate: withoutCopies };
}

/** Replicas that were restored from the same backup have the same rows. */
function withoutCopies<Row extends { readonly id: number }>(rows: readonly Row[]): readonly Row[] {
  const isCopy = (a: Row, b: Row): boolean =>
    isDeepStrictEqual({ ...a, replica: undefined }, { ...b, replica: undefined });
  return [...Map.groupBy(rows, ({ id }) => id).values()].flatMap((alike) =>
    alike.filter((row, index) => !alike.slice(0, index).some((other) => isCopy(row, other))),
  );
}

export const FIRING_ORDER: PageOrder<RecordedFiring, string> = {
  cursorOf: fingerprintCursorOf,
  compare: (a, b) => {
    const [first, second] = [parseCursor(a), parseCursor(b)];
    if (first === undefined || second === undefined) return 0;
    return second.starts - first.starts || first.id - second.id;
  },
  deduplicate: (rows) => {
    const periods = new Map<string, RecordedFiring>();
    for (const row of rows) {
      const key = `${row.fingerprint} ${row.startsMs}`;
      const other = periods.get(key);
      // A replica that stopped receiving the alert has no end for it, or a premature one.
      if (other === undefined || (row.endsMs ?? -Infinity) > (other.endsMs ?? -Infinity))
        periods.set(key, row);
    }
    return [...periods.values()];
  },
};

/** Merges one page from each replica. Following `next` returns every row exactly once. */
export function mergePages<Row, Cursor>(
  pages: readonly Page<Row, Cursor>[],
  limit: number,
  order: PageOrder<Row, Cursor>,
): Page<Row, Cursor> {
  const compareRows = (a: Row, b: Row): number =>
    order.compare(order.cursorOf(a), order.cursorOf(b));
  // Beyond the earliest `next`, that replica may have rows that it has not returned yet.
  const [boundary] = pages
    .flatMap(({ next }) => (next === undefined ? [] : [next]))
    .sort((a, b) => order.compare(a, b));
  const sorted = pages
    .flatMap(({ rows }) => rows)
    .filter((row) => boundary === undefined || order.compare(order.cursorOf(row), boundary) <= 0)
    .sort(compareRows);
  const rows = order.deduplicate?.(sorted) ?? sorted;
  const firstOmitted = rows[limit];
  if (firstOmitted === undefined) return { rows, next: boundary };
  // A cursor cannot point between rows with the same ID. If they fill the page, it exceeds the limit.
  const before = rows.filter((row) => compareRows(row, firstOmitted) < 0);
  const page =
    before.length > 0 ? before : rows.filter((row) => compareRows(row, firstOmitted) === 0);
  return { rows: page, next: order.cursorOf(page.at(-1) ?? firstOmitted) };
}

/** Shortens a page that is too large to send to a peer. */
export function limitPageSize<Row, Cursor>(
  page: Page<Row, Cursor>,
  order: PageOrder<Row, Cursor>,
): Page<Row, Cursor> {
  let characters = 0;
  for (const [i, row] of page.rows.slice(0, -1).entries()) {
    characters += JSON.stringify(row).length;
    if (characters > MAX_PAGE_CHARACTERS)
      return { rows: page.rows.slice(0, i + 1), next: order.cursorOf(row) };
  }
  return page;
}
