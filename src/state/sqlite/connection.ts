// Databases use a rollback journal. WAL mode maps a file into memory, and a failed write to a mapping is a SIGBUS.
import { randomUUID } from 'node:crypto';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { CodedError } from '../../base/errors.ts';
import { IN_USE } from '../directory-access.ts';
import { hasWal, removeDatabase } from './database-files.ts';
import { extendedCodeOf, primaryCodeOf, SQLITE_BUSY } from './result-codes.ts';

/** How long a write waits for another program's read. Short, because a notification may wait for the write. */
const BUSY_TIMEOUT_MS = 250;
/** How long a read waits for the commit of a running server. */
const SNAPSHOT_TIMEOUT_MS = 10_000;
const MAX_IDLE_JOURNAL_BYTES = 4 * 1024 * 1024;
/** SQLite reports ENOLCK as busy, and other lock errors as SQLITE_IOERR_UNLOCK, _RDLOCK, _CHECKRESERVEDLOCK or _LOCK. */
const LOCK_ERRORS: readonly unknown[] = [SQLITE_BUSY, 2058, 2314, 3594, 3850];
/** SQLite's file system layer that takes no locks. */
const WITHOUT_LOCKS = 'vfs=unix-none';

/** Locks out readers at the start. Otherwise each statement of a large transaction would wait for them. */
export const BEGIN_WRITE = 'BEGIN EXCLUSIVE';

/** Tests the directory's file system with a scratch database, which no other process can have locked. */
export function hasFileLocks(directory: string): boolean {
  const path = join(directory, `probe-${randomUUID()}`);
  let db: DatabaseSync | undefined;
  try {
    db = new DatabaseSync(path);
    db.exec('PRAGMA user_version');
    return true;
  } catch (error) {
    // Any other failure, such as a full disk, is reported by the write that follows.
    return !LOCK_ERRORS.includes(extendedCodeOf(error));
  } finally {
    if (db !== undefined) {
      db.close();
      removeDatabase(path);
    }
  }
}

/** Opens a database for writing. Rolls back an interrupted commit, and converts the WAL of releases up to 0.6.0. */
export function connect(path: string): DatabaseSync {
  const location = hasFileLocks(dirname(path)) ? path : uriOf(path, WITHOUT_LOCKS);
  const db = new DatabaseSync(location, { timeout: BUSY_TIMEOUT_MS });
  try {
    // In exclusive mode, the index of a WAL is on the heap. The next read releases the lock.
    db.exec(`PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = PERSIST; PRAGMA locking_mode = NORMAL;
      PRAGMA user_version; PRAGMA synchronous = FULL; PRAGMA journal_size_limit = ${MAX_IDLE_JOURNAL_BYTES}`);
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

/**
 * Opens a database that no other connection writes. It takes no locks and neither writes nor syncs, so it also works on a
 * disk that is full or read-only, or whose fsync hangs. It does not roll back an interrupted commit.
 */
export function connectToRead(path: string): DatabaseSync {
  // An immutable database ignores its WAL. Otherwise SQLite would create a missing one.
  const uri = uriOf(path, hasWal(path) ? WITHOUT_LOCKS : 'immutable=1');
  // Defensive mode would ignore `writable_schema`.
  const db = new DatabaseSync(uri, { readOnly: true, defensive: false });
  try {
    // `writable_schema` makes a truncated file readable. `synchronous` applies to the checkpoint that `close` attempts.
    db.exec(
      'PRAGMA locking_mode = EXCLUSIVE; PRAGMA writable_schema = ON; PRAGMA synchronous = OFF',
    );
    return db;
  } catch (error) {
    db.close();
    throw error;
  }
}

/** Begins a read transaction on a database that a server may be writing. That server's commits wait until it ends. */
export function openSnapshot(path: string): DatabaseSync {
  const db = new DatabaseSync(path, { timeout: SNAPSHOT_TIMEOUT_MS });
  try {
    db.exec('BEGIN; PRAGMA user_version');
    return db;
  } catch (error) {
    db.close();
    if (primaryCodeOf(error) === SQLITE_BUSY && hasFileLocks(dirname(path)))
      throw new CodedError(IN_USE, `the state store ${path} is locked; try again`);
    // The file system is full or read-only, or lacks locks.
    return connectToRead(path);
  }
}

function uriOf(path: string, query: string): string {
  return `${pathToFileURL(path).href}?${query}`;
}
