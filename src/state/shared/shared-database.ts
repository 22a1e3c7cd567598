import type { RecordVersion, EncodedRecord } from '../records/encoded-record.ts';

export interface OwnReplica {
  /** Unique per process. Empty for a writer without a lease, such as `state copy`. */
  readonly name: string;
  /** The URL at which other replicas reach it. */
  readonly address: string;
}

export interface ReplicaRow extends OwnReplica {
  /** Remaining lease by the database's clock; 0 or less if it has expired. */
  readonly leaseMs: number;
}

/** One transaction, which also renews the writer's lease. */
export interface SharedWrite {
  readonly replica: OwnReplica;
  /** Sequence number of this replica's writes. */
  readonly beat: number;
  /** Keys are unique. An existing later version is kept. */
  readonly records: readonly EncodedRecord[];
  /** Deleted unless a later version exists. Disjoint from `records`. */
  readonly gone: readonly RecordVersion[];
}

/** An opaque position in the database's sequence of commits. */
export type Mark = string;

export interface RecordPage {
  readonly records: readonly EncodedRecord[];
  /** Where the next read starts. Use the mark of the first page. */
  readonly mark: Mark;
  readonly isLast: boolean;
}

/**
 * A database that replicas share. Every method is one transaction and settles within seconds. A write rejects with
 * `UnconfirmedCommitError` if its outcome is unknown, and with `RejectedDataError` if one of its records can never be stored.
 */
export interface SharedDatabase {
  /** Resolves once durable, with this replica's previous `beat` in the database, or 0. */
  write(write: SharedWrite): Promise<number>;
  /** Reads all records, or those committed since a mark, possibly with repeats. `after` is the previous page's last record. */
  read(since: Mark | undefined, after: EncodedRecord | undefined): Promise<RecordPage>;
  /** Reads all records from the first server that responds, even if it is read-only. */
  readFromAnyServer(): Promise<readonly EncodedRecord[]>;
  replicas(): Promise<readonly ReplicaRow[]>;
  /** The 32-byte key that encrypts messages between replicas. It never changes. */
  key(): Promise<Uint8Array>;
  /** Deletes one batch of the rows that expired more than a day ago. */
  sweep(): Promise<void>;
  /** Releases the lease. */
  leave(name: string): Promise<void>;
  close(): Promise<void>;
}

/** Error code for a database of which no server accepts a connection. */
export const UNREACHABLE = 'storage-unreachable';

export const LEASE_MS = 15_000;
