import type { Connection, Rows } from '../../state/postgres/connection.ts';
import { clampTime } from '../firing-cursor.ts';
import { ROUTE_KEY_PREFIX } from '../history-event.ts';
import type { Marker, RouteQuery } from '../history-store.ts';
import { INDEXED_PART, routeTest } from '../route-filter.ts';
import { hasIndexSql } from './schema.ts';

// These repeat the expressions of the indexes in `schema.ts`.
export const IS_ROUTE = `starts_with(key, '${ROUTE_KEY_PREFIX}')`;
const ROUTE = `split_part(detail, '${INDEXED_PART}', 2)`;
/** A route's key can exceed the size limit of an index entry. */
const ROUTE_HASH = `hashtextextended(${ROUTE}, 0)`;

const SELECT = 'SELECT key, at, detail FROM tocsin.marker';

const firstRoute = (condition: string): string =>
  `SELECT ${ROUTE_HASH} AS hash, ${ROUTE} AS route FROM tocsin.marker WHERE ${IS_ROUTE} ${condition} ORDER BY 1 LIMIT 1`;

const HAS_INDEX = hasIndexSql(`'marker_route'`);

/** Seeks from one value to the next, where `DISTINCT` would read the whole index. Without it, each seek would read the table. */
const DISTINCT_ROUTES = `
WITH RECURSIVE found AS ((${firstRoute('')})
  UNION ALL SELECT next.* FROM found, LATERAL (${firstRoute(`AND ${ROUTE_HASH} > found.hash`)}) next)
SELECT * FROM found WHERE ${HAS_INDEX}
UNION ALL SELECT DISTINCT ${ROUTE_HASH}, ${ROUTE} FROM tocsin.marker WHERE ${IS_ROUTE} AND NOT ${HAS_INDEX}`;

const OF_ROUTES = `${SELECT} WHERE ${IS_ROUTE} AND ${ROUTE_HASH} = ANY($1::bigint[]) AND at >= $2::bigint`;

const UPSERT = `
INSERT INTO tocsin.marker AS m SELECT * FROM unnest($1::text[], $2::bigint[], $3::text[])
ON CONFLICT (key) DO UPDATE SET at = greatest(m.at, excluded.at), detail = excluded.detail`;

type Reader = Pick<Connection, 'run'>;

export async function selectAllMarkers(connection: Reader): Promise<readonly Marker[]> {
  return markersOf(await connection.run(SELECT));
}

/** See `HistoryStore.markers`. */
export async function selectMarkers(
  connection: Reader,
  fromMs: number,
): Promise<readonly Marker[]> {
  const text = `${SELECT} WHERE NOT ${IS_ROUTE} AND at >= $1::bigint`;
  return markersOf(await connection.run(text, [clampTime(fromMs)]));
}

/** See `HistoryStore.routes`. */
export async function selectRoutes(
  connection: Reader,
  query: RouteQuery,
): Promise<readonly Marker[]> {
  const mayMatch = routeTest(query);
  const hashes = (await connection.run(DISTINCT_ROUTES))
    .filter(({ route }) => mayMatch(String(route)))
    .map(({ hash }) => hash);
  return markersOf(await connection.run(OF_ROUTES, [hashes, clampTime(query.fromMs)]));
}

function markersOf(rows: Rows): readonly Marker[] {
  return rows.map(({ key, at, detail }) => ({
    key: String(key),
    atMs: Number(at),
    detail: String(detail),
  }));
}

/** The statement and its parameters. The keys must be unique. */
export function upsertMarkers(markers: readonly Marker[]): [string, unknown[]] {
  const keys = markers.map(({ key }) => key);
  const times = markers.map(({ atMs }) => Math.ceil(atMs));
  return [UPSERT, [keys, times, markers.map(({ detail }) => detail)]];
}
