// A log entry, and the notes that Tocsin keeps in its receiver data.
import type { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import { type LogRecord, msToNs, nsToMs } from '../../state/records/records.ts';
import { decodeDelivery, encodeDelivery, LEGACY_KEYS, MARKS_KEY } from './delivery-note.ts';
import type { DeliveryState } from './delivery-state.ts';
import {
  type AttemptIdentity,
  encodeUnconfirmed,
  readUnconfirmed,
  UNCONFIRMED_KEY,
} from './unconfirmed.ts';

/**
 * Receiver data keys of a renewed entry: its timestamp and the real send time, in nanoseconds.
 * Alertmanager copies receiver data when it notifies; a timestamp that no longer matches the
 * entry's shows that both values are stale.
 */
const RENEWED_AT = 'tocsin_renewed';
const NOTIFIED_AT = 'tocsin_notified';

/** The receiver data key of the notification's `callId`. */
const CALL_KEY = 'tocsin_call';

const NOTE_KEYS = new Set([MARKS_KEY, UNCONFIRMED_KEY, RENEWED_AT, NOTIFIED_AT, ...LEGACY_KEYS]);

/** Receiver data key: the clock of the entry's times; see `PeerClocks`. Written only while the clocks are skewed. */
const CLOCK_ID = 'tocsin_clock';

/** State that an integration stores per group. A bigint is an int64. */
export type ReceiverData = LogRecord['receiverData'];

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
  const { timestampNs, receiverData } = record;
  const clockId = receiverData.get(CLOCK_ID);
  const measuredMs = typeof clockId === 'string' ? clocks?.skewOfClockMs(clockId) : 0;
  const skewMs = measuredMs ?? 0;
  const notifiedNs = receiverData.get(NOTIFIED_AT);
  const isRenewed = receiverData.get(RENEWED_AT) === timestampNs && typeof notifiedNs === 'bigint';
  const unconfirmed = readUnconfirmed(record);
  return {
    ...record,
    ...(clockId !== undefined && { isSkewUnknown: measuredMs === undefined }),
    ...(unconfirmed !== undefined && { unconfirmed }),
    ...(isRenewed && { notifiedAtMs: Math.min(nsToMs(notifiedNs) + skewMs, nowMs) }),
    timestampMs: Math.min(nsToMs(timestampNs) + skewMs, nowMs),
    expiresAtMs: nsToMs(record.expiresAtNs),
    delivery: decodeDelivery(record, isRenewed ? notifiedNs : timestampNs),
  };
}

/** Writes the fields that only Tocsin knows to the receiver data, where `entryOf` finds them. */
export function withNotes(entry: LogEntry): LogEntry {
  const { timestampNs, delivery, unconfirmed, notifiedAtMs } = entry;
  const data = new Map(withoutNotes(entry.receiverData));
  data.set(MARKS_KEY, encodeDelivery(delivery, timestampNs));
  if (unconfirmed !== undefined)
    data.set(UNCONFIRMED_KEY, encodeUnconfirmed(unconfirmed, timestampNs));
  if (notifiedAtMs !== undefined)
    data.set(RENEWED_AT, timestampNs).set(NOTIFIED_AT, msToNs(notifiedAtMs));
  return { ...entry, receiverData: data };
}

/** Adds this replica's clock ID while clocks are skewed, and otherwise removes it. */
export function withOwnClock(data: ReceiverData, clocks: LogClocks | undefined): ReceiverData {
  if (clocks?.isSkewed === true && clocks.ownId !== undefined)
    return new Map(data).set(CLOCK_ID, clocks.ownId);
  return data.has(CLOCK_ID) ? new Map([...data].filter(([name]) => name !== CLOCK_ID)) : data;
}

export function withoutNotes(data: ReceiverData): ReceiverData {
  return data.size === 0 ? data : new Map([...data].filter(([name]) => !NOTE_KEYS.has(name)));
}

/** Sets the call ID, or removes that of an earlier notification. */
export function withCallId(data: ReceiverData, callId: string | undefined): ReceiverData {
  if (callId !== undefined) return new Map(data).set(CALL_KEY, callId);
  return data.has(CALL_KEY) ? new Map([...data].filter(([name]) => name !== CALL_KEY)) : data;
}

export function loggedCallId(entry: LogEntry | undefined): string | undefined {
  const id = entry?.receiverData.get(CALL_KEY);
  return typeof id === 'string' ? id : undefined;
}

/** Returns the entry unless it is a placeholder, which only carries notes because no notification has been confirmed. */
export function confirmedEntry(entry: LogEntry | undefined): LogEntry | undefined {
  return entry !== undefined && entry.firing.length + entry.resolved.length > 0 ? entry : undefined;
}

/** Converts the log time of a confirmed request to this process's wall clock; -Infinity for never. */
export function localTimeOf({ timestampMs, timestampNs }: LogEntry, logTime: number): number {
  return logTime === 0 ? -Infinity : timestampMs - Math.max(0, nsToMs(timestampNs) - logTime);
}
