import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { type DirectoryOptions, readYamlDirectory } from './yaml-directory.ts';

type Texts = Readonly<Record<string, string>>;

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'tocsin-directory-'));
});

afterEach(() => rmSync(root, { recursive: true }));

function write(texts: Texts, directory = ''): void {
  mkdirSync(join(root, directory), { recursive: true });
  for (const [name, text] of Object.entries(texts))
    writeFileSync(join(root, directory, name), text);
}

/** Writes a version, and replaces the symlink to it atomically. */
function publish(version: string, texts: Texts, link = '..data'): void {
  write(texts, version);
  symlinkSync(version, join(root, '..data_tmp'));
  renameSync(join(root, '..data_tmp'), join(root, link));
}

async function read(options: Partial<DirectoryOptions> = {}, directory = ''): Promise<string[]> {
  const { files, unreadable } = await readYamlDirectory(join(root, directory), {
    maxLength: 100,
    ...options,
  });
  if (unreadable[0] !== undefined) throw unreadable[0].error;
  return files.map(({ file, text }) => `${file.replace(`${root}/`, '')}=${text}`);
}

/** Calls `change` once, just before `b.yml` is read. */
function changingMidway(change: () => void): Partial<DirectoryOptions> {
  let hasChanged = false;
  return {
    read: (path) => {
      if (!hasChanged && basename(path) === 'b.yml') {
        hasChanged = true;
        change();
      }
      return readFile(path);
    },
  };
}

describe('readYamlDirectory', () => {
  it('reads the YAML files by name, without backup files, hidden files and subdirectories', async () => {
    const ignored = ['a.yml~', '#a.yml#', '.a.yml.swp', '._a.yml', 'a.yml.bak', 'link.key'];
    write({ 'b.yaml': '2', 'a.yml': '\ufeff1', 'C.YML': '' });
    write(Object.fromEntries(ignored.map((name) => [name, 'ignored'])));
    write({ 'test.yml': 'ignored' }, 'tests');
    symlinkSync('user@host.1234', join(root, '.#a.yml'));
    expect(await read()).toEqual(['C.YML=', 'a.yml=1', 'b.yaml=2']);
  });

  it.each<[string, () => void, RegExp]>([
    ['no YAML file', () => write({ 'a.yml~': '' }), /at least one \.yml or \.yaml file/],
    ['an empty ConfigMap', () => publish('..1', {}), /at least one/],
    ['a broken symlink', () => symlinkSync('gone', join(root, 'a.yml')), /ENOENT.*a\.yml/],
    ['a directory named like a file', () => write({}, 'a.yml'), /a\.yml is not a regular file/],
    ['invalid text', () => write({ 'a.yml': 'a\0' }), /a\.yml:1:2: unexpected NUL/],
    [
      'too much text',
      () => write({ 'a.yml': 'a'.repeat(60), 'b.yml': 'b'.repeat(60) }),
      /at most 100 characters/,
    ],
  ])('rejects %s', async (_title, prepare, message) => {
    prepare();
    await expect(read()).rejects.toThrow(message);
  });

  it('rejects an oversized file without reading it', async () => {
    write({ 'a.yml': 'a'.repeat(304) });
    const options = { read: () => Promise.reject(new Error('the file was read')) };
    await expect(read(options)).rejects.toThrow(/a\.yml: file too large: expected at most 100 /);
  });

  it('reads the other files if one is unreadable or too large', async () => {
    write({ 'a.yml': 'a'.repeat(11), 'c.yml': '3' });
    symlinkSync('gone', join(root, 'b.yml'));
    const { files, unreadable } = await readYamlDirectory(root, { maxLength: 10 });
    expect(files).toEqual([{ file: join(root, 'c.yml'), text: '3' }]);
    expect(unreadable.map(({ file }) => basename(file))).toEqual(['a.yml', 'b.yml']);
  });

  it.each([
    ['a directory', ''],
    ['a ConfigMap', '..1'],
  ])('lists the skipped entries of %s that look like configuration', async (_title, version) => {
    const harmless = ['a.yml~', '#a.yml#', '.a.yml.swp', 'a.yml.bak', 'a.yml.dpkg-old', 'link.key'];
    write(
      Object.fromEntries(['a.yml', 'b.yml.txt', ...harmless].map((name) => [name, ''])),
      version,
    );
    write({ 'on-call.yaml': '' }, join(version, 'db/eu'));
    write({ 'db.test.yml': '' }, join(version, 'tests'));
    write({ 'ci.yml': '' }, join(version, '.github'));
    write({ token: '' }, join(version, 'secrets'));
    symlinkSync('db', join(root, version, 'link'));
    if (version !== '') publish(version, {});
    expect((await readYamlDirectory(root, { maxLength: 100 })).skipped).toEqual([
      { file: join(root, 'b.yml.txt'), kind: 'suffix' },
      { file: join(root, 'db'), kind: 'subdirectory' },
      { file: join(root, 'link'), kind: 'subdirectory' },
    ]);
  });

  it('limits characters, not bytes', async () => {
    write({ 'a.yml': `\ufeff${'警'.repeat(100)}` });
    expect(await read()).toEqual([`a.yml=${'警'.repeat(100)}`]);
  });

  it('reads a ConfigMap whose visible symlinks are not updated yet', async () => {
    publish('..1', { 'new.yml': '1' });
    symlinkSync('..data/removed.yml', join(root, 'removed.yml'));
    write({ 'mounted.yml': '2' });
    expect(await read()).toEqual(['mounted.yml=2', 'new.yml=1']);
  });

  it.each([
    ['still exists', false],
    ['is deleted', true],
  ])('reads one version of a ConfigMap that is swapped, if the old one %s', async (_, deletes) => {
    publish('..1', { 'a.yml': '1', 'b.yml': '1' });
    const options = changingMidway(() => {
      publish('..2', { 'a.yml': '2', 'b.yml': '2', 'c.yml': '2' });
      if (deletes) rmSync(join(root, '..1'), { recursive: true });
    });
    expect(await read(options)).toEqual(['a.yml=2', 'b.yml=2', 'c.yml=2']);
  });

  it('reads one version of a directory whose own symlink is swapped', async () => {
    publish('1', { 'a.yml': '1', 'b.yml': '1' }, 'current');
    const options = changingMidway(() => publish('2', { 'a.yml': '2', 'b.yml': '2' }, 'current'));
    expect(await read(options, 'current')).toEqual(['current/a.yml=2', 'current/b.yml=2']);
  });

  it('starts again if a file is renamed during the read', async () => {
    write({ 'a.yml': '1', 'b.yml': '2' });
    const options = changingMidway(() => renameSync(join(root, 'b.yml'), join(root, 'c.yml')));
    expect(await read(options)).toEqual(['a.yml=1', 'c.yml=2']);
  });

  it('gives up on a directory that keeps changing', async () => {
    write({ 'a.yml': '' });
    let count = 0;
    const readAndAdd = (path: string): Promise<Buffer> => {
      write({ [`${count++}.yml`]: '' });
      return readFile(path);
    };
    await expect(read({ read: readAndAdd })).rejects.toThrow('changed during each of 5 reads');
  });
});
