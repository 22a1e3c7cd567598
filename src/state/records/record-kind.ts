import type { Change, StoredRecords } from '../change.ts';
import { msToNs } from './records.ts';
import type { ReplicatedRules } from './replicated-map.ts';

/** How records of one kind are identified, versioned and encoded. Stored data depends on all of it. */
export interface RecordFormat<T, Id = string> extends Omit<ReplicatedRules<T>, 'compareContent'> {
  /** The `kind` column in SQLite and PostgreSQL, and part of the peer link channel name. */
  readonly name: string;
  /** Must be deterministic and at most 4 MiB: replicas compare checksums of the result. */
  encode(record: T): Uint8Array;
  /** The input may come from the network, and must not be retained. @throws if it is invalid */
  decode(bytes: Uint8Array): T;
  /** Default: the generic `record` table. */
  readonly table?: DedicatedTable<T, Id>;
}

/** A type of record that survives restarts and is shared by all replicas. */
export interface RecordKind<T, Id = string> extends RecordFormat<T, Id>, ReplicatedRules<T> {
  /**
   * The stores that `RecordJournal.save` waits for.
   * - `disk`: the local disk. The database of `--storage.url` is written in the background.
   * - `database`: both.
   */
  readonly durability: 'disk' | 'database';
  /** Alertmanager's state key. With one, the kind replicates by gossip instead of the peer link. */
  readonly gossipKey?: string;
  /** Served to peers, but never requested from them, so that the next release can stop serving it. */
  readonly isRetired?: true;
}

/** A SQLite table that predates the generic one, and that earlier releases read. */
export interface DedicatedTable<T, Id> {
  /** The `key` of the record with this ID. */
  keyOf(id: Id): string;
  put(record: T): Change;
  remove(id: Id): Change;
  read(stored: StoredRecords): Iterable<T>;
}

/** The tie-break that PostgreSQL applies: the later expiry wins, then the greater encoding. */
export function compareByEncoding<T>(format: RecordFormat<T>): (a: T, b: T) => number {
  return (a, b) =>
    Math.sign(Number(format.expiresAtNs(a) - format.expiresAtNs(b))) ||
    Buffer.compare(format.encode(a), format.encode(b));
}

/** A kind that breaks ties as PostgreSQL does. */
export function recordKind<T>(kind: Omit<RecordKind<T>, 'compareContent'>): RecordKind<T> {
  return { ...kind, compareContent: compareByEncoding(kind) };
}

/** A kind without a version of its own: the record that expires later wins. */
export function latestExpiryKind<T extends { readonly expiresAtMs: number }>(
  identity: Pick<RecordKind<T>, 'name' | 'key' | 'encode' | 'decode' | 'durability'>,
): RecordKind<T> {
  const expiresAtNs = ({ expiresAtMs }: T): bigint => msToNs(expiresAtMs);
  return recordKind({ ...identity, versionNs: expiresAtNs, expiresAtNs });
}
