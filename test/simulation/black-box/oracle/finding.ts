export type FindingKind =
  | 'lost'
  | 'late'
  | 'lost step'
  | 'late step'
  | 'incomplete step'
  | 'falsely resolved'
  | 'falsely firing'
  | 'silenced'
  | 'early escalation'
  | 'acknowledged escalation'
  | 'acknowledged repeat'
  | 'acknowledgement rejected'
  | 'duplicate'
  | 'request failed'
  | 'slow restart'
  | 'timeline claims a delivery'
  | 'timeline denies a delivery'
  | 'timeline invents a gap';

/** Why a wrong notification could not be avoided. The README documents each cause. None applies to `lost` or `late`. */
export type Cause =
  | 'partition'
  | 'lost response'
  | 'sender crashed'
  | 'slow response'
  | 'clock skew'
  | 'stalled sender';

export interface Finding {
  readonly kind: FindingKind;
  readonly atMs: number;
  readonly message: string;
  /** Undefined for a violation. */
  readonly cause?: Cause | undefined;
}
