import { expect, it } from '@jest/globals';
import { UTC } from '../../go/zones/location.ts';
import { Zones } from '../../go/zones/zones.ts';
import { loadConfig } from '../load.ts';
import { rotationWarnings } from './rotations.ts';

const MAIN = `
route: { receiver: db }
receivers: [{ name: db }]
time_intervals:
  - { name: weekend, time_intervals: [{ weekdays: [saturday, sunday], location: Asia/Tokyo }] }
  - { name: utc, time_intervals: [{ weekdays: [sunday] }] }
  - { name: evening, time_intervals: [{ times: [{ start_time: '20:00', end_time: '23:59' }], location: UTC }] }
`;
const CHANGE = '2027-03-01T00:00';
const WEEKLY = { start: '2027-01-04T00:00', every: '1w', members: ['x', 'y'] };
const ENDING = { ...WEEKLY, end: CHANGE };
const NEW = { ...WEEKLY, start: CHANGE };
const DAILY = { ...WEEKLY, every: '1d', members: ['a', 'b', 'c', 'd', 'e', 'f', 'g'] };
const during = (name: string, rotation = WEEKLY): object => ({
  ...rotation,
  active_time_intervals: [name],
});

it.each([
  ['a new rotation below the weekend', [ENDING, during('weekend'), NEW], ['rotation_hidden']],
  ['a new rotation above the weekend', [ENDING, NEW, during('weekend')], []],
  ['a temporary rotation', [WEEKLY, ENDING], []],
  ['seven members on weekends', [during('weekend', DAILY)], ['rotation_member_unused']],
  ['seven members on weekdays', [DAILY, during('weekend')], ['rotation_member_unused']],
  ['seven members on all days', [DAILY], []],
  ['an interval without a location', [during('utc')], []],
  ['an interval that ends at 23:59', [during('evening')], ['rotation_interval_end']],
  ['an ended rotation', [{ ...during('evening'), end: '2027-01-05T00:00' }, WEEKLY], []],
])('checks a schedule with %s', (_, rotations, codes) => {
  const text = JSON.stringify({ schedules: [{ name: 'db', location: 'Asia/Tokyo', rotations }] });
  const extensions = { text, file: 'extensions.yml' };
  const loaded = loadConfig({ text: MAIN, file: 'main.yml', mode: 'fallback', extensions });
  const warnings = rotationWarnings(loaded, new Zones(() => UTC), Date.UTC(2027, 1));
  expect(warnings.map(({ code }) => code)).toEqual(codes);
});
