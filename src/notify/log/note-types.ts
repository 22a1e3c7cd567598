// The forms in which a note is stored in an entry's receiver data. `notes.ts` lists the notes.
import type { LogRecord } from '../../state/records/records.ts';

export type Value = string | bigint | number | undefined;

/** The parts of a `LogEntry` that notes refer to. */
export interface Entry extends LogRecord {
  readonly timestampMs: number;
  readonly notifiedAtMs?: number;
  readonly delivery: { readonly sentNs: bigint };
}

export interface Note<T, Subject> {
  readonly keys: readonly string[];
  /** Undefined if the note is absent or stale. */
  read(entry: Subject): T | undefined;
  /** One value for each key. */
  write(value: T, entry: Entry): readonly Value[];
}

export function note<T, Subject extends LogRecord>(
  keys: readonly string[],
  decode: (values: readonly Value[], entry: Subject) => T | undefined,
  write: Note<T, Subject>['write'],
): Note<T, Subject> {
  const read = (entry: Subject): T | undefined => {
    if (entry.receiverData.size === 0) return undefined;
    const values = keys.map((key) => entry.receiverData.get(key));
    return decode(values, entry);
  };
  return { keys, read, write };
}

export function text(key: string): Note<string, LogRecord> {
  const decode = ([value]: readonly Value[]): string | undefined =>
    typeof value === 'string' ? value : undefined;
  return note([key], decode, (value) => [value]);
}

/** A note that is stored as `stamp:value`. */
export function stamped<T, Subject extends LogRecord>(
  key: string,
  stampOf: (entry: Subject | Entry) => string,
  codec: { encode(value: T): string; decode(value: string): T | undefined },
): Note<T, Subject> {
  const decode = ([value]: readonly Value[], entry: Subject): T | undefined => {
    if (typeof value !== 'string') return undefined;
    const prefix = `${stampOf(entry)}:`;
    return value.startsWith(prefix) ? codec.decode(value.slice(prefix.length)) : undefined;
  };
  return note([key], decode, (value, entry) => [`${stampOf(entry)}:${codec.encode(value)}`]);
}

export function timestampOf({ timestampNs }: LogRecord): string {
  return `${timestampNs}`;
}
