import { expect, it } from '@jest/globals';
import { anyCharacter, fc } from '../base/testing/properties.ts';
import { parseTexts } from './pairs-json.ts';
import { Pairs } from './pairs.ts';

it('toText is the JSON encoding of the pairs', async () => {
  const text = fc.string({ unit: anyCharacter }).map((each) => each.toWellFormed());
  await fc.assert(
    fc.property(fc.dictionary(text, text), (record) => {
      const pairs = Pairs.of(record);
      expect(parseTexts(pairs.toText())).toEqual(pairs.toRecord());
    }),
  );
  expect(Pairs.of({ b: '"', a: 'ж' }).toText()).toBe('{"a":"ж","b":"\\""}');
});

it('a label named __proto__ is kept like any other', () => {
  const text = '{"__proto__":"x","job":"api"}';
  expect(Pairs.of(parseTexts(text)).toText()).toBe(text);
});
