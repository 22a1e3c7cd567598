import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { findPassword, readPasswordFile } from './password-file.ts';
import { serviceParameters } from './service-file.ts';

const KEY = { host: 'db', port: 5432, database: 'tocsin', user: 'tocsin' };

describe.each([
  [
    'a password file',
    'db:5432:tocsin:tocsin:secret\r\n',
    (path: string) => findPassword(readPasswordFile(path, undefined), KEY)?.reveal(),
  ],
  [
    'a service file',
    '[prod]\r\npassword=secret\r\n',
    (path: string) => serviceParameters('prod', { PGSERVICEFILE: path }, undefined).password,
  ],
])('%s', (_name, content, readPassword) => {
  function passwordIn(text: string, encoding: BufferEncoding): string | undefined {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'tocsin-'));
    const path = join(directory.path, 'file');
    writeFileSync(path, text, encoding);
    return readPassword(path);
  }

  it.each(['utf8', 'utf16le'] as const)('is read in %s with a byte order mark', (encoding) => {
    expect(passwordIn(`\ufeff${content}`, encoding)).toBe('secret');
  });

  it('is read despite a comment in Latin-1', () => {
    expect(passwordIn(`# Zürich\n${content}`, 'latin1')).toBe('secret');
  });

  it('is rejected with the cause in UTF-16 without a byte order mark', () => {
    expect(() => passwordIn(content, 'utf16le')).toThrow(/file:1:2: .*UTF-16 without a byte order/);
  });
});
