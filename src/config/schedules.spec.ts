import { describe, expect, it } from '@jest/globals';
import { UTC } from '../go/zones/location.ts';
import { Zones } from '../go/zones/zones.ts';
import { Roster } from '../on-call/schedules/roster.ts';
import { type LoadedConfig, loadConfig } from './load.ts';
import { scheduleGapWarnings } from './warnings/schedule-gaps.ts';

const MAIN = `
route: { receiver: db }
receivers:
  - { name: db, webhook_configs: [{ url: http://example.org }] }
  - { name: alice, webhook_configs: [{ url: http://example.org }] }
  - { name: bob, webhook_configs: [{ url: http://example.org }] }
  - { name: empty }
`;
const START = "start: '2027-01-04T09:00'";
const NOW_MS = Date.parse('2027-01-05T00:00:00Z');
const zones = new Zones(() => UTC);

function load(
  {
    location = 'UTC',
    rotation = `${START}, every: 1w, members: [alice, bob]`,
    receivers = '{ name: db, on_call: { schedule: db } }',
  } = {},
  skipUndefinedReferences = false,
): LoadedConfig {
  const text = `
schedules: [{ name: db, location: '${location}', rotations: [{ ${rotation} }] }]
receivers: [${receivers}]`;
  const extensions = { text, file: 'extensions.yml' };
  return loadConfig({
    text: MAIN,
    file: 'main.yml',
    mode: 'fallback',
    extensions,
    skipUndefinedReferences,
    nowMs: NOW_MS,
  });
}

describe('schedules in the extensions file', () => {
  it('count as a use of their members', () => {
    const { warnings, notes } = load();
    expect([...warnings, ...notes]).toEqual([]);
  });

  it.each([
    [{ location: '' }, 'missing location'],
    [{ location: 'Local' }, 'invalid location "Local"'],
    [{ location: 'Europe/Bonn' }, 'invalid location "Europe/Bonn"'],
    [
      { location: 'Bonn', rotation: `${START}, end: '2027-02-01T00:00', members: [bob]` },
      'invalid location',
    ],
    [{ rotation: 'members: [alice]' }, 'missing start'],
    [{ rotation: "start: '2027-02-30T09:00', members: [alice]" }, 'start: invalid time'],
    [{ rotation: "start: '2027-01-04T09:00:00Z', members: [alice]" }, 'without an offset'],
    [{ rotation: `${START}, end: '2027-01-04T09:00', members: [alice]` }, 'end must be after'],
    [{ rotation: START }, 'missing members'],
    [{ rotation: `${START}, members: [alice, bob]` }, 'missing every'],
    [{ rotation: `${START}, every: 12h, members: [alice, bob]` }, 'invalid every'],
    [{ rotation: `${START}, members: [carol]` }, 'undefined receiver "carol"'],
    [{ rotation: `${START}, members: [empty]` }, '"empty" of schedule "db" has no integrations'],
    [{ rotation: `${START}, members: [db]` }, 'schedules cannot be nested'],
    [
      { rotation: `${START}, members: [bob], active_time_intervals: [x] ` },
      'undefined time interval',
    ],
    [{ receivers: '{ name: db, on_call: {} }' }, 'missing schedule'],
    [{ receivers: '{ name: db, on_call: { schedule: web } }' }, 'undefined schedule "web"'],
    [{ receivers: '{ name: db, on_call: { schedule: db, suffix: -sms } }' }, '"alice-sms"'],
    [{ receivers: '{ name: empty, on_call: { schedule: db } }' }, 'when nobody is on call'],
  ])('reject %j', (options, message) => {
    expect(() => load(options)).toThrow(message);
  });

  it.each(['carol', 'empty'])('treat the unreachable member %s as a gap on the server', (name) => {
    const { config } = load({ rotation: `${START}, members: [${name}]` }, true);
    const roster = new Roster(config, zones, { revision: 0, of: () => [] });
    expect(roster.shiftAt('db', NOW_MS)).toMatchObject({ member: undefined });
    const period = { startsAtMs: NOW_MS, endsAtMs: NOW_MS + 1 };
    const coverage = [...roster.schedules.values()].flatMap((each) => [
      ...roster.coverage(each, period),
    ]);
    expect(coverage).toMatchObject([{ member: undefined, unreachable: name }]);
    expect(config.extensions?.skippedReferences).toHaveLength(1);
  });

  it('require the receivers of a leaving member only until their rotation ends', () => {
    const leaveAt = (time: string) => () =>
      load({
        rotation: `${START}, end: '${time}', members: [carol] }, { start: '${time}', members: [bob]`,
      });
    expect(leaveAt('2027-01-05T00:00')).not.toThrow();
    expect(leaveAt('2027-01-05T00:01')).toThrow('undefined receiver "carol"');
  });

  it("warn about a member's follow-ups", () => {
    const followUps = 'follow_ups: [{ unless: acknowledged, after: 5m, receiver: bob }]';
    const receivers = `{ name: db, on_call: { schedule: db } }, { name: alice, ${followUps} }`;
    expect(load({ receivers }).warnings.map(({ code }) => code)).toEqual(['member_follow_ups']);
  });

  it.each([
    [{}, undefined],
    [{ rotation: `${START}, end: '2027-05-01T00:00', members: [bob]` }, undefined],
    [
      { rotation: `${START}, end: '2027-03-01T00:00', members: [bob]` },
      'nobody on call from 2027-03-01T00:00:00.000Z on',
    ],
    [
      { rotation: "start: '2027-02-01T00:00', members: [bob]" },
      'nobody on call from now until 2027-02-01T00:00:00.000Z',
    ],
    [
      {
        rotation: `${START}, members: [bob]`,
        receivers: '{ name: db, on_call: { schedule: db, next: true } }',
      },
      'no backup (next) on call from now on',
    ],
  ])('warn about gaps in the next 90 days: %j', (options, gap) => {
    const warnings = scheduleGapWarnings(load(options), zones, NOW_MS);
    expect(warnings.map(({ message }) => /has (.*), so/.exec(message)?.[1])).toEqual(
      gap === undefined ? [] : [gap],
    );
  });
});
