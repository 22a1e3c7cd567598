import type { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import { type LogRecord, msToNs, nsToMs } from '../../state/records/records.ts';
import { decodeDelivery, encodeDelivery } from './delivery-note.ts';
import type { DeliveryState } from './delivery-state.ts';
import { type AttemptIdentity, type NoteChanges, NOTES, withNotes } from './notes.ts';

/** Deletes the notes that the fields of a `LogEntry` stand for. */
export const NO_STATE: NoteChanges = {
  marks: undefined,
  unconfirmed: undefined,
  notifiedAtNs: undefined,
  legacyFiring: undefined,
  legacyResolved: undefined,
  legacyPredecessor: undefined,
};

/**
 * An integration's last notification of a group. Hashes come from `createAlertHash` and are sorted.
 * The record's nanosecond times are from the sender's clock and equal on all replicas; the
 * millisecond times are their local equivalents.
 */
export interface LogEntry extends LogRecord {
  /**
   * Send time, corrected for clock steps. Never later than when this process received the entry.
   */
  readonly timestampMs: number;
  readonly expiresAtMs: number;
  /** Set while the local times lack the conversion from the sender's clock. */
  readonly isSkewUnknown?: boolean;
  /** The real send time, if the entry was later renewed without a notification. */
  readonly notifiedAtMs?: number;
  /** The latest attempt since this notification whose outcome is unknown. */
  readonly unconfirmed?: AttemptIdentity;
  readonly delivery: DeliveryState;
}

export type LogClocks = Pick<PeerClocks, 'ownId' | 'isSkewed' | 'skewOfClockMs'>;

/** Converts the times to the local clock. The send happened in the past, even if the skew is unknown. */
export function entryOf(record: LogRecord, nowMs: number, clocks?: LogClocks): LogEntry {
  const { timestampNs } = record;
  const clockId = NOTES.clockId.read(record);
  const measuredMs = clockId === undefined ? 0 : clocks?.skewOfClockMs(clockId);
  const skewMs = measuredMs ?? 0;
  const notifiedNs = NOTES.notifiedAtNs.read(record);
  const unconfirmed = NOTES.unconfirmed.read(record);
  return {
    ...record,
    timestampMs: Math.min(nsToMs(timestampNs) + skewMs, nowMs),
    expiresAtMs: nsToMs(record.expiresAtNs),
    delivery: decodeDelivery(record, notifiedNs ?? timestampNs),
    ...(clockId !== undefined && { isSkewUnknown: measuredMs === undefined }),
    ...(unconfirmed !== undefined && { unconfirmed }),
    ...(notifiedNs !== undefined && { notifiedAtMs: Math.min(nsToMs(notifiedNs) + skewMs, nowMs) }),
  };
}

/** Writes the fields that only Tocsin knows to the receiver data, where `entryOf` finds them. */
export function withStateNotes(entry: LogEntry): LogEntry {
  const { timestampNs, delivery, unconfirmed, notifiedAtMs } = entry;
  return noted(noted(entry, NO_STATE), {
    marks: encodeDelivery(delivery, timestampNs),
    unconfirmed,
    notifiedAtNs: notifiedAtMs === undefined ? undefined : msToNs(notifiedAtMs),
  });
}

export function noted(entry: LogEntry, changes: NoteChanges): LogEntry {
  const receiverData = withNotes(entry, changes);
  return receiverData === entry.receiverData ? entry : { ...entry, receiverData };
}

/** When the notification was sent, which a renewal of its entry does not change. */
export function sentAtMs({ notifiedAtMs, timestampMs }: LogEntry): number {
  return notifiedAtMs ?? timestampMs;
}

export function loggedCallId(entry: LogEntry | undefined): string | undefined {
  return entry && NOTES.callId.read(entry);
}

/** Returns the entry unless it is a placeholder, which only carries notes because no notification has been confirmed. */
export function confirmedEntry(entry: LogEntry | undefined): LogEntry | undefined {
  return entry !== undefined && entry.firing.length + entry.resolved.length > 0 ? entry : undefined;
}

/** Converts the log time of a confirmed request to this process's wall clock; -Infinity for never. */
export function localTimeOf({ timestampMs, timestampNs }: LogEntry, logTime: number): number {
  return logTime === 0 ? -Infinity : timestampMs - Math.max(0, nsToMs(timestampNs) - logTime);
}
