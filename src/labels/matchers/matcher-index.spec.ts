import { describe, expect, it } from '@jest/globals';
import { fc } from '../../base/testing/properties.ts';
import { MatcherIndex } from './matcher-index.ts';
import { createMatcher, type Matcher } from './matcher.ts';
import { Pairs } from '../pairs.ts';

function slotsOf(index: MatcherIndex, value: string): readonly number[] {
  const found = index.find(Pairs.of({ instance: value }));
  return Array.from({ length: index.capacity }, (_, slot) => slot).filter((at) => found.has(at));
}

describe('MatcherIndex', () => {
  it.each(['host-N:.*', '.*-N:9100', '.+t-N:.+', String.raw`(host-N:|node-N:)\d+`])(
    'evaluates one of 1,000 patterns of the form %s for a value',
    (form) => {
      let evaluations = 0;
      const counted = (matcher: Matcher): Matcher => ({
        ...matcher,
        matchesValue: (value) => {
          evaluations++;
          return matcher.matchesValue(value);
        },
      });
      const index = MatcherIndex.of(
        Array.from({ length: 1000 }, (_, n) => [
          counted(createMatcher('=~', 'instance', form.replaceAll('N', String(n)))),
        ]),
      );
      expect(slotsOf(index, 'host-12:9100')).toEqual([12]);
      expect(evaluations).toBe(1);
    },
  );

  it('finds the same patterns as evaluating each one', async () => {
    const piece = fc.constantFrom('a', 'b', 'ab', 'ba', '😀', '.*', '.+', '|', '(a|bb)', 'b?');
    const pattern = fc.array(piece, { maxLength: 5 }).map((pieces) => pieces.join(''));
    const matcher = fc
      .tuple(fc.constantFrom('=~' as const, '!~' as const), pattern)
      .map(([operator, value]) => createMatcher(operator, 'instance', value));
    const value = fc.string({ unit: fc.constantFrom('a', 'b', '😀'), maxLength: 6 });
    await fc.assert(
      fc.property(fc.array(matcher), fc.array(value), (matchers, values) => {
        const index = MatcherIndex.of(matchers.map((each) => [each]));
        const expected = values.map((text) =>
          matchers.flatMap((each, slot) => (each.matchesValue(text) ? [slot] : [])),
        );
        expect(values.map((text) => slotsOf(index, text))).toEqual(expected);
      }),
      { numRuns: 200 },
    );
  });
});
