import { describe, expect, it } from '@jest/globals';
import { JsonBytes } from '../base/encoding/json-bytes.ts';
import { Pairs } from './pairs.ts';
import { parseTexts, writeJsonMap } from './pairs-json.ts';

it.each([
  ['no pairs', {}, '{}'],
  ['one', { a: '1' }, '{"a":"1"}'],
  [
    'several, by the bytes of their names',
    { b: '2', ä: '3', a: '1', B: '0' },
    '{"B":"0","a":"1","b":"2","ä":"3"}',
  ],
  ['what needs escaping, names included', { 'a<b': '"&"' }, '{"a\\u003cb":"\\"\\u0026\\""}'],
])('prints %s as Go prints a map', (_name, record: Record<string, string>, expected) => {
  const out = new JsonBytes();
  writeJsonMap(out, Pairs.of(record));
  expect(out.finish().toString()).toBe(expected);
});

describe('string maps', () => {
  it('round-trip through JSON, regardless of what V8 parsed earlier', () => {
    for (const name of ['\\', '"', '\n', '\\', 'a\\', 'a"', '\u2028', '__proto__']) {
      const given = Object.fromEntries([
        ['', '\\'],
        [name, ':"'],
      ]);
      const json = Pairs.of(given).toText();
      JSON.parse(json);
      expect(parseTexts(json)).toEqual(given);
    }
  });

  it.each(['', 'x', '{"a":"b"', '["\\\\"]', '{"\\\\":1}', '{"\\\\":{"a":"b"}}', '{"\\\\":"a"'])(
    'are not read from %j',
    (json) => {
      expect(() => parseTexts(json)).toThrow(SyntaxError);
    },
  );
});
