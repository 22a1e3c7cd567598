import { DAY_MS } from '../../../base/duration.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import type { Steps } from '../../../base/time-slices.ts';
import type { ChangePlan } from '../../../on-call/schedules/change-planner.ts';
import type { Conflict } from '../../../on-call/schedules/conflicts.ts';
import type { Override } from '../../../on-call/schedules/override-kind.ts';
import {
  type Coverage,
  notifiedMember,
  type OverrideProblem,
  type Roster,
} from '../../../on-call/schedules/roster.ts';
import type { OnCallReceiver } from '../../../on-call/schedules/on-call-receiver.ts';
import type { Period } from '../../../on-call/schedules/rotation.ts';
import { joinSegments, type Schedule } from '../../../on-call/schedules/schedule.ts';
import type {
  OverridePreview,
  OverrideView,
  ScheduleView,
  ShiftView,
} from '../../../contract/schedules.ts';

export const UNTIL_HORIZON_MS = 35 * DAY_MS;

type ScheduleState = Omit<ScheduleView, 'overrides' | 'canOverride'>;

/** The fields of `Coverage` that the record has too. */
export interface DutyPeriod extends Period, Pick<Coverage, 'member' | 'unreachable' | 'next'> {
  readonly override: Pick<Override, 'id' | 'replaces'> | undefined;
  readonly isUnknown?: boolean;
  readonly isComputed?: boolean;
}

/** `past` is the recorded start of the period. The rest is computed. */
function* dutyPeriods(
  roster: Roster,
  schedule: Schedule,
  period: Period,
  past: readonly DutyPeriod[],
): Generator<DutyPeriod> {
  yield* past;
  yield* roster.coverage(schedule, {
    ...period,
    startsAtMs: past.at(-1)?.endsAtMs ?? period.startsAtMs,
  });
}

/** The state of a schedule at `atMs`, with its on-call member. `past` starts at that time. */
export function* scheduleState(
  roster: Roster,
  schedule: Schedule,
  atMs: number,
  past: readonly DutyPeriod[] = [],
): Steps<ScheduleState> {
  const { name, location } = schedule.config;
  if (past[0]?.isUnknown === true)
    return { name, location, members: schedule.membersAt(atMs), receivers: [], unknown: true };
  const period = { startsAtMs: atMs, endsAtMs: atMs + UNTIL_HORIZON_MS };
  let current: DutyPeriod | undefined;
  let following: DutyPeriod | undefined;
  for (const segment of dutyPeriods(roster, schedule, period, past)) {
    current ??= segment;
    if (segment.member !== current.member) {
      following = segment;
      break;
    }
    yield;
  }
  const [computed] = roster.coverage(schedule, period);
  // Receivers are not recorded, so they are omitted if today's configuration contradicts the record.
  const isContradicted = computed?.member !== current?.member || computed?.next !== current?.next;
  const receivers = [...roster.receivers]
    .filter(([, onCall]) => onCall.schedule === schedule && !isContradicted)
    // A part of `to: everyone` without a recipient is no gap.
    .filter(([, { config }]) => config.member === undefined)
    .map(([receiver, onCall]) => receiverView(receiver, onCall, computed));
  const members = schedule.membersAt(atMs);
  const namedPeople = schedule.replaceableAt(atMs).filter((each) => !members.includes(each));
  return {
    name,
    location,
    members,
    ...(namedPeople.length > 0 && { namedPeople }),
    ...(current && memberFields(current)),
    ...(current?.isComputed === true && { computed: true }),
    ...(following && { until: toTimestamp(following.startsAtMs) }),
    ...(following?.member !== undefined && { successor: following.member }),
    ...(current?.next !== undefined && { next: current.next }),
    ...(roster.pagesBackup(schedule) && { pagesBackup: true }),
    receivers,
    ...(schedule.config.hasCalendarFeeds && { hasFeeds: true }),
  };
}

function receiverView(
  name: string,
  onCall: OnCallReceiver,
  current: Coverage | undefined,
): ScheduleView['receivers'][number] {
  const { step } = onCall;
  const member = current && notifiedMember(onCall, current);
  return {
    receiver: step?.team ?? name,
    ...(member !== undefined && { member }),
    ...(step && 'method' in step.target && { method: step.target.method }),
  };
}

