import { describe, expect, it } from '@jest/globals';
import { DAY_MS, HOUR_MS, MINUTE_MS, WEEK_MS } from '../../../base/duration.ts';
import { fc } from '../../../base/testing/properties.ts';
import { UTC } from '../../../go/zones/location.ts';
import { Zones } from '../../../go/zones/zones.ts';
import { loadConfig } from '../../../config/load.ts';
import { Rotation, type Turn } from '../../../on-call/schedules/rotation.ts';
import { joinSegments, Schedule } from '../../../on-call/schedules/schedule.ts';
import type { RotationConfig } from '../../../on-call/schedules/schema.ts';
import { type MembershipChange, planMembership } from './membership-plan.ts';

const LOCATIONS = ['UTC', 'Europe/Berlin', 'America/New_York', 'Australia/Lord_Howe'];
const PEOPLE = ['ann', 'ben', 'cat', 'dan', 'eve', 'fay'];
/** A Monday. The clocks of every location but UTC change within the next five weeks. */
const START_MS = Date.UTC(2027, 2, 1);
const zones = new Zones(() => UTC);
const { timeIntervals } = loadConfig({
  file: 'alertmanager.yml',
  mode: 'fallback',
  text: JSON.stringify({
    route: { receiver: 'ops' },
    receivers: [{ name: 'ops' }],
    time_intervals: [
      { name: 'weekend', time_intervals: [{ weekdays: ['saturday', 'sunday'] }] },
      { name: 'night', time_intervals: [{ times: [{ start_time: '22:00', end_time: '24:00' }] }] },
    ],
  }),
}).config;

function rotation(members: string, fields: Partial<RotationConfig> = {}): RotationConfig {
  const defaults = { startLocalMs: START_MS, endLocalMs: undefined, everyMs: WEEK_MS };
  return { ...defaults, members: members.split(' '), activeTimeIntervals: [], ...fields };
}

function scheduleOf(rotations: readonly RotationConfig[], location = 'UTC'): Schedule {
  const config = { name: 'ops', location, matchers: [], substitutes: [], hasCalendarFeeds: false };
  return new Schedule({ ...config, rotations }, timeIntervals, zones);
}

function apply(schedule: Schedule, change: MembershipChange, others: Schedule[] = []): Schedule {
  const { rotations } = planMembership(schedule, change, others);
  return scheduleOf(
    rotations.map(({ config }) => config),
    schedule.config.location,
  );
}

/** Applies commands such as `join eve` on the second day, and returns the members of each rotation. */
function membersAfter(
  rotations: RotationConfig[],
  commands: string[],
  others: Schedule[] = [],
): string[] {
  const result = commands.reduce((schedule, command) => {
    const [kind, person = '', ...chainNames] = command.split(' ');
    const change = { kind, person, chainNames, fromMs: START_MS + DAY_MS } as MembershipChange;
    return apply(schedule, change, others);
  }, scheduleOf(rotations));
  return result.config.rotations.map(({ members }) => members.join(' '));
}

const WEEKEND = { activeTimeIntervals: ['weekend'], startLocalMs: START_MS - 2 * DAY_MS };
const NIGHT = { activeTimeIntervals: ['night'] };
const HOLIDAY = { startLocalMs: START_MS + 20 * DAY_MS, endLocalMs: START_MS + 24 * DAY_MS };

