import { describe, expect, it } from '@jest/globals';
import { anyCharacter, fc } from '../../base/testing/properties.ts';
import { formatMatcher, matchesEmpty, parseMatchers } from './matchers.ts';
import type { Matcher } from './matchers.ts';

const matcher = fc.record<Matcher>({
  name: fc.string({ minLength: 1 }),
  operator: fc.constantFrom('=', '!='),
  value: fc.string(),
});

describe('the matcher parser of the web UI', () => {
  it.each([
    ['nothing', '', []],
    ['empty braces', '{}', []],
    ['one without quotes', 'severity=critical', [['severity', '=', 'critical']]],
    [
      'several in braces',
      '{a="b", c=~"d|e",}',
      [
        ['a', '=', 'b'],
        ['c', '=~', 'd|e'],
      ],
    ],
    ['a quoted name', '"a b"!="c"', [['a b', '!=', 'c']]],
    ['escapes', 'a="\\"\\\\\\n"', [['a', '=', '"\\\n']]],
    ['an escape of a pattern', 'a=~"\\d+"', [['a', '=~', '\\d+']]],
    [
      'a path that ends in a backslash',
      '{disk="C:\\",a="b"}',
      [
        ['disk', '=', 'C:\\'],
        ['a', '=', 'b'],
      ],
    ],
    ['curly quotes', 'a=“b, c”', [['a', '=', 'b, c']]],
    ['German quotes around a name and a pattern', '„a b“=~„c|d“', [['a b', '=~', 'c|d']]],
    ['a curly quote that a straight one closes', 'a=”b"', [['a', '=', 'b']]],
    ['curly quotes between straight ones as text', 'a="“b”"', [['a', '=', '“b”']]],
    ['curly quotes inside an unquoted value as text', 'a=磁盘“满”', [['a', '=', '磁盘“满”']]],
    ['a flag of RE2', 'a=~"(?i)x"', [['a', '=~', '(?i)x']]],
  ] as const)('reads %s', (_, text, expected) => {
    const parsed = parseMatchers(text);
    const read =
      parsed.kind === 'ok' ? parsed.matchers.map((m) => [m.name, m.operator, m.value]) : parsed;
    expect(read).toEqual(expected);
  });

  it.each([
    ['no operator', 'severity', 'operator', 8],
    ['no value', 'a=', 'value', 2],
    ['no name', '="b"', 'name', 0],
    ['an open quote', 'a="b', 'quote', 2],
    ['an open curly quote', 'a=“b', 'quote', 2],
    ['curly single quotes', 'a=‘b’', 'value', 2],
    ['no comma', 'a="b" c="d"', 'separator', 6],
    ['an open brace', '{a="b"', 'brace', 6],
    ['something after the brace', '{a="b"}c', 'brace', 7],
    ['a broken pattern', 'a=~"("', 'regexp', 3],
  ])('reports the error and its position: %s', (_, text, problem, at) => {
    expect(parseMatchers(text)).toEqual({ kind: 'wrong', problem, at });
  });

  it('round-trips formatted matchers', async () => {
    await fc.assert(
      fc.property(fc.array(matcher), (matchers) => {
        const text = `{${matchers.map(formatMatcher).join(',')}}`;
        expect(parseMatchers(text)).toEqual({ kind: 'ok', matchers });
      }),
    );
  });

  it('never throws, whatever is typed', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: anyCharacter }), (text) => {
        parseMatchers(text);
      }),
    );
  });

  it.each([
    ['=', '', true],
    ['=', 'a', false],
    ['!=', 'a', true],
    ['=~', '.*', true],
    ['=~', '.+', false],
    ['!~', '.+', true],
  ] as const)('knows whether %s%j takes a label that is not there', (operator, value, taken) => {
    expect(matchesEmpty({ name: 'a', operator, value })).toBe(taken);
  });
});
