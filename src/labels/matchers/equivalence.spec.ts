import { beforeAll, describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { RE2JS } from 're2js';
import { areContradictory, matchersKey, normalizeMatchers } from './equivalence.ts';
import { createMatcher, type Matcher, type MatchOperator } from './matcher.ts';

/** Reads space-separated matchers with unquoted values. */
function parse(text: string): Matcher[] {
  return text.split(' ').map((word) => {
    const [, name = '', operator, value = ''] = /^(\w+)(=~|!~|!=|=)(.*)$/.exec(word) ?? [];
    return createMatcher(operator as MatchOperator, name, value);
  });
}

it.each([
  ['a=x b=y', 'b=y a=x a=x', true],
  ['a=~x|数据库', 'a=~^(?:数据库|x)$', true],
  ['a=x-1.y', 'a=~^x\\-1\\.y$', true],
  ['a=~Kube(Pod|Job).*', 'a=~KubeJob.*|KubePod.*', true],
  ['a=~(x|y)+z', 'a=~(?:y|x)+z', true],
  ['a=~(?i)x', 'a=~^(?:(?i)x)$', true],
  ['a!=x a!=y', 'a!~y|x', true],
  ['a=~.+ b=~.*', 'a!=', true],
  ['a=~x|y|z a!=z', 'a=~x|y', true],
  ['a=x.y', 'a=~x.y', false],
  ['a=x|y', 'a=~x|y', false],
  ['a=~x|y', 'a=~x|y|', false],
  ['a=~x|y', 'a=~x a=~y', false],
  ['a=~.+', 'a=~.*', false],
  ['a=~xy|z', 'a=~x(y|z)', false],
  ['a=~x|(?i)y', 'a=~(?i)y|x', false],
])('{%s} and {%s} have the same key: %s', (a, b, expected) => {
  expect(matchersKey(parse(a)) === matchersKey(parse(b))).toBe(expected);
});

it.each([
  ['a=x a=y', true],
  ['a=~x.* a!~^x.*', true],
  ['a=~Kube.*|etcd.* a=~Node.*', true],
  ['a=~Kube.* a=~KubeNode.*', false],
  ['a=~x?y a=~y.*', false],
  ['a=x b=y', false],
])('{%s} are contradictory: %s', (matchers, expected) => {
  expect(areContradictory(parse(matchers))).toBe(expected);
});

it('does not expand a pattern whose alternatives multiply', () => {
  const [matcher] = normalizeMatchers(parse(`a=~${'(x|y)'.repeat(40)}`));
  expect(matcher?.value.length).toBeLessThan(300);
});

describe('generated patterns', () => {
  const PIECES = 'a a b b ab | | ( ) (a|b) (?: (?i) . .* + ? {2} ^ $ [ab] \\. \\b'.split(' ');
  const CHARACTERS = ['', 'a', 'b', 'A', '.'];
  const PROBES = [
    ...new Set(
      CHARACTERS.flatMap((a) => CHARACTERS.flatMap((b) => CHARACTERS.map((c) => a + b + c))),
    ),
  ];
  const pattern = fc
    .array(fc.constantFrom(...PIECES), { maxLength: 5 })
    .map((pieces) => pieces.join(''))
    .filter(compiles);
  const matcher = fc
    .tuple(fc.constantFrom('=~', '=~', '!~'), pattern)
    .map(([operator, value]) => createMatcher(operator, 'a', value));
  let lists: readonly Matcher[][];
  beforeAll(async () => {
    const list = fc.array(matcher, { minLength: 1, maxLength: 2 });
    lists = await fc.sample(list, { seed: 83, numRuns: 600 });
  });
  const acceptedBy = (matchers: readonly Matcher[]): string =>
    JSON.stringify(PROBES.filter((value) => matchers.every((each) => each.matchesValue(value))));

  function compiles(text: string): boolean {
    try {
      RE2JS.compile(text);
      return true;
    } catch {
      return false;
    }
  }

  it('match the same values after normalization', () => {
    const changed = lists.filter(
      (each) => acceptedBy(each) !== acceptedBy(normalizeMatchers(each)),
    );
    expect(changed.map(String)).toEqual([]);
  });

  it('match the same values if they have the same key', () => {
    const groups = [...Map.groupBy(lists, matchersKey).values()].filter(({ length }) => length > 1);
    expect(groups.length).toBeGreaterThan(20);
    expect(groups.filter((each) => new Set(each.map(acceptedBy)).size > 1).map(String)).toEqual([]);
  });

  it('match nothing if they are contradictory', () => {
    const proven = lists.filter(areContradictory);
    expect(proven.length).toBeGreaterThan(20);
    expect(proven.filter((each) => acceptedBy(each) !== '[]').map(String)).toEqual([]);
  });
});
