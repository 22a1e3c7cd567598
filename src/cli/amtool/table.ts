import { UTC } from '../../base/zones/location.ts';
import { formatTime } from '../../templates/time/format.ts';
import { RFC3339_NANO } from '../../templates/time/layout.ts';
import { parseTime } from '../../templates/time/parse.ts';
import { printable } from '../text.ts';

const COLUMN_GAP = 2;

/** The columns of a table: each title, and how to get its cell from a row. */
export type Columns<Row> = Readonly<Record<string, (row: Row) => string>>;

/** Aligns columns as Go's tabwriter does for amtool: by code points, with padding after the last column too. */
export function formatTable<Row>(
  columns: Columns<Row>,
  rows: readonly Row[],
  widthOf = (cell: string): number => Array.from(cell).length,
): string {
  const padded = Object.entries(columns).map(([title, cellOf]) =>
    padColumn([title, ...rows.map((row) => printable(cellOf(row)))], widthOf),
  );
  const lineAt = (index: number): string => `${padded.map((cells) => cells[index]).join('')}\n`;
  return Array.from({ length: rows.length + 1 }, (_, index) => lineAt(index)).join('');
}

/** Formats an RFC 3339 timestamp with a Go layout, keeping its offset. */
export function formatDate(timestamp: string, layout: string): string {
  return formatTime(parseTime(RFC3339_NANO, timestamp, UTC), layout);
}

function padColumn(cells: readonly string[], widthOf: (cell: string) => number): string[] {
  const width = cells.reduce((max, cell) => Math.max(max, widthOf(cell)), 0) + COLUMN_GAP;
  return cells.map((cell) => cell + ' '.repeat(width - widthOf(cell)));
}
