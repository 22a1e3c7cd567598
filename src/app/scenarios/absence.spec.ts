import { describe, expect, it } from '@jest/globals';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import { ActiveRoster } from '../../on-call/readers/active-roster.ts';
import { INVALID_OVERRIDE } from '../../on-call/schedules/override-edits.ts';
import type { Override } from '../../on-call/schedules/override-kind.ts';
import { Overrides } from '../../on-call/schedules/overrides.ts';
import { Engine } from '../testing/engine.ts';

const START = '2026-03-02T00:00:00Z';
const START_MS = Date.parse(START);
const MEMBERS = ['alice', 'bob', 'carol', 'dave'];
const PEOPLE = [...MEMBERS, 'manager'];
const MAIN = `
route: { receiver: ops, group_by: [alertname], group_wait: 30s, group_interval: 5m, repeat_interval: 15m }
receivers: [{ name: ops, webhook_configs: [{ url: http://ops, send_resolved: false }] }]
time_intervals: [{ name: night, time_intervals: [{ times: [{ start_time: '02:00', end_time: '05:00' }] }] }]
`;

function start(schedule: object, steps: readonly object[], withoutPhone = ''): Promise<Engine> {
  const extensions = JSON.stringify({
    people: PEOPLE.map((name) => ({ name, ...(name !== withoutPhone && { phone: name }) })),
    contact_methods: [
      {
        name: 'call',
        webhook_configs: [{ url: 'http://calls/${person.phone}', send_resolved: false }],
      },
    ],
    schedules: [{ name: 'ops', location: 'UTC', ...schedule }],
    receivers: [{ name: 'ops', escalation: { schedule: 'ops', steps } }],
  });
  return Engine.start({ main: MAIN, extensions }, START);
}

function pagesOf({ notified }: Engine): readonly { atMs: number; to: string; alert: string }[] {
  return notified.map((line) => {
    const [time, receiver = '', alert = ''] = line.split(' ');
    return {
      atMs: Date.parse(`${START.slice(0, 11)}${time}Z`),
      to: receiver.replace('/call', ''),
      alert,
    };
  });
}

describe('an absence', () => {
  it('redirects the steps to the backup and to a named person until it ends', async () => {
    const rotations = [{ start: '2026-03-01T09:00', every: '1w', members: MEMBERS }];
    const later = ['backup', 'manager'].map((to) => ({ after: '2m', by: 'call', to }));
    const engine = await start({ rotations }, [{ by: 'call' }, ...later]);
    await engine.override('ops', 'carol', HOUR_MS, 'bob');
    await engine.override('ops', 'dave', 10 * MINUTE_MS, 'manager');
    engine.fire('A');
    await engine.until('00:14:00');
    expect(pagesOf(engine).map(({ to }) => to)).toEqual(['alice', 'carol', 'dave', 'manager']);
  });
});

describe('random rotations, overrides and absences', () => {
  const HOURS = 8;

  function randomTeam(below: (limit: number) => number): Promise<Engine> {
    const rotations = Array.from({ length: 1 + below(3) }, () => ({
      start: `2026-03-0${below(4) === 0 ? 2 : 1}T0${below(4)}:00`,
      ...(below(3) === 0 && { end: `2026-03-02T0${4 + below(4)}:00` }),
      every: '1d',
      members: Array.from({ length: 1 + below(4) }, () => MEMBERS[below(4)]),
      active_time_intervals: below(4) === 0 ? ['night'] : [],
    }));
    const targets = [undefined, 'backup', PEOPLE[below(5)]];
    const first = below(3);
    const steps = targets.map((_, i) => ({
      by: 'call',
      to: targets[(first + i) % 3],
      ...(i > 0 && { after: '4m' }),
    }));
    return start({ rotations, substitutes: ['dave'] }, steps, PEOPLE[below(10)]);
  }

  /** Returns the overrides that pass validation. */
  async function addOverrides(
    engine: Engine,
    below: (limit: number) => number,
  ): Promise<readonly Override[]> {
    const overrides = engine.app.get(Overrides);
    for (const schedule of engine.app.get(ActiveRoster).current.schedules.values())
      for (let i = 0; i < 16; i++) {
        const startsAtMs = START_MS + below(HOURS * 60) * MINUTE_MS;
        const draft = {
          id: String(i),
          member: MEMBERS[below(4)] ?? '',
          replaces: PEOPLE[below(7)],
          startsAtMs,
          endsAtMs: startsAtMs + (1 + below(below(4) === 0 ? 3000 : 200)) * MINUTE_MS,
          createdBy: '',
          comment: '',
        };
        await engine.settle(
          overrides
            .put(schedule, draft)
            .catch((error: unknown) => expect(error).toMatchObject({ code: INVALID_OVERRIDE })),
        );
      }
    return overrides.of('ops');
  }

  it.each(Array.from({ length: 12 }, (_, i) => i + 1))(
    'page a person or the team, and never an absent person (seed %d)',
    async (seed) => {
      const random = new SeededRandom(seed);
      const below = (limit: number): number => Math.floor(random.next() * limit);
      const engine = await randomTeam(below);
      const overrides = await addOverrides(engine, below);
      const missed: string[] = [];
      for (let hour = 0; hour < HOURS; hour++) {
        const name = `A${hour}`;
        await engine.clock.advance(below(30) * MINUTE_MS);
        engine.fire(name);
        await engine.clock.advance(MINUTE_MS);
        if (!pagesOf(engine).some(({ alert }) => alert === name)) missed.push(name);
        await engine.clock.advance(44 * MINUTE_MS);
        engine.resolve(name);
      }
      const toAbsent = pagesOf(engine).filter(({ atMs, to }) =>
        overrides.some(
          (each) => each.replaces === to && each.startsAtMs <= atMs && atMs < each.endsAtMs,
        ),
      );
      const roster = engine.app.get(ActiveRoster).current;
      const period = { startsAtMs: START_MS, endsAtMs: engine.clock.now() };
      const ownBackup = [...roster.schedules.values()]
        .flatMap((schedule) => [...roster.segments(schedule, period)])
        .filter(({ member, next }) => next !== undefined && next === member);
      expect({ missed, toAbsent, ownBackup }).toEqual({ missed: [], toAbsent: [], ownBackup: [] });
    },
  );
});
