import { mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { readExtensions } from './read.ts';

let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-extensions-'));
});
afterEach(() => rmSync(directory, { recursive: true }));

describe('readExtensions', () => {
  it('rejects an oversized file without reading it', async () => {
    const file = join(directory, 'extensions.yml');
    writeFileSync(file, '');
    truncateSync(file, 100 * 1024 * 1024);
    const readFile = (): Promise<string> => Promise.reject(new Error('the file was read'));
    await expect(readExtensions(file, readFile)).rejects.toThrow(
      `${file}: file too large: expected at most 8388608 characters, got 104857600 bytes`,
    );
  });
});
