import { compareBytewise } from '../../base/compare.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import { databaseZone } from '../../base/zones/zones.ts';
import type { OnCallReport } from '../../contract/on-call-report.ts';
import type { WorkingHours } from '../../contract/review-options.ts';
import type { ShiftLog } from '../../on-call/schedules/record/shift-log.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';
import { type Durations, HourTypes } from './hour-types.ts';

interface Row {
  readonly person: string;
  readonly schedule: string;
  readonly onCall: Durations;
  readonly backup: Durations;
  computedMs: number;
  pages: number;
}

export interface ReportQuery extends Period {
  readonly workingHours: WorkingHours;
  /** Undefined selects all. */
  readonly schedule: string | undefined;
}

/** Adds up the record for each person and schedule. */
export function* dutyReport(log: ShiftLog, query: ReportQuery): Steps<OnCallReport> {
  const { workingHours, schedule: selected, ...period } = query;
  const rows: Row[] = [];
  const zones = new Map<string, HourTypes>();
  let knownSinceMs = period.endsAtMs;
  for (const schedule of selected === undefined ? log.schedules(period) : [selected]) {
    const byPerson = new Map<string, Row>();
    const rowOf = (person: string): Row => {
      const row = byPerson.get(person) ?? emptyRow(person, schedule);
      byPerson.set(person, row);
      return row;
    };
    for (const part of log.duties(schedule, period)) {
      const { duty, isComputed } = part;
      if (duty === undefined) continue;
      knownSinceMs = Math.min(knownSinceMs, part.startsAtMs);
      const types =
        zones.get(duty.location) ?? new HourTypes(databaseZone(duty.location), workingHours);
      zones.set(duty.location, types);
      const computedMs = isComputed ? part.endsAtMs - part.startsAtMs : 0;
      if (duty.member !== undefined) {
        const row = rowOf(duty.member);
        types.add(part, row.onCall);
        row.computedMs += computedMs;
      }
      if (duty.pagesBackup && duty.next !== undefined) {
        const row = rowOf(duty.next);
        types.add(part, row.backup);
        row.computedMs += computedMs;
      }
      yield;
    }
    for (const { person, count } of log.pages(schedule, period)) rowOf(person).pages += count;
    rows.push(...byPerson.values());
    yield;
  }
  return {
    from: toTimestamp(period.startsAtMs),
    to: toTimestamp(period.endsAtMs),
    ...(knownSinceMs > period.startsAtMs && { unknownUntil: toTimestamp(knownSinceMs) }),
    rows: rows.sort(
      (a, b) => compareBytewise(a.person, b.person) || compareBytewise(a.schedule, b.schedule),
    ),
  };
}

function emptyRow(person: string, schedule: string): Row {
  const none = (): Durations => ({ workingMs: 0, nightMs: 0, weekendMs: 0 });
  return { person, schedule, onCall: none(), backup: none(), computedMs: 0, pages: 0 };
}
