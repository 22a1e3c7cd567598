import { describe, expect, it } from '@jest/globals';
import { DAY_MS } from '../../base/duration.ts';
import { finish, type Steps } from '../../base/time-slices.ts';
import { UTC } from '../../go/zones/location.ts';
import { Zones } from '../../go/zones/zones.ts';
import { loadConfig } from '../../config/load.ts';
import { scheduleConflictWarnings } from '../../config/warnings/schedule-conflicts.ts';
import { type ChangePlan, ChangePlanner } from './change-planner.ts';
import { planAbsence } from './plan-absence.ts';
import { planCancellation } from './plan-deletion.ts';
import { planOverride } from './plan-override.ts';
import { planSwap } from './plan-swap.ts';
import { Roster } from './roster.ts';
import { overridesLab, START_MS } from './testing/overrides-lab.ts';

const MAIN = `
route: { receiver: ops }
receivers: [{ name: ops, webhook_configs: [{ url: http://ops }] }]`;
const SECONDARY = { schedule: 'secondary' };
const zones = new Zones(() => UTC);
const days = (from: number, to: number) => ({
  startsAtMs: START_MS + from * DAY_MS,
  endsAtMs: START_MS + to * DAY_MS,
});

/** Weekly rotations from day 0. The first step pages the primary. */
function setUp(steps: readonly object[], secondary = 'bob carol alice') {
  const schedules = Object.entries({ primary: 'alice bob carol', secondary }).map(
    ([name, members]) => ({
      name,
      location: 'UTC',
      rotations: [{ start: '2027-01-04T09:00', every: '1w', members: members.split(' ') }],
    }),
  );
  const later = steps.map((step) => ({ after: '5m', by: 'call', ...step }));
  const text = JSON.stringify({
    people: ['alice', 'bob', 'carol', 'dave'].map((name) => ({ name })),
    contact_methods: [{ name: 'call', webhook_configs: [{ url: 'http://calls/${person.name}' }] }],
    schedules,
    receivers: [
      { name: 'ops', escalation: { schedule: 'primary', steps: [{ by: 'call' }, ...later] } },
    ],
  });
  const extensions = { text, file: 'extensions.yml' };
  const loaded = loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
  const { overrides } = overridesLab();
  const roster = new Roster(loaded.config, zones, overrides);
  const apply = (plan: (planner: ChangePlanner) => Steps<ChangePlan>) =>
    overrides.apply((snapshot) => finish(plan(new ChangePlanner(roster, snapshot))));
  const author = { createdBy: '', comment: '' };
  const named = (name: string) => {
    const schedule = roster.schedules.get(name);
    if (schedule === undefined) throw new Error('schedule not found');
    return schedule;
  };
  return {
    warnings: () => scheduleConflictWarnings(loaded, zones, START_MS).map(({ message }) => message),
    absence: (person: string, from: number, to: number, coveredBy: string[] = []) =>
      apply((each) =>
        planAbsence(each, { id: person, person, coveredBy, ...days(from, to), ...author }),
      ),
    override: (schedule: string, member: string, from: number, to: number) =>
      apply((each) =>
        planOverride(each, named(schedule), { id: 'cover', member, ...days(from, to), ...author }),
      ),
    swap: () =>
      apply((each) =>
        planSwap(each, named('primary'), {
          id: 'swap',
          first: { member: 'alice', ...days(0, 7) },
          second: { member: 'carol', ...days(14, 21) },
          ...author,
        }),
      ),
    cancelCover: () => apply((each) => planCancellation(each, 'secondary', 'cover')),
  };
}

describe('a schedule change', () => {
  it('covers an absence with a member who is not the secondary, also when it is repeated', async () => {
    const { absence } = setUp([SECONDARY]);
    const { edits, conflicts } = await absence('alice', 0, 7);
    expect(conflicts).toEqual([]);
    expect(edits.map(({ after }) => after.member)).toEqual(['carol', 'alice']);
    const repeated = await absence('alice', 0, 7);
    expect(repeated.edits.every(({ before, after }) => before === after)).toBe(true);
  });

  it('reports an absence that makes the secondary the primary, until the suggested member covers', async () => {
    const { absence, override, cancelCover } = setUp([SECONDARY]);
    const cover = { schedule: 'secondary', members: ['carol'] };
    const expected = [{ teams: ['ops'], person: 'bob', isOnlyPerson: true, cover, ...days(1, 7) }];
    expect((await absence('alice', 1, 7, ['bob'])).conflicts).toMatchObject(expected);
    expect((await override('secondary', 'carol', 1, 7)).conflicts).toEqual([]);
    expect((await cancelCover()).conflicts).toMatchObject(expected);
  });

  it('reports the half of a swap that collides', async () => {
    expect((await setUp([SECONDARY]).swap()).conflicts).toMatchObject([
      { person: 'alice', cover: { members: ['bob'] }, ...days(14, 21) },
    ]);
  });

  it('reports one person in two schedules, even if a later step pages another', async () => {
    const { absence } = setUp([SECONDARY, { to: 'dave' }]);
    expect((await absence('alice', 1, 2, ['bob'])).conflicts).toMatchObject([
      { person: 'bob', isOnlyPerson: false },
    ]);
  });

  it('reports a vacant backup, and suggests no absent member', async () => {
    const { absence } = setUp([{ to: 'backup' }]);
    expect((await absence('alice', 0, 4)).conflicts).toEqual([]);
    expect((await absence('bob', 2, 6)).conflicts).toMatchObject([
      { duties: [{ member: 'carol' }, { member: undefined }], cover: undefined, ...days(2, 4) },
    ]);
  });

  it('reports nothing if all steps page the same duty', async () => {
    expect((await setUp([{}]).absence('alice', 1, 2)).conflicts).toEqual([]);
  });

  it.each([
    [SECONDARY, ['onCall']],
    [{ to: 'backup' }, ['onCall', 'backup']],
  ])('names a backup only if a step pages one: %j', async (step, duties) => {
    const { effects } = await setUp([step]).absence('alice', 1, 2);
    expect(effects.get('primary')?.changes.map(({ duty }) => duty)).toEqual(duties);
  });
});

describe('check-config', () => {
  it('accepts rotations that are one turn apart', () => {
    expect(setUp([SECONDARY]).warnings()).toEqual([]);
  });

  it('finds the first collision of rotations with different lengths', () => {
    expect(setUp([SECONDARY], 'bob carol alice dave').warnings()).toEqual([
      expect.stringContaining(
        '"bob" to the same person, who is on call in "primary" and on call in "secondary" from 2027-02-01T09:00:00.000Z until 2027-02-08',
      ),
    ]);
  });
});
