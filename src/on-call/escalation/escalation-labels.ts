import { formatPromDuration } from '../../base/duration.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { EscalationCause } from '../../notify/paging.ts';
import { inertName } from '../../receivers/texts/markup.ts';

/** Adds the route labels that tell templates why, and from which receiver, an alert escalated. */
export function withEscalationLabels(
  labels: Pairs,
  { from, unless, afterMs, requestedBy }: EscalationCause,
): Pairs {
  return Pairs.of({
    ...labels.toRecord(),
    follow_up:
      requestedBy !== undefined
        ? `requested by ${inertName(requestedBy)}`
        : `not ${unless} for ${formatPromDuration(afterMs)}`,
    follow_up_of: from,
  });
}

/** How a chain got its alerts from the team or person `from`. Without `by`, they have returned because nobody responded. */
export interface ChainChange {
  readonly from: string;
  readonly by?: string;
  readonly note?: string;
}

export function withReassignmentLabels(labels: Pairs, { from, by, note }: ChainChange): Pairs {
  const suffix = note ? `: ${inertName(note)}` : '';
  return Pairs.of({
    ...labels.toRecord(),
    follow_up:
      by === undefined
        ? 'returned without an acknowledgement'
        : `reassigned by ${inertName(by)}${suffix}`,
    follow_up_of: from,
  });
}
