import { compareBytewise } from '../../base/compare.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import { databaseZone } from '../../base/zones/zones.ts';
import type { OnCallReport } from '../../contract/on-call-report.ts';
import type { WorkingHours } from '../../contract/review-options.ts';
import type { ShiftLog } from '../../on-call/schedules/record/shift-log.ts';
import type { Period } from '../../on-call/schedules/rotation.ts';
import { type HourType, HourTypes } from './hour-types.ts';

type Durations = Record<`${HourType}Ms`, number>;

interface Row {
  readonly person: string;
  readonly schedule: string;
  readonly onCall: Durations;
  readonly backup: Durations;
  computedMs: number;
  pages: number;
}

interface ReportQuery extends Period {
  readonly workingHours: WorkingHours;
  /** Undefined selects all. */
  readonly schedule: string | undefined;
}

/** Adds up the record for each person and schedule. */
export function* dutyReport(log: ShiftLog, query: ReportQuery): Steps<OnCallReport> {
  const { workingHours, schedule: selected, ...period } = query;
  const rows = new Map<string, Row>();
  const zones = new Map<string, HourTypes>();
  let knownSinceMs = period.endsAtMs;
  for (const schedule of selected === undefined ? log.schedules(period) : [selected]) {
    const rowOf = (person: string): Row => {
      const key = JSON.stringify([person, schedule]);
      const row = rows.get(key) ?? emptyRow(person, schedule);
      rows.set(key, row);
      return row;
    };
    for (const { duty, isComputed, ...part } of log.duties(schedule, period)) {
      if (duty === undefined) continue;
      knownSinceMs = Math.min(knownSinceMs, part.startsAtMs);
      const types =
        zones.get(duty.location) ?? new HourTypes(databaseZone(duty.location), workingHours);
      zones.set(duty.location, types);
      const holders = [
        ['onCall', duty.member],
        ['backup', duty.pagesBackup && duty.next],
      ] as const;
      for (const [role, person] of holders) {
        if (person === undefined) continue;
        const row = rowOf(person);
        for (const [type, ms] of types.split(part)) row[role][`${type}Ms`] += ms;
        if (isComputed) row.computedMs += part.endsAtMs - part.startsAtMs;
      }
      yield;
    }
    for (const { person, count } of log.pages(schedule, period)) rowOf(person).pages += count;
  }
  return {
    from: toTimestamp(period.startsAtMs),
    to: toTimestamp(period.endsAtMs),
    ...(knownSinceMs > period.startsAtMs && { unknownUntil: toTimestamp(knownSinceMs) }),
    rows: [...rows.values()].sort(
      (a, b) => compareBytewise(a.person, b.person) || compareBytewise(a.schedule, b.schedule),
    ),
  };
}

function emptyRow(person: string, schedule: string): Row {
  const none = (): Durations => ({ workingMs: 0, nightMs: 0, weekendMs: 0 });
  return { person, schedule, onCall: none(), backup: none(), computedMs: 0, pages: 0 };
}
