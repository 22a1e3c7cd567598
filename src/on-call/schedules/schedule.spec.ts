import { describe, expect, it } from '@jest/globals';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { UTC } from '../../go/zones/location.ts';
import { Zones } from '../../go/zones/zones.ts';
import type { TimeInterval } from '../../muting/time-intervals/schema.ts';
import type { Override } from './override-kind.ts';
import { joinSegments, Schedule, type Segment } from './schedule.ts';
import type { RotationConfig } from './schema.ts';

const zones = new Zones(() => UTC);
const localMs = (text: string): number => Date.parse(`${text}Z`);

function rotation(
  start: string,
  members: string,
  rest: Partial<RotationConfig> = {},
): RotationConfig {
  return {
    startLocalMs: localMs(start),
    endLocalMs: undefined,
    everyMs: DAY_MS,
    members: members.split(' '),
    activeTimeIntervals: [],
    ...rest,
  };
}

function scheduleOf(location: string, ...rotations: RotationConfig[]): Schedule {
  const night: TimeInterval = {
    times: [{ startMinute: 0, endMinute: 6 * 60 + 10 }],
    location: undefined,
    weekdays: undefined,
    daysOfMonth: undefined,
    months: undefined,
    years: undefined,
  };
  const config = {
    name: 'db',
    location,
    matchers: [],
    hasCalendarFeeds: false,
    rotations,
    substitutes: ['sub'],
  };
  return new Schedule(config, new Map([['night', [night]]]), zones);
}

it("reads a rotation's time intervals in the schedule's time zone", () => {
  const schedule = scheduleOf(
    'Asia/Shanghai',
    rotation('2027-01-01T09:00', 'a'),
    rotation('2027-01-01T09:00', 'c', { activeTimeIntervals: ['night'] }),
  );
  expect(shifts(schedule, '2027-01-02T12:00', '2027-01-03T00:00')).toEqual([
    '01-02T12:00 a -',
    '01-02T16:00 c a',
    '01-02T22:10 a -',
  ]);
});

function override(member: string, from: string, to: string, createdAtMs = 0): Override {
  const times = {
    startsAtMs: localMs(from),
    endsAtMs: localMs(to),
    changedAtMs: 0,
    expiresAtMs: 0,
  };
  const author = { createdBy: '', comment: '', createdAtMs };
  return { schedule: 'db', id: member, member, isDeleted: false, ...times, ...author };
}

/** The start of each shift in UTC, with its member and backup. */
function shifts(
  schedule: Schedule,
  from: string,
  to: string,
  overrides: Override[] = [],
): string[] {
  const period = { startsAtMs: localMs(from), endsAtMs: localMs(to) };
  const who = ({ member = '-', next = '-' }: Segment): string => `${member} ${next}`;
  return Array.from(
    joinSegments(schedule.segments(period, overrides), who),
    (each) => `${new Date(each.startsAtMs).toISOString().slice(5, 16)} ${who(each)}`,
  );
}

describe('Schedule', () => {
  it('hands over when the clocks skip the time, and at the first of two occurrences', () => {
    const schedule = scheduleOf('Europe/Berlin', rotation('2027-03-27T02:30', 'a b'));
    expect(shifts(schedule, '2027-03-27T00:00', '2027-03-29T12:00')).toEqual([
      '03-27T00:00 - -',
      '03-27T01:30 a b',
      '03-28T01:00 b a',
      '03-29T00:30 a b',
    ]);
    expect(shifts(schedule, '2027-10-31T00:00', '2027-11-01T12:00')).toEqual([
      '10-31T00:00 b a',
      '10-31T00:30 a b',
      '11-01T01:30 b a',
    ]);
  });

  it('prefers the last active rotation, and takes a missing backup from the one before', () => {
    const schedule = scheduleOf(
      'UTC',
      rotation('2027-01-01T09:00', 'a b c', { endLocalMs: localMs('2027-01-03T12:00') }),
      rotation('2027-01-02T00:00', 'c', { everyMs: undefined, activeTimeIntervals: ['night'] }),
    );
    expect(shifts(schedule, '2027-01-01T09:00', '2027-01-04T12:00')).toEqual([
      '01-01T09:00 a b',
      '01-02T00:00 c b',
      '01-02T06:10 a b',
      '01-02T09:00 b c',
      '01-03T00:00 c a',
      '01-03T06:10 b c',
      '01-03T09:00 c a',
      '01-03T12:00 - -',
      '01-04T00:00 c -',
      '01-04T06:10 - -',
    ]);
  });

  it('prefers the newest override, and ignores one for a removed member', () => {
    const overrides = [
      override('sub', '2027-01-01T12:00', '2027-01-01T13:00', 2),
      override('b', '2027-01-01T11:00', '2027-01-01T14:00', 1),
      override('removed', '2027-01-01T10:00', '2027-01-01T15:00', 3),
    ];
    const schedule = scheduleOf('UTC', rotation('2027-01-01T09:00', 'a b c'));
    expect(shifts(schedule, '2027-01-01T09:00', '2027-01-01T16:00', overrides)).toEqual([
      '01-01T09:00 a b',
      '01-01T11:00 b c',
      '01-01T12:00 sub b',
      '01-01T13:00 b c',
      '01-01T14:00 a b',
    ]);
  });

  it('makes the member of an override the backup if it covers the whole next turn', () => {
    const schedule = scheduleOf('UTC', rotation('2027-01-01T09:00', 'a b c'));
    const before = (member: string, to: string): string[] =>
      shifts(schedule, '2027-01-01T09:00', '2027-01-01T10:00', [
        override(member, '2027-01-02T09:00', to),
      ]);
    expect(before('sub', '2027-01-03T09:00')).toEqual(['01-01T09:00 a sub']);
    expect(before('sub', '2027-01-02T11:00')).toEqual(['01-01T09:00 a b']);
    expect(before('a', '2027-01-03T09:00')).toEqual(['01-01T09:00 a c']);
  });

  it.each([
    ['a substitute', { b: 'sub' }, ['- -', 'a sub', 'sub c', 'c a']],
    ['another member', { b: 'a' }, ['- -', 'a c', 'c a']],
    ['an absent member', { b: 'c', c: 'sub' }, ['- -', 'a sub', 'sub a']],
    ['a member whom they replace', { b: 'c', c: 'b' }, ['- -', 'a -']],
    ['a removed member', { b: 'removed' }, ['- -', 'a c', 'c a']],
  ])('reassigns only the duties of a member who is replaced by %s', (_, replacements, expected) => {
    const [from, to] = ['2027-01-01T00:00', '2027-01-04T09:00'];
    const overrides = Object.entries(replacements).map(([replaces, member]) => ({
      ...override(member, from, to),
      replaces,
    }));
    const schedule = scheduleOf('UTC', rotation('2027-01-01T09:00', 'a b c'));
    expect(shifts(schedule, from, to, overrides).map((line) => line.slice(12))).toEqual(expected);
  });

  it('ends an override when its member leaves, unless no rotation follows', () => {
    const old = rotation('2027-01-01T09:00', 'a b', { endLocalMs: localMs('2027-01-01T12:00') });
    const [from, to] = ['2027-01-01T10:00', '2027-01-01T14:00'];
    const overrides = [override('b', from, to)];
    const followed = scheduleOf('UTC', old, rotation('2027-01-01T12:00', 'a c'));
    expect(shifts(followed, from, to, overrides)).toEqual(['01-01T10:00 b a', '01-01T12:00 a c']);
    expect(shifts(scheduleOf('UTC', old), from, to, overrides).at(-1)).toBe('01-01T12:00 b -');
  });
});

