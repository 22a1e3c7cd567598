import { describe, expect, it } from '@jest/globals';
import { DAY_MS } from '../../base/duration.ts';
import { finish, type Steps } from '../../base/time-slices.ts';
import { type ChangePlan, ChangePlanner } from './change-planner.ts';
import { planAbsence } from './plan-absence.ts';
import { planCancellation } from './plan-deletion.ts';
import { planOverride } from './plan-override.ts';
import { planSwap } from './plan-swap.ts';
import { overridesLab, rosterOf, START_MS } from './testing/overrides-lab.ts';

const AUTHOR = { createdBy: '', comment: '' };
const days = (from: number, to: number) => ({
  startsAtMs: START_MS + from * DAY_MS,
  endsAtMs: START_MS + to * DAY_MS,
});

/** Weekly rotations that start at day 0. */
function setUp() {
  const { overrides } = overridesLab();
  const roster = rosterOf(overrides, { ops: 'alice bob carol dave', db: 'bob erin' }, ['manager']);
  const ops = roster.schedules.get('ops');
  if (ops === undefined) throw new Error('schedule not found');
  const apply = (steps: (planner: ChangePlanner) => Steps<ChangePlan>) =>
    overrides.apply((snapshot) => finish(steps(new ChangePlanner(roster, snapshot))));
  return {
    overrides,
    roster,
    cover: (id: string, member: string, replaces: string | undefined, from: number, to: number) =>
      apply((each) =>
        planOverride(each, ops, { id, member, replaces, ...days(from, to), ...AUTHOR }),
      ),
    swap: (id: string, first: string, second: string, firstDays = days(0, 7)) =>
      apply((each) =>
        planSwap(each, ops, {
          id,
          first: { member: first, ...firstDays },
          second: { member: second, ...days(7, 14) },
          ...AUTHOR,
        }),
      ),
    absence: (person: string, coveredBy: string[], from: number, to: number) =>
      apply((each) =>
        planAbsence(each, { id: 'away', person, coveredBy, ...days(from, to), ...AUTHOR }),
      ),
    cancel: (id: string) => apply((each) => planCancellation(each, 'ops', id)),
    /** The member and the backup. */
    on: (day: number, name = 'ops'): string => {
      const [segment] = roster.segments(roster.schedules.get(name) ?? ops, days(day, day + 1));
      return `${segment?.member} ${segment?.next}`;
    },
  };
}

describe('a swap', () => {
  it.each([
    ['a cover', (lab: ReturnType<typeof setUp>) => lab.cover('x', 'alice', 'bob', 0, 8)],
    ['an override', (lab: ReturnType<typeof setUp>) => lab.cover('x', 'alice', undefined, 0, 8)],
    ['an absence', (lab: ReturnType<typeof setUp>) => lab.absence('bob', ['alice'], 0, 8)],
  ])('yields to %s that names the member who gave up the shift', async (_, change) => {
    const lab = setUp();
    await lab.swap('s', 'alice', 'bob');
    const { edits } = await change(lab);
    expect(lab.on(1)).toMatch(/^alice/);
    await lab.cancel(edits[0]?.after.id ?? '');
    expect(lab.on(1)).toMatch(/^bob/);
  });

  it('is deleted by its reverse, which restores the backup', async () => {
    const { swap, on, overrides } = setUp();
    await swap('s', 'alice', 'bob');
    await swap('back', 'bob', 'alice');
    expect([on(1), on(8), overrides.pending()]).toEqual(['alice bob', 'bob carol', []]);
  });

  it('stays deleted when its reverse is repeated', async () => {
    const { swap, overrides } = setUp();
    await swap('s', 'alice', 'bob');
    await swap('back', 'bob', 'alice');
    expect((await swap('back', 'bob', 'alice')).edits).toEqual([]);
    expect(overrides.pending()).toEqual([]);
  });

  it('can be reversed in part', async () => {
    const { swap, on } = setUp();
    await swap('s', 'alice', 'bob');
    await swap('back', 'bob', 'alice', days(3, 7));
    expect([1, 4, 8].map((day) => on(day).split(' ')[0])).toEqual(['bob', 'alice', 'bob']);
  });

  it('is idempotent, and is canceled by its ID', async () => {
    const { swap, cancel, overrides } = setUp();
    await swap('s', 'alice', 'bob');
    const { revision } = overrides;
    await swap('s', 'alice', 'bob');
    expect(overrides.revision).toBe(revision);
    expect((await cancel('s')).edits.map(({ after }) => after.id)).toEqual(['s.1', 's.2']);
    expect(overrides.pending()).toEqual([]);
  });

  it.each([
    ['alice', 'alice', 'expected shifts of two members'],
    ['nobody', 'bob', 'invalid first.member "nobody"'],
    ['alice', 'carol', 'invalid second: "carol" is not on call in this period'],
    ['alice', 'bob', 'invalid first: "bob" is absent or replaced at 2027-01-06'],
  ])('of %s and %s is rejected as a whole', async (first, second, message) => {
    const { cover, swap, overrides } = setUp();
    await cover('holiday', 'dave', 'bob', 2, 3);
    await expect(swap('s', first, second)).rejects.toThrow(message);
    expect(overrides.pending()).toHaveLength(1);
  });
});

