import { neutralizeBidi } from './bidi.ts';

/** Prefixes that start a spreadsheet formula, including their full-width forms. */
const FORMULA = /^[=+\-@\uff1d\uff0b\uff0d\uff20]/;
/** Spreadsheets limit a cell to 32,767 characters. */
const MAX_CELL_LENGTH = 32_000;
/** Without it, Excel decodes the file in the system code page instead of UTF-8. */
const BYTE_ORDER_MARK = '\ufeff';

/** The cells of one line. */
export type CsvRow = readonly (string | number)[];

/** The header line, preceded by a byte order mark. */
export function csvHeader(names: readonly string[]): string {
  return `${BYTE_ORDER_MARK}${names.join(',')}\r\n`;
}

/** An RFC 4180 row, always on one line. Cells that look like formulas get a leading apostrophe to prevent CSV injection. */
export function csvRow(cells: CsvRow): string {
  return `${cells.map(formatCell).join(',')}\r\n`;
}

/** A UTC timestamp in a format that spreadsheets parse. */
export function csvTime(timestamp: string | undefined): string {
  return timestamp === undefined ? '' : timestamp.slice(0, 19).replace('T', ' ');
}

function formatCell(cell: string | number): string {
  if (typeof cell === 'number') return String(cell);
  const text = neutralizeBidi(cell)
    .replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ')
    .trim();
  const truncated =
    text.length > MAX_CELL_LENGTH ? `${text.slice(0, MAX_CELL_LENGTH).toWellFormed()}…` : text;
  return `"${(FORMULA.test(truncated) ? `'${truncated}` : truncated).replaceAll('"', '""')}"`;
}
