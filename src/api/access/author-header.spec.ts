import { describe, expect, it } from '@jest/globals';
import { authorOf } from './author-header.ts';

describe('the author header', () => {
  it.each([
    ['is empty if absent', undefined, ''],
    ['may be percent-encoded', encodeURIComponent('张三 '), '张三'],
    ['may be raw UTF-8', Buffer.from('Zoë').toString('latin1'), 'Zoë'],
    ['may be raw Latin-1', 'Zoë', 'Zoë'],
    ['keeps a literal percent sign', '100% ann', '100% ann'],
    ['is truncated', 'a'.repeat(500), 'a'.repeat(100)],
  ])('%s', (_name, value, expected) => {
    expect(authorOf({ 'x-tocsin-author': value })).toBe(expected);
  });
});
