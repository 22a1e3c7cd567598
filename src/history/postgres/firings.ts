import type { Rows, Run } from '../../state/postgres/connection.ts';
import { clampTime, MAX_TIME_MS, parseCursor } from '../firing-cursor.ts';
import type { FiringQuery, RecordedFiring, Page } from '../history-store.ts';
import { labelFilter, labelSubstrings } from '../label-filter.ts';

/** Rows scanned per statement, which takes a few milliseconds. */
const SCAN_ROWS = 2000;

const BELOW_CURSOR = '(starts, id) < ($1::bigint, $2::bigint)';
const NEXT_ROWS = 'ORDER BY starts DESC, id DESC LIMIT $5';

/** $1, $2: cursor; $3: start of the range; $4: required label substrings; $5: rows to scan; $6: whether to omit annotations. */
const find = (step: string): string => `
WITH step AS MATERIALIZED (${step}),
found AS (SELECT * FROM step s
  WHERE NOT EXISTS (SELECT FROM unnest($4::text[]) AS fragment WHERE position(fragment IN s.labels) = 0))
SELECT last.*, id, fingerprint, starts, ends, labels, url, CASE WHEN $6 THEN '{}' ELSE annotations END AS annotations FROM (
  SELECT (SELECT count(*) FROM step) AS stepped, starts AS floor_starts, id AS floor_id FROM step ORDER BY starts, id LIMIT 1) last
  LEFT JOIN found ON true ORDER BY starts DESC, id DESC`;

/** $7: fingerprint. */
const OF_ALERT = find(`
SELECT * FROM tocsin.firing WHERE fingerprint = $7 AND ${BELOW_CURSOR} AND (ends IS NULL OR ends >= $3::bigint) ${NEXT_ROWS}`);

const STARTED_IN_RANGE = find(
  `SELECT * FROM tocsin.firing WHERE ${BELOW_CURSOR} AND starts >= $3::bigint ${NEXT_ROWS}`,
);

/** Found by their end. Without `MATERIALIZED`, the planner would read all older rows in the order of their start. */
const STARTED_EARLIER = find(`
WITH ended AS MATERIALIZED (SELECT starts, id FROM tocsin.firing WHERE ends >= $3::bigint AND ${BELOW_CURSOR})
SELECT * FROM (
  (SELECT starts, id FROM tocsin.firing WHERE ends IS NULL AND ${BELOW_CURSOR} ${NEXT_ROWS})
  UNION ALL SELECT * FROM ended ${NEXT_ROWS}) keys JOIN tocsin.firing USING (starts, id)`);

/** Runs one bounded step of a query. */
export async function findFirings(
  run: Run,
  query: FiringQuery,
): Promise<Page<RecordedFiring, string>> {
  const { fingerprint, conditions, before, limit, omitsAnnotations = false } = query;
  const fromMs = clampTime(query.fromMs);
  const cursor = parseCursor(before) ?? {
    starts: clampTime(query.toMs),
    id: Number.MAX_SAFE_INTEGER,
  };
  const isInRange = cursor.starts > fromMs || (cursor.starts === fromMs && cursor.id > 0);
  const scanRows = conditions.length > 0 ? SCAN_ROWS : limit;
  const substrings = labelSubstrings(conditions);
  const values = [cursor.starts, cursor.id, fromMs, substrings, scanRows, omitsAnnotations];
  const rows = await (fingerprint === undefined
    ? run(isInRange ? STARTED_IN_RANGE : STARTED_EARLIER, values)
    : run(OF_ALERT, [...values, fingerprint]));
  const passes = labelFilter(conditions);
  const chosen: RecordedFiring[] = [];
  for (const row of rows) {
    if (row['id'] !== null && passes(String(row['labels']))) chosen.push(toRecord(row));
    if (chosen.length === limit) return { rows: chosen, next: cursorOf(row['starts'], row['id']) };
  }
  const [row] = rows;
  if (row !== undefined && Number(row['stepped']) === scanRows)
    return { rows: chosen, next: cursorOf(row['floor_starts'], row['floor_id']) };
  if (fingerprint !== undefined || !isInRange || fromMs === -MAX_TIME_MS)
    return { rows: chosen, next: undefined };
  const earlier = await findFirings(run, {
    ...query,
    before: cursorOf(fromMs, 0),
    limit: limit - chosen.length,
  });
  return { rows: [...chosen, ...earlier.rows], next: earlier.next };
}

function cursorOf(starts: unknown, id: unknown): string {
  return `${String(starts)}.${String(id)}`;
}

function toRecord(row: Rows[number]): RecordedFiring {
  return {
    fingerprint: String(row['fingerprint']),
    labels: String(row['labels']),
    annotations: String(row['annotations']),
    url: String(row['url']),
    startsMs: Number(row['starts']),
    endsMs: row['ends'] === null ? undefined : Number(row['ends']),
  };
}
