import { isDeepStrictEqual } from 'node:util';
import { DAY_MS } from '../../base/duration.ts';
import type { Zones } from '../../go/zones/zones.ts';
import type { TimeInterval } from '../../muting/time-intervals/schema.ts';
import { TimeMuter } from '../../muting/time-intervals/time-muter.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import { type Absences, absencesOf, inheritedAbsences } from './absences.ts';
import { type EscalationDuties, escalationDuties } from './escalation-duties.ts';
import type { OnCallReceiver } from './on-call-receiver.ts';
import { isNewer, type Override } from './override-kind.ts';
import { contains, overlaps, type Period } from './rotation.ts';
import { joinSegments, Schedule, type Segment } from './schedule.ts';
import type { ScheduleConfig } from './schema.ts';
import { isSwapId, swapIds } from './swaps.ts';

/** How far back the start of a shift is searched. Equal to the default retention of the notification log. */
export const LOOKBACK_MS = 5 * DAY_MS;
const LOOKAHEAD_MS = DAY_MS;
/** How far into a swapped or covered period its shift is searched. */
const SHIFT_SEARCH_MS = 35 * DAY_MS;

/** Why an override does not apply as it was saved. With `memberLeaving`, it applies until the member leaves. */
export type OverrideProblem =
  'scheduleNotFound' | 'memberLeft' | 'memberLeaving' | 'personNotFound' | 'shiftMoved';

/** The part of a configuration that decides who is on call. */
export interface RosterConfig {
  readonly receivers: readonly ReceiverConfig[];
  readonly timeIntervals: ReadonlyMap<string, readonly TimeInterval[]>;
  readonly extensions?: { readonly schedules: readonly ScheduleConfig[] } | undefined;
}

interface OverrideSource {
  readonly revision: number;
  of(schedule: string): readonly Override[];
  /** The overrides of all schedules. Without it, no schedule inherits an absence. */
  all?(): Iterable<Override>;
}

interface CachedShift {
  readonly shift: Shift;
  readonly overrides: readonly Override[];
  /** When `overrides` were last known to be current. */
  readonly revision: number;
}

/** A period in which a receiver notifies one member. A start before the lookback is -Infinity; the end is at most a day ahead. */
export interface Shift extends Period {
  /** Undefined in a gap. */
  readonly member: string | undefined;
  readonly followsGap: boolean;
}

/** A segment in which a member or backup whom no receiver can notify counts as a gap. */
export interface Coverage extends Segment {
  /** The member who would otherwise be on call. */
  readonly unreachable: string | undefined;
}

/** The schedules of one configuration, and the member that each on-call receiver notifies. */
export class Roster {
  readonly schedules: ReadonlyMap<string, Schedule>;
  readonly receivers: ReadonlyMap<string, OnCallReceiver>;
  readonly escalations: readonly EscalationDuties[];
  readonly #bySchedule: ReadonlyMap<Schedule, readonly OnCallReceiver[]>;
  readonly #overrides: OverrideSource;
  readonly #shifts = new Map<string, CachedShift>();
  readonly #moved = new Map<Schedule, { revision: number; overrides: ReadonlySet<Override> }>();
  #absences: { readonly revision: number; readonly byPerson: Absences } | undefined;

