import type { ClockStep } from '../base/time/watched-clock.ts';
import { type Alert, ZERO_TIME_MS } from './alert.ts';

/**
 * The longest grace period for a resend after a clock step. Equals the default `resolve_timeout`.
 */
const GRACE_MS = 300_000;

/**
 * The end time of an alert after a wall clock step.
 * - A resolved alert stays resolved, even if the clock is set back.
 * - `resolve_timeout` is a delay, so its remainder is preserved.
 * - An end time from the sender is kept. If the clock jumps past or close to it, the sender gets a
 *   grace period to resend: the machine may have been suspended, and the resolution would be false.
 */
export function endAfterStep(
  { endsAtMs, timeout }: Pick<Alert, 'endsAtMs' | 'timeout'>,
  { beforeMs, afterMs }: ClockStep,
): number {
  if (endsAtMs === ZERO_TIME_MS) return endsAtMs;
  const leftMs = endsAtMs - beforeMs;
  if (leftMs <= 0) return Math.min(endsAtMs, afterMs);
  if (timeout) return afterMs + leftMs;
  return Math.max(endsAtMs, afterMs + Math.min(leftMs, GRACE_MS));
}
