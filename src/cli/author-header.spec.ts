import { describe, expect, it } from '@jest/globals';
import { authorOf } from '../api/access/author-header.ts';
import { authorHeader } from './author-header.ts';

describe('authorHeader', () => {
  it.each(['ann', '张伟', 'josé', 'CORP\\ann lee', '100%41'])(
    'carries %s to the server',
    (user) => {
      expect(authorOf(Object.fromEntries(new Headers(authorHeader(user))))).toBe(user);
    },
  );

  it('is omitted for a user without a name', () => {
    expect(authorHeader('')).toEqual({});
  });
});