describe('an override', () => {
  it('may repeat another under a new ID, and applies once that is deleted', async () => {
    const { cover, cancel, on } = setUp();
    await cover('old', 'dave', undefined, 1, 3);
    await cover('new', 'dave', undefined, 1, 3);
    await cancel('old');
    expect(on(2)).toMatch(/^dave /);
  });

  it.each([
    ['alice', undefined, '"alice" is already on call in this period'],
    ['alice', 'carol', '"carol" has no shift or backup duty in this period'],
    ['dave', undefined, 'replaced by "carol" until 2027-01-07T09:00:00.000Z; shorten or delete'],
  ])('of %s for %s is rejected because it has no effect', async (member, replaces, message) => {
    const { cover, overrides, roster } = setUp();
    for (const schedule of [...roster.schedules.values()].slice(0, 1))
      await overrides.put(schedule, {
        id: 'holiday',
        member: 'carol',
        replaces: 'dave',
        ...days(0, 3),
        ...AUTHOR,
      });
    await expect(cover('x', member, replaces, 1, 2)).rejects.toThrow(message);
  });

  it('reports who is paged while its member is absent', async () => {
    const { cover } = setUp();
    await cover('holiday', 'dave', 'bob', 0, 1);
    const { effects, absences } = await cover('x', 'bob', undefined, 0, 3);
    expect(absences).toMatchObject([{ id: 'holiday' }]);
    expect(effects.get('ops')?.changes.filter(({ duty }) => duty === 'onCall')).toMatchObject([
      { before: 'alice', after: 'dave', ...days(0, 1) },
      { before: 'alice', after: 'bob', ...days(1, 3) },
    ]);
  });

  it('takes back one night of a cover, until it is deleted', async () => {
    const { cover, cancel, on } = setUp();
    await cover('week', 'dave', 'alice', 0, 7);
    expect((await cover('night', 'alice', 'dave', 2, 3)).absences).toEqual([]);
    expect([1, 2, 3].map((day) => on(day))).toEqual(['dave bob', 'alice bob', 'dave bob']);
    await cancel('night');
    expect(on(2)).toBe('dave bob');
  });

  it.each([
    ['deleted', (lab: ReturnType<typeof setUp>) => lab.cancel('week'), []],
    [
      'shortened',
      (lab: ReturnType<typeof setUp>) => lab.cover('week', 'bob', 'alice', 0, 1),
      ['week'],
    ],
  ])('that takes back a night is deleted when the cover is %s', async (_, change, remaining) => {
    const lab = setUp();
    await lab.cover('week', 'bob', 'alice', 0, 7);
    await lab.cover('night', 'alice', 'bob', 2, 3);
    await change(lab);
    expect(lab.on(2)).toBe('alice bob');
    expect(lab.overrides.pending().map(({ id }) => id)).toEqual(remaining);
  });

  it.each([
    [
      'the cover is only extended',
      3,
      (lab: ReturnType<typeof setUp>) => lab.cover('week', 'bob', 'alice', 0, 8),
    ],
    [
      "it also covers the replacement's own shift",
      9,
      (lab: ReturnType<typeof setUp>) => lab.cancel('week'),
    ],
  ])('that takes back a night remains if %s', async (_, to, change) => {
    const lab = setUp();
    await lab.cover('week', 'bob', 'alice', 0, 7);
    await lab.cover('night', 'alice', 'bob', 2, to);
    await change(lab);
    expect(lab.overrides.pending().map(({ id }) => id)).toContain('night');
  });

  it('does not take back an absence', async () => {
    const { cover, absence } = setUp();
    await absence('alice', ['dave'], 0, 7);
    await expect(cover('night', 'alice', 'dave', 2, 3)).rejects.toMatchObject({
      reason: { type: 'absent', name: 'alice', at: '2027-01-11T09:00:00.000Z' },
    });
  });

  it('has an effect if it replaces only a person whom a step names', async () => {
    const { effects } = await setUp().cover('x', 'dave', 'manager', 0, 1);
    expect(effects.get('ops')?.changes).toMatchObject([{ duty: 'step', after: 'dave' }]);
  });
});

