import { describe, expect, it } from '@jest/globals';
import { parseTimestamp } from './timestamp.ts';

describe('parseTimestamp', () => {
  it.each([
    '2028-02-29',
    '2028-02-29T00:00:00Z',
    '2028-02-29t00:00:00.000000000z',
    '2028-02-29T08:00+08:00',
    ' 2028-02-29 08:00:00+0800\n',
    '2028/2/29 00:00 UTC',
    'Tue, 29 Feb 2028 00:00:00 GMT',
    'Tue Feb 29 2028 08:00:00 GMT+0800 (中国标准时间)',
    'Tue Feb 29 00:00:00 UTC 2028',
    'February 29, 2028 00:00 UTC',
  ])('accepts %j', (text) => {
    expect(parseTimestamp(text)).toBe(Date.UTC(2028, 1, 29));
  });

  it('reads a time without an offset as local time', () => {
    expect(parseTimestamp('2027-03-31 08:30')).toBe(new Date(2027, 2, 31, 8, 30).getTime());
  });

  it.each([
    '2027-04-31',
    '2027-04-31T00:00:00Z',
    '2027-02-29T00:00:00+08:00',
    '2100-02-29 00:00',
    '2027/06/31',
    '2027-13-01',
    '2027-00-10',
    '2027-03-31T25:00:00Z',
    'Sat, 31 Apr 2027 00:00:00 GMT',
    'April 31, 2027',
    '',
    '12',
    'yesterday 5',
    '1798761600',
  ])('rejects %j', (text) => {
    expect(parseTimestamp(text)).toBeUndefined();
  });
});
