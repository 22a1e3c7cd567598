import { chmodSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { remedyFor, expectWritable, prepareDirectory } from './directory-access.ts';

/** Any user except root, which bypasses permissions. */
const SOMEBODY = 65534;
const self = process.geteuid?.() ?? 0;
const user = self === 0 ? SOMEBODY : self;

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-access-'));
  chmodSync(directory, 0o755);
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

async function asSomebody(run: () => Promise<void>): Promise<void> {
  process.seteuid?.(user);
  try {
    await run();
  } finally {
    process.seteuid?.(self);
  }
}

describe('a data directory that is not writable', () => {
  it('is rejected with the file and the fix', async () => {
    const file = join(directory, 'state.mdb-lock');
    writeFileSync(file, '');
    chmodSync(file, 0);
    await asSomebody(async () => {
      const cure =
        self === user ? `chmod u+rwX ${file}` : `and Tocsin runs as user ${user}; run: chown -R`;
      await expect(expectWritable([join(directory, 'not there'), file])).rejects.toThrow(cure);
      await expect(expectWritable([file])).rejects.toThrow(`cannot write to ${file}: `);
    });
  });

  it('is named if its subdirectory cannot be created', async () => {
    mkdirSync(join(directory, 'data'));
    chmodSync(join(directory, 'data'), 0o555);
    await asSomebody(async () => {
      const refusal = `cannot write to ${join(directory, 'data')}: `;
      await expect(prepareDirectory(join(directory, 'data', 'tocsin'))).rejects.toThrow(refusal);
    });
  });
});

it.each([
  [
    'EACCES',
    0,
    1000,
    'it belongs to user 0, and Tocsin runs as user 1000; run: chown -R 1000 /d (in Kubernetes, set fsGroup)',
  ],
  ['EACCES', 1000, 1000, 'permission denied by its mode; run: chmod u+rwX /d'],
  ['EROFS', 0, 1000, 'its file system is mounted read-only; mount it with write access'],
  ['EIO', 0, 1000, undefined],
  ['EACCES', undefined, undefined, undefined],
])('the cure for %s, of user %s, as user %s', (code, owner, as, cure) => {
  expect(remedyFor(code, '/d', { owner, user: as })).toBe(cure);
});

describe('the permissions of the data directory', () => {
  const modeOf = (path: string): string => (statSync(path).mode & 0o7777).toString(8);

  it('exclude other users from a new one', async () => {
    const path = join(directory, 'data', 'tocsin');
    await prepareDirectory(path);
    expect(modeOf(path)).toMatch(/0$/);
  });

  it.each([
    ['755', '750'],
    ['2775', '2770'],
    ['700', '700'],
    ['777', '777'],
  ])('change from %s to %s', async (before, after) => {
    chmodSync(directory, before);
    await prepareDirectory(directory);
    expect(modeOf(directory)).toBe(after);
  });
});
