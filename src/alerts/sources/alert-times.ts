import type { ParsedTime } from '../../base/time/time-format.ts';
import type { SenderTimes } from '../alert.ts';
import { NO_SENDER_TIMES } from '../firing/sender-times.ts';
import type { IncomingAlert } from './source.ts';

/** A timestamp further in the future than this is wrong, and must not suppress later messages. */
export const MAX_CLOCK_SKEW_MS = 5 * 60_000;

/**
 * The start and end to store. Neither a start nor a resolution is in the future, and the end is never before the start,
 * whatever the sender's clock shows. `storedStartMs` is the start of the alert that the message resolves.
 */
export function alertTimes(
  { status, startsAt, endsAt, ttlMs }: IncomingAlert,
  nowMs: number,
  storedStartMs = nowMs,
): { readonly start: ParsedTime; readonly end: ParsedTime } {
  const now = at(nowMs);
  if (status !== 'resolved')
    return { start: earlier(startsAt ?? now, now), end: at(nowMs + ttlMs) };
  const end = earlier(endsAt ?? now, now);
  return { start: earlier(startsAt ?? at(storedStartMs), end), end };
}

export function senderTimes(
  { status, startsAt, endsAt }: IncomingAlert,
  nowMs: number,
): SenderTimes {
  if (startsAt === undefined || startsAt.ms > nowMs + MAX_CLOCK_SKEW_MS) return NO_SENDER_TIMES;
  return { startsAtMs: startsAt.ms, resolvedAtMs: status === 'resolved' ? endsAt?.ms : undefined };
}

function at(ms: number): ParsedTime {
  return { ms, detail: undefined };
}

function earlier(a: ParsedTime, b: ParsedTime): ParsedTime {
  return a.ms < b.ms ? a : b;
}