describe('planMembership', () => {
  it.each<[string, RotationConfig[], string[], string[]]>([
    ['puts a new member last', [rotation('a b c')], ['join x'], ['a b c', 'b c a x']],
    ['gives an only member no second turn', [rotation('a')], ['join x'], ['a', 'x a']],
    [
      'edits a successor that has not started',
      [rotation('a b c')],
      ['join x', 'leave b'],
      ['a b c', 'c a x'],
    ],
    [
      'cancels a leave that has not begun',
      [rotation('a b c')],
      ['leave b', 'join b'],
      ['a b c', 'b c a'],
    ],
    [
      'merges the turns that only the leaver separated',
      [rotation('a b a c')],
      ['leave b'],
      ['a b a c', 'c a'],
    ],
    [
      'keeps deliberate double turns',
      [rotation('a a b b c')],
      ['leave c'],
      ['a a b b c', 'a b b a'],
    ],
    [
      'keeps the night rotation staggered after a join',
      [rotation('a b c'), rotation('b c a', NIGHT)],
      ['join x'],
      ['a b c', 'b c a x', 'b c a', 'c a x b'],
    ],
    [
      'keeps the night rotation staggered after a leave',
      [rotation('a b c d'), rotation('b c d a', NIGHT)],
      ['leave b'],
      ['a b c d', 'c d a', 'b c d a', 'd a c'],
    ],
    [
      'joins only the named rotation',
      [rotation('a b'), rotation('c d', WEEKEND)],
      ['join x weekend'],
      ['a b', 'c d', 'd c x'],
    ],
    [
      'leaves only the rotations that have the person',
      [rotation('a b c'), rotation('d e', WEEKEND)],
      ['leave b'],
      ['a b c', 'c a', 'd e'],
    ],
    [
      'does not join a temporary rotation',
      [rotation('a b'), rotation('a b', HOLIDAY)],
      ['join x'],
      ['a b', 'b a x', 'a b'],
    ],
    [
      'does not join a rotation without handovers',
      [rotation('a b'), rotation('noc', { ...NIGHT, everyMs: undefined })],
      ['join x'],
      ['a b', 'b a x', 'noc'],
    ],
  ])('%s', (_title, rotations, commands, expected) => {
    expect(membersAfter(rotations, commands)).toEqual(expected);
  });

  it('keeps a secondary schedule staggered', () => {
    const primary = apply(scheduleOf([rotation('a b c')]), {
      kind: 'join',
      person: 'x',
      fromMs: START_MS + DAY_MS,
      chainNames: [],
    });
    expect(membersAfter([rotation('b c a')], ['join x'], [primary])).toEqual(['b c a', 'c a x b']);
  });

  it.each<[RotationConfig[], string, string]>([
    [[rotation('a')], 'leave a', '"a" is the last member of rotations[0]; let another person join'],
    [[rotation('a', { everyMs: undefined })], 'leave a', 'rotations[0]; replace the name'],
    [
      [rotation('a b'), rotation('a', { endLocalMs: START_MS + WEEK_MS * 3 })],
      'leave a',
      '"a" is the last member of rotations[1]; replace the name',
    ],
    [[rotation('a', { everyMs: undefined })], 'join x', 'add a shift length'],
    [[rotation('a b', { endLocalMs: START_MS + WEEK_MS })], 'join x', 'no rotation has a handover'],
    [[rotation('a b'), rotation('c d', WEEKEND)], 'join x', '--rotation=weekend (c, d)'],
    [[rotation('a b')], 'join x night', 'invalid --rotation "night": expected one of default'],
    [
      [rotation('a b'), rotation('a b c', { startLocalMs: START_MS + WEEK_MS * 3 })],
      'join x',
      'rotations[0] has no end',
    ],
  ])('rejects case %#', (rotations, command, message) => {
    expect(() => membersAfter(rotations, [command])).toThrow(message);
  });
});

