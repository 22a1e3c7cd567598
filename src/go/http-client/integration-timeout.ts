import type { Clock } from '../../base/clock.ts';
import { formatGoDuration } from '../../base/duration.ts';
import { withTimeout } from '../../base/timeout.ts';

/** An integration's per-attempt `timeout`; 0 disables it. */
export interface IntegrationTimeout {
  readonly kind: string;
  readonly timeoutMs: number;
}

/** `withTimeout` for an integration's `timeout` setting. */
export function withIntegrationTimeout<T>(
  clock: Clock,
  { kind, timeoutMs }: IntegrationTimeout,
  signal: AbortSignal,
  run: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  if (timeoutMs === 0) return run(signal);
  const message = `context deadline exceeded: configured ${kind} timeout reached (${formatGoDuration(timeoutMs)})`;
  return withTimeout(clock, timeoutMs, message, signal, run);
}
