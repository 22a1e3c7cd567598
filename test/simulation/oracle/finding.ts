import type { Delivery } from '../observations.ts';
import type { AcceptedCost } from './accepted-costs.ts';

export type FindingKind =
  | 'lost'
  | 'late'
  | 'swallowed page'
  | 'lost step'
  | 'late step'
  | 'incomplete step'
  | 'missing repeat'
  | 'missing retry'
  | 'missing backoff'
  | 'retried rejection'
  | 'page behind reports'
  | 'leftover alert'
  | 'early notification'
  | 'stale annotation'
  | 'falsely resolved'
  | 'falsely firing'
  | 'invented resolution'
  | 'unwanted resolution'
  | 'muted'
  | 'early escalation'
  | 'acknowledged escalation'
  | 'acknowledged repeat'
  | 'acknowledgement rejected'
  | 'duplicate'
  | 'unbounded duplicates'
  | 'new idempotency key'
  | 'violated invariant'
  | 'request failed'
  | 'slow restart'
  | 'missing member'
  | 'different silences'
  | 'different logs'
  | 'timeline claims a delivery'
  | 'timeline denies a delivery'
  | 'timeline invents a gap'
  | 'history invents a failure';

/** Why a contract allows a finding. The README has the argument for each. */
export type Cause =
  | 'partition'
  | 'unknown outcome'
  | 'stalled sender'
  | 'clock skew'
  | 'several faults'
  | 'muted resolution'
  | 'failed resolution'
  | AcceptedCost;

export interface Finding {
  readonly kind: FindingKind;
  readonly atMs: number;
  readonly message: string;
  /** An alert of the group that it concerns. */
  readonly id?: string | undefined;
  /** The notification that contradicts the alert's state. */
  readonly delivery?: Delivery;
  /** The status that an overdue notification should have reported. */
  readonly status?: 'firing' | 'resolved';
  /** The start of the timer, acknowledgement or wait for `min_interval` that it concerns. */
  readonly sinceMs?: number;
  /** Undefined for a violation. */
  readonly cause?: Cause | undefined;
}