describe('an absence', () => {
  it('applies to all schedules of the person, and is canceled in all', async () => {
    const { absence, cancel, on } = setUp();
    await absence('bob', ['dave'], 0, 10);
    expect([on(1), on(8), on(1, 'db')]).toEqual(['alice dave', 'dave carol', 'erin undefined']);
    await cancel('away');
    expect([on(1), on(8), on(1, 'db')]).toEqual(['alice bob', 'bob carol', 'bob erin']);
  });

  it('stays in the other schedules when its override in a removed one is canceled', async () => {
    const { absence, overrides } = setUp();
    await absence('bob', [], 0, 10);
    const planner = new ChangePlanner(
      rosterOf(overrides, { db: 'bob erin' }),
      overrides.snapshot(),
    );
    expect(finish(planCancellation(planner, 'ops', 'away')).edits).toMatchObject([
      { after: { schedule: 'ops' } },
    ]);
  });

  it.each([
    ['joins later', { ops: 'alice bob carol dave', web: 'alice erin' }, 'web', 'alice'],
    ['joins instead', { ops: 'bob carol dave', web: 'alice erin' }, 'ops', 'alice'],
    ['is in after a rename', { web: 'alice erin' }, 'web', 'alice'],
    ['is in after a rename and its cleanup', { web: 'alice erin' }, 'ops', 'erin'],
  ])('applies in a schedule that the person %s', async (_, rotations, canceledIn, afterwards) => {
    const { absence, overrides } = setUp();
    await absence('alice', ['dave'], 0, 3);
    const roster = rosterOf(overrides, rotations);
    const onCall = (): unknown =>
      [...roster.schedules.values()]
        .map((each) => [...roster.segments(each, days(1, 2))][0]?.member)
        .at(-1);
    expect(onCall()).toBe('erin');
    await overrides.apply((snapshot) =>
      finish(planCancellation(new ChangePlanner(roster, snapshot), canceledIn, 'away')),
    );
    expect(onCall()).toBe(afterwards);
  });

  it('keeps a swap that the person has arranged', async () => {
    const { swap, absence, on } = setUp();
    await swap('s', 'alice', 'bob');
    await absence('alice', ['dave'], 0, 9);
    expect([1, 8, 10].map((day) => on(day).split(' ')[0])).toEqual(['bob', 'dave', 'alice']);
  });

  it('lets its replacement swap the covered shift', async () => {
    const { swap, absence, on } = setUp();
    await absence('alice', ['dave'], 0, 7);
    await swap('s', 'dave', 'bob');
    expect([1, 8].map((day) => on(day).split(' ')[0])).toEqual(['bob', 'dave']);
  });

  it.each([
    ['nobody', [], 'not in any schedule'],
    ['alice', ['erin'], 'invalid coveredBy "erin": expected one of bob, carol, dave'],
    ['dave', [], '"dave" has no shift or backup duty'],
  ])('of %s covered by %j is rejected', async (person, coveredBy, message) => {
    await expect(setUp().absence(person, coveredBy, 0, 1)).rejects.toThrow(message);
  });
});

it.each([
  [{ ops: 'alice bob carol dave' }, [undefined, undefined, undefined]],
  [{ infra: 'alice bob carol dave' }, ['scheduleNotFound', 'scheduleNotFound', 'scheduleNotFound']],
  [{ ops: 'alice bob carol' }, [undefined, undefined, 'memberLeft']],
  [{ ops: 'alice bob dave' }, [undefined, undefined, 'personNotFound']],
  [{ ops: 'alice carol bob dave' }, [undefined, 'shiftMoved', 'shiftMoved']],
])('a reload to %j leaves the problems %j', async (rotations, expected) => {
  const { swap, cover, overrides } = setUp();
  await swap('s', 'alice', 'bob');
  await cover('holiday', 'dave', 'carol', 14, 15);
  const roster = rosterOf(overrides, rotations);
  expect(overrides.pending().map((each) => roster.problemOf(each, START_MS))).toEqual(expected);
});
