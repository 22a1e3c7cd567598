import type { Run } from '../../state/postgres/connection.ts';
import type {
  AuditEvent,
  EndedEvent,
  FiringEvent,
  FlushEvent,
  HistoryEvent,
  MarkerEvent,
} from '../history-event.ts';
import { upsertMarkers } from './markers.ts';

/** Subquery for the latest row of an alert or group. A statement has at most one event for each. */
const last = (table: string, key: string, order: string): string =>
  `(SELECT * FROM tocsin.${table} l WHERE l.${key} = e.${key} ORDER BY l.${order} DESC LIMIT 1)`;

/**
 * $6: the writing process. Replicas may see different start times for one firing period, so only the process that
 * recorded the open period may conclude from a later start that its end was missed.
 */
const FIRING = `
WITH incoming AS MATERIALIZED (
  SELECT e.*, known.id AS known_id, known.starts AS known_starts, known.ends AS known_ends, known.assumed,
    known.id IS NULL OR e.starts <> known.starts AND (e.starts >= known.ends OR
      known.ends IS NULL AND known.source = $6::text AND e.starts > known.starts) AS is_new
  FROM unnest($1::text[], $2::bigint[], $3::text[], $4::text[], $5::text[])
    AS e(fingerprint, starts, labels, annotations, url)
  LEFT JOIN LATERAL ${last('firing', 'fingerprint', 'starts')} known ON true),
changed AS (
  UPDATE tocsin.firing f SET ends = CASE WHEN is_new THEN incoming.starts END, assumed = is_new FROM incoming
  WHERE f.starts = known_starts AND f.id = known_id AND CASE WHEN is_new THEN known_ends IS NULL
    ELSE known_ends IS NOT NULL AND (incoming.starts >= known_starts OR incoming.assumed) END),
added AS (
  INSERT INTO tocsin.firing SELECT nextval('tocsin.history_id'), fingerprint, starts, NULL, false, labels, annotations, url, $6,
    300 + octet_length(labels) + octet_length(annotations) + octet_length(url) FROM incoming WHERE is_new RETURNING size)
SELECT 0 AS flushes, coalesce(sum(size), 0) AS bytes FROM added`;

/** An explicit resolution overrides an assumed one. */
const ENDED = `
UPDATE tocsin.firing f SET ends = e.ends, assumed = e.assumed
FROM unnest($1::text[], $2::bigint[], $3::boolean[]) AS e(fingerprint, ends, assumed),
LATERAL (SELECT * FROM tocsin.firing l WHERE l.fingerprint = e.fingerprint AND l.starts <= e.ends
  ORDER BY l.starts DESC LIMIT 1) known
WHERE f.starts = known.starts AND f.id = known.id AND (f.ends IS NULL OR f.assumed AND NOT e.assumed)`;

/**
 * $10: the writing process. A write whose response was lost is retried, so the group's latest rows are checked for
 * duplicates.
 */
const FLUSH = `
WITH incoming AS MATERIALIZED (
  SELECT e.*, nextval('tocsin.history_id') AS new_id, known.id AS known_id, coalesce(known.alike = e.alike, false) AS is_alike
  FROM unnest($1::bigint[], $2::bigint[], $3::text[], $4::text[], $5::text[], $6::text[], $7::int[], $8::bytea[], $9::text[])
    AS e(at, ended, group_id, receiver, outcomes, alike, firing, alerts, detail)
  LEFT JOIN LATERAL ${last('flush', 'group_id', 'id')} known ON true
  WHERE NOT EXISTS (SELECT FROM (SELECT * FROM tocsin.flush l WHERE l.group_id = e.group_id ORDER BY l.id DESC LIMIT 10) l
    WHERE l.source = $10::text AND e.at IN (l.at, l.last))),
repeated AS (
  UPDATE tocsin.flush f SET id = new_id, last = incoming.at, repeats = f.repeats + 1, source = $10 FROM incoming
  WHERE f.id = known_id AND is_alike),
bodies AS (INSERT INTO tocsin.flush_body SELECT new_id, firing, detail, alerts FROM incoming WHERE NOT is_alike),
added AS (
  INSERT INTO tocsin.flush SELECT new_id, at, ended, at, 0, group_id, receiver, outcomes, alike, $10, new_id,
    400 + octet_length(detail) + octet_length(alerts) FROM incoming WHERE NOT is_alike RETURNING size)
SELECT count(*) AS flushes, coalesce(sum(size), 0) AS bytes FROM added`;

