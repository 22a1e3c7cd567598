import { DAY_MS, HOUR_MS, MINUTE_MS, WEEK_MS } from '../../../base/duration.ts';
import type { TimeMuter } from '../../../muting/time-intervals/time-muter.ts';
import { contains } from '../../schedules/rotation.ts';
import type { MemberShift } from './member-shifts.ts';
import type { NoticeRecord } from './notice-kind.ts';
import type { NoticeConfig } from '../../schedules/notices-schema.ts';

/** An older shift gets no notice, so that enabling notices or a long outage does not ring everyone. */
const MAX_SHIFT_AGE_MS = HOUR_MS;
/** How much earlier than `before` a notice is sent to fit its time intervals. */
const MAX_EARLY_MS = 7 * DAY_MS;
/** The end of a time interval that counts as its last allowed time. A restart does not miss it. */
const LAST_CHANCE_MS = 5 * MINUTE_MS;
/** Per shift. Replicas with different configurations would otherwise correct each other without end. */
const MAX_REVISIONS = 6;

/** A notice covers the shifts that follow short breaks for this long. Daylight saving time can shorten a week. */
export const MAX_COVERED_MS = WEEK_MS - HOUR_MS;
const A_MONDAY_MS = Date.UTC(1970, 0, 5);

type AllowedTimes = ReturnType<TimeMuter['recurrence']>;

/** The state of one notice of a schedule. */
export interface NoticeState {
  readonly schedule: string;
  readonly config: NoticeConfig;
  /** The current and upcoming shifts, by start time. */
  readonly shifts: readonly MemberShift[];
  /** Also those of the last `MAX_COVERED_MS`. */
  readonly recentShifts: readonly MemberShift[];
  /** When this replica's configuration or overrides last changed. */
  readonly changedAtMs: number;
  readonly records: readonly NoticeRecord[];
  readonly nowMs: number;
}

/** How long before its shift a notice can become due. */
export function leadMs(config: NoticeConfig): number {
  return config.beforeMs + (canBeEarly(config) ? MAX_EARLY_MS : 0);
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
  return lastRevision(own.filter(({ startsAtMs }) => startsAtMs === shift.startsAtMs));
}

/** The records of the notices that are due, but not recorded yet. */
export function newlyDue(state: NoticeState, intervals: TimeMuter): readonly NoticeRecord[] {
  const { schedule, config, shifts, nowMs } = state;
  const { name: notice, beforeMs, confirm } = config;
  // The check of an unreachable member becomes overdue, which warns the team of the gap.
  const eligible = shifts.filter(
    (shift) =>
      (!isCovered(shift, state) || startsEarlier(shift, state)) &&
      (!shift.isUnreachable || confirm !== undefined),
  );
  const allowed = allowedTimes(config, intervals);
  const isAllowed = allowed.isInside(nowMs);
  const nextOf = (member: string): MemberShift | undefined =>
    eligible.find((shift) => shift.member === member && shift.startsAtMs > nowMs);
  const due = eligible.flatMap((shift) => {
    const { member, startsAtMs, endsAtMs } = shift;
    const previous = recordOf(shift, state);
    if (previous !== undefined)
      return isAllowed && isOutdated(previous, shift, state)
        ? correction(previous, { endsAtMs, dueAtMs: nowMs })
        : [];
    const record = { schedule, notice, member, startsAtMs, endsAtMs, dueAtMs: nowMs };
    if (startsAtMs > nowMs) {
      if (!isAllowed || shift !== nextOf(member)) return [];
      return startsAtMs - beforeMs <= nowMs || isLastChance(shift, state, allowed) ? [record] : [];
    }
    if (nowMs - startsAtMs <= MAX_SHIFT_AGE_MS) return [record];
    if (startsEarlier(shift, state))
      return [startsAtMs > -Infinity ? record : { ...record, startsAtMs: nowMs }];
    const outdated = outdatedStartNotice(member, state);
    if (outdated === undefined) return [];
    return [startsAtMs > -Infinity ? record : { ...record, startsAtMs: outdated.startsAtMs }];
  });
  const cancellations = canceledReminders(state)
    .filter(({ member, isCanceled }) => !isCanceled && !due.some((each) => each.member === member))
    .flatMap((each) => correction(each, { dueAtMs: nowMs, isCanceled: true }));
  return isAllowed ? [...due, ...cancellations] : due;
}

/** The last reminder of each member, if it names a future start at which they are not on call. */
export function canceledReminders(state: NoticeState): readonly NoticeRecord[] {
  const { config, shifts, records, nowMs } = state;
  if (!isReminder(config)) return [];
  return [...Map.groupBy(records, ({ member }) => member).values()]
    .flatMap((own) => latest(own) ?? [])
    .filter(({ startsAtMs }) => startsAtMs > nowMs && startsAtMs - leadMs(config) <= nowMs)
    .filter(
      ({ member, startsAtMs }) =>
        !shifts.some((shift) => shift.member === member && contains(shift, startsAtMs)),
    );
}

