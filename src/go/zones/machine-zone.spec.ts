import { describe, expect, it } from '@jest/globals';
import { zoneFile } from '../../base/testing/zone-files.ts';
import { machineZone } from './machine-zone.ts';

const SUMMER = Date.parse('2026-07-01T10:00:00Z') / 1000;
const BERLIN = zoneFile([{ offsetSeconds: 3600, letters: 'CET' }], 'CET-1CEST,M3.5.0,M10.5.0/3');

function zone(tz: string | undefined, files: Readonly<Record<string, Uint8Array>> = {}): string {
  const readFile = (path: string): Uint8Array => {
    const bytes = files[path];
    if (bytes === undefined) throw new Error('ENOENT');
    return bytes;
  };
  const location = machineZone({ tz, readFile });
  return `${location.name} ${location.at(SUMMER).abbreviation}`;
}

describe('machineZone', () => {
  it('reads /etc/localtime by content, not by file name', () => {
    expect(zone(undefined, { '/etc/localtime': BERLIN })).toBe('Local CEST');
    expect(zone(undefined, { '/etc/localtime': new Uint8Array(3) })).toBe('UTC UTC');
    expect(zone(undefined)).toBe('UTC UTC');
  });

  it.each([
    ['', 'UTC UTC'],
    [':', 'UTC UTC'],
    ['UTC', 'UTC UTC'],
    ['Europe/Berlin', 'Europe/Berlin CEST'],
    [':Europe/Berlin', 'Europe/Berlin CEST'],
    ['GMT+3', 'UTC UTC'],
    ['CET-1CEST', 'UTC UTC'],
    ['BST', 'UTC UTC'],
    ['Local', 'UTC UTC'],
    ['/etc/localtime', 'Local CEST'],
    ['/own/zone', '/own/zone CEST'],
    ['/usr/share/zoneinfo/Asia/Tokyo', 'Asia/Tokyo JST'],
    ['/no/such/file', 'UTC UTC'],
  ])('with TZ=%j is %s', (tz, expected) => {
    expect(zone(tz, { '/etc/localtime': BERLIN, '/own/zone': BERLIN })).toBe(expected);
  });
});
