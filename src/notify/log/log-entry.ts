// A log entry, and the notes that Tocsin keeps in its receiver data.
import { type LogRecord, msToNs, nsToMs } from '../../state/records/records.ts';
import { withPredecessor } from './concurrent-entries.ts';
import { possiblyFiring, withPossiblyFiring } from './possibly-firing.ts';
import {
  type AttemptIdentity,
  readUnconfirmed,
  type UnconfirmedAttempt,
  withoutUnconfirmed,
  withUnconfirmed,
} from './unconfirmed.ts';

/**
 * Receiver data keys of a renewed entry: its timestamp and the real send time, in nanoseconds.
 * Alertmanager copies receiver data when it notifies; a timestamp that no longer matches the
 * entry's shows that both values are stale.
 */
const RENEWED_AT = 'tocsin_renewed';
const NOTIFIED_AT = 'tocsin_notified';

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
  /** The real send time, if the entry was later renewed without a notification. */
  readonly notifiedAtMs?: number;
  /** The latest attempt since this notification whose outcome is unknown. */
  readonly unconfirmed?: AttemptIdentity;
}

export interface SentNotification {
  readonly firing: readonly bigint[];
  readonly resolved: readonly bigint[];
  readonly receiverData: ReceiverData;
  /** See `LogEntry`. */
  readonly notifiedAtMs?: number;
  /** Lifetime of the entry, capped by the retention. 0 means the full retention. */
  readonly expiryMs: number;
}

/** Clamps future timestamps, which come from a skewed clock: the send happened in the past. */
export function entryOf(record: LogRecord, nowMs: number): LogEntry {
  const notifiedNs = record.receiverData.get(NOTIFIED_AT);
  const unconfirmed = readUnconfirmed(record);
  return {
    ...record,
    ...(unconfirmed !== undefined && { unconfirmed }),
    timestampMs: Math.min(nsToMs(record.timestampNs), nowMs),
    expiresAtMs: nsToMs(record.expiresAtNs),
    ...(record.receiverData.get(RENEWED_AT) === record.timestampNs &&
      typeof notifiedNs === 'bigint' && { notifiedAtMs: Math.min(nsToMs(notifiedNs), nowMs) }),
  };
}

/** The receiver data of the entry that records `sent` and replaces `previous`. */
export function successorData(
  sent: SentNotification,
  timestampNs: bigint,
  previous: LogEntry | undefined,
): ReceiverData {
  const confirmed = withoutUnconfirmed(sent.receiverData);
  const receiverData = withPredecessor(confirmed, timestampNs, previous?.timestampNs);
  const unlisted = new Set(possiblyFiring(previous));
  if (unlisted.size > 0)
    for (const hash of [...sent.firing, ...sent.resolved]) unlisted.delete(hash);
  const data = withPossiblyFiring({ timestampNs, receiverData }, [...unlisted]);
  if (sent.notifiedAtMs === undefined) return data;
  return new Map([...data, [RENEWED_AT, timestampNs], [NOTIFIED_AT, msToNs(sent.notifiedAtMs)]]);
}

/** The receiver data of `last` after an attempt with an unknown outcome has advanced its timestamp. */
export function unconfirmedData(
  last: LogEntry,
  timestampNs: bigint,
  attempt: UnconfirmedAttempt,
): ReceiverData {
  const receiverData = withUnconfirmed(last.receiverData, timestampNs, attempt);
  const hashes = [...possiblyFiring(last), ...attempt.newlyFiring];
  const data = withPossiblyFiring({ timestampNs, receiverData }, hashes);
  return last.notifiedAtMs === undefined ? data : new Map([...data, [RENEWED_AT, timestampNs]]);
}
