import { describe, expect, it } from '@jest/globals';
import { UTC } from './location.ts';
import { zoneProblem, Zones } from './zones.ts';

describe('the name of a zone', () => {
  it.each(['', 'UTC', 'Local', 'Europe/Berlin', 'US/Eastern', 'EST', 'EST5EDT', 'GMT0', 'Cuba'])(
    'can be %j',
    (name) => {
      expect(zoneProblem(name)).toBeUndefined();
    },
  );

  it('can be an alias, or a zone without an abbreviation', () => {
    const zones = new Zones(() => UTC);
    for (const name of ['Asia/Kathmandu', 'Asia/Katmandu', 'America/Caracas', 'Etc/GMT-14']) {
      expect(zones.load(name).name).toBe(name);
    }
    expect(zones.load('Asia/Kathmandu').at(0)).toMatchObject({ offsetSeconds: 19_800 });
  });

  it.each(['Foo/Bar', 'europe/berlin', '+01:00', 'utc', 'local', 'gmt', 'cuba'])(
    'cannot be %j',
    (name) => {
      expect(zoneProblem(name)).toBe(`unknown time zone ${name}`);
    },
  );

  it('cannot be an abbreviation that the zone database does not have', () => {
    const names = 'ACT AET AST BST CST CTT EAT ECT IST JST NST PST SST VST SystemV/PST8PDT';
    for (const name of names.split(' ')) {
      expect(zoneProblem(name)).toBe(`unknown time zone ${name}`);
    }
  });

  it.each(['/etc/localtime', '../UTC', '\\x'])('cannot be a path like %j', (name) => {
    expect(zoneProblem(name)).toBe('time: invalid location name');
  });
});

it.each([
  ['America/Vancouver', 'MST'],
  ['America/Edmonton', 'CST'],
  ['America/Inuvik', 'CST'],
  ['America/Winnipeg', 'EST'],
])('abbreviates %s, which ended daylight saving time in 2026, as %s', (name, abbreviation) => {
  const zone = new Zones(() => UTC).load(name);
  expect(zone.at(Date.parse('2027-01-15') / 1000)).toMatchObject({ abbreviation, isDst: false });
});
