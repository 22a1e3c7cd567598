import type { Run } from '../../state/postgres/connection.ts';
import { PRUNED_KEY } from '../history-event.ts';
import type { HistoryLimits } from '../history-store.ts';
import { clampTime } from '../firing-cursor.ts';
import type { Growth } from './insert-events.ts';

/** Rows deleted per table and write, in addition to the number of new events. */
const PRUNE_BATCH_ROWS = 200;
/** Firing periods outlive the flushes that refer to them by this long. */
const FIRING_GRACE_MS = 3_600_000;

/** Earliest time, across the tables, of the row at offset $1. */
const OLDEST = `
SELECT min(time) AS time FROM (
  (SELECT last AS time FROM tocsin.flush ORDER BY id LIMIT 1 OFFSET $1) UNION ALL
  (SELECT ends FROM tocsin.firing WHERE ends IS NOT NULL ORDER BY ends LIMIT 1 OFFSET $1) UNION ALL
  (SELECT at FROM tocsin.audit ORDER BY id LIMIT 1 OFFSET $1)) oldest`;

/**
 * $1: row limit per table; $2: cutoff for flushes and audit entries; $3: cutoff for firings; $4: excess flushes; $5,
 * $6: added flushes and bytes; $7: cutoff for markers.
 */
const PRUNE = `
WITH oldest AS (SELECT id, last, row_number() OVER (ORDER BY id) AS ordinal
  FROM (SELECT id, last FROM tocsin.flush ORDER BY id LIMIT $1) first),
flushes AS (DELETE FROM tocsin.flush f USING oldest o
  WHERE f.id = o.id AND (o.last < $2 OR o.ordinal <= $4) RETURNING f.body, f.size, f.last),
noted AS (INSERT INTO tocsin.marker AS m SELECT '${PRUNED_KEY}', max(last), '{}' FROM flushes HAVING count(*) > 0
  ON CONFLICT (key) DO UPDATE SET at = greatest(m.at, excluded.at)),
markers AS (DELETE FROM tocsin.marker WHERE at < $7 AND key <> '${PRUNED_KEY}'),
bodies AS (DELETE FROM tocsin.flush_body b USING flushes f WHERE b.id = f.body),
firings AS (DELETE FROM tocsin.firing WHERE (starts, id) IN (
  SELECT starts, id FROM tocsin.firing WHERE ends < $3 ORDER BY ends LIMIT $1) RETURNING size),
audit AS (DELETE FROM tocsin.audit WHERE id IN (SELECT id FROM tocsin.audit ORDER BY id LIMIT $1) AND at < $2 RETURNING size)
UPDATE tocsin.history SET writes = writes + 1, flushes = flushes + $5 - (SELECT count(*) FROM flushes),
  bytes = bytes + $6 - (SELECT coalesce(sum(size), 0) FROM
    (SELECT size FROM flushes UNION ALL SELECT size FROM firings UNION ALL SELECT size FROM audit) gone)`;

/** Size of the history before a write, and the database's current time. */
export interface Usage extends Growth {
  readonly nowMs: number;
}

/**
 * Deletes a batch of expired or excess rows. The batch is larger than the `count` events just written, so pruning keeps
 * up.
 */
export async function prune(
  run: Run,
  { retentionMs, maxBytes, maxFlushes }: HistoryLimits,
  { nowMs, flushes, bytes }: Usage,
  { count, grown }: { readonly count: number; readonly grown: Growth },
): Promise<void> {
  const most = count + PRUNE_BATCH_ROWS;
  const isLarge = bytes + grown.bytes > maxBytes;
  const [oldest] = isLarge ? await run(OLDEST, [most]) : [];
  const tooOldMs = nowMs - retentionMs;
  const beforeMs = Math.max(tooOldMs, Number(oldest?.['time'] ?? -Infinity));
  await run(PRUNE, [
    most,
    clampTime(beforeMs),
    clampTime(beforeMs - (isLarge ? 0 : FIRING_GRACE_MS)),
    flushes + grown.flushes - maxFlushes,
    grown.flushes,
    grown.bytes,
    clampTime(tooOldMs),
  ]);
}
