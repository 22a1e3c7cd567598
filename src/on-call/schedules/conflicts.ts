import type { Steps } from '../../base/time-slices.ts';
import type { Duty, EscalationDuties } from './escalation-duties.ts';
import type { Override } from './override-kind.ts';
import { notifiedMember } from './roster.ts';
import type { Period } from './rotation.ts';
import type { Schedule, Segment } from './schedule.ts';

/** Per escalation. Enough for 92 days with two shifts a day. */
const MAX_CONFLICTS = 200;
const SEGMENTS_PER_STEP = 16;

interface Finding {
  readonly teams: readonly string[];
  readonly person: string;
  readonly duties: readonly {
    readonly schedule: string;
    readonly duty: Duty['kind'];
    /** Undefined if the duty is vacant, or its member is unreachable. */
    readonly member: string | undefined;
  }[];
  readonly isOnlyPerson: boolean;
  /** An override that puts one of `members` on call in `schedule` adds a person to the escalation. */
  readonly cover: { readonly schedule: string; readonly members: readonly string[] } | undefined;
}

/** A period in which an escalation pages only one person, or has one person on call in two of its schedules. */
export interface Conflict extends Finding, Period {}

export interface Conflicts {
  /** Oldest first. */
  readonly conflicts: readonly Conflict[];
  readonly isTruncated: boolean;
}

type Segments = ReadonlyMap<Schedule, Segment>;

interface FilledDuty extends Duty {
  readonly member: string | undefined;
}

export function* findConflicts(
  escalations: readonly EscalationDuties[],
  period: Period,
  overridesOf: (schedule: string) => readonly Override[],
): Steps<Conflicts> {
  const conflicts: Conflict[] = [];
  let isTruncated = false;
  for (const escalation of escalations) {
    const own: Conflict[] = [];
    const schedules = new Set(escalation.duties.map(({ schedule }) => schedule));
    let count = 0;
    for (const { part, segments } of alignedSegments(schedules, period, overridesOf)) {
      if (mayConflict(escalation, segments))
        for (const finding of findingsOf(escalation, segments, part)) add(own, finding, part);
      if (own.length > MAX_CONFLICTS) break;
      if (count++ % SEGMENTS_PER_STEP === 0) yield;
    }
    isTruncated ||= own.length > MAX_CONFLICTS;
    conflicts.push(...own.slice(0, MAX_CONFLICTS));
  }
  return { conflicts: conflicts.sort((a, b) => a.startsAtMs - b.startsAtMs), isTruncated };
}

export function involves({ duties }: EscalationDuties, schedule: string): boolean {
  return duties.some((duty) => duty.schedule.config.name === schedule);
}

/** Extends the person's previous conflict if `finding` continues it. */
function add(conflicts: Conflict[], finding: Finding, period: Period): void {
  const index = conflicts.findLastIndex(({ person }) => person === finding.person);
  const last = conflicts[index];
  const keyOf = ({ duties, cover }: Finding): string => JSON.stringify([duties, cover]);
  if (last?.endsAtMs === period.startsAtMs && keyOf(last) === keyOf(finding))
    conflicts[index] = { ...last, endsAtMs: period.endsAtMs };
  else conflicts.push({ ...finding, ...period });
}

/** Splits the period at the handovers of all schedules. */
function* alignedSegments(
  schedules: ReadonlySet<Schedule>,
  period: Period,
  overridesOf: (schedule: string) => readonly Override[],
): Generator<{ readonly part: Period; readonly segments: Segments }> {
  const cursors = Array.from(schedules, (schedule) => ({
    schedule,
    iterator: schedule.segments(period, overridesOf(schedule.config.name)),
    endsAtMs: -Infinity,
  }));
  const segments = new Map<Schedule, Segment>();
  for (let startsAtMs = period.startsAtMs; startsAtMs < period.endsAtMs;) {
    let endsAtMs = Infinity;
    for (const cursor of cursors) {
      if (cursor.endsAtMs <= startsAtMs) {
        const next = cursor.iterator.next();
        if (next.done === true) return;
        segments.set(cursor.schedule, next.value);
        cursor.endsAtMs = next.value.endsAtMs;
      }
      endsAtMs = Math.min(endsAtMs, cursor.endsAtMs);
    }
    yield { part: { startsAtMs, endsAtMs }, segments };
    startsAtMs = endsAtMs;
  }
}

function memberOf({ schedule, receivers }: Duty, segments: Segments): string | undefined {
  const segment = segments.get(schedule);
  for (const receiver of receivers) {
    const member = segment && notifiedMember(receiver, segment);
    if (member !== undefined) return member;
  }
  return undefined;
}

/** A cheap test for the usual case, in which two or more duties all have different members. */
function mayConflict({ duties }: EscalationDuties, segments: Segments): boolean {
  const members = duties.map((duty) => memberOf(duty, segments));
  return (
    members.length < 2 ||
    members.some((member, index) => member === undefined || members.indexOf(member) < index)
  );
}

function* findingsOf(
  { teams, duties, fixedPeople }: EscalationDuties,
  segments: Segments,
  period: Period,
): Generator<Finding> {
  const filled = duties.map((duty): FilledDuty => ({ ...duty, member: memberOf(duty, segments) }));
  const paged = new Set([...filled.flatMap(({ member }) => member ?? []), ...fixedPeople]);
  const isOnlyPerson = paged.size === 1;
  for (const person of paged) {
    const shifts = filled.filter(({ kind, member }) => kind === 'onCall' && member === person);
    if (!isOnlyPerson && shifts.length < 2) continue;
    const affected = isOnlyPerson ? filled : shifts;
    const isFree = (name: string): boolean =>
      !paged.has(name) && ![...segments.values()].some((each) => each.replacements.has(name));
    yield {
      teams,
      person,
      duties: affected.map(({ schedule, kind, member }) => ({
        schedule: schedule.config.name,
        duty: kind,
        member,
      })),
      isOnlyPerson,
      cover: coverOf(affected, isFree, period),
    };
  }
}

/** Prefers the last step, so that the person who is paged first stays on call. */
function coverOf(
  affected: readonly FilledDuty[],
  isFree: (name: string) => boolean,
  { startsAtMs }: Period,
): Finding['cover'] {
  for (const duty of affected.toReversed()) {
    const { schedule, kind, member, receivers } = duty;
    // An overridden member must remain in the escalation: in another duty, or as the schedule's backup.
    const keepsMember = affected.some(
      (other) =>
        other !== duty &&
        (other.member === member || (other.kind === 'backup' && other.schedule === schedule)),
    );
    if (kind !== 'onCall' || (member !== undefined && !keepsMember)) continue;
    const members = schedule
      .membersAt(startsAtMs)
      .filter((name) => isFree(name) && receivers.some(({ contacts }) => contacts.has(name)));
    if (members.length > 0) return { schedule: schedule.config.name, members };
  }
  return undefined;
}
