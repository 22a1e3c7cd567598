import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, jest } from '@jest/globals';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { encodeAlertmanagerFiles, writeAlertmanagerFiles } from './alertmanager-files.ts';
import { importAlertmanagerFiles, replaceImportedFile } from './import-alertmanager.ts';
import { importedFile, stateDirectory } from './state-files.ts';
import { aSilence } from './testing/changes.ts';

const fileWith = (id: string): Buffer =>
  Buffer.from(encodeAlertmanagerFiles([aSilence(id)], []).silences);

let root: string;
let directory: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-killed-export-'));
  directory = join(root, 'data');
  mkdirSync(stateDirectory(directory), { recursive: true });
});
afterEach(() => rmSync(root, { recursive: true }));

/** Returns the copies of the directory that a kill before each rename would leave. */
async function killedCopies(write: () => Promise<void>): Promise<readonly string[]> {
  await using handle = await open(join(root, 'handle'), 'w');
  const copies: string[] = [];
  const sync = jest.spyOn(Object.getPrototypeOf(handle) as FileHandle, 'sync');
  sync.mockImplementation(async () => {
    const copy = join(root, `killed-${copies.length}`);
    cpSync(directory, copy, { recursive: true });
    copies.push(copy);
  });
  await write().finally(() => sync.mockRestore());
  expect(copies).not.toEqual([]);
  return copies;
}

function startIn(path: string, numbers: ReadonlyMap<string, number> = new Map()) {
  const options = { directory: path, numbers, lives: [{ aliveMs: 0 }], isSalvaged: false };
  return importAlertmanagerFiles(options, new MemoryLogger());
}

describe('an export into the data directory', () => {
  it.each([
    ['the original', []],
    ['an earlier export', ['earlier']],
  ])('keeps the original if it is killed while it replaces %s', async (_, earlier) => {
    writeFileSync(join(directory, 'silences'), fileWith('original'));
    const { markers } = startIn(directory);
    const exportTo = (path: string, id: string, numbers = markers): Promise<void> =>
      replaceImportedFile(path, 'silences', fileWith(id), numbers);
    for (const id of earlier) await exportTo(directory, id);
    for (const copy of await killedCopies(() => exportTo(directory, 'killed'))) {
      const restart = startIn(copy, markers);
      await exportTo(copy, 'next', restart.markers);
      expect(readFileSync(importedFile(copy, 'silences'))).toEqual(fileWith('original'));
      expect(readFileSync(join(copy, 'silences'))).toEqual(fileWith('next'));
      expect(restart.rewritten).toEqual([]);
    }
  });

  it('is told from a run of Alertmanager that restores the export before it', async () => {
    const { markers } = startIn(directory);
    for (const id of ['first', 'second'])
      await replaceImportedFile(directory, 'silences', fileWith(id), markers);
    writeFileSync(join(directory, 'silences'), fileWith('first'));
    expect(startIn(directory, markers).rewritten).toEqual(['silences']);
  });
});

it('an export into another directory deletes what a killed one has left', async () => {
  const files = { silences: fileWith('a'), log: Buffer.alloc(0) };
  for (const copy of await killedCopies(() => writeAlertmanagerFiles(directory, files))) {
    await writeAlertmanagerFiles(copy, files);
    expect(readdirSync(copy).sort()).toEqual(['nflog', 'silences', 'tocsin']);
  }
});
