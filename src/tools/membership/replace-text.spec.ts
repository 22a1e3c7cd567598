import { type FileHandle, mkdtempDisposable, open, readFile, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { replaceText } from './replace-text.ts';

afterEach(() => void jest.restoreAllMocks());

describe('replaceText', () => {
  it.each(['utf8', 'utf16le'] as const)(
    'leaves only blank lines after a shorter text in %s, if it never truncates the file',
    async (encoding) => {
      await using directory = await mkdtempDisposable(join(tmpdir(), 'tocsin-replace-'));
      const file = join(directory.path, 'extensions.yml');
      await writeFile(file, '\ufeffa: [1, 2]\n', encoding);
      await using handle = await open(file);
      jest.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'truncate').mockResolvedValue();
      await replaceText(file, 'a: [1, 2]\n', 'a: [1]\n');
      expect(await readFile(file, encoding)).toBe('\ufeffa: [1]\n\n\n\n');
    },
  );

  it('does not overwrite an edit that was made meanwhile', async () => {
    await using directory = await mkdtempDisposable(join(tmpdir(), 'tocsin-replace-'));
    const file = join(directory.path, 'extensions.yml');
    await writeFile(file, 'a: 3\n');
    await expect(replaceText(file, 'a: 1\n', 'a: 2\n')).rejects.toThrow('it has changed');
    expect(await readFile(file, 'utf8')).toBe('a: 3\n');
  });
});