describe('random joins and leaves', () => {
  const HORIZON_TURNS = 24;
  const schedules = fc.record({
    location: fc.constantFrom(...LOCATIONS),
    // 02:30 is skipped when daylight saving time begins.
    timeOfDayMs: fc.constantFrom(0, 2 * HOUR_MS + 30 * MINUTE_MS, 9 * HOUR_MS),
    weekday: fc.nat(6),
    everyMs: fc.constantFrom(DAY_MS, 3 * DAY_MS, WEEK_MS, 2 * WEEK_MS),
    size: fc.integer({ min: 1, max: 5 }),
    layer: fc.constantFrom(undefined, 'night', 'weekend'),
    stagger: fc.nat(4),
  });
  const steps = fc.array(
    fc.record({
      person: fc.constantFrom(...PEOPLE),
      waitMs: fc.oneof(
        fc.constant(0),
        fc.nat(20 * 48).map((n) => n * 30 * MINUTE_MS),
      ),
      noticeMs: fc.oneof(
        fc.constant(0),
        fc.nat(30).map((n) => n * DAY_MS),
      ),
    }),
    { minLength: 1, maxLength: 5 },
  );

  /** The turns of one layer, from the rotations that page. Fails if two of them overlap. */
  function turnsOf(
    schedule: Schedule,
    layer: string | undefined,
    untilMs: number,
  ): (Turn & { members: readonly string[] })[] {
    const configs = schedule.config.rotations.filter(
      (each) => each.activeTimeIntervals[0] === layer,
    );
    return configs.flatMap((config) => {
      const all = new Rotation(
        { ...config, activeTimeIntervals: [] },
        schedule.zone,
        schedule.intervals,
      );
      const turns = [];
      for (let atMs = all.boundaryAfter(0); atMs < untilMs; atMs = all.boundaryAfter(atMs)) {
        const turn = all.activeTurn(atMs);
        if (turn)
          turns.push({ ...turn, endsAtMs: all.boundaryAfter(atMs), members: config.members });
      }
      return turns;
    });
  }

  function dutiesOf(schedule: Schedule, endsAtMs: number): string[] {
    const segments = schedule.segments({ startsAtMs: START_MS - DAY_MS, endsAtMs }, []);
    return Array.from(
      joinSegments(segments, ({ member, next }) => `${member} ${next}`),
      ({ startsAtMs, member, next }) => `${startsAtMs} ${member} ${next}`,
    );
  }

  /** Equal for lists with the same cyclic order. */
  function cycleOf(members: readonly string[]): string {
    const first = members.indexOf(members.toSorted()[0] ?? '');
    return [...members.slice(first), ...members.slice(0, first)].join(' ');
  }

  function checkLayer(
    before: Schedule,
    after: Schedule,
    layer: string | undefined,
    change: MembershipChange,
    untilMs: number,
  ): void {
    const { kind, person, fromMs } = change;
    const [old, turns] = [turnsOf(before, layer, untilMs), turnsOf(after, layer, untilMs)];
    const others = (members: readonly string[]): string[] =>
      members.filter((each) => each !== person);
    const problems = turns.flatMap(({ startsAtMs, endsAtMs, member, members }, i) => {
      const was = old[i];
      if (was?.startsAtMs !== startsAtMs || was.endsAtMs !== endsAtMs) return `handover ${i} moved`;
      if (startsAtMs < fromMs)
        return member === was.member ? [] : `past or current turn ${i} changed`;
      if (members.includes(person) !== (kind === 'join')) return `turn ${i} has the old members`;
      if (member === turns[i - 1]?.member && members.length > 1)
        return `${member} has turn ${i} too`;
      return cycleOf(others(members)) === cycleOf(others(was.members))
        ? []
        : `turn ${i} has another order`;
    });
    expect({ problems, turns: turns.length }).toEqual({ problems: [], turns: old.length });
    // A colleague skips a turn only for a later change, a staggered rotation, or to avoid two turns in a row.
    const coming = (list: typeof turns): typeof turns =>
      list.filter(({ startsAtMs }) => startsAtMs >= fromMs);
    const [first] = coming(old);
    const isStaggeredPair =
      first?.members.length === 3 &&
      before.config.rotations.some((each) => each.activeTimeIntervals.length > 0);
    if (
      layer !== undefined ||
      (kind === 'leave' && isStaggeredPair) ||
      coming(old).some(({ members }) => members !== first?.members)
    )
      return;
    const sequences = [old, turns].map((list) =>
      others(coming(list).map(({ member }) => member)).slice(0, 8),
    );
    const previous = old.findLast(({ startsAtMs }) => startsAtMs < fromMs);
    if (kind === 'join' || sequences[0]?.[0] !== previous?.member)
      expect(sequences[1]).toEqual(sequences[0]);
  }

  it("give a replacement exactly the leaver's later turns, in every rotation", async () => {
    await fc.assert(
      fc.property(
        schedules,
        fc.nat(40 * 48),
        ({ location, timeOfDayMs, weekday, everyMs, size, layer, stagger }, halfHours) => {
          const team = PEOPLE.slice(0, size);
          const startLocalMs = START_MS + weekday * DAY_MS + timeOfDayMs;
          const second = { ...HOLIDAY, everyMs: DAY_MS, activeTimeIntervals: [layer ?? ''] };
          const before = scheduleOf(
            [
              rotation(team.join(' '), { startLocalMs, everyMs }),
              ...(layer ? [rotation(team.toReversed().join(' '), second)] : []),
            ],
            location,
          );
          const replaces = team[stagger % size];
          const fromMs = START_MS + halfHours * 30 * MINUTE_MS;
          const after = apply(before, {
            kind: 'join',
            person: 'x',
            replaces,
            fromMs,
            chainNames: [],
          });
          const turns = (schedule: Schedule): Pick<Turn, 'startsAtMs' | 'member'>[] =>
            [...new Set([undefined, layer])]
              .flatMap((each) => turnsOf(schedule, each, fromMs + 12 * everyMs))
              .map(({ startsAtMs, member }) => ({ startsAtMs, member }));
          expect(turns(after)).toEqual(
            turns(before).map((turn) =>
              turn.member === replaces && turn.startsAtMs >= fromMs
                ? { ...turn, member: 'x' }
                : turn,
            ),
          );
        },
      ),
    );
  });

  it('keep the past, the current shift, the handover times and the order, and give nobody two turns in a row', async () => {
    await fc.assert(
      fc.property(
        schedules,
        steps,
        ({ location, timeOfDayMs, weekday, everyMs, size, layer, stagger }, changes) => {
          const team = PEOPLE.slice(0, size);
          const startLocalMs = START_MS + weekday * DAY_MS + timeOfDayMs;
          const second = {
            everyMs,
            startLocalMs: layer === 'night' ? startLocalMs : START_MS + 5 * DAY_MS,
            activeTimeIntervals: [layer ?? ''],
          };
          const staggered = team.map((_, i) => team[(i + stagger) % size]).join(' ');
          let schedule = scheduleOf(
            [
              rotation(team.join(' '), { startLocalMs, everyMs }),
              ...(layer ? [rotation(staggered, second)] : []),
            ],
            location,
          );
          let nowMs = START_MS;
          let isReported = false;
          for (const { person, waitMs, noticeMs } of changes) {
            nowMs += waitMs;
            const before = schedule;
            const kind = before.leavesAtMs(person) === Infinity ? 'leave' : 'join';
            const change = { kind, person, fromMs: nowMs + noticeMs + 1, chainNames: [] } as const;
            const untilMs = nowMs + 30 * DAY_MS + HORIZON_TURNS * everyMs;
            const layers = [...new Set([undefined, layer])];
            const isLast = layers
              .flatMap((each) => turnsOf(before, each, untilMs))
              .some(
                ({ startsAtMs, members }) =>
                  startsAtMs >= change.fromMs && members.join() === person,
              );
            if (kind === 'leave' && isLast) {
              expect(() => apply(before, change)).toThrow('is the last member');
              continue;
            }
            schedule = apply(before, change);
            isReported ||= planMembership(before, change, []).overlap !== undefined;
            for (const each of layers) checkLayer(before, schedule, each, change, untilMs);
            const handoverMs = Math.min(
              ...layers
                .flatMap((each) =>
                  turnsOf(before, each, untilMs).map(({ startsAtMs }) => startsAtMs),
                )
                .filter((ms) => ms >= change.fromMs),
            );
            expect(dutiesOf(schedule, handoverMs)).toEqual(dutiesOf(before, handoverMs));
          }
          if (layer !== 'night' || stagger % size === 0) return;
          const [days, nights] = [undefined, layer].map((each) =>
            turnsOf(schedule, each, nowMs + 60 * DAY_MS),
          );
          // After a period with one member, the rotations are no longer staggered.
          const alone = days?.findIndex(({ members }) => members.length === 1) ?? -1;
          const shared = days
            ?.slice(0, alone < 0 ? undefined : alone)
            .filter(({ member }, i) => member === nights?.[i]?.member);
          // Two members can be forced to overlap.
          const isForced = isReported && shared?.[0]?.members.length === 2;
          if (!isForced) expect(shared).toEqual([]);
        },
      ),
      { numRuns: 150 },
    );
  });
});