/** The shifts that overlap `period`. The last one is cut at `limitMs`. `past` starts with the period. */
export function* shiftViews(
  roster: Roster,
  schedule: Schedule,
  period: Period,
  limitMs: number,
  past: readonly DutyPeriod[] = [],
): Steps<readonly ShiftView[]> {
  const shifts: [DutyPeriod, ...DutyPeriod[]][] = [];
  // The extra millisecond shows whether the limit is a handover.
  for (const segment of dutyPeriods(roster, schedule, { ...period, endsAtMs: limitMs + 1 }, past)) {
    const shift = shifts.at(-1);
    if (shift !== undefined && shiftKey(shift[0]) === shiftKey(segment)) shift.push(segment);
    else if (segment.startsAtMs < period.endsAtMs) shifts.push([segment]);
    else break;
    yield;
  }
  return shifts.map((segments) => shiftView(segments, limitMs));
}

function shiftKey({ override, member, unreachable, isUnknown = false }: DutyPeriod): string {
  return JSON.stringify([override?.id, member, unreachable, isUnknown]);
}

function shiftView(segments: readonly [DutyPeriod, ...DutyPeriod[]], limitMs: number): ShiftView {
  const [first] = segments;
  const { endsAtMs } = segments.at(-1) ?? first;
  const period = periodView({ ...first, endsAtMs: Math.min(endsAtMs, limitMs) });
  if (first.isUnknown === true) return { ...period, unknown: true };
  const replaces = first.override?.replaces;
  const computed = segments.filter(({ isComputed }) => isComputed);
  const backups = [...joinSegments(segments, ({ next }) => next)]
    .filter(({ startsAtMs }) => startsAtMs < limitMs)
    .map(({ startsAtMs, next }) => ({
      startsAt: toTimestamp(startsAtMs),
      ...(next !== undefined && { member: next }),
    }));
  return {
    ...period,
    ...memberFields(first),
    ...(computed.length > 0 && { computed: computed.length < segments.length ? 'part' : 'all' }),
    ...(replaces !== undefined && { replaces }),
    ...(backups.some(({ member }) => member !== undefined) && { backups }),
    ...(endsAtMs > limitMs && { continues: true }),
  };
}

export function overrideView(
  override: Override,
  {
    swap,
    problem,
  }: { readonly swap?: string | undefined; readonly problem?: OverrideProblem | undefined } = {},
): OverrideView {
  const { schedule, id, member, replaces, createdBy, comment, isAbsence } = override;
  return {
    schedule,
    id,
    member,
    ...(replaces !== undefined && { replaces }),
    ...periodView(override),
    createdBy,
    comment,
    ...(swap !== undefined && { swap }),
    ...(isAbsence && { absence: true }),
    ...(problem !== undefined && { problem }),
    ...(problem === 'memberLeft' && { ignored: true }),
  };
}

export function effectView(plan: ChangePlan): OverridePreview {
  const { effects, absences, conflicts } = plan;
  const changes = [...effects].flatMap(([schedule, effect]) =>
    effect.changes.map(({ duty, person, before, after, ...period }) => ({
      schedule,
      duty,
      ...(person !== undefined && { person }),
      ...periodView(period),
      ...(before !== undefined && { before }),
      ...(after !== undefined && { after }),
    })),
  );
  return {
    changes,
    ...conflictsField(conflicts),
    ...([plan, ...effects.values()].some(({ isTruncated }) => isTruncated) && { truncated: true }),
    ...(absences.length > 0 && { absences: absences.map((each) => overrideView(each)) }),
  };
}

export function conflictsField(all: readonly Conflict[]): Pick<OverridePreview, 'conflicts'> {
  const conflicts = all.map(({ teams, person, duties, isOnlyPerson, cover, ...period }) => ({
    receivers: teams,
    person,
    ...periodView(period),
    ...(isOnlyPerson && { onlyPerson: true as const }),
    duties: duties.map(({ member, ...duty }) => ({
      ...duty,
      ...(member !== undefined && { member }),
    })),
    ...(cover && { cover: { ...cover, members: [...cover.members] } }),
  }));
  return conflicts.length === 0 ? {} : { conflicts };
}

export function periodView({
  startsAtMs,
  endsAtMs,
}: Period): Pick<ShiftView, 'startsAt' | 'endsAt'> {
  return { startsAt: toTimestamp(startsAtMs), endsAt: toTimestamp(endsAtMs) };
}

function memberFields({
  member,
  unreachable,
  override,
}: DutyPeriod): Pick<ShiftView, 'member' | 'unreachable' | 'override'> {
  return {
    ...(member !== undefined && { member }),
    ...(unreachable !== undefined && { unreachable }),
    ...(override && { override: override.id }),
  };
}
