import { expect, it, jest } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { Schedule } from './schedule.ts';
import { overridesLab, rosterOf, START_MS } from './testing/overrides-lab.ts';

it('computes a shift again only after an override of its own schedule', async () => {
  const { overrides } = overridesLab();
  const roster = rosterOf(overrides, { db: 'ann bob', web: 'cy dee' }, ['ann']);
  const segments = jest.spyOn(Schedule.prototype, 'segments');
  const computationsAfter = async (name: string, member: string): Promise<number> => {
    const schedule = roster.schedules.get(name);
    if (schedule === undefined) throw new Error(`no schedule ${name}`);
    const period = { startsAtMs: START_MS, endsAtMs: START_MS + HOUR_MS };
    await overrides.put(schedule, { id: 'a', member, ...period, createdBy: 'ann', comment: '' });
    segments.mockClear();
    roster.shiftAt('ann', START_MS);
    return segments.mock.calls.length;
  };
  roster.shiftAt('ann', START_MS);
  expect(await computationsAfter('web', 'dee')).toBe(0);
  expect(await computationsAfter('db', 'bob')).toBe(1);
});
