import { describe, expect, it } from '@jest/globals';
import { RE2JS } from 're2js';
import { fc } from '../../base/testing/properties.ts';
import { regexpCost } from './regexp-cost.ts';
import { compileAnchored } from './regexp.ts';

describe('the cost of a regular expression', () => {
  it.each([
    ['abc', 3, 3],
    ['a{1000}', 1000, 1000],
    ['(?:ab{10}){2,4}', 52, 22],
    ['(?:(?:a{100}){0}){100}', 10_000, 0],
    ['ab|c', 4, 1],
    ['a(?i){9}', 9, 9],
    ['a\\Q\\E{9}', 9, 9],
    ['\\Qa{9}', 4, 4],
    ['a{09}', 5, 5],
    ['[]{9}]', 1, 1],
    ['[[:alpha:](]{9}', 9, 9],
    ['\\x{100}', 1, 1],
    ['\\p{Greek}{2}', 64, 2],
  ])('%s has size %d and needs %d characters', (pattern, size, minLength) => {
    expect(regexpCost(pattern)).toMatchObject({ size, minLength });
  });

  it.each([
    ['[a-z]', 0],
    ['(?i)[a-z0-9-]', 36],
    ['(?i:[^\\x{100}-\\x{1ff}])', 256],
    ['(?i)[\\101-\\x5a]', 26],
    ['(?i)[𐐀-𐐉]', 10],
  ])('%s folds %d code points', (pattern, count) => {
    expect(regexpCost(pattern).foldedCodePoints).toBe(count);
  });

  it('bounds the program and the matches of any valid pattern', async () => {
    const pieces = String.raw`a a b 🙂 . | ( ) (?: (?i) (?P<n> * + ? {0} {2} {3,} {0,2} {,1} {01} [ ] [^ [ab] - [:alpha:] \Q \E \b \z ^ $ \x61 \x{61} \141 \pL \w \ {`;
    const joined = (parts: readonly string[], maxLength: number) =>
      fc.array(fc.constantFrom(...parts), { maxLength }).map((some) => some.join(''));
    const texts = fc.array(joined(['a', 'a', 'b', '🙂', '-', ']', '\n'], 3), { minLength: 10 });
    /** The instructions for failure and for a match. */
    const FIXED_SIZE = 2;
    await fc.assert(
      fc.property(joined(pieces.split(' '), 6), texts, (pattern, subjects) => {
        const source = `^(?:${pattern})$`;
        const { size } = regexpCost(source);
        const engine = compiledIfValid(source);
        if (engine === undefined) return true;
        const test = compileAnchored(pattern);
        return (
          engine.programSize() <= size + FIXED_SIZE &&
          subjects.every((subject) => test.test(subject) === engine.test(subject))
        );
      }),
      { numRuns: 5000 },
    );
  });
});

function compiledIfValid(pattern: string): RE2JS | undefined {
  try {
    return RE2JS.compile(pattern);
  } catch {
    return undefined;
  }
}
