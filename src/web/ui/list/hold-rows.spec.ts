import { expect, it } from '@jest/globals';
import { countChanges, holdRows, patchRows, type ShownRow } from './hold-rows.ts';

/** The letter is the key, and its case is the content. */
const rows = (text: string): ShownRow<string>[] =>
  Array.from(text, (row) => ({ key: row.toLowerCase(), row, isGone: false }));
const textOf = (shown: readonly ShownRow<string>[]): string =>
  shown.map(({ row, isGone }) => (isGone ? `(${row})` : row)).join('');

it.each([
  ['a row that has moved', 'bcA', 'Abc', 1],
  ['a new row', 'xabc', 'abc', 1],
  ['a row that has left', 'xyaC', 'a(b)C', 3],
  ['new content alone', 'aBc', 'aBc', 0],
])('keeps the order despite %s', (_, fresh, shown, changes) => {
  const held = holdRows(rows('abc'), rows(fresh));
  expect([textOf(held), countChanges(held, rows(fresh))]).toEqual([shown, changes]);
});

it.each([
  ['expands a row that has moved', 'xcab', 'xc12ab', 'abc12'],
  ['expands a row after a new one', 'axbc', 'axb1c', 'ab1c'],
  ['collapses a row while another has left', 'ab', 'a', 'ac'],
  ['replaces a placeholder', 'abc', '12bc', '12bc'],
])('%s without applying other changes', (_, before, after, shown) => {
  expect(textOf(patchRows(rows('abc'), rows(before), rows(after)))).toBe(shown);
});