  constructor(config: RosterConfig, zones: Zones, overrides: OverrideSource) {
    const { receivers, timeIntervals, extensions } = config;
    this.#overrides = overrides;
    const named = Map.groupBy(
      receivers.flatMap(({ onCall }) => (onCall?.person === undefined ? [] : onCall)),
      ({ schedule }) => schedule,
    );
    const namedIn = ({ name }: ScheduleConfig): readonly string[] =>
      named.get(name)?.flatMap(({ person }) => person ?? []) ?? [];
    const intervals = new TimeMuter(timeIntervals, zones);
    this.schedules = new Map(
      extensions?.schedules.map((each) => [
        each.name,
        new Schedule(each, timeIntervals, zones, namedIn(each), intervals),
      ]),
    );
    const reachable = new Set(
      receivers.filter(({ integrations }) => integrations.length > 0).map(({ name }) => name),
    );
    this.receivers = new Map(
      receivers.flatMap(({ name, onCall, step }) => {
        const schedule = onCall && this.schedules.get(onCall.schedule);
        if (onCall === undefined || schedule === undefined) return [];
        const contacts = (onCall.member ? [onCall.member.name] : schedule.members)
          .concat(onCall.person ?? [])
          .map((member) => [member, member + onCall.suffix] as const)
          .filter(([, contact]) => reachable.has(contact));
        return [[name, { config: onCall, step, schedule, contacts: new Map(contacts) }] as const];
      }),
    );
    this.#bySchedule = Map.groupBy(this.receivers.values(), ({ schedule }) => schedule);
    this.escalations = escalationDuties(receivers, this.receivers);
  }

  /** Every rotation has a next member, who is the backup only if a step or receiver pages them. */
  pagesBackup(schedule: Schedule): boolean {
    return this.#bySchedule.get(schedule)?.some(({ config }) => config.next) === true;
  }

  /** Whether a step with `to: everyone` includes the member, who then needs no shift to be paged. */
  pagesWithEveryone(schedule: Schedule, member: string): boolean {
    const receivers = this.#bySchedule.get(schedule) ?? [];
    return receivers.some(({ config }) => config.member?.name === member);
  }

