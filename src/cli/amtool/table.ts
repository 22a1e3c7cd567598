import { UTC } from '../../go/zones/location.ts';
import { formatTime } from '../../go/time/format.ts';
import { RFC3339_NANO } from '../../go/time/layout.ts';
import { parseTime } from '../../go/time/parse.ts';
import { printable } from '../text.ts';

const COLUMN_GAP = 2;

/** The columns of a table: each title, and how to get its cell from a row. */
export type Columns<Row> = Readonly<Record<string, (row: Row) => string>>;

/** Aligns columns as Go's tabwriter does for amtool: by code points, with padding after the last column too. */
export class Table<Row> {
  readonly titles: readonly string[];
  readonly #cells: readonly ((row: Row) => string)[];
  readonly #widthOf: (cell: string) => number;
  readonly #widths: number[];

  constructor(columns: Columns<Row>, widthOf = (cell: string): number => Array.from(cell).length) {
    this.titles = Object.keys(columns);
    this.#cells = Object.values(columns);
    this.#widthOf = widthOf;
    this.#widths = this.titles.map(widthOf);
  }

  /** Returns the cells of a row, which contain no control characters, and widens the columns to fit them. */
  add(row: Row): readonly string[] {
    return this.#cells.map((cellOf, column) => {
      const cell = printable(cellOf(row));
      this.#widths[column] = Math.max(this.#widths[column] ?? 0, this.#widthOf(cell));
      return cell;
    });
  }

  /** Call it after all rows have been added. */
  line(cells: readonly string[]): string {
    const padded = cells.map(
      (cell, column) =>
        cell + ' '.repeat((this.#widths[column] ?? 0) + COLUMN_GAP - this.#widthOf(cell)),
    );
    return `${padded.join('')}\n`;
  }
}

export function formatTable<Row>(
  columns: Columns<Row>,
  rows: readonly Row[],
  widthOf?: (cell: string) => number,
): string {
  const table = new Table(columns, widthOf);
  const lines = [table.titles, ...rows.map((row) => table.add(row))];
  return lines.map((cells) => table.line(cells)).join('');
}

/** Formats an RFC 3339 timestamp with a Go layout, keeping its offset. */
export function formatDate(timestamp: string, layout: string): string {
  return formatTime(parseTime(RFC3339_NANO, timestamp, UTC), layout);
}
