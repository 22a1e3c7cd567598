import { expect, it, jest } from '@jest/globals';
import { ProgramCache } from './program-cache.ts';

it('compiles a program once, and again after the cache was full', () => {
  const cache = new ProgramCache<string>(10);
  const owner = (size: number) => ({ size, compile: jest.fn(() => `size ${size}`) });
  const first = owner(6);
  for (const each of [first, owner(4), first]) cache.get(each);
  expect(first.compile).toHaveBeenCalledTimes(1);
  cache.get(owner(1));
  expect(cache.get(first)).toBe('size 6');
  expect(first.compile).toHaveBeenCalledTimes(2);
});

it('reuses the space of a deleted program', () => {
  const cache = new ProgramCache<string>(10);
  const owner = () => ({ size: 5, compile: jest.fn(() => 'program') });
  const [kept, deleted] = [owner(), owner()];
  for (const each of [kept, deleted]) cache.get(each);
  cache.delete(deleted);
  for (const each of [deleted, kept]) cache.get(each);
  expect([kept, deleted].map(({ compile }) => compile.mock.calls.length)).toEqual([1, 2]);
});
