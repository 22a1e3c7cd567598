import { describe, expect, it, jest } from '@jest/globals';
import { anyCharacter, fc } from '../../base/testing/properties.ts';
import { readFileSync } from 'node:fs';
import { RE2JS, RE2Set } from 're2js';
import { CodedError } from '../../base/errors.ts';
import { assertPattern, compileAnchored, compileRe2, simpleTest, type TextTest } from './regexp.ts';

/** The indices of the texts that match, or Go's error. */
type Result = readonly number[] | string;

interface Row {
  readonly pattern: string;
  readonly anchored: Result;
  readonly unanchored: Result;
}

const NEVER: TextTest = { test: () => false };

const table = new URL('../../../test/conformance/labels/regexps.jsonl', import.meta.url);
const [first = '', ...lines] = readFileSync(table, 'utf8').trimEnd().split('\n');
const { texts } = JSON.parse(first) as { readonly texts: readonly string[] };
const rows = lines.map((line) => JSON.parse(line) as Row);

function outcome(compile: () => TextTest): Result {
  try {
    const compiled = compile();
    return texts.flatMap((text, index) => (compiled.test(text) ? [index] : []));
  } catch (error) {
    if (error instanceof CodedError && error.code === 'regexp.syntax') return error.message;
    throw error;
  }
}

describe('patterns match the same texts as in Go, and fail with the same messages', () => {
  const cases = rows.map((row) => [JSON.stringify(row.pattern).slice(0, 80), row] as const);
  it.each(cases)('%s', (_, row) => {
    expect(outcome(() => compileAnchored(row.pattern))).toEqual(row.anchored);
    expect(outcome(() => compileRe2(row.pattern))).toEqual(row.unanchored);
    expect(outcome(() => (assertPattern(row.pattern), NEVER))).toEqual(
      typeof row.unanchored === 'string' ? row.unanchored : [],
    );
  });

  it('rejects a lone surrogate as invalid UTF-8', () => {
    expect(() => compileAnchored('a\ud83d')).toThrow('error parsing regexp: invalid UTF-8');
  });
});

describe('a large pattern', () => {
  it('may nest non-capturing groups to any depth, as in Go', () => {
    const nested = compileAnchored(`${'(?:'.repeat(10_000)}a${')'.repeat(10_000)}|b`);
    expect(['a', 'b', 'c'].map((text) => nested.test(text))).toEqual([true, true, false]);
  });

  it('is compiled only once a text could match it', () => {
    const compile = jest.spyOn(RE2Set.prototype, 'compile');
    const test = compileAnchored('\\w{1000}'.repeat(2));
    expect(test.test('short')).toBe(false);
    expect(compile).not.toHaveBeenCalled();
    expect([test.test('a'.repeat(2000)), test.test('-'.repeat(2000))]).toEqual([true, false]);
    expect(compile).toHaveBeenCalledTimes(1);
    compile.mockRestore();
  });

  it('keeps no syntax tree once it is compiled', () => {
    const match = jest.spyOn(RE2Set.prototype, 'match');
    expect(compileAnchored('a{0,9}').test('aa')).toBe(true);
    expect(match.mock.contexts).toMatchObject([{ regexps: [] }]);
    match.mockRestore();
  });

  it('is rejected before it is expanded if it cannot fit the heap', () => {
    expect(() => compileAnchored('a{0,1000}'.repeat(50_000))).toThrow('--max-old-space-size');
  });

  it('still matches when its DFA exceeds the memory limit', () => {
    const text = Array.from({ length: 500 }, (_, i) => i.toString(2)).join('');
    const test = compileAnchored('[01]*1[01]{20}');
    expect(['0', '1'].map((bit) => test.test(text + bit + '0'.repeat(20)))).toEqual([false, true]);
  });
});

