import { closeSync, fsyncSync, openSync, renameSync, rmSync } from 'node:fs';
import type { DatabaseSync } from 'node:sqlite';
import type { Change, StoredState } from '../change.ts';
import { Calls } from './calls.ts';
import { BEGIN_WRITE, connect } from './connection.ts';
import { AUXILIARY_SUFFIXES, removeDatabase } from './database-files.ts';
import { addMissingTables, createTables, TABLES } from './schema.ts';
import { callsOf } from './statements.ts';

/**
 * Builds a store and renames it into place, so a crash leaves the previous file intact. No connection to that file may
 * be open; `before` runs just before it is replaced. The directory is synced by the first commit or by the caller.
 */
export function buildStore(path: string, stored: StoredState, before?: () => void): void {
  const built = `${path}.new`;
  removeDatabase(built);
  try {
    using db = connect(built);
    // Synced once at the end: each fsync is expensive on a slow disk.
    db.exec('PRAGMA synchronous = OFF; PRAGMA journal_mode = MEMORY; BEGIN');
    createTables(db);
    fill(db, stored);
    db.exec('COMMIT');
  } catch (error) {
    // Frees the space on a full disk.
    removeDatabase(built);
    throw error;
  }
  sync(built);
  before?.();
  // SQLite would apply the previous file's journal to the new one.
  for (const end of AUXILIARY_SUFFIXES) rmSync(`${path}${end}`, { force: true });
  renameSync(built, path);
}

/** Replaces the contents of a store in one transaction. */
export function replaceStored(path: string, stored: StoredState): void {
  using db = connect(path);
  db.exec(BEGIN_WRITE);
  addMissingTables(db);
  for (const table of TABLES) db.exec(`DELETE FROM ${table}`);
  fill(db, stored);
  db.exec('COMMIT');
}

/** Calls fsync on a file or directory. */
export function sync(path: string): void {
  const file = openSync(path, 'r');
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

function fill(db: DatabaseSync, stored: StoredState): void {
  const calls = new Calls(db);
  const apply = (change: Change, life = 0): void =>
    callsOf(change, life).forEach((call) => calls.run(call));
  for (const { id, beganMs, aliveMs } of stored.lives)
    for (const atMs of [beganMs, aliveMs]) apply({ kind: 'alive', atMs }, id);
  for (const row of stored.alerts) apply({ kind: 'alert', row }, row.life);
  for (const record of stored.silences) apply({ kind: 'silence', record });
  for (const record of stored.notifications) apply({ kind: 'notification', record });
  for (const record of stored.records) apply({ kind: 'record', record });
  for (const row of stored.groups) apply({ kind: 'group', row });
  for (const row of stored.parts) apply({ kind: 'part', row });
  for (const [name, value] of stored.numbers) apply({ kind: 'number', name, value });
}
