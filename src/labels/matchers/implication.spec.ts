import { describe, expect, it } from '@jest/globals';
import * as fc from 'fast-check';
import { RE2JS } from 're2js';
import { implies, impliesAll, pinnedValues } from './implication.ts';
import { createMatcher, type Matcher, type MatchOperator } from './matcher.ts';

/** Reads space-separated matchers with unquoted values. */
function parse(text: string): Matcher[] {
  return text.split(' ').map((word) => {
    const [, name = '', operator, value = ''] = /^(\w+)(=~|!~|!=|=)(.*)$/.exec(word) ?? [];
    return createMatcher(operator as MatchOperator, name, value);
  });
}

describe('impliesAll', () => {
  it.each([
    ['team=db', 'team=db', true],
    ['team=db-eu', 'team=~db.*', true],
    ['team=~db.*', 'team=~db.*', true],
    ['team=~db-eu|db-us', 'team=~db.*', true],
    ['team=~^(?:db|数据库)$', 'team!=web', true],
    ['team=~db|web team!=web', 'team=db', true],
    ['env=', 'env!=prod', true],
    ['team=db env=dev', 'env!=prod team=db', true],
    ['team=db', 'env!=prod team=db', false],
    ['team=~db-e.*', 'team=~db.*', false],
    ['team=~db|web', 'team=db', false],
    ['team=~db|', 'team=db', false],
    ['team=~(?i)db', 'team=db', false],
    ['team!=db', 'team=db', false],
    ['team!~db', 'team=~db', false],
    ['alertname=X', 'env!=prod', false],
  ])('{%s} implies {%s}: %s', (matchers, required, expected) => {
    expect(impliesAll(parse(matchers), parse(required))).toBe(expected);
  });
});

describe('pinnedValues', () => {
  it.each([
    ['team=db', ['db']],
    ['team=~d.* team=~db|dw|web', ['db', 'dw']],
    ['team=db team=web', []],
    ['team=~db.*', undefined],
    ['env=dev', undefined],
  ])('{%s} pins team to %j', (matchers, expected) => {
    expect(pinnedValues(parse(matchers), 'team')).toEqual(expected);
  });
});

describe('implies', () => {
  const PIECES = 'a a b b ab | | ( ) (?: (?i) . * + ? {2} ^ $ [ab] \\. \\b'.split(' ');
  const pattern = fc
    .array(fc.constantFrom(...PIECES), { maxLength: 5 })
    .map((pieces) => pieces.join(''))
    .filter(compiles);
  const matcher = fc.oneof(
    fc
      .tuple(fc.constantFrom('=', '!='), fc.constantFrom('', 'a', 'b', 'ab'))
      .map(([operator, value]) => createMatcher(operator, 'team', value)),
    fc
      .tuple(fc.constantFrom('=~', '=~', '!~'), pattern)
      .map(([operator, value]) => createMatcher(operator, 'team', value)),
  );
  const CHARACTERS = ['', 'a', 'b', 'A', '.', '\n'];
  const PROBES = new Set(
    CHARACTERS.flatMap((a) => CHARACTERS.flatMap((b) => CHARACTERS.map((c) => a + b + c))),
  );

  function compiles(text: string): boolean {
    try {
      RE2JS.compile(text);
      return true;
    } catch {
      return false;
    }
  }

  it('never claims an implication that a label value refutes', async () => {
    const cases = fc.tuple(fc.array(matcher, { minLength: 1, maxLength: 2 }), matcher);
    const samples = await fc.sample(cases, { seed: 36, numRuns: 1500 });
    const proven = samples.filter(([matchers, required]) => implies(matchers, required));
    const refuted = proven.filter(([matchers, required]) =>
      [...PROBES].some(
        (value) => !required.matchesValue(value) && matchers.every((m) => m.matchesValue(value)),
      ),
    );
    expect(proven.length).toBeGreaterThan(200);
    expect(refuted.map(String)).toEqual([]);
  });
});