/** Whether an earlier shift's notice covers this one. A member who never has a break gets one for the first shift of each week. */
function isCovered(shift: MemberShift, { config, recentShifts }: NoticeState): boolean {
  const followsBreak = ({ breakMs }: MemberShift): boolean => breakMs >= config.afterBreakMs;
  const weekOf = ({ startsAtMs }: MemberShift): number =>
    Math.floor((startsAtMs - A_MONDAY_MS) / WEEK_MS);
  if (followsBreak(shift)) return false;
  return recentShifts.some((each) => {
    const earlierMs = shift.startsAtMs - each.startsAtMs;
    if (each.member !== shift.member || earlierMs <= 0 || earlierMs >= MAX_COVERED_MS) return false;
    return followsBreak(each) || weekOf(each) === weekOf(shift);
  });
}

/** Whether the member's last reminder names a future start, at which this shift is already in progress. */
function startsEarlier(shift: MemberShift, { config, records, nowMs }: NoticeState): boolean {
  const last = latest(records.filter(({ member }) => member === shift.member));
  if (!isReminder(config) || last === undefined || last.isCanceled) return false;
  return last.startsAtMs > Math.max(nowMs, shift.startsAtMs) && contains(shift, last.startsAtMs);
}

function isReminder({ beforeMs, confirm }: NoticeConfig): boolean {
  return beforeMs > 0 && confirm === undefined;
}

/** Whether the notice of a shift, or a later one, is no longer true. */
function isOutdated(record: NoticeRecord, shift: MemberShift, state: NoticeState): boolean {
  const { config, shifts, records, nowMs } = state;
  if (!isReminder(config)) {
    // Only a later change corrects it again, so that replicas with different files do not keep correcting each other.
    const last = contains(shift, nowMs) ? outdatedStartNotice(shift.member, state) : undefined;
    return last !== undefined && last.dueAtMs < state.changedAtMs && config.confirm === undefined;
  }
  if (record.isCanceled === true || startsEarlier(shift, state)) return true;
  const extensionMs = shift.continues ? 0 : shift.endsAtMs - record.endsAtMs;
  // The extension of a current shift is announced like a shift that starts at the previous end.
  if (shift.startsAtMs <= nowMs)
    return extensionMs > 0 && record.endsAtMs - config.beforeMs <= nowMs;
  const isVoid = ({ member, startsAtMs, endsAtMs, isCanceled }: NoticeRecord): boolean =>
    !isCanceled &&
    endsAtMs > nowMs &&
    !shifts.some(
      (each) =>
        each.member === member &&
        [startsAtMs, -Infinity].includes(each.startsAtMs) &&
        contains(each, startsAtMs),
    );
  const last = latest(records.filter(({ member }) => member === shift.member)) ?? record;
  return extensionMs !== 0 || (last.dueAtMs > record.dueAtMs && isVoid(last));
}

/** Empty once the limit is reached. */
function correction(
  { schedule, notice, member, startsAtMs, endsAtMs, revision = 0 }: NoticeRecord,
  changes: Pick<NoticeRecord, 'dueAtMs' | 'isCanceled'> & { readonly endsAtMs?: number },
): readonly NoticeRecord[] {
  const record = { schedule, notice, member, startsAtMs, endsAtMs };
  return revision < MAX_REVISIONS ? [{ ...record, ...changes, revision: revision + 1 }] : [];
}

function allowedTimes({ activeTimeIntervals }: NoticeConfig, intervals: TimeMuter): AllowedTimes {
  return activeTimeIntervals.length === 0
    ? { isInside: () => true, stepMs: Infinity }
    : intervals.recurrence(activeTimeIntervals);
}

/** A shift start notice says that the shift has started, so it is never early. */
function canBeEarly(config: NoticeConfig): boolean {
  return (
    config.activeTimeIntervals.length > 0 && (isReminder(config) || config.confirm !== undefined)
  );
}

/** Whether the time intervals are about to close, and stay closed until the shift starts. */
function isLastChance(
  { startsAtMs }: MemberShift,
  { config, nowMs }: NoticeState,
  { isInside, stepMs }: AllowedTimes,
): boolean {
  if (!canBeEarly(config) || startsAtMs - leadMs(config) > nowMs) return false;
  let atMs = nowMs + LAST_CHANCE_MS;
  do {
    if (isInside(atMs)) return false;
    atMs += stepMs - (atMs % stepMs);
  } while (atMs < startsAtMs);
  return true;
}

/**
 * The last shift start notice, if it says that another member is on call now. An edited rotation changes the member
 * without starting a shift.
 */
function outdatedStartNotice(
  member: string,
  { config, records, nowMs }: NoticeState,
): NoticeRecord | undefined {
  const last = config.beforeMs === 0 && config.afterBreakMs === 0 ? latest(records) : undefined;
  return last && last.member !== member && contains(last, nowMs) ? last : undefined;
}

function lastRevision(records: readonly NoticeRecord[]): NoticeRecord | undefined {
  return records.toSorted((a, b) => (a.revision ?? 0) - (b.revision ?? 0)).at(-1);
}

function latest(records: readonly NoticeRecord[]): NoticeRecord | undefined {
  return records.toSorted((a, b) => a.dueAtMs - b.dueAtMs).at(-1);
}
