import { describe, expect, it } from '@jest/globals';
import { DAY_MS } from '../../../base/duration.ts';
import { finish } from '../../../base/time-slices.ts';
import { UTC } from '../../../go/zones/location.ts';
import { Zones } from '../../../go/zones/zones.ts';
import { loadConfig } from '../../../config/load.ts';
import { Roster } from '../../../on-call/schedules/roster.ts';
import { scheduleState, shiftViews } from './schedule-views.ts';

const START_MS = Date.UTC(2027, 0, 4);
const MAIN = `
route: { receiver: ops }
receivers: [{ name: ops, webhook_configs: [{ url: http://ops }] }]`;
const EXTENSIONS = `
people: [{ name: alice, phone: a }, { name: bob }, { name: manager, phone: m }]
contact_methods: [{ name: call, webhook_configs: [{ url: 'http://calls/\${person.phone}' }] }]
schedules: [{ name: ops, location: UTC, rotations: [{ start: '2027-01-04T00:00', every: 1w, members: [alice, bob] }] }]
receivers: [{ name: ops, escalation: { schedule: ops, steps: [{ by: call }, { after: 5m, by: call, to: manager }] } }]`;

const extensions = { text: EXTENSIONS, file: 'extensions.yml' };
const { config } = loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
const roster = new Roster(config, new Zones(() => UTC), { revision: 0, of: () => [] });

describe.each([...roster.schedules])('the schedule %s', (_, schedule) => {
  it('lists steps by team, person and method', () => {
    expect(finish(scheduleState(roster, schedule, START_MS))).toMatchObject({
      namedPeople: ['manager'],
      receivers: ['alice', 'manager'].map((member) => ({
        receiver: 'ops',
        member,
        method: 'call',
      })),
    });
  });

  it.each([
    [92, { endsAt: '2027-01-18T00:00:00.000Z' }],
    [14, { endsAt: '2027-01-18T00:00:00.000Z' }],
    [10, { endsAt: '2027-01-14T00:00:00.000Z', continues: true }],
  ])('ends the last shift at its handover or after %d days', (limitDays, end) => {
    const period = { startsAtMs: START_MS, endsAtMs: START_MS + 10 * DAY_MS };
    const shifts = finish(shiftViews(roster, schedule, period, START_MS + limitDays * DAY_MS));
    const startsAt = '2027-01-11T00:00:00.000Z';
    expect(shifts.slice(1)).toEqual([
      { startsAt, ...end, unreachable: 'bob', backups: [{ startsAt, member: 'alice' }] },
    ]);
  });
});
