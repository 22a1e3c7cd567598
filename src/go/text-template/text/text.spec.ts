import { describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import {
  byteLength,
  fromBytes,
  normalizeBytes,
  runeCount,
  sliceBytes,
  toBytes,
  toText,
} from './bytes.ts';
import { goQuoted, goUnquoted } from './quote.ts';

const bytes = fc.oneof(
  fc.uint8Array({ maxLength: 20 }),
  fc.string({ unit: 'grapheme' }).map((text) => new TextEncoder().encode(text)),
);

describe('Go strings', () => {
  it('round-trip arbitrary bytes', async () => {
    await fc.assert(
      fc.property(bytes, (given) => {
        const text = fromBytes(given);
        expect(toBytes(text)).toEqual(given);
        expect(byteLength(text)).toBe(given.length);
      }),
    );
  });

  it('are output with one U+FFFD per invalid byte', () => {
    expect(toText(fromBytes(Uint8Array.of(0x61, 0xff, 0xc3, 0x62)))).toBe('a\ufffd\ufffdb');
  });

  it('can be sliced by bytes and rejoined', () => {
    const [first, second] = [sliceBytes('é', 0, 1), sliceBytes('é', 1, 2)];
    expect([byteLength(first), byteLength(second)]).toEqual([1, 1]);
    expect(normalizeBytes(first + second)).toBe('é');
  });

  it('count runes as Go does', () => {
    expect(runeCount('aé世🙂' + fromBytes(Uint8Array.of(0xff, 0xfe)))).toBe(6);
  });
});

describe('string literals', () => {
  it('round-trip through quoting, with or without ASCII escapes', async () => {
    await fc.assert(
      fc.property(bytes, fc.boolean(), (given, ascii) => {
        const text = fromBytes(given);
        expect(goUnquoted(goQuoted(text, ascii))).toBe(text);
      }),
    );
  });

  it.each([
    '"a',
    'a"',
    '"',
    '"a"b"',
    '"\\q"',
    '"\\\'"',
    '"\\400"',
    '"\\ud800"',
    '"\\U00110000"',
    "'a'",
    '`a`b`',
  ])('are malformed as %s', (literal) => {
    expect(goUnquoted(literal)).toBeUndefined();
  });
});
