import { closeSync, openSync, readdirSync, readSync, rmSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { codeOf } from '../directory-access.ts';

/** Suffixes of SQLite's auxiliary files. */
export const AUXILIARY_SUFFIXES = ['-wal', '-shm', '-journal'] as const;

const READ_BYTES = 1024 * 1024;
/** The first copy is kept besides these, because later ones have only the data since then. */
const LATEST_COPIES = 2;

/** The database, then its auxiliary files. */
export function filesOf(path: string): string[] {
  return ['', ...AUXILIARY_SUFFIXES].map((end) => `${path}${end}`);
}

export function removeDatabase(path: string): void {
  for (const file of filesOf(path)) rmSync(file, { force: true });
}

/** Changes if the file is replaced; undefined if it is missing. Unlike `existsSync`, it throws on an I/O error. */
export function fileIdOf(path: string): string | undefined {
  const found = statSync(path, { bigint: true, throwIfNoEntry: false });
  return found && `${found.dev}:${found.ino}`;
}

/** Whether the file system has failed, as after an error in its own journal. No connection may be open. */
export function hasFileSystemFailed(path: string): boolean {
  try {
    closeSync(openSync(path, 'r+'));
    return false;
  } catch (error) {
    return ['EIO', 'EROFS', 'ESTALE'].includes(codeOf(error) ?? '');
  }
}

/** Whether a release up to 0.6.0 has left commits in a write-ahead log. */
export function hasWal(path: string): boolean {
  return sizeOf(`${path}-wal`) > 0;
}

/** Whether a crash interrupted a commit. A complete one zeroes the header of the journal. */
export function hasHotJournal(path: string): boolean {
  if (sizeOf(`${path}-journal`) === 0) return false;
  const file = openSync(`${path}-journal`, 'r');
  try {
    const first = Buffer.alloc(1);
    readSync(file, first, 0, 1, 0);
    return first[0] !== 0;
  } finally {
    closeSync(file);
  }
}

/** 0 if the file is missing. */
export function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}

/**
 * SQLite reports a failed read as corruption. A database is therefore corrupt only if a new connection fails again,
 * and this succeeds before and after. No connection may be open.
 * @throws the error of the file system
 */
export function readToEnd(path: string): void {
  const buffer = Buffer.allocUnsafe(READ_BYTES);
  for (const name of filesOf(path)) {
    let file: number | undefined;
    try {
      file = openSync(name, 'r');
      for (let at = 0, count = 1; count > 0; at += count)
        count = readSync(file, buffer, 0, buffer.length, at);
    } catch (error) {
      if (codeOf(error) !== 'ENOENT') throw error;
    } finally {
      if (file !== undefined) closeSync(file);
    }
  }
}

/** Returns the name for a copy of an unusable database, and deletes the copies that it would make too many. */
export function nextCopyName(path: string, reason: 'damaged' | 'later', nowMs: number): string {
  const prefix = `${basename(path)}.${reason}-`;
  const copies = readdirSync(dirname(path))
    .filter((name) => name.startsWith(prefix) && name.endsWith('Z'))
    .sort();
  for (const name of copies.slice(1, 1 - LATEST_COPIES)) removeDatabase(join(dirname(path), name));
  return `${path}.${reason}-${new Date(nowMs).toISOString()}`;
}
