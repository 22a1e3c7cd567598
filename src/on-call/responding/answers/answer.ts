/** The HTTP status of a plain-text reply, by outcome. */
export const ANSWER_STATUS = {
  acknowledged: 200,
  already_acknowledged: 200,
  resolved: 200,
  confirmed: 200,
  test: 200,
  wrong_key: 400,
  invalid: 404,
  stale: 409,
  reassigned: 409,
  expired: 410,
  failed: 500,
  unavailable: 503,
} as const;

/** The result of a key press. */
export interface Answer {
  readonly outcome: keyof typeof ANSWER_STATUS;
  /** Defaults to the failure text. */
  readonly text?: string;
  /** Set to ask for another key press. */
  readonly retryUrl?: string;
}
