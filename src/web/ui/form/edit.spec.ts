import { expect, it } from '@jest/globals';
import { accepted, questionOf, startEdit, withChanges } from './edit.ts';

const OPENED = { hasEnded: false, owner: 'ann', comment: 'disk', endMs: 1 };
const edit = withChanges(startEdit(OPENED, ['owner']), OPENED, { comment: 'disk 2', endMs: 1 });

it('stores only the fields that differ', () => {
  expect(edit.changes).toEqual({ comment: 'disk 2' });
});

it.each([
  ['another field', { endMs: 2 }, undefined],
  ['the same field', { comment: 'theirs' }, 'changed'],
  ['a field that the save depends on', { owner: 'bob' }, 'changed'],
  ['whether it has ended', { hasEnded: true, comment: 'theirs' }, 'ended'],
])('asks only if needed after someone else has changed %s', (_, theirs, question) => {
  const current = { ...OPENED, ...theirs };
  expect(questionOf(withChanges(edit, current, { comment: 'disk 3' }), current)).toBe(question);
  expect(questionOf(accepted(edit, current), current)).toBeUndefined();
});

it('follows the object again in a field that is set back', () => {
  const reverted = withChanges(edit, OPENED, { comment: 'disk' });
  expect(reverted.changes).toEqual({});
  expect(questionOf(reverted, { ...OPENED, comment: 'theirs' })).toBeUndefined();
});
