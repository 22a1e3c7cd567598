import { describe, expect, it } from '@jest/globals';
import * as z from 'zod/mini';
import { jsonCodec } from './json-codec.ts';

const schema = z.object({ id: z.string(), size: z.optional(z.int()) });
const value = { size: 1, id: '磁盘' };

describe('jsonCodec', () => {
  it.each([
    [false, '{"size":1,"id":"磁盘"}'],
    [true, '{"id":"磁盘","size":1}'],
  ])('with isCanonical %s encodes %s', (isCanonical, json) => {
    const { encode, decode } = jsonCodec(schema, { isCanonical });
    expect(Buffer.from(encode(value)).toString()).toBe(json);
    expect(decode(encode(value))).toEqual(value);
  });

  it('names the invalid field without quoting it', () => {
    const { decode } = jsonCodec(schema, { name: 'note' });
    expect(() => decode(Buffer.from('{"id":"a","size":"b"}'))).toThrow(/^invalid note at "size"$/);
  });
});
