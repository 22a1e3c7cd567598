import { describe, expect, it } from '@jest/globals';
import { fc } from '../../base/testing/properties.ts';
import { readHashQuery, withLiteralPlus } from './hash-query.ts';
import { queryString } from './http.ts';

describe('the query of a hash URL', () => {
  it.each([
    [
      'what urlquery writes',
      'receiver=team+a&x=1',
      [
        ['receiver', 'team a'],
        ['x', '1'],
      ],
    ],
    ['a raw c++', 'filter=%7Blang%3D%22c++%22%7D', [['filter', '{lang="c++"}']]],
    ['a raw plus at the end', 'filter={tier="gold+"}', [['filter', '{tier="gold+"}']]],
    [
      'a raw ampersand',
      'filter=%7Bteam%3D%22R&D%22%7D&x=1',
      [
        ['filter', '{team="R&D"}'],
        ['x', '1'],
      ],
    ],
    ['a raw percent sign', 'filter=%7Buse%3D%22>90%%22%7D', [['filter', '{use=">90%"}']]],
    ['a name alone', 'silenced', [['silenced', '']]],
    ['nothing', '', []],
  ])('is read with %s', (_, text, expected) => {
    expect([...readHashQuery(text)]).toEqual(expected);
  });

  it('round-trips any text', async () => {
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), fc.array(fc.string()), (name, values) => {
        const read = readHashQuery(queryString({ [name]: values }));
        expect([...read]).toEqual(values.map((value) => [name, value]));
      }),
      { seed: 1 },
    );
  });
});

it.each([
  [
    '?filter=%7Bv%3D%22a+b%22%2C+w%3D%22c+d%22%7D',
    '?filter=%7Bv%3D%22a%2Bb%22%2C+w%3D%22c%2Bd%22%7D',
  ],
  ['?filter={v="R&D+1"}&comment="a+b"', '?filter={v="R&D%2B1"}&comment="a+b"'],
  ['?filter={v="a\\"+b",+w="c"}', '?filter={v="a\\"%2Bb",+w="c"}'],
  ['?receiver=team+a', '?receiver=team+a'],
])('escapes the plus signs in the quoted filter values of %s', (hash, escaped) => {
  expect(withLiteralPlus(hash)).toBe(escaped);
});
