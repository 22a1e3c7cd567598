import { DAY_MS } from '../../../base/duration.ts';
import { localTimeOf } from '../../../go/zones/local-time.ts';
import type { Location } from '../../../go/zones/location.ts';
import type { Override } from '../../schedules/override-kind.ts';
import { type Coverage, LOOKBACK_MS, type Roster } from '../../schedules/roster.ts';
import type { Period } from '../../schedules/rotation.ts';
import { joinSegments, type Schedule } from '../../schedules/schedule.ts';

/** How far the end of a shift is searched, beyond the last start. */
const END_HORIZON_MS = 35 * DAY_MS;

/** One member's uninterrupted period on call, after overrides. A start before the lookback is -Infinity. */
export interface MemberShift extends Period {
  readonly member: string;
  /** Whether the shift continues after `endsAtMs`. */
  readonly continues: boolean;
  /** No receiver can page the member, so the shift counts as a gap. */
  readonly isUnreachable: boolean;
  /** Who is on call just before. */
  readonly previous: string | undefined;
  /** The time since the member's previous shift. Infinity if that ended before the lookback, or a change of overrides ended the break. */
  readonly breakMs: number;
}

/** The shifts that overlap `period`, by start time. */
export function memberShifts(
  roster: Roster,
  schedule: Schedule,
  period: Period,
): readonly MemberShift[] {
  const searched = {
    startsAtMs: period.startsAtMs - LOOKBACK_MS,
    endsAtMs: period.endsAtMs + END_HORIZON_MS,
  };
  const shifts: MemberShift[] = [];
  const lastEndsMs = new Map<string, number>();
  const changesMs = new Set(roster.overridesOf(schedule.config.name).flatMap(changeTimesMs));
  let previous: string | undefined;
  for (const segment of joinSegments(roster.coverage(schedule, searched), scheduledMember)) {
    const { startsAtMs, endsAtMs } = segment;
    const member = scheduledMember(segment);
    if (member !== undefined) {
      shifts.push({
        member,
        startsAtMs: startsAtMs > searched.startsAtMs ? startsAtMs : -Infinity,
        endsAtMs,
        continues: endsAtMs === searched.endsAtMs,
        isUnreachable: segment.member === undefined,
        previous,
        breakMs: changesMs.has(startsAtMs)
          ? Infinity
          : breakMs(lastEndsMs.get(member), startsAtMs, schedule.zone),
      });
      lastEndsMs.set(member, endsAtMs);
    }
    if (endsAtMs >= period.endsAtMs) break;
    previous = segment.member;
  }
  return shifts.filter(({ endsAtMs }) => endsAtMs > period.startsAtMs);
}

/** When an override can start a shift that its member does not expect: at its start, and at an end that may have moved. */
function changeTimesMs(override: Override): readonly number[] {
  const { startsAtMs, endsAtMs, isDeleted, changedAtMs, createdAtMs, recordedAtMs } = override;
  if (endsAtMs === startsAtMs) return [];
  const wasChanged = isDeleted || changedAtMs > (recordedAtMs ?? createdAtMs);
  return wasChanged ? [startsAtMs, endsAtMs] : [startsAtMs];
}

function scheduledMember({ member, unreachable }: Coverage): string | undefined {
  return member ?? unreachable;
}

/** A day off counts as `1d` even if daylight saving time shortens it. */
function breakMs(fromMs: number | undefined, toMs: number, zone: Location): number {
  if (fromMs === undefined) return Infinity;
  return Math.max(toMs - fromMs, localTimeOf(toMs, zone) - localTimeOf(fromMs, zone));
}