  /** The overrides that apply to a schedule, including the ended and deleted ones. */
  overridesOf(name: string): readonly Override[] {
    const { revision } = this.#overrides;
    const stored = this.#overrides.of(name);
    const schedule = this.schedules.get(name);
    if (schedule === undefined) return stored;
    if (this.#absences?.revision !== revision) {
      const byPerson = absencesOf(this.#overrides.all?.() ?? [], this.schedules);
      this.#absences = { revision, byPerson };
    }
    return [...stored, ...inheritedAbsences(schedule, stored, this.#absences.byPerson)];
  }

  segments(schedule: Schedule, period: Period): Iterable<Segment> {
    return schedule.segments(period, this.overridesOf(schedule.config.name));
  }

  *coverage(
    schedule: Schedule,
    period: Period,
    overrides = this.overridesOf(schedule.config.name),
  ): Generator<Coverage> {
    const receivers = (this.#bySchedule.get(schedule) ?? []).filter(
      ({ config }) => (config.person ?? config.member) === undefined,
    );
    const ifReachable = (member: string | undefined, isBackup: boolean): string | undefined => {
      const ofRole = receivers.filter(({ config }) => config.next === isBackup);
      const relevant = ofRole.length > 0 ? ofRole : receivers;
      if (member === undefined || relevant.length === 0) return member;
      return relevant.some(({ contacts }) => contacts.has(member)) ? member : undefined;
    };
    for (const segment of schedule.segments(period, overrides)) {
      const member = ifReachable(segment.member, false);
      const unreachable = member === undefined ? segment.member : undefined;
      yield { ...segment, member, unreachable, next: ifReachable(segment.next, true) };
    }
  }

  /** Undefined if a current or future override fits this configuration. */
  problemOf(override: Override, nowMs: number): OverrideProblem | undefined {
    const { member, replaces, startsAtMs, endsAtMs, isAbsence } = override;
    const schedule = this.schedules.get(override.schedule);
    if (schedule === undefined) return 'scheduleNotFound';
    const leavesAtMs = member === replaces ? Infinity : schedule.leavesAtMs(member);
    if (leavesAtMs <= Math.max(startsAtMs, nowMs)) return 'memberLeft';
    // An absence still applies in the person's other schedules, so canceling it would be wrong advice.
    if (replaces !== undefined && !schedule.replaceableAt(-Infinity).includes(replaces))
      return isAbsence === true ? undefined : 'personNotFound';
    if (this.#movedOf(schedule).has(override)) return 'shiftMoved';
    return leavesAtMs < endsAtMs ? 'memberLeaving' : undefined;
  }

  /** The covers and halves of swaps whose replaced person no longer has the shift. */
  #movedOf(schedule: Schedule): ReadonlySet<Override> {
    const { revision } = this.#overrides;
    const cached = this.#moved.get(schedule);
    if (cached?.revision === revision) return cached.overrides;
    const all = this.overridesOf(schedule.config.name);
    const swaps = swapIds(all);
    const overrides = new Set(
      all
        .filter((each) => !each.isDeleted && (each.coversShift === true || swaps.has(each)))
        .filter((each) => !replacesShift(schedule, each, all)),
    );
    this.#moved.set(schedule, { revision, overrides });
    return overrides;
  }

  /** Undefined for a receiver without `on_call`. */
  shiftAt(receiver: string, nowMs: number): Shift | undefined {
    const onCall = this.receivers.get(receiver);
    if (onCall === undefined) return undefined;
    const { revision } = this.#overrides;
    const cached = this.#shifts.get(receiver);
    if (cached?.revision === revision && contains(cached.shift, nowMs)) return cached.shift;
    const overrides = this.overridesOf(onCall.schedule.config.name);
    // The revision counts the overrides of all schedules.
    const isCurrent =
      cached && contains(cached.shift, nowMs) && isDeepStrictEqual(cached.overrides, overrides);
    const shift = isCurrent ? cached.shift : findShift(onCall, overrides, nowMs);
    if (shift !== undefined) this.#shifts.set(receiver, { shift, overrides, revision });
    return shift;
  }
}

function findShift(
  onCall: OnCallReceiver,
  overrides: readonly Override[],
  nowMs: number,
): Shift | undefined {
  const period = { startsAtMs: nowMs - LOOKBACK_MS, endsAtMs: nowMs + LOOKAHEAD_MS };
  const memberOf = (segment: Segment): string | undefined => notifiedMember(onCall, segment);
  let followsGap = false;
  for (const segment of joinSegments(onCall.schedule.segments(period, overrides), memberOf)) {
    const member = memberOf(segment);
    if (!contains(segment, nowMs)) {
      followsGap = member === undefined;
      continue;
    }
    const startsAtMs = segment.startsAtMs > period.startsAtMs ? segment.startsAtMs : -Infinity;
    return { startsAtMs, endsAtMs: segment.endsAtMs, member, followsGap };
  }
  return undefined;
}

/** Whether the person whom `override` replaces would be on call in its period, given the older overrides. */
export function replacesShift(
  schedule: Schedule,
  override: Override,
  all: readonly Override[],
): boolean {
  const { replaces, startsAtMs, endsAtMs } = override;
  const period = { startsAtMs, endsAtMs: Math.min(endsAtMs, startsAtMs + SHIFT_SEARCH_MS) };
  // A swap is recognized only by both of its halves.
  const older = all.filter(
    (each) => isNewer(override, each) && (overlaps(each, period) || isSwapId(each.id)),
  );
  for (const { member } of schedule.segments(period, older)) if (member === replaces) return true;
  return false;
}

/** Undefined if the receiver notifies its own integrations. */
export function notifiedMember(onCall: OnCallReceiver, segment: Segment): string | undefined {
  const member = selectedMember(onCall, segment);
  return member !== undefined && onCall.contacts.has(member) ? member : undefined;
}

function selectedMember(
  { config, schedule }: OnCallReceiver,
  segment: Segment,
): string | undefined {
  const { next, person, member } = config;
  if (member !== undefined) {
    const { name, unlessOnCall } = member;
    const isSkipped = segment.replacements.has(name) || (unlessOnCall && segment.member === name);
    return !isSkipped && schedule.isInRotation(name, segment.startsAtMs) ? name : undefined;
  }
  if (person === undefined) return next ? segment.next : segment.member;
  return replacementOf(person, segment);
}

/** Whom a step that names `person` notifies. */
export function replacementOf(person: string, { replacements }: Segment): string | undefined {
  return replacements.has(person) ? replacements.get(person) : person;
}
