import { describe, expect, it } from '@jest/globals';
import { zoneFile } from '../../base/testing/zone-files.ts';
import { readZoneFile } from './zone-file.ts';

const UTC_ONLY = [{ offsetSeconds: 0, letters: 'UTC' }];
const seconds = (text: string): number => Date.parse(text) / 1000;

function shown(rule: string, ...moments: readonly string[]): readonly string[] {
  const zone = readZoneFile('Local', zoneFile(UTC_ONLY, rule));
  return moments.map((moment) => {
    const { abbreviation, offsetSeconds, isDst } = zone.at(seconds(moment));
    return `${abbreviation} ${offsetSeconds / 60}${isDst ? '*' : ''}`;
  });
}

describe('a zone file', () => {
  it('looks up times in its transition table', () => {
    const bytes = zoneFile(
      [
        { offsetSeconds: 3208, letters: 'LMT' },
        {
          from: seconds('1980-04-06T01:00:00Z'),
          offsetSeconds: 7200,
          isDst: true,
          letters: 'CEST',
        },
        { from: seconds('1980-09-28T01:00:00Z'), offsetSeconds: 3600, letters: 'CET' },
      ],
      '',
    );
    const zone = readZoneFile('Local', bytes);
    const at = (text: string): string => zone.at(seconds(text)).abbreviation;
    expect(zone.name).toBe('Local');
    expect(at('1970-01-01T00:00:00Z')).toBe('LMT');
    expect(at('1980-04-06T01:00:00Z')).toBe('CEST');
    expect(at('1980-09-28T00:59:59Z')).toBe('CEST');
    expect(at('2026-07-01T00:00:00Z')).toBe('CET');
  });

  it.each([
    [
      'CET-1CEST,M3.5.0,M10.5.0/3',
      [
        '2026-03-29T00:59:59Z',
        '2026-03-29T01:00:00Z',
        '2026-10-25T00:59:59Z',
        '2026-10-25T01:00:00Z',
      ],
      ['CET 60', 'CEST 120*', 'CEST 120*', 'CET 60'],
    ],
    [
      'AEST-10AEDT,M10.1.0,M4.1.0/3',
      [
        '2026-01-01T00:00:00Z',
        '2026-04-04T16:00:00Z',
        '2026-10-03T15:59:59Z',
        '2026-12-31T23:59:59Z',
      ],
      ['AEDT 660*', 'AEST 600', 'AEST 600', 'AEDT 660*'],
    ],
    [
      '<-02>2<-01>,M3.5.0/-1,M10.5.0/0',
      ['2026-03-29T00:59:59Z', '2026-03-29T01:00:00Z'],
      ['-02 -120', '-01 -60*'],
    ],
    ['<+0545>-5:45', ['2026-01-01T00:00:00Z'], ['+0545 345']],
    [
      'AAA0BBB-1:30,J60/0,364/0',
      [
        '2028-02-29T23:59:59Z',
        '2028-03-01T00:00:00Z',
        '2028-12-29T22:30:00Z',
        '2026-12-30T22:30:00Z',
      ],
      ['AAA 0', 'BBB 90*', 'AAA 0', 'AAA 0'],
    ],
    ['no rule', ['2026-01-01T00:00:00Z'], ['UTC 0']],
  ])('continues with the POSIX rule %s', (rule, moments, expected) => {
    expect(shown(rule, ...moments)).toEqual(expected);
  });

  it('is rejected if malformed or truncated', () => {
    const whole = zoneFile(UTC_ONLY, '');
    for (const bytes of [Buffer.from('Europe/Berlin\n'), whole.subarray(0, 60), Buffer.alloc(0)]) {
      expect(() => readZoneFile('Local', bytes)).toThrow('malformed time zone information');
    }
  });
});
