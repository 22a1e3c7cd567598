import { expect, it } from '@jest/globals';
import { oneLine } from './one-line.ts';

it.each([
  ['[FIRING:1]  (a b) ', '[FIRING:1]  (a b) '],
  ['磁盘\u3000已满', '磁盘\u3000已满'],
  ['disk full\r\n  on db-1\n', 'disk full on db-1'],
])('%j on one line is %j', (text, line) => {
  expect(oneLine(text)).toBe(line);
});
