import type { HttpResponse } from '../../go/http-client/http-sender.ts';
import { objectAt, parsedObject } from '../../go/http-client/reply.ts';

/**
 * The longest pause without a rate-limit response. A longer time is usually that of a whole bucket or day, or the
 * constant of a maintenance page. An alert that resolved meanwhile would not page, although the service was available.
 */
const MAX_SHORT_PAUSE_MS = 5000;
/** Larger numbers are Unix timestamps, not durations. */
const MIN_TIMESTAMP_S = 1_000_000_000;

/**
 * The pause in milliseconds that a response requests for its whole destination, if any. `Retry-After` counts only in a
 * rate-limit response or a 503: in a 202, for example, it is a polling interval. A success pauses only if it exhausted
 * a quota that resets within seconds. `isRateLimited` marks a rate-limit response whose status is not 429. Dates are relative to the server's clock.
 */
export function pauseOf(
  { status, headers, body }: HttpResponse,
  isRateLimited = false,
): number | undefined {
  const nowMs = Date.parse(textAt(headers, 'date') ?? '');
  const pauseFrom = (name: string): number | undefined => pauseIn(textAt(headers, name), nowMs);
  const untilReset = (): number | undefined =>
    pauseFrom('x-ratelimit-reset-after') ??
    pauseFrom('x-ratelimit-reset') ??
    pauseFrom('x-ogw-ratelimit-reset');
  const isExhausted = textAt(headers, 'x-ratelimit-remaining') === '0';
  // Some APIs, such as GitHub's, report an exhausted quota with a 403.
  if (isRateLimited || status === 429 || (status === 403 && isExhausted))
    return pauseFrom('retry-after') ?? untilReset() ?? pauseInBody(body);
  if (status === 503) {
    const pauseMs = pauseFrom('retry-after');
    return pauseMs && Math.min(pauseMs, MAX_SHORT_PAUSE_MS);
  }
  const resetMs = status < 300 && isExhausted ? untilReset() : undefined;
  return resetMs !== undefined && resetMs <= MAX_SHORT_PAUSE_MS ? resetMs : undefined;
}

/**
 * Reads `retry_after` in seconds, as sent by Discord (`{"retry_after":0.3}`) and Telegram
 * (`{"parameters":{"retry_after":5}}`).
 */
export function pauseInBody(body: string): number | undefined {
  const reply = parsedObject(body) ?? {};
  const seconds = reply['retry_after'] ?? objectAt(reply, 'parameters')?.['retry_after'];
  return typeof seconds === 'number' ? Math.max(0, seconds * 1000) : undefined;
}

/** Accepts seconds, an HTTP date, or a Unix timestamp in seconds or milliseconds. */
function pauseIn(text: string | undefined, nowMs: number): number | undefined {
  if (text === undefined) return undefined;
  const number = /^\d+(\.\d+)?$/.test(text) ? Number(text) : NaN;
  if (number < MIN_TIMESTAMP_S) return number * 1000;
  const atMs = Number.isNaN(number)
    ? Date.parse(text)
    : number < MIN_TIMESTAMP_S * 1000
      ? number * 1000
      : number;
  return Number.isNaN(atMs - nowMs) ? undefined : Math.max(0, atMs - nowMs);
}

function textAt(headers: HttpResponse['headers'], name: string): string | undefined {
  const value = headers[name];
  const text = typeof value === 'string' ? value : value?.[0];
  return text?.trim();
}
