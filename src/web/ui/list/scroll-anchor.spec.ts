import { expect, it } from '@jest/globals';
import { type Layout, scrollAdjustment } from './scroll-anchor.ts';

const HEIGHT = 10;
const layout = (keys: string): Layout => ({
  keys: Array.from(keys),
  startOf: (key) => (keys.includes(key) ? keys.indexOf(key) * HEIGHT : undefined),
});

it.each([
  ['shows new rows at the top', undefined, 0, 'xabcd', 0],
  ['keeps the pointed row in place', 'b', 0, 'xabcd', 1],
  ['keeps the visible rows in place', undefined, 1, 'xyabcd', 2],
  ['skips a visible row that is gone', 'b', 1, 'acd', -1],
  ['does not follow a single row that has moved', undefined, 1, 'acdxyzb', -1],
  ['stays if every row is gone', undefined, 1, 'x', 0],
] as const)('%s', (_, pointedKey, firstVisible, after, rows) => {
  const { startOf } = layout(after);
  const moved = scrollAdjustment(layout('abcd'), startOf, pointedKey, firstVisible * HEIGHT);
  expect(moved).toBe(rows * HEIGHT);
});
