import type { DatabaseSync } from 'node:sqlite';

/**
 * A release refuses files with a higher version, so raising it prevents a rollback. Tables that earlier releases can
 * ignore go into `ADDED_TABLES` instead.
 */
export const VERSION = 1;

/**
 * Times of alerts and groups are in milliseconds, those of records in nanoseconds. `alert.life` names the run that last
 * wrote the row, from which the downtime since is computed. Resends have their own table, so that they do not rewrite
 * the labels and annotations.
 */
const SCHEMA = `
CREATE TABLE silence(id TEXT PRIMARY KEY, updated_ns INTEGER NOT NULL, expires_ns INTEGER NOT NULL,
  body TEXT NOT NULL, unknown BLOB, crc INTEGER NOT NULL) STRICT, WITHOUT ROWID;
CREATE TABLE notification(group_key TEXT, receiver TEXT, integration TEXT, idx INTEGER, at_ns INTEGER NOT NULL,
  expires_ns INTEGER NOT NULL, firing BLOB NOT NULL, resolved BLOB NOT NULL, data TEXT NOT NULL, muted BLOB,
  unknown BLOB, crc INTEGER NOT NULL, PRIMARY KEY(group_key, receiver, integration, idx)) STRICT, WITHOUT ROWID;
CREATE TABLE alert(id INTEGER PRIMARY KEY, labels TEXT NOT NULL, annotations TEXT NOT NULL, url TEXT NOT NULL,
  starts INTEGER NOT NULL, ends INTEGER NOT NULL, updated INTEGER NOT NULL, timeout INTEGER NOT NULL,
  resent INTEGER NOT NULL, notified INTEGER NOT NULL, detail TEXT, life INTEGER NOT NULL) STRICT;
CREATE TABLE alert_resent(id INTEGER PRIMARY KEY) STRICT;
CREATE TRIGGER alert_written AFTER INSERT ON alert BEGIN DELETE FROM alert_resent WHERE id = NEW.id; END;
CREATE TRIGGER alert_removed AFTER DELETE ON alert BEGIN DELETE FROM alert_resent WHERE id = OLD.id; END;
CREATE TABLE alert_group(id INTEGER PRIMARY KEY, route TEXT NOT NULL, grouping TEXT NOT NULL, labels TEXT NOT NULL,
  next_flush INTEGER NOT NULL, last TEXT) STRICT;
CREATE TABLE alert_part(fingerprint TEXT PRIMARY KEY, updated INTEGER NOT NULL, routes TEXT NOT NULL)
  STRICT, WITHOUT ROWID;
CREATE TABLE life(id INTEGER PRIMARY KEY, began INTEGER NOT NULL, alive INTEGER NOT NULL,
  closed INTEGER NOT NULL DEFAULT 0) STRICT;
CREATE TABLE meta(name TEXT PRIMARY KEY, value INTEGER NOT NULL) STRICT, WITHOUT ROWID;
`;

/** Missing from files that an earlier release created, until the first commit. */
const ADDED_TABLES = `
CREATE TABLE IF NOT EXISTS record(kind TEXT, id TEXT, version INTEGER NOT NULL, expires INTEGER NOT NULL,
  body BLOB NOT NULL, crc INTEGER NOT NULL, PRIMARY KEY(kind, id)) STRICT, WITHOUT ROWID;
`;

export const TABLES = Array.from(
  `${SCHEMA}${ADDED_TABLES}`.matchAll(/CREATE TABLE (?:IF NOT EXISTS )?(\w+)/g),
  ([, name = '']) => name,
);

/** Call it inside a write transaction, so that an interrupted upgrade leaves the file unchanged. */
export function addMissingTables(db: DatabaseSync): void {
  db.exec(ADDED_TABLES);
}

/** Nanosecond timestamps are read as bigints. The other tables are larger and do not need them. */
export function hasNanoseconds(table: string): boolean {
  return ['silence', 'notification', 'record'].includes(table);
}

export function hasTable(db: DatabaseSync, name: string): boolean {
  return db.prepare('SELECT 1 FROM sqlite_schema WHERE name = ?').get(name) !== undefined;
}

/** Call it in the transaction that first fills the file, so that a store never lacks tables. */
export function createTables(db: DatabaseSync): void {
  db.exec(`${SCHEMA}${ADDED_TABLES}PRAGMA user_version = ${VERSION}`);
}

/** 0 for an empty file. */
export function versionOf(db: DatabaseSync): number {
  return Number(db.prepare('PRAGMA user_version').get()?.['user_version']);
}
