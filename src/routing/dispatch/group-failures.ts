import { type FlushReport, isStillQueued } from '../../notify/flush.ts';

/** Consecutive failed flushes of a group at one integration. Stored as JSON with the group. */
export interface FlushFailure {
  readonly integration: string;
  readonly index: number;
  /** When the first of the flushes was due, wall-clock milliseconds. */
  readonly sinceMs: number;
  readonly flushes: number;
  /** The error of the last flush. */
  readonly message: string;
  /** The service rejected the last flush, and a retry would not help. */
  readonly isPermanent?: true;
}

export const NO_FAILURES: readonly FlushFailure[] = [];

/**
 * Updates a group's failures with the report of a flush. A failure lasts until a flush has another outcome for its
 * integration, or succeeds without that integration, which a reload may have removed. A muted flush changes nothing.
 */
export function failuresAfter(
  previous: readonly FlushFailure[],
  { nowMs, integrations, success }: FlushReport,
): readonly FlushFailure[] {
  if (success && integrations.length > 0) return NO_FAILURES;
  let failures = previous;
  for (const outcome of integrations) {
    if (isStillQueued(outcome)) continue;
    // A cancellation by shutdown or reload says nothing about the integration.
    if (outcome.kind === 'failed' && outcome.failure === 'contextCanceled') continue;
    const { integration, index } = outcome;
    const before = failureOf(failures, integration, index);
    failures = failures.filter((each) => each !== before);
    if (outcome.kind !== 'failed') continue;
    const { sinceMs = nowMs, flushes = 0 } = before ?? {};
    const { message, isPermanent } = outcome;
    const failure = { integration, index, sinceMs, flushes: flushes + 1, message };
    failures = [...failures, { ...failure, ...(isPermanent && { isPermanent }) }];
  }
  return failures;
}

export function failureOf(
  failures: readonly FlushFailure[],
  integration: string,
  index: number,
): FlushFailure | undefined {
  return failures.find((each) => each.integration === integration && each.index === index);
}
