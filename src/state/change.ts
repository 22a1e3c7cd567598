import type { EncodedRecord } from './records/encoded-record.ts';
import type { LogRecord, LogRecordId, SilenceRecord } from './records/records.ts';

/** A stored alert. Times are wall-clock milliseconds; strings are stored as received. */
export interface AlertRow {
  /** Assigned by the alert journal, in ascending order. */
  readonly id: number;
  /** A JSON object, as are the annotations. */
  readonly labels: string;
  readonly annotations: string;
  readonly url: string;
  readonly times: AlertTimes;
}

export interface AlertTimes {
  readonly starts: number;
  readonly ends: number;
  readonly updated: number;
  /** Whether the sender gave no end time. */
  readonly timeout: boolean;
  /** Whether it was resent unchanged. Recorded only once, so the real end is later than `ends`. */
  readonly resent: boolean;
  /** Whether it has resolved and the resolved notifications were sent. */
  readonly notified: boolean;
  /** Sub-millisecond precision and UTC offsets of the times, as JSON. */
  readonly detail: string | null;
}

/** A stored aggregation group. */
export interface GroupRow {
  readonly id: number;
  readonly route: string;
  readonly grouping: string;
  /** JSON, as is `last`. */
  readonly labels: string;
  /** Wall-clock milliseconds. */
  readonly nextFlush: number;
  /** Summary of the last flush. */
  readonly last: string | null;
}

/** For a resolved alert that some groups still hold: the routes that have sent its resolved notification. */
export interface PartRow {
  readonly fingerprint: string;
  readonly updated: number;
  readonly routes: readonly string[];
}

/** An insert, update or deletion in the local store. */
export type Change =
  | { readonly kind: 'silence'; readonly record: SilenceRecord }
  | { readonly kind: 'silence-gone'; readonly id: string }
  | { readonly kind: 'notification'; readonly record: LogRecord }
  | { readonly kind: 'notification-gone'; readonly id: LogRecordId }
  /** A record of a kind without a dedicated table. Does not replace a later version. */
  | { readonly kind: 'record'; readonly record: EncodedRecord }
  | { readonly kind: 'record-gone'; readonly of: Pick<EncodedRecord, 'kind' | 'id'> }
  | { readonly kind: 'alert'; readonly row: AlertRow }
  /** These alerts were resent unchanged. */
  | { readonly kind: 'alerts-resent'; readonly ids: readonly number[] }
  | { readonly kind: 'alert-gone'; readonly id: number }
  /** Deletes all groups and all `PartRow`s. */
  | { readonly kind: 'groups-gone' }
  | { readonly kind: 'group'; readonly row: GroupRow }
  | { readonly kind: 'group-gone'; readonly id: number }
  /** A row without routes is deleted. */
  | { readonly kind: 'part'; readonly row: PartRow }
  /** Deletes all state except named numeric values and the process run log. */
  | { readonly kind: 'cleared' }
  /** `value` must be a safe integer; any other fails the whole commit. */
  | { readonly kind: 'number'; readonly name: string; readonly value: number }
  /** Records that the process is running, from which downtime is computed. */
  | { readonly kind: 'alive'; readonly atMs: number }
  /** Records a clean shutdown. */
  | { readonly kind: 'closed' };

/** One run of the process, from its first write to its last. */
export interface ProcessRun {
  readonly id: number;
  readonly beganMs: number;
  readonly aliveMs: number;
  /** Whether it shut down cleanly. */
  readonly isClosed: boolean;
}

/** A loaded alert, with the ID of the run that last wrote it. */
export type FoundAlert = AlertRow & { readonly life: number };

/** The part of the state that replicas share. */
export interface StoredRecords {
  /** May be streamed from the file, because not all may fit into the heap. Read them before the alerts. */
  readonly silences: Iterable<SilenceRecord>;
  readonly notifications: readonly LogRecord[];
  /** All other kinds, including those that only a later release knows. */
  readonly records: readonly EncodedRecord[];
}

export interface StoredState extends StoredRecords {
  /** Can be iterated only once: rows may be streamed from the file. */
  readonly alerts: Iterable<FoundAlert>;
  /** Set if `alerts` is streamed. */
  readonly alertCount?: number | undefined;
  readonly groups: readonly GroupRow[];
  readonly parts: readonly PartRow[];
  readonly numbers: ReadonlyMap<string, number>;
  /** Previous runs, oldest first. */
  readonly lives: readonly ProcessRun[];
  /** Set by the import if Alertmanager has notified for these alerts since the last run. */
  readonly hasAlertmanagerRun?: boolean;
}

export const NOTHING_STORED: StoredState = {
  silences: [],
  notifications: [],
  records: [],
  alerts: [],
  groups: [],
  parts: [],
  numbers: new Map(),
  lives: [],
};

/** Omits the alerts, groups and process runs. */
export function onlyRecords(stored: StoredState): StoredState {
  const { silences, notifications, records, numbers } = stored;
  return { ...NOTHING_STORED, silences, notifications, records, numbers };
}

/** Ends at the first read error of a lazily read table. */
export function* readableRows<T>(rows: Iterable<T>): Generator<T> {
  try {
    yield* rows;
  } catch {
    return;
  }
}
