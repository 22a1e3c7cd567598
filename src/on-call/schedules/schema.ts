import { dayNumber } from '../../base/time/calendar.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { CodedError } from '../../base/errors.ts';
import { promDuration } from '../../base/schema/formats.ts';
import {
  bool,
  list,
  nonEmptyText,
  object,
  optional,
  text,
  transform,
} from '../../base/schema/schema.ts';
import type { Report, Schema } from '../../base/schema/schema.ts';
import { zoneProblem } from '../../go/zones/zones.ts';
import { checkUniqueNames, itemList, type ListSection } from '../../config/extension-section.ts';
import type { MatcherParser } from '../../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../../labels/matchers/matcher.ts';
import { type LabelTexts, labelValues, matcherList } from '../../labels/schema.ts';
import { type NoticeConfig, noticesSchema } from './notices-schema.ts';

const MAX_SCHEDULES = 1000;
const MAX_ROTATIONS = 100;
const MAX_MEMBERS = 100;
const MAX_SHIFT_DAYS = 366;

/** Local times are milliseconds since 1970-01-01T00:00 on the calendar of the schedule's time zone. */
export interface RotationConfig {
  readonly startLocalMs: number;
  readonly endLocalMs: number | undefined;
  /** The length of a shift, in whole calendar days. Undefined only with a single member. */
  readonly everyMs: number | undefined;
  readonly members: readonly string[];
  /** Empty if the rotation is active at all times. */
  readonly activeTimeIntervals: readonly string[];
}

/** An item of `schedules` in the extensions file. */
export interface ScheduleConfig {
  readonly name: string;
  /** An IANA time zone. */
  readonly location: string;
  /** A responder who could create a silence with these matchers may override the schedule. */
  readonly matchers: readonly Matcher[];
  /** The labels of a manual page. Without them, the schedule cannot be paged. */
  readonly pageLabels?: LabelTexts | undefined;
  /** Whether responders can page it regardless of their scope. */
  readonly anyResponderCanPage?: boolean | undefined;
  /** A later rotation takes precedence. */
  readonly rotations: readonly RotationConfig[];
  readonly substitutes: readonly string[];
  readonly notices?: readonly NoticeConfig[] | undefined;
  readonly hasCalendarFeeds: boolean;
  /** Signed into the URLs of the feeds. */
  readonly calendarRevision?: string | undefined;
}

/** Everyone who can be on call: the members of all rotations, and the substitutes. */
export function membersOf({ rotations, substitutes }: ScheduleConfig): readonly string[] {
  return [...new Set([...rotations.flatMap(({ members }) => members), ...substitutes])];
}

export const schedulesSection: ListSection<ScheduleConfig> = {
  key: 'schedules',
  schema: (parser, inSteps) => itemList(inSteps(scheduleSchema(parser))),
  check(schedules, { main, report }) {
    checkUniqueNames('schedules', schedules, report);
    for (const [i, { rotations }] of schedules.entries())
      for (const [k, { activeTimeIntervals }] of rotations.entries())
        for (const [n, name] of activeTimeIntervals.entries())
          if (!main.timeIntervals.has(name))
            report(`undefined time interval ${JSON.stringify(name)} used in rotation`, {
              code: 'undefined_name',
              path: [i, 'rotations', k, 'active_time_intervals', n],
            });
  },
  resolve(schedules = [], { report }) {
    if (schedules.length > MAX_SCHEDULES)
      report(`too many schedules: expected at most ${MAX_SCHEDULES}`);
    return schedules;
  },
};

function scheduleSchema(parser: MatcherParser): Schema<ScheduleConfig | undefined> {
  const shape = {
    name: nonEmptyText(),
    location: nonEmptyText(),
    matchers: matcherList(parser),
    page_labels: labelValues(),
    any_responder_can_page: bool(),
    rotations: itemList(rotationSchema()),
    substitutes: list(text()),
    notices: noticesSchema(),
    calendar: bool(),
    calendar_revision: nonEmptyText(),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { name = '', location = '', matchers = [], rotations = [], substitutes = [] } = given;
    if (name === '') report('missing name in schedule');
    checkLocation(location, report);
    if (rotations.length === 0 || rotations.length > MAX_ROTATIONS)
      report(`invalid rotations: expected 1 to ${MAX_ROTATIONS}`, { path: ['rotations'] });
    const hasCalendarFeeds = given.calendar ?? false;
    const schedule = {
      name,
      location,
      matchers,
      rotations,
      substitutes,
      notices: given.notices,
      hasCalendarFeeds,
      calendarRevision: given.calendar_revision,
    };
    if (membersOf(schedule).length > MAX_MEMBERS)
      report(`too many members and substitutes in schedule: expected at most ${MAX_MEMBERS}`);
    const { page_labels: pageLabels, any_responder_can_page: anyResponderCanPage } = given;
    if (anyResponderCanPage === true && pageLabels === undefined)
      report('any_responder_can_page requires page_labels', { path: ['any_responder_can_page'] });
    return { ...schedule, pageLabels, anyResponderCanPage };
  });
}

/** `Local` is rejected, because replicas in different zones would page different people. */
function checkLocation(location: string, report: Report): void {
  const expected = 'expected an IANA time zone such as Europe/Berlin or UTC';
  if (location === '') report(`missing location in schedule: ${expected}`);
  else if (location === 'Local' || zoneProblem(location) !== undefined)
    report(`invalid location ${JSON.stringify(location)}: ${expected}`, { path: ['location'] });
}

function rotationSchema(): Schema<RotationConfig | undefined> {
  const shape = {
    start: optional(transform(text(), parseLocalTime)),
    end: optional(transform(text(), parseLocalTime)),
    every: optional(promDuration()),
    members: list(text()),
    active_time_intervals: list(text()),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { start, end, every: everyMs, members = [] } = given;
    if (start === undefined) report(`missing start in rotation: ${EXPECTED_LOCAL_TIME}`);
    else if (end !== undefined && end <= start)
      report('end must be after start', { path: ['end'] });
    if (members.length === 0) report('missing members in rotation: expected receiver names');
    if (everyMs === undefined && members.length > 1)
      report('missing every in rotation: expected the length of a shift, such as 1w');
    if (everyMs !== undefined && !isShiftLength(everyMs))
      report(
        `invalid every: expected 1 to ${MAX_SHIFT_DAYS} whole days, such as 1d or 1w; for shorter shifts, use active_time_intervals`,
        { path: ['every'] },
      );
    return {
      startLocalMs: start ?? 0,
      endLocalMs: end,
      everyMs,
      members,
      activeTimeIntervals: given.active_time_intervals ?? [],
    };
  });
}

function isShiftLength(ms: number): boolean {
  return ms > 0 && ms % DAY_MS === 0 && ms <= MAX_SHIFT_DAYS * DAY_MS;
}

const EXPECTED_LOCAL_TIME = 'expected a local time without an offset, such as 2027-01-04T09:00';

function parseLocalTime(given: string): number {
  const match = /^(2\d{3})-(\d\d)-(\d\d)[T ]([01]\d|2[0-3]):([0-5]\d)(?::00)?$/.exec(given) ?? [];
  const [, year = NaN, month = NaN, day = NaN, hour = NaN, minute = NaN] = match.map(Number);
  const localMs = dayNumber(year, month, day) * DAY_MS + hour * HOUR_MS + minute * MINUTE_MS;
  if (!Number.isNaN(localMs)) return localMs;
  throw new CodedError('bad_time', `invalid time ${JSON.stringify(given)}: ${EXPECTED_LOCAL_TIME}`);
}
