import type { Alert } from '../alerts/alert.ts';
import type { EscalationCondition } from './escalation-rule.ts';

/** The on-call fields of a flush. `OnCallPolicy` applies them to the decision. */
export interface Paging {
  /** See `Acknowledgements.restartedAtMs`. */
  readonly restartedAtMs: (alert: Alert) => number;
  /** Set for each step of a receiver with escalation. */
  readonly step?: FlushStep;
  /** Set for on-call receivers. */
  readonly shift?: FlushShift;
  /** The IANA time zone of the receiver's schedule. */
  readonly timeZone?: string | undefined;
}

export interface FlushStep {
  /** Undefined for the first step. */
  readonly cause: EscalationCause | undefined;
  /** Whether the escalation skips this group, or has yet to reach it with the alert, as after an acknowledgement has ended. */
  readonly awaitsTurn: (alert: Alert) => boolean;
  /** Undefined unless the alert's last restart was a change of its holder. */
  readonly movedBy?: (alert: Alert) => 'reassignment' | 'return' | undefined;
}

/** Selects the integrations of an on-call receiver that a flush notifies. */
export interface FlushShift {
  /** Undefined selects the receiver's own integrations. */
  readonly member: string | undefined;
  /** When the shift began, in wall-clock milliseconds. A notification from before then is due for a repeat. */
  readonly sinceMs: number;
  /** Set for a previous member, whose flush has only the alerts that they were notified of. */
  readonly hasEnded?: true;
}

/** The rule that moved alerts into an escalation group. */
export interface EscalationCause {
  /** The previous receiver. */
  readonly from: string;
  readonly unless: EscalationCondition;
  readonly afterMs: number;
  readonly requestedBy?: string;
  /** Set if the request was a reassignment, to the name of its target. */
  readonly reassignedTo?: string;
}

/**
 * Whether the step was reached after a delay or on request. A step that is sent together with the first, by `after: 0s`, is
 * not presented as an escalation.
 */
export function isEscalated({ afterMs, requestedBy }: EscalationCause): boolean {
  return afterMs > 0 || requestedBy !== undefined;
}
