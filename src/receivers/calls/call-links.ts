import type { Alert } from '../../alerts/alert.ts';

export type CallKind = 'page' | 'check' | 'test';

export interface OutgoingCall {
  /** The person, or else the receiver. */
  readonly recipient: string;
  /** Empty in the test of a receiver. */
  readonly groupKeys: readonly string[];
  /** Empty in a test and in a shift check. */
  readonly alerts: readonly Alert[];
  /** The time of the flush, so that its retries have the same URL. */
  readonly nowMs: number;
  /** Whether key 2 acknowledges and includes new alerts. */
  readonly offersInclusion?: boolean;
}

/** Connects a call to acknowledgements. Implemented by `AnswerLinks`. */
export interface CallLinks {
  /** The URL that receives the key press. Undefined if the call cannot be acknowledged. */
  urlOf(call: OutgoingCall): string | undefined;
  /** Whether the call is about an incident that pages again after an acknowledgement. */
  shouldOfferInclusion(call: OutgoingCall): boolean;
}
