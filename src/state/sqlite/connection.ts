// SQLite's WAL mode normally needs file locks and a shared memory mapping, which some network and FUSE file systems
// lack. In exclusive locking mode it keeps the WAL index on the heap instead, and is as durable.
import { randomUUID } from 'node:crypto';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';
import { removeDatabase } from './database-files.ts';
import { extendedCodeOf, SQLITE_BUSY } from './result-codes.ts';
import { scanWal, type WalScan } from './wal.ts';

/** How long a write waits for another program's lock. */
const BUSY_TIMEOUT_MS = 2000;
/** SQLite reports ENOLCK as busy, and other lock errors as SQLITE_IOERR_UNLOCK, _RDLOCK, _CHECKRESERVEDLOCK or _LOCK. */
const LOCK_ERRORS: readonly unknown[] = [SQLITE_BUSY, 2058, 2314, 3594, 3850];
/** SQLITE_IOERR_SHMMAP. */
const MAPPING_ERROR = 5386;
/** SQLite's file system layer that takes no locks. */
const WITHOUT_LOCKS = 'vfs=unix-none';

export type MissingFeature = 'file locks' | 'shared memory';

/** Tests the directory's file system with a scratch database, which no other process can have locked. */
export function missingFeature(directory: string): MissingFeature | undefined {
  const path = join(directory, `probe-${randomUUID()}`);
  let db: DatabaseSync | undefined;
  try {
    db = new DatabaseSync(path);
    db.exec('PRAGMA synchronous = OFF; PRAGMA journal_mode = WAL; PRAGMA user_version');
    return undefined;
  } catch (error) {
    const code = extendedCodeOf(error);
    if (code === MAPPING_ERROR) return 'shared memory';
    // Any other failure, such as a full disk, is reported by the write that follows.
    return LOCK_ERRORS.includes(code) ? 'file locks' : undefined;
  } finally {
    if (db !== undefined) {
      db.close();
      removeDatabase(path);
    }
  }
}

/** Opens a database for writing. Other programs can read it meanwhile, unless the file system lacks a feature. */
export function connect(path: string): DatabaseSync {
  const missing = missingFeature(dirname(path));
  const location = missing === 'file locks' ? uriOf(path, WITHOUT_LOCKS) : path;
  const db = new DatabaseSync(location, { timeout: BUSY_TIMEOUT_MS });
  if (missing !== undefined) db.exec('PRAGMA locking_mode = EXCLUSIVE');
  db.exec('PRAGMA journal_size_limit = 16777216');
  return db;
}

/**
 * Opens a database that no other connection writes. It takes no locks and neither writes nor syncs, so it also works on a
 * disk that is full or read-only, or whose fsync hangs. Close it before this process connects to the file again: closing
 * any descriptor drops the process's locks on that file.
 */
export function connectToRead(path: string, wal: WalScan = scanWal(path)): DatabaseSync {
  // An immutable database ignores its WAL. Otherwise SQLite would create a missing WAL, and delete an unusable one.
  const uri = uriOf(path, wal.commits === 0 ? 'immutable=1' : WITHOUT_LOCKS);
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

function uriOf(path: string, query: string): string {
  return `${pathToFileURL(path).href}?${query}`;
}
