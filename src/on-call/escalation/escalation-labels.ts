import { formatPromDuration } from '../../base/duration.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { EscalationStep } from '../../notify/escalation-rule.ts';

/** Adds the route labels that tell templates why, and from which receiver, an alert escalated. */
export function withEscalationLabels(
  labels: Pairs,
  { from, rule, requestedBy }: EscalationStep,
): Pairs {
  return Pairs.of({
    ...labels.toRecord(),
    follow_up:
      requestedBy !== undefined
        ? `requested by ${requestedBy}`
        : `not ${rule.unless} for ${formatPromDuration(rule.afterMs)}`,
    follow_up_of: from,
  });
}
