export interface MatcherRecord {
  readonly operator: '=' | '!=' | '=~' | '!~';
  readonly name: string;
  /** A regular expression is stored without anchors. */
  readonly value: string;
}

/**
 * A stored and replicated silence (`MeshSilence` in Alertmanager). Times are nanoseconds since the Unix epoch, because
 * merging compares them at that precision.
 */
export interface SilenceRecord {
  readonly id: string;
  /** Matches if all matchers of any one set match. Without sets it matches nothing. */
  readonly matcherSets: readonly (readonly MatcherRecord[])[];
  readonly startsAtNs: bigint;
  readonly endsAtNs: bigint;
  readonly updatedAtNs: bigint;
  readonly createdBy: string;
  readonly comment: string;
  /** Sorted by name. */
  readonly annotations: Readonly<Record<string, string>>;
  /** The end time plus the writer's retention. */
  readonly expiresAtNs: bigint;
  /** Unknown protobuf fields, preserved for peers. */
  readonly unknown?: UnknownFields;
}

/** Encoded protobuf fields: those of the envelope and those of the message in it. */
export interface UnknownFields {
  readonly envelope: Uint8Array;
  readonly message: Uint8Array;
}

/** Identifies an integration. */
export interface LogReceiverRecord {
  readonly groupName: string;
  readonly integration: string;
  readonly index: number;
}

/** An integration's last notification for a group (`MeshEntry` upstream). Times are nanoseconds since the Unix epoch. */
export interface LogRecord {
  readonly groupKey: string;
  readonly receiver: LogReceiverRecord;
  readonly timestampNs: bigint;
  /** Hashes of the alerts notified as firing, sorted. */
  readonly firing: BigUint64Array;
  /** Sorted. */
  readonly resolved: BigUint64Array;
  /** State of the integration, such as a thread ID. A bigint is an int64, a number a double. */
  readonly receiverData: ReadonlyMap<string, string | bigint | number>;
  readonly expiresAtNs: bigint;
  /** Absent if no alert was muted. */
  readonly muted?: MutedHashes;
  readonly unknown?: UnknownFields;
}

/** Sorted hashes of the alerts that were omitted from the notification because they were muted. */
export interface MutedHashes {
  readonly firing: BigUint64Array;
  readonly others: BigUint64Array;
}

export type LogRecordId = Pick<LogRecord, 'groupKey' | 'receiver'>;

/** Persists the records of one kind. They are already in effect, and a failed write is retried in the background. */
export interface RecordJournal<T, Id = string> {
  /** Writes records in one commit, and resolves with whether they are durable; see `WriteMonitor`. Never rejects. */
  save(records: readonly T[]): Promise<boolean>;
  /** Writes a record in the background. */
  keep(record: T): void;
  /** Writes a record with the next commit, within a second. For a copy of a record that a peer stores. */
  defer(record: T): void;
  /** Deletes records in the background. */
  remove(ids: readonly Id[]): void;
}

export const NS_PER_MS = 1_000_000n;

/** `ms` must be an integer. */
export function msToNs(ms: number): bigint {
  return BigInt(ms) * NS_PER_MS;
}

/** Rounds down. */
export function nsToMs(ns: bigint): number {
  const ms = ns / NS_PER_MS;
  return Number(ns < 0n && ms * NS_PER_MS !== ns ? ms - 1n : ms);
}
