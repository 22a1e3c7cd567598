import { type ApiClient, expectObject } from './api-client.ts';
import { type Flags, type FlagValues, UsageError } from './command.ts';
import { FORMAT_FLAG } from './common-flags.ts';
import { csvHeader, type CsvRow, csvRow } from '../base/encoding/csv.ts';
import type { CliIo } from './io.ts';
import { jsonLine } from './text.ts';
import { parseTimeRange } from './times.ts';
import { type ClusterResponse, warnOfMissingPeers } from './unavailable-peers.ts';

/** The server's maximum page size. */
export const PAGE_SIZE = 500;

/** The flags of commands that list past events. */
export const LISTING_FLAGS = {
  from: {
    valueName: 'time',
    description:
      'Start of the time range: RFC 3339, a local time ("2026-03-01 02:00", 02:00) or a duration ago (12h).',
  },
  to: {
    valueName: 'time',
    description: 'End of the time range. A time of day is the first one after --from.',
  },
  limit: {
    valueName: 'count',
    description: 'Maximum number of results; 0 means no limit.',
    default: '50',
  },
  format: {
    ...FORMAT_FLAG,
    description: 'Output format. JSON is one object per line; CSV times are in UTC.',
    choices: ['text', 'json', 'csv'],
  },
} as const satisfies Flags;

/** A paginated API resource and its output formats. */
export interface ListResource<Row, Body> {
  readonly path: string;
  /** The field of the response that has the rows. */
  readonly field: keyof Body & string;
  /** `next` is the `before` parameter of the next page. */
  readonly toPage: (body: Body) => {
    readonly rows: readonly Row[];
    readonly next: string | number | undefined;
  };
  /** Ends with a newline. */
  readonly toText: (row: Row) => string;
  readonly csvColumns: readonly string[];
  readonly toCsv: (row: Row) => readonly CsvRow[];
}

/** A validated list request. */
export interface ListRequest {
  readonly query: URLSearchParams;
  /** Infinity for no limit. */
  readonly limit: number;
  readonly format: FlagValues<typeof LISTING_FLAGS>['format'];
}

/** `filters` are additional query parameters. @throws UsageError */
export function parseListRequest(
  flags: FlagValues<typeof LISTING_FLAGS>,
  filters: Readonly<Record<string, string | readonly string[] | undefined>>,
): ListRequest {
  const { limit, format } = flags;
  if (!/^\d{1,9}$/.test(limit))
    throw new UsageError(`invalid --limit "${limit}": expected a number, or 0 for no limit`);
  const query = new URLSearchParams({ ...parseTimeRange(flags, Date.now()) });
  for (const [name, values = []] of Object.entries(filters))
    for (const value of [values].flat()) query.append(name, value);
  return { query, limit: Number(limit) || Infinity, format };
}

/** Prints each page as it arrives, newest first, and returns the number of rows. Notices go to standard error. */
export async function printList<Row, Body>(
  { path, field, toPage, toText, csvColumns, toCsv }: ListResource<Row, Body>,
  { query, limit, format }: ListRequest,
  client: ApiClient,
  io: CliIo,
): Promise<number> {
  const formatRow = {
    text: toText,
    json: jsonLine,
    csv: (row: Row) => toCsv(row).map(csvRow).join(''),
  }[format];
  if (format === 'csv') io.out(csvHeader(csvColumns));
  const peers: ClusterResponse[] = [];
  let count = 0;
  let before: string | number | undefined;
  do {
    const pageQuery = new URLSearchParams(query);
    pageQuery.set('limit', String(Math.min(PAGE_SIZE, limit - count)));
    if (before !== undefined) pageQuery.set('before', String(before));
    const body = await client.request('GET', `${path}?${pageQuery.toString()}`);
    const { rows, next } = toPage(expectObject<Body>(body, field));
    const { unavailablePeers, departedPeers } = body as ClusterResponse;
    peers.push({ unavailablePeers, departedPeers });
    io.out(rows.map(formatRow).join(''));
    count += rows.length;
    before = next;
  } while (before !== undefined && count < limit && io.isClosed?.() !== true);
  warnOfMissingPeers(peers, io);
  if (count === 0) io.err('No results.\n');
  else if (before !== undefined && count >= limit)
    io.err(`Output limited to ${count}; use --limit=0 to show all results.\n`);
  return count;
}