const AUDIT = `
WITH added AS (
  INSERT INTO tocsin.audit
  SELECT nextval('tocsin.history_id'), e.*, 200 + octet_length(detail) + octet_length(target)
  FROM unnest($1::bigint[], $2::text[], $3::text[], $4::text[], $5::text[]) AS e(at, who, action, target, detail)
  WHERE NOT EXISTS (SELECT FROM tocsin.audit a
    WHERE a.target = e.target AND (a.at, a.who, a.action, a.detail) = (e.at, e.who, e.action, e.detail)) RETURNING size)
SELECT 0 AS flushes, coalesce(sum(size), 0) AS bytes FROM added`;

/** Rows and bytes added by a write. */
export interface Growth {
  readonly flushes: number;
  readonly bytes: number;
}

/** Inserts events, preserving their order per alert and group. `process` must be unique to this process. */
export async function insertEvents(
  run: Run,
  events: readonly HistoryEvent[],
  process: string,
): Promise<Growth> {
  const grown = { flushes: 0, bytes: 0 };
  for (const round of roundsOf(events))
    for (const [text, values] of statementsOf(round, process)) {
      const [row] = await run(text, values);
      grown.flushes += Number(row?.['flushes'] ?? 0);
      grown.bytes += Number(row?.['bytes'] ?? 0);
    }
  return grown;
}

/** Splits events into rounds with at most one event per alert or group, so that each round can be written in bulk. */
function roundsOf(events: readonly HistoryEvent[]): readonly (readonly HistoryEvent[])[] {
  const rounds: HistoryEvent[][] = [];
  const counts = new Map<string, number>();
  for (const event of events) {
    const key = keyOf(event);
    const before = counts.get(key) ?? 0;
    if (event.kind !== 'audit') counts.set(key, before + 1);
    (rounds[before] ??= []).push(event);
  }
  return rounds;
}

function keyOf(event: HistoryEvent): string {
  if (event.kind === 'audit') return '';
  if (event.kind === 'marker') return event.key;
  return event.kind === 'flush' ? event.groupId : event.fingerprint;
}

function* statementsOf(
  events: readonly HistoryEvent[],
  process: string,
): Iterable<readonly [text: string, values: unknown[]]> {
  const firing = events.filter((each): each is FiringEvent => each.kind === 'firing');
  if (firing.length > 0)
    yield [
      FIRING,
      [
        firing.map(({ fingerprint }) => fingerprint),
        firing.map(({ startsMs }) => startsMs),
        firing.map(({ labels }) => labels),
        firing.map(({ annotations }) => annotations),
        firing.map(({ url }) => replaceNul(url)),
        process,
      ],
    ];
  const ended = events.filter((each): each is EndedEvent => each.kind === 'ended');
  if (ended.length > 0)
    yield [
      ENDED,
      [
        ended.map(({ fingerprint }) => fingerprint),
        ended.map(({ endsMs }) => endsMs),
        ended.map(({ isAssumed }) => isAssumed === true),
      ],
    ];
  const flushes = events.filter((each): each is FlushEvent => each.kind === 'flush');
  if (flushes.length > 0)
    yield [
      FLUSH,
      [
        flushes.map(({ atMs }) => atMs),
        flushes.map(({ endedAtMs }) => endedAtMs),
        flushes.map(({ groupId }) => groupId),
        flushes.map(({ receiver }) => replaceNul(receiver)),
        flushes.map(({ outcomes }) => outcomes.join(' ')),
        flushes.map(({ alike }) => alike),
        flushes.map(({ firing: count }) => count),
        flushes.map(({ alerts }) => Buffer.from(alerts)),
        flushes.map(({ detail }) => detail),
        process,
      ],
    ];
  const markers = events.filter((each): each is MarkerEvent => each.kind === 'marker');
  if (markers.length > 0) yield upsertMarkers(markers);
  const audit = events.filter((each): each is AuditEvent => each.kind === 'audit');
  if (audit.length > 0)
    yield [
      AUDIT,
      [
        audit.map(({ atMs }) => atMs),
        audit.map(({ by }) => replaceNul(by)),
        audit.map(({ action }) => action),
        audit.map(({ target }) => replaceNul(target)),
        audit.map(({ detail }) => detail),
      ],
    ];
}

/** Replaces NUL, which PostgreSQL rejects in text. JSON needs no replacement, because it escapes NUL. */
export function replaceNul(text: string): string {
  return text.replaceAll('\0', '\u{FFFD}');
}
