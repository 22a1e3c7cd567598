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

const UNTIL_HORIZON_MS = 35 * DAY_MS;

type ScheduleState = Omit<ScheduleView, 'overrides' | 'canOverride'>;

/** The state of a schedule at `atMs`, with its on-call member. */
export function* scheduleState(
  roster: Roster,
  schedule: Schedule,
  atMs: number,
): Steps<ScheduleState> {
  const period = { startsAtMs: atMs, endsAtMs: atMs + UNTIL_HORIZON_MS };
  let current: Coverage | undefined;
  let following: Coverage | undefined;
  for (const segment of roster.coverage(schedule, period)) {
    current ??= segment;
    if (segment.member !== current.member) {
      following = segment;
      break;
    }
    yield;
  }
  const receivers = [...roster.receivers]
    .filter(([, onCall]) => onCall.schedule === schedule)
    .map(([name, onCall]) => receiverView(name, onCall, current));
  const members = schedule.membersAt(atMs);
  const namedPeople = schedule.replaceableAt(atMs).filter((name) => !members.includes(name));
  return {
    name: schedule.config.name,
    location: schedule.config.location,
    members,
    ...(namedPeople.length > 0 && { namedPeople }),
    ...(current && memberFields(current)),
    ...(following && { until: toTimestamp(following.startsAtMs) }),
    ...(following?.member !== undefined && { successor: following.member }),
    ...(current?.next !== undefined && { next: current.next }),
    ...(roster.pagesBackup(schedule) && { pagesBackup: true }),
    receivers,
    ...(schedule.config.hasCalendarFeeds && { hasFeeds: true }),
  };
}

/** The state at a time whose overrides have expired. */
export function unknownState(schedule: Schedule, atMs: number): ScheduleState {
  const { name, location } = schedule.config;
  return { name, location, members: schedule.membersAt(atMs), receivers: [], unknown: true };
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

/** The shifts that overlap `period`. The last one is cut at `limitMs`. */
export function* shiftViews(
  roster: Roster,
  schedule: Schedule,
  period: Period,
  limitMs: number,
): Steps<readonly ShiftView[]> {
  const shifts: [Coverage, ...Coverage[]][] = [];
  // The extra millisecond shows whether the limit is a handover.
  for (const segment of roster.coverage(schedule, { ...period, endsAtMs: limitMs + 1 })) {
    const shift = shifts.at(-1);
    if (shift !== undefined && shiftKey(shift[0]) === shiftKey(segment)) shift.push(segment);
    else if (segment.startsAtMs < period.endsAtMs) shifts.push([segment]);
    else break;
    yield;
  }
  return shifts.map((segments) => shiftView(segments, limitMs));
}

function shiftKey({ override, member, unreachable }: Coverage): unknown {
  return override ?? member ?? unreachable;
}

function shiftView(segments: readonly [Coverage, ...Coverage[]], limitMs: number): ShiftView {
  const [first] = segments;
  const { endsAtMs } = segments.at(-1) ?? first;
  const replaces = first.override?.replaces;
  const backups = [...joinSegments(segments, ({ next }) => next)]
    .filter(({ startsAtMs }) => startsAtMs < limitMs)
    .map(({ startsAtMs, next }) => ({
      startsAt: toTimestamp(startsAtMs),
      ...(next !== undefined && { member: next }),
    }));
  return {
    ...periodView({ ...first, endsAtMs: Math.min(endsAtMs, limitMs) }),
    ...memberFields(first),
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
}: Coverage): Pick<ShiftView, 'member' | 'unreachable' | 'override'> {
  return {
    ...(member !== undefined && { member }),
    ...(unreachable !== undefined && { unreachable }),
    ...(override && { override: override.id }),
  };
}
