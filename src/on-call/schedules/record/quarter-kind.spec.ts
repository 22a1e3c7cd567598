import { deflateRawSync } from 'node:zlib';
import { describe, expect, it } from '@jest/globals';
import { changesOf, pagesOf, type Quarter, withContent } from './quarter-kind.ts';

const EMPTY: Quarter = {
  schedule: 'ops',
  startsAtMs: 0,
  expiresAtMs: 1,
  version: 0,
  changes: '',
  pages: '',
};
const PAGE = { atMs: 10, person: 'alice', replica: '', count: 1 };

describe('the lists of a quarter', () => {
  it('keep their times, and the fields of a later release', () => {
    const changes = [{ atMs: 5, duty: { location: 'UTC', later: 1 } }, { atMs: 7 }];
    const pages = [PAGE, { ...PAGE, atMs: 30, later: 1 }];
    const quarter = withContent(EMPTY, { changes, pages });
    expect([changesOf(quarter), pagesOf(quarter)]).toEqual([changes, pages]);
  });

  it.each([
    ['no list', {}],
    ['a null entry', [PAGE, null]],
    ['an invalid time', [{ ...PAGE, atMs: '10' }]],
    ['invalid fields', [{ ...PAGE, count: 0.5, duty: {} }]],
  ])('are empty with %s', (_, content) => {
    const packed = deflateRawSync(JSON.stringify(content)).toString('base64');
    const quarter = { ...EMPTY, changes: packed, pages: packed };
    expect([changesOf(quarter), pagesOf(quarter)]).toEqual([[], []]);
  });
});
