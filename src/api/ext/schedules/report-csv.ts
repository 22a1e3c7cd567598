import { HOUR_MS } from '../../../base/duration.ts';
import { csvHeader, csvRow } from '../../../base/encoding/csv.ts';
import type { OnCallReport } from '../../../contract/on-call-report.ts';

const TYPES = ['working', 'night', 'weekend'] as const;

/** Rounded to two decimal places. */
export function toHours(ms: number): number {
  return Math.round((100 * ms) / HOUR_MS) / 100;
}

export function reportCsv({ rows }: OnCallReport): string {
  const columns = ['on_call', 'backup'].flatMap((duty) =>
    TYPES.map((type) => `${duty}_${type}_hours`),
  );
  const lines = rows.map(({ person, schedule, onCall, backup, computedMs, pages }) => {
    const durationsMs = [onCall, backup].flatMap((duty) => TYPES.map((type) => duty[`${type}Ms`]));
    return csvRow([person, schedule, ...[...durationsMs, computedMs].map(toHours), pages]);
  });
  return csvHeader(['person', 'schedule', ...columns, 'computed_hours', 'pages']) + lines.join('');
}
