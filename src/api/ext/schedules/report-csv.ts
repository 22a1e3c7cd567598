import { HOUR_MS } from '../../../base/duration.ts';
import { csvHeader, csvRow, csvTime } from '../../../base/encoding/csv.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import { localTimeOf } from '../../../go/zones/local-time.ts';
import { databaseZone } from '../../../go/zones/zones.ts';
import type { OnCallReport, OnCallReportRow } from '../../../contract/on-call-report.ts';

const TYPES = ['working', 'night', 'weekend'] as const;
/** Programs read the columns by position, so new ones go at the end. */
const COLUMNS = [
  'person',
  'schedule',
  ...['on_call', 'backup'].flatMap((duty) => TYPES.map((type) => `${duty}_${type}_hours`)),
  'computed_hours',
  'pages',
  'unknown_hours',
  'total_on_call_hours',
  'total_backup_hours',
  'from',
  'to',
  'time_zone',
];

/** Rounded to two decimal places. */
export function toHours(ms: number): number {
  return Math.round((100 * ms) / HOUR_MS) / 100;
}

/** A person's totals are only in their first row, so that the sum of the column counts them once. */
export function reportCsv(report: OnCallReport, timeZone: string): string {
  const zone = databaseZone(timeZone);
  const period = [report.from, report.to].map((at) =>
    csvTime(toTimestamp(localTimeOf(Date.parse(at), zone))),
  );
  const totals = new Map(report.totals.map((each) => [each.person, each]));
  const rows = report.rows.length > 0 ? report.rows : unknownRows(report);
  const lines = rows.map(
    ({ person, schedule, onCall, backup, computedMs, pages, unknownMs }, i) => {
      const durationsMs = [onCall, backup].flatMap((duty) =>
        TYPES.map((type) => duty[`${type}Ms`]),
      );
      const total = rows[i - 1]?.person === person ? undefined : totals.get(person);
      return csvRow([
        person,
        schedule,
        ...[...durationsMs, computedMs].map(toHours),
        pages,
        toHours(unknownMs),
        ...(total ? [total.onCallMs, total.backupMs].map(toHours) : ['', '']),
        ...period,
        timeZone,
      ]);
    },
  );
  return csvHeader(COLUMNS) + lines.join('');
}

/** A row without a person, because an empty file would say that no one was on call. */
function unknownRows({ unknown }: OnCallReport): readonly OnCallReportRow[] {
  const unknownMs = unknown.reduce(
    (sum, { from, to }) => sum + Date.parse(to) - Date.parse(from),
    0,
  );
  const none = { workingMs: 0, nightMs: 0, weekendMs: 0 };
  const duties = { onCall: none, onCallMs: 0, backup: none, backupMs: 0, computedMs: 0, pages: 0 };
  return unknownMs > 0 ? [{ person: '', schedule: '', ...duties, unknownMs }] : [];
}
