import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { CertificateFiles } from './certificate-files.ts';

it('reads a file again after it has changed, and fails after it is deleted', () => {
  const directory = mkdtempSync(join(tmpdir(), 'tocsin-certificates-'));
  const [files, path] = [new CertificateFiles(), join(directory, 'ca.pem')];
  try {
    writeFileSync(path, 'first');
    expect([files.read(path), files.read(path)]).toEqual(['first', 'first']);
    writeFileSync(path, 'second');
    expect(files.read(path)).toBe('second');
  } finally {
    rmSync(directory, { recursive: true });
  }
  expect(() => files.read(path)).toThrow('ENOENT');
});
