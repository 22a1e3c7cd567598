// `tocsin history --count-by`.
import type { ReviewPerson, ReviewResponse, ReviewRow } from '../../contract/review.ts';
import { formatPromDuration } from '../../base/duration.ts';
import { formatTable } from '../amtool/table.ts';
import { type ApiClient, expectObject } from '../api-client.ts';
import { csvRow, csvHeader } from '../../base/encoding/csv.ts';
import type { CliIo } from '../io.ts';
import type { ListRequest } from '../listing.ts';
import { jsonLine, labelPairs, printable } from '../text.ts';
import { localTime } from '../times.ts';
import { warnOfMissingPeers } from '../unavailable-peers.ts';
import { GAPS } from './timeline-text.ts';

const GAP_CAUSES = {
  ...GAPS,
  new: 'a server started with an empty history',
  limit: 'too many alerts or flushes; shorten the time range or add matchers',
};

const COUNTS = [
  ['Firings', 'firings', 'firings'],
  ['Notifications', 'notifications', 'notifications'],
  ['Escalations', 'escalations', 'escalations'],
  ['Off-hours', 'off_hours', 'offHours'],
  ['Unconfirmed', 'unconfirmed', 'unconfirmed'],
  ['Acknowledged', 'acknowledged', 'acknowledged'],
] as const;

/** Prints the ranking and returns the number of notifications. The period and notices go to standard error. */
export async function printCounts(
  { query, limit, format }: ListRequest,
  client: ApiClient,
  io: CliIo,
): Promise<number> {
  const params = new URLSearchParams(query);
  params.set('limit', String(Math.min(limit, Number.MAX_SAFE_INTEGER)));
  const path = `/api/ext/v1/history/review?${params.toString()}`;
  const review = expectObject<ReviewResponse>(await client.request('GET', path), 'rows');
  const { from, to, timeZone, rows, rowCount } = review;
  const names = [...new Set(query.getAll('countBy'))];
  io.err(`From ${localTime(from)} to ${localTime(to)}; working hours in ${timeZone}.\n`);
  if (format === 'json') io.out(rows.map(jsonLine).join(''));
  else if (format === 'csv') io.out(toCsv(rows, names));
  else if (rowCount > 0) io.out(toTable(review, names) + toPeopleTable(review));
  suggestKeepFiring(rows, io);
  warnIfIncomplete(review, io);
  if (rowCount === 0) io.err('No results.\n');
  if (rowCount > rows.length) io.err(`Output limited to ${rows.length} of ${rowCount} rows.\n`);
  return review.total.notifications;
}

function toTable({ rows, total }: ReviewResponse, names: readonly string[]): string {
  const labelsOf = (row: ReviewRow): string =>
    row === total ? 'Total' : names.map((name) => row.labels[name] || '-').join(', ');
  const counts = COUNTS.map(
    ([title, , field]) => [title, (row: ReviewRow) => String(row[field])] as const,
  );
  const medianOf = ({ medianTimeToAcknowledgeMs: ms }: ReviewRow): string =>
    ms === undefined ? '-' : formatPromDuration(Math.round(ms / 1000) * 1000);
  return formatTable(
    {
      [`By ${names.join(', ')}`]: labelsOf,
      ...Object.fromEntries(counts),
      'Median time to acknowledge': medianOf,
    },
    [...rows, total],
  );
}

function toPeopleTable({ people }: ReviewResponse): string {
  if (people === undefined) return '';
  const table = formatTable<ReviewPerson>(
    {
      Person: (row) => row.person,
      Notifications: (row) => String(row.notifications),
      Escalations: (row) => String(row.escalations),
      'Off-hours': (row) => String(row.offHours),
      Unconfirmed: (row) => String(row.unconfirmed),
    },
    people,
  );
  return `\n${table}`;
}

function toCsv(rows: readonly ReviewRow[], names: readonly string[]): string {
  const columns = [...COUNTS.map(([, column]) => column), 'median_time_to_acknowledge_seconds'];
  const lines = rows.map((row) => {
    const ms = row.medianTimeToAcknowledgeMs;
    return csvRow([
      ...names.map((name) => row.labels[name] ?? ''),
      ...COUNTS.map(([, , field]) => row[field]),
      ms === undefined ? '' : Math.round(ms / 1000),
    ]);
  });
  // A label name can contain any character.
  const labelColumns = names.map((name) => (/^\w+$/.test(name) ? name : csvRow([name]).trimEnd()));
  return csvHeader([...labelColumns, ...columns]) + lines.join('');
}

function suggestKeepFiring(rows: readonly ReviewRow[], io: CliIo): void {
  for (const { labels, flapping } of rows) {
    if (flapping === undefined) continue;
    const { flaps, keepFiringMs } = flapping;
    const duration = formatPromDuration(keepFiringMs);
    io.err(
      `Flapping: ${printable(labelPairs(labels).join(' '))} fired again ${flaps} times soon after resolving. Add a keep_firing rule with "for: ${duration}", or extend its rule by ${duration}.\n`,
    );
  }
}

function warnIfIncomplete(review: ReviewResponse, io: CliIo): void {
  for (const { reason, from, to } of review.gaps) {
    const period = from === undefined ? 'before' : `between ${localTime(from)} and`;
    io.err(`Warning: events ${period} ${localTime(to)} may be missing: ${GAP_CAUSES[reason]}.\n`);
  }
  if (review.acknowledgementsIncomplete === true)
    io.err('Warning: the alerts of some acknowledgements are unknown and not counted.\n');
  warnOfMissingPeers([review], io);
}