describe('simple patterns bypass the engine', () => {
  it.each(['a', '', 'a|b|', '(a|b)', '(?:a|b)', 'a.*', '.+a', '.*a.+', '^a$', 'a\\.b', '.*', '^$'])(
    '%j is simple',
    (pattern) => expect(simpleTest(pattern)).toBeDefined(),
  );

  it.each([
    'a?',
    '(a)b',
    'a.b',
    '[a]',
    '\\d',
    '(?i)a',
    '.*.*',
    'a{2}',
    '(a',
    'a)',
    '\\',
    'a**',
    '\\n',
  ])('%j is not', (pattern) => expect(simpleTest(pattern)).toBeUndefined());

  const pieces = [
    'a',
    'b',
    'ab',
    '\n',
    '.',
    '.*',
    '.+',
    '|',
    '^',
    '$',
    '\\.',
    '\\*',
    '*',
    '(',
    ')',
    '(?:',
    '🙂',
    '-',
  ];
  const pattern = fc
    .array(fc.constantFrom(...pieces), { maxLength: 7 })
    .map((some) => some.join(''));
  const character = fc.constantFrom('a', 'b', '\n', '.', '*', '🙂', '\ud83d', '\ude42', '-');
  const text = fc.array(character, { maxLength: 6 }).map((some) => some.join(''));

  it('the fast path agrees with RE2', async () => {
    let simple = 0;
    await fc.assert(
      fc.property(pattern, fc.array(text, { minLength: 10, maxLength: 10 }), (source, subjects) => {
        const test = simpleTest(source);
        if (test === undefined) return;
        simple++;
        const engine = RE2JS.compile(`^(?:${source})$`);
        expect(subjects.filter((subject) => test.test(subject))).toEqual(
          subjects.filter((subject) => engine.test(subject)),
        );
      }),
      { numRuns: 3000 },
    );
    expect(simple).toBeGreaterThan(100);
  });

  it('agrees with RE2 on the conformance inputs', () => {
    for (const { pattern: source } of rows) {
      const test = simpleTest(source);
      if (test === undefined) continue;
      const engine = RE2JS.compile(`^(?:${source})$`);
      expect(texts.filter((subject) => test.test(subject))).toEqual(
        texts.filter((subject) => engine.test(subject)),
      );
    }
  });
});

describe('hostile patterns', () => {
  it('throw nothing but coded errors', async () => {
    await fc.assert(
      fc.property(
        fc.string({ unit: anyCharacter, maxLength: 20 }),
        fc.string({ unit: anyCharacter }),
        (source, subject) => {
          try {
            expect(typeof compileAnchored(source).test(subject)).toBe('boolean');
          } catch (error) {
            expect(error).toBeInstanceOf(CodedError);
          }
        },
      ),
    );
  });

  it.each([
    ['nested quantifiers', '(a*)*b', 'a'.repeat(50_000)],
    ['an alternation of equal branches', '(a|a|aa)*b', 'a'.repeat(50_000)],
    ['many wildcards', '.*a.*a.*a.*a.*b', 'a'.repeat(50_000)],
  ])('%s take time in proportion to the text', (_, source, subject) => {
    expect(compileAnchored(source).test(subject)).toBe(false);
  });
});

it('the literal prefilter never changes a result', async () => {
  const piece = fc.constantFrom(
    'a',
    'ab',
    'b*',
    'a+',
    'b?',
    '[ab]',
    '.',
    'a{2}',
    '(a)',
    '(?i)A',
    '|',
    '\\d',
    '-',
    '^',
    '$',
    '(?:',
    '(',
    ')',
    ')?',
    '[^a]',
    '[[:digit:]a]',
    String.raw`\pL`,
    String.raw`\Q`,
    String.raw`\-`,
    '{',
    '}',
  );
  const pattern = fc.array(piece, { minLength: 1, maxLength: 6 }).map((pieces) => pieces.join(''));
  await fc.assert(
    fc.property(
      pattern,
      fc.array(fc.stringMatching(/^[abAB1-]{0,6}$/), { minLength: 20, maxLength: 20 }),
      (text, subjects) => {
        let anchored: RE2JS;
        try {
          anchored = RE2JS.compile(`^(?:${text})$`);
        } catch {
          return;
        }
        const test = compileAnchored(text);
        expect(subjects.filter((subject) => test.test(subject))).toEqual(
          subjects.filter((subject) => anchored.test(subject)),
        );
      },
    ),
    { numRuns: 5000 },
  );
});
