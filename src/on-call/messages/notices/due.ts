import { HOUR_MS } from '../../../base/duration.ts';
import type { TimeMuter } from '../../../muting/time-intervals/time-muter.ts';
import { contains } from '../../schedules/rotation.ts';
import type { MemberShift } from './member-shifts.ts';
import type { NoticeRecord } from './notice-kind.ts';
import type { NoticeConfig } from '../../schedules/notices-schema.ts';

/** An older shift gets no notice, so that enabling notices or a long outage does not ring everyone. */
const MAX_SHIFT_AGE_MS = HOUR_MS;

/** The state of one notice of a schedule. */
export interface NoticeState {
  readonly schedule: string;
  readonly config: NoticeConfig;
  /** The current and upcoming shifts, by start time. */
  readonly shifts: readonly MemberShift[];
  readonly records: readonly NoticeRecord[];
  readonly nowMs: number;
}

/**
 * A check tests the phone, so it stays valid if its shift starts earlier. Other notices state the start, so they are
 * sent again. A shift that started before the lookback has no start to compare.
 */
export function recordOf(
  shift: MemberShift,
  { config, records, nowMs }: NoticeState,
): NoticeRecord | undefined {
  const own = records.filter(
    ({ member, startsAtMs }) => member === shift.member && contains(shift, startsAtMs),
  );
  if (config.confirm !== undefined) return latest(own);
  if (shift.startsAtMs === -Infinity) return latest(own.filter((each) => contains(each, nowMs)));
  return own.find(({ startsAtMs }) => startsAtMs === shift.startsAtMs);
}

/** The records of the shifts for which the notice is due, but not recorded yet. */
export function newlyDue(state: NoticeState, intervals: TimeMuter): readonly NoticeRecord[] {
  const { schedule, config, shifts, nowMs } = state;
  const { name: notice, beforeMs, afterBreakMs, activeTimeIntervals: names, confirm } = config;
  // The check of an unreachable member becomes overdue, which warns the team of the gap.
  const eligible = shifts.filter(
    (shift) => shift.breakMs >= afterBreakMs && (!shift.isUnreachable || confirm !== undefined),
  );
  const isActive = names.length === 0 || names.some((name) => intervals.holds(name, nowMs));
  const nextOf = (member: string): MemberShift | undefined =>
    eligible.find((shift) => shift.member === member && shift.startsAtMs > nowMs);
  return eligible.flatMap((shift) => {
    const { member, startsAtMs, endsAtMs } = shift;
    if (startsAtMs - beforeMs > nowMs || recordOf(shift, state) !== undefined) return [];
    const record = { schedule, notice, member, startsAtMs, endsAtMs, dueAtMs: nowMs };
    if (startsAtMs > nowMs) return isActive && shift === nextOf(member) ? [record] : [];
    if (nowMs - startsAtMs <= MAX_SHIFT_AGE_MS) return [record];
    const outdated = outdatedHandover(member, state);
    if (outdated === undefined) return [];
    return [startsAtMs > -Infinity ? record : { ...record, startsAtMs: outdated.startsAtMs }];
  });
}

/**
 * The last handover message, if it says that another member is on call now. An edited rotation changes the member
 * without starting a shift.
 */
function outdatedHandover(
  member: string,
  { config, records, nowMs }: NoticeState,
): NoticeRecord | undefined {
  const last = config.beforeMs === 0 && config.afterBreakMs === 0 ? latest(records) : undefined;
  return last && last.member !== member && contains(last, nowMs) ? last : undefined;
}

function latest(records: readonly NoticeRecord[]): NoticeRecord | undefined {
  return records.toSorted((a, b) => a.dueAtMs - b.dueAtMs).at(-1);
}
