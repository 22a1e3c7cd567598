import type { Clock } from '../../base/clock.ts';
import { formatPromDuration } from '../../base/duration.ts';
import {
  CALL_ERRORS,
  type CallOutcome,
  isUndeliveredCall,
  UNREPORTED_CALL_HINT,
} from '../../contract/call-outcomes.ts';

const POLL_INTERVAL_MS = 1000;

export interface CallResult {
  /** Whether the phone rang and the provider reached the server. */
  readonly isSuccess: boolean;
  readonly text: string;
}

/** Polls for the outcome of a test call, for at most `timeoutMs`. */
export async function awaitCallOutcome(
  read: () => Promise<CallOutcome>,
  timeoutMs: number,
  clock: Clock,
): Promise<CallResult> {
  const deadlineMs = clock.monotonic() + timeoutMs;
  let outcome = await read();
  while (outcome === 'queued' && clock.monotonic() < deadlineMs) {
    await new Promise<void>((resolve) => clock.after(POLL_INTERVAL_MS, resolve));
    outcome = await read();
  }
  if (outcome === 'queued') {
    const text = `no outcome within ${formatPromDuration(timeoutMs)}: ${UNREPORTED_CALL_HINT}`;
    return { isSuccess: false, text };
  }
  if (isUndeliveredCall(outcome)) return { isSuccess: false, text: CALL_ERRORS[outcome] };
  return { isSuccess: true, text: outcome };
}
