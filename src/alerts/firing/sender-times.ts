// Orders the messages about an alert by what they say, because replicas may read them in any order.
import {
  type Alert,
  isResentRegularly,
  isResolvedAt,
  lifetimeMs,
  type SenderTimes,
  TIME_TOLERANCE_MS,
} from '../alert.ts';

/** How long a request is assumed to wait at most before an overloaded replica reads it. */
const MAX_DELAY_MS = 120_000;

/** `resolved` by its sender, or `expired` for lack of resends. */
export type AlertStatus = 'firing' | 'resolved' | 'expired';

/** A message, or the state that messages have left. */
export interface Report {
  readonly status: AlertStatus;
  readonly endsAtMs: number;
  readonly senderTimes: SenderTimes;
}

export const NO_SENDER_TIMES: SenderTimes = {};

export function reportOf(alert: Alert, nowMs: number): Report {
  const { endsAtMs } = alert;
  return { status: statusOf(alert, nowMs), endsAtMs, senderTimes: senderTimesOf(alert) };
}

export function statusOf(alert: Alert, nowMs: number): AlertStatus {
  if (!isResolvedAt(alert, nowMs)) return 'firing';
  return isResolvedAt(alert, alert.updatedAtMs) ? 'resolved' : 'expired';
}

export function senderTimesOf(alert: Alert): SenderTimes {
  return alert.senderTimes ?? impliedTimes(alert);
}

/** The times that a firing message may inherit from a firing alert: those without a recovery that `keep_firing` delays. */
export function firingTimesOf(alert: Alert): SenderTimes {
  const times = senderTimesOf(alert);
  return alert.recoveredAtMs === undefined ? times : { startsAtMs: times.startsAtMs };
}

/**
 * Infers the sender's times from the alert's fields. The API fills in a missing start with the end or the current time, and
 * marks a missing end with `timeout`.
 */
function impliedTimes(alert: Alert): SenderTimes {
  const { startsAtMs, endsAtMs, timeout } = alert;
  if (timeout || startsAtMs === endsAtMs) return NO_SENDER_TIMES;
  return isResolvedAt(alert, alert.updatedAtMs)
    ? { startsAtMs, resolvedAtMs: endsAtMs }
    : { startsAtMs };
}

/**
 * Whether a message describes a state that `current` has replaced. Without evidence it does not, and the later receipt
 * wins.
 */
export function predates(message: Report, current: Report): boolean {
  const { startsAtMs, resolvedAtMs = startsAtMs } = message.senderTimes;
  const { startsAtMs: currentStartMs, resentUntilMs = -Infinity } = current.senderTimes;
  if (startsAtMs === undefined || currentStartMs === undefined) return false;
  // A firing alert has this time only while `keep_firing` delays its resolution.
  const isRecovered = message.status === 'firing' && message.senderTimes.resolvedAtMs !== undefined;
  if (message.status === 'resolved' || isRecovered)
    return current.status !== 'expired' && Math.max(startsAtMs, resolvedAtMs ?? 0) < currentStartMs;
  // A sender that fires again with the same start gives a later end.
  const earlierByMs = resentUntilMs - message.endsAtMs;
  return startsAtMs === currentStartMs && earlierByMs >= 0 && earlierByMs < MAX_DELAY_MS;
}

/** The `senderTimes` of `merged`, which results from `incoming` and `existing`. Undefined if its other fields imply them. */
export function mergeSenderTimes(
  existing: Alert,
  incoming: Alert,
  merged: Alert,
): SenderTimes | undefined {
  const times = latestTimes(existing, incoming);
  const implied = impliedTimes(merged);
  const isImplied =
    times.startsAtMs === implied.startsAtMs &&
    times.resolvedAtMs === implied.resolvedAtMs &&
    times.resentUntilMs === undefined;
  return isImplied ? undefined : times;
}

function latestTimes(existing: Alert, incoming: Alert): SenderTimes {
  const [known, given] = [senderTimesOf(existing), senderTimesOf(incoming)];
  const wasFiring = !isResolvedAt(existing, incoming.updatedAtMs);
  if (!isResolvedAt(incoming, incoming.updatedAtMs))
    return wasFiring ? withLaterStart(firingTimesOf(existing), given) : given;
  if (!wasFiring) return known.startsAtMs === given.startsAtMs ? { ...known, ...given } : given;
  if (!hasEndFromSender(existing, given) || !isResentRegularly(existing)) return given;
  const resentUntilMs = incoming.endsAtMs + lifetimeMs(existing) - TIME_TOLERANCE_MS;
  return { ...given, resentUntilMs: Math.max(existing.endsAtMs, resentUntilMs) };
}

/**
 * Whether only the sender that gave this start has set the end of `existing`. Any other end could make that sender's next
 * firing look like a late resend.
 */
function hasEndFromSender(existing: Alert, { startsAtMs }: SenderTimes): boolean {
  if (existing.timeout || existing.isEndExtended === true) return false;
  return existing.startsAtMs === startsAtMs && senderTimesOf(existing).startsAtMs === startsAtMs;
}

/** Whether `given` starts later than `known`. False if either start is unknown. */
export function hasLaterStart(given: SenderTimes, known: SenderTimes): boolean {
  return (given.startsAtMs ?? -Infinity) > (known.startsAtMs ?? Infinity);
}

export function withLaterStart(a: SenderTimes, b: SenderTimes): SenderTimes {
  return (b.startsAtMs ?? -Infinity) > (a.startsAtMs ?? -Infinity) ? b : a;
}
