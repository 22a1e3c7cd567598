import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { lockDirectory } from './directory-lock.ts';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'tocsin-lock-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

it('locks a directory with an empty file until released', () => {
  const lock = lockDirectory(directory);
  expect(() => lockDirectory(directory)).toThrow('another process uses the data directory');
  expect(readdirSync(directory)).toEqual(['lock']);
  expect(statSync(join(directory, 'lock')).size).toBe(0);
  lock.release();
  lockDirectory(directory).release();
});

it('respects the lock of a process in another network namespace', () => {
  const other = new DatabaseSync(join(directory, 'lock'));
  other.exec('BEGIN EXCLUSIVE');
  const attempt = () => lockDirectory(directory);
  expect(attempt).toThrow(expect.objectContaining({ code: 'storage-in-use' }));
  other.close();
  attempt().release();
});
