import { compareBytewise } from '../../base/compare.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import { databaseZone } from '../../go/zones/zones.ts';
import type {
  OnCallReport,
  OnCallReportRow,
  OnCallReportTotal,
} from '../../contract/on-call-report.ts';
import type { WorkingHours } from '../../contract/review-options.ts';
import type { ShiftLog } from '../../on-call/schedules/record/shift-log.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';
import { type Durations, HourTypes } from './hour-types.ts';

interface Tally {
  readonly onCall: Durations;
  readonly backup: Durations;
  computedMs: number;
  pages: number;
}

interface ScheduleReport {
  readonly rows: readonly OnCallReportRow[];
  readonly unknown: readonly Period[];
  /** Infinity if the period has no record. */
  readonly knownSinceMs: number;
}

export interface ReportQuery extends Period {
  readonly workingHours: WorkingHours;
  /** Undefined selects all. */
  readonly schedule: string | undefined;
}

/** Adds up the record for each person and schedule. */
export function* dutyReport(log: ShiftLog, query: ReportQuery): Steps<OnCallReport> {
  const { workingHours, schedule: selected, ...period } = query;
  const zones = new Map<string, HourTypes>();
  const typesIn = (location: string): HourTypes => {
    const types = zones.get(location) ?? new HourTypes(databaseZone(location), workingHours);
    zones.set(location, types);
    return types;
  };
  const reports: ScheduleReport[] = [];
  for (const schedule of selected === undefined ? log.schedules(period) : [selected]) {
    reports.push(yield* scheduleReport(log, schedule, period, typesIn));
    yield;
  }
  const rows = reports
    .flatMap((each) => each.rows)
    .sort((a, b) => compareBytewise(a.person, b.person) || compareBytewise(a.schedule, b.schedule));
  const recorded = reports.filter((each) => each.knownSinceMs < Infinity);
  const knownSinceMs = Math.min(period.endsAtMs, ...recorded.map((each) => each.knownSinceMs));
  const unknown =
    recorded.length > 0
      ? recorded.flatMap((each) => each.unknown)
      : [...log.duties(selected ?? '', period)].filter(({ isUnknown }) => isUnknown);
  return {
    ...periodView(period),
    ...(knownSinceMs > period.startsAtMs && { unknownUntil: toTimestamp(knownSinceMs) }),
    unknown: unionOf(unknown).map(periodView),
    rows,
    totals: Array.from(
      Map.groupBy(rows, ({ person }) => person),
      ([person, own]) => totalOf(person, own),
    ),
  };
}

function* scheduleReport(
  log: ShiftLog,
  schedule: string,
  period: Period,
  typesIn: (location: string) => HourTypes,
): Steps<ScheduleReport> {
  const tallies = new Map<string, Tally>();
  const tallyOf = (person: string): Tally => {
    const tally = tallies.get(person) ?? emptyTally();
    tallies.set(person, tally);
    return tally;
  };
  const unknown: Period[] = [];
  let knownSinceMs = Infinity;
  // The pages that no schedule caused have no hours that could be unknown.
  for (const part of schedule === '' ? [] : log.duties(schedule, period)) {
    const { duty, isUnknown, isComputed } = part;
    if (isUnknown) unknown.push(part);
    if (duty === undefined) continue;
    knownSinceMs = Math.min(knownSinceMs, part.startsAtMs);
    const add = (person: string, role: 'onCall' | 'backup'): void => {
      const tally = tallyOf(person);
      typesIn(duty.location).add(part, tally[role]);
      if (isComputed) tally.computedMs += part.endsAtMs - part.startsAtMs;
    };
    if (duty.member !== undefined) add(duty.member, 'onCall');
    if (duty.pagesBackup && duty.next !== undefined) add(duty.next, 'backup');
    yield;
  }
  for (const { person, count } of log.pages(schedule, period)) tallyOf(person).pages += count;
  const unknownMs = sumOf(unknown, ({ startsAtMs, endsAtMs }) => endsAtMs - startsAtMs);
  const rows = Array.from(tallies, ([person, tally]) => ({
    person,
    schedule,
    ...tally,
    onCallMs: totalMs(tally.onCall),
    backupMs: totalMs(tally.backup),
    unknownMs,
  }));
  return { rows, unknown, knownSinceMs };
}

function totalOf(person: string, rows: readonly OnCallReportRow[]): OnCallReportTotal {
  const durationsOf = (role: 'onCall' | 'backup'): Durations => ({
    workingMs: sumOf(rows, (row) => row[role].workingMs),
    nightMs: sumOf(rows, (row) => row[role].nightMs),
    weekendMs: sumOf(rows, (row) => row[role].weekendMs),
  });
  return {
    person,
    onCall: durationsOf('onCall'),
    backup: durationsOf('backup'),
    computedMs: sumOf(rows, (row) => row.computedMs),
    pages: sumOf(rows, (row) => row.pages),
    onCallMs: sumOf(rows, (row) => row.onCallMs),
    backupMs: sumOf(rows, (row) => row.backupMs),
    // The schedules of a server share their downtime, so a sum would count it repeatedly.
    unknownMs: Math.max(...rows.map((row) => row.unknownMs)),
  };
}

/** Joins the periods that overlap or touch. */
function unionOf(periods: readonly Period[]): readonly Period[] {
  const union: { startsAtMs: number; endsAtMs: number }[] = [];
  for (const { startsAtMs, endsAtMs } of periods.toSorted((a, b) => a.startsAtMs - b.startsAtMs)) {
    const last = union.at(-1);
    if (last === undefined || last.endsAtMs < startsAtMs) union.push({ startsAtMs, endsAtMs });
    else last.endsAtMs = Math.max(last.endsAtMs, endsAtMs);
  }
  return union;
}

function periodView({ startsAtMs, endsAtMs }: Period): Pick<OnCallReport, 'from' | 'to'> {
  return { from: toTimestamp(startsAtMs), to: toTimestamp(endsAtMs) };
}

function totalMs({ workingMs, nightMs, weekendMs }: Durations): number {
  return workingMs + nightMs + weekendMs;
}

function sumOf<T>(items: readonly T[], valueOf: (item: T) => number): number {
  return items.reduce((sum, item) => sum + valueOf(item), 0);
}

function emptyTally(): Tally {
  const none = (): Durations => ({ workingMs: 0, nightMs: 0, weekendMs: 0 });
  return { onCall: none(), backup: none(), computedMs: 0, pages: 0 };
}