/** The part of Temporal that the oracle uses; TypeScript's library lacks it. */
interface ZonedTime {
  readonly epochMilliseconds: number;
  toPlainDateTime(): PlainTime;
  getTimeZoneTransition(direction: 'next'): ZonedTime;
}
interface PlainTime {
  add(duration: { days: number }): PlainTime;
  equals(other: PlainTime): boolean;
  toZonedDateTime(zone: string, options: { disambiguation: 'earlier' }): ZonedTime;
}
declare const Temporal: { PlainDateTime: { from(text: string): PlainTime } };

/** Temporal moves a skipped time by the length of the gap, whereas a handover happens at the transition. */
function handoverMs(local: PlainTime, zone: string): number {
  const earlier = local.toZonedDateTime(zone, { disambiguation: 'earlier' });
  const exists = earlier.toPlainDateTime().equals(local);
  return (exists ? earlier : earlier.getTimeZoneTransition('next')).epochMilliseconds;
}

describe.each([
  // The hour in which the clocks change.
  ['Europe/Berlin', 2],
  ['America/New_York', 1],
  ['America/St_Johns', 2],
  ['Australia/Lord_Howe', 1],
  ['Australia/Lord_Howe', 2],
  ['Pacific/Chatham', 3],
  ['America/Santiago', 0],
  ['America/Santiago', 23],
  ['Africa/Casablanca', 2],
  ['Asia/Kolkata', 9],
  ['Asia/Kathmandu', 0],
])('in %s, around %d:00', (zone, hour) => {
  it('agrees with Temporal on who is on call for two years', () => {
    const random = new SeededRandom(hour + zone.length);
    const below = (limit: number): number => Math.floor(random.next() * limit);
    // Daily shifts meet every transition.
    for (const days of [1, 7, 2 + below(20)]) {
      const startMs = Date.UTC(2026, 0, 1 + below(365)) + hour * HOUR_MS + below(60) * MINUTE_MS;
      const start = new Date(startMs).toISOString().slice(0, 16);
      const members = ['a', 'b', 'c', 'd', 'e'].slice(0, 2 + below(4));
      const config = rotation(start, members.join(' '), { everyMs: days * DAY_MS });
      const first = Temporal.PlainDateTime.from(start);
      const expected = Array.from({ length: Math.ceil(731 / days) }, (_, i) => ({
        atMs: handoverMs(first.add({ days: i * days }), zone),
        member: members[i % members.length],
      }));
      const period = {
        startsAtMs: expected[0]?.atMs ?? 0,
        endsAtMs: (expected.at(-1)?.atMs ?? 0) + 1,
      };
      const schedule = scheduleOf(zone, config);
      const actual = Array.from(schedule.segments(period, []), ({ startsAtMs, member }) => ({
        atMs: startsAtMs,
        member,
      }));
      expect(JSON.stringify(actual)).toBe(JSON.stringify(expected));

      // Backwards, so that no lookup benefits from the one before. The delay reaches into a repeated hour.
      const wrong = expected.toReversed().filter(({ atMs, member }) => {
        const startsAtMs = atMs + below(HOUR_MS);
        const [segment] = schedule.segments({ startsAtMs, endsAtMs: startsAtMs + 1 }, []);
        return segment?.member !== member;
      });
      expect(wrong).toEqual([]);
    }
  });
});
