import { describe, expect, it } from '@jest/globals';
import { decodeText } from './decode-text.ts';

const read = (bytes: Uint8Array): string => decodeText(bytes, 'a.yml');
const latin1 = (text: string): Uint8Array => Buffer.from(text, 'latin1');
const GUESS = 'invalid UTF-8 (possibly Windows-1252 or a similar encoding)';

describe('decodeText', () => {
  it('decodes UTF-8 and UTF-16 and strips the byte order mark', () => {
    const little = Buffer.from('\ufeffSüd 🙂\r\n', 'utf16le');
    expect(read(Buffer.from('\ufeffSüd 🙂\r\n'))).toBe('Süd 🙂\r\n');
    expect(read(little)).toBe('Süd 🙂\r\n');
    expect(read(Buffer.from(little).swap16())).toBe('Süd 🙂\r\n');
    expect(read(Buffer.alloc(0))).toBe('');
  });

  it.each([
    ['a: 1\r\nb: [x, Süd]\r\n', 'a.yml:2:9'],
    ['a: 1\rbü\r', 'a.yml:2:2'],
    ['ü', 'a.yml:1:1'],
  ])('rejects Windows-1252 with line and column: %j', (text, location) => {
    expect(() => read(latin1(text))).toThrow(`${location}: ${GUESS}; save the file as UTF-8`);
  });

  it('accepts U+FFFD but rejects invalid bytes after it', () => {
    const good = Buffer.from('\ufeff\ufffdé\ufffd');
    expect(read(good)).toBe('\ufffdé\ufffd');
    expect(() => read(Buffer.concat([good, latin1('ü')]))).toThrow('a.yml:1:4: ');
  });

  it('rejects malformed UTF-16', () => {
    expect(() => read(Buffer.from('a: 1', 'utf16le'))).toThrow(
      'a.yml: invalid encoding: looks like UTF-16 without a byte order mark; save the file as UTF-8',
    );
    expect(() => read(Buffer.from([0xff, 0xfe, 0x61]))).toThrow(
      'invalid UTF-16 after the byte order mark',
    );
  });

  it('accepts PEM comments in any encoding', () => {
    expect(read(latin1('# Főtanúsítvány\n-----BEGIN CERTIFICATE-----\n'))).toContain('-----BEGIN');
    expect(() => read(latin1('a: ü\nca: |\n  -----BEGIN CERTIFICATE-----\n'))).toThrow(GUESS);
  });
});
