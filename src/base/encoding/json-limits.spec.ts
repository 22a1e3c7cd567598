import { describe, expect, it } from '@jest/globals';
import { exceededJsonLimit, type JsonLimits } from './json-limits.ts';

const LIMITS: JsonLimits = { maxDepth: 3, maxContainers: 5, maxItems: 6, maxStringLength: 12 };

describe('exceededJsonLimit', () => {
  it.each([
    ['[{"a":[]}]', '[{"a":[[]]}]', 'nested more than 3 levels deep at position 7'],
    ['[[],{},[],{}]', '[[],{},[],{},[]]', 'more than 5 arrays and objects'],
    ['[1,2,3,{"a":4,"b":5},6]', '[1,2,3,{"a":4,"b":5},6,7]', 'more than 6 items'],
    ['["123456789012"]', '["1234567890123"]', 'string at position 1 is longer than 12 characters'],
    [
      '{"123456789012":1}',
      '{"1234567890123":1}',
      'string at position 1 is longer than 12 characters',
    ],
  ])('accepts %s and rejects %s', (atLimit, overLimit, message) => {
    expect(exceededJsonLimit(atLimit, LIMITS)).toBeUndefined();
    expect(exceededJsonLimit(overLimit, LIMITS)).toBe(message);
  });

  it('ignores brackets, commas and escaped quotes inside strings', () => {
    expect(exceededJsonLimit(JSON.stringify(['"[[[[{{', ',,,,,,,,']), LIMITS)).toBeUndefined();
  });

  it('keeps counting after a string that holds closing brackets or ends in a backslash', () => {
    expect(exceededJsonLimit(JSON.stringify([']]\\', [[[]]]]), LIMITS)).toContain('nested');
  });

  it('limits the keys of each object separately', () => {
    const limits = { ...LIMITS, maxContainers: Infinity, maxItems: Infinity };
    const object = (keys: number): string => `{${'"a":{"b":1},'.repeat(keys - 1)}"z":1}`;
    expect(exceededJsonLimit(`[${object(10_000)},${object(10_000)}]`, limits)).toBeUndefined();
    expect(exceededJsonLimit(object(10_001), limits)).toContain('more than 10000 keys');
  });

  it('checks truncated documents', () => {
    expect(exceededJsonLimit('[[[[', LIMITS)).toContain('nested');
    expect(exceededJsonLimit('["1234567890123', LIMITS)).toContain('longer');
  });

  it('ignores text after the first value, which no parser reads', () => {
    expect(exceededJsonLimit('[] [[[[', LIMITS)).toBeUndefined();
  });
});
