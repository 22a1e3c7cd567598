/** The notification log, as leases see it. Keys, entries and attempts are opaque to the cluster. */
export interface LeaseLog {
  /** The encoded entry; empty if there is none. */
  read(key: string): Uint8Array;
  /** Merges what a peer's `read` returned. Never throws. */
  merge(entry: Uint8Array): void;
  /** The outcome of a peer's attempt is unknown. Never throws. */
  lapsed(key: string, attempt: string): void;
}

/**
 * The right to notify one integration of one group. Call `acquire` until it succeeds, with
 * `waitForTurn` in between, then `begin` and `end` around the attempt. Repeat for each retry.
 */
export interface Lease {
  /** Whether the attempt may begin without `acquire`: the first replica needs no round trip. */
  isUncontested(): boolean;
  hasPeerAttemptedRecently(): boolean;
  /**
   * Joins the queue for the lease and merges the peers' log entries. Resolves to false if a peer
   * goes first. `signal` ends the wait for their responses.
   */
  acquire(signal: AbortSignal): Promise<boolean>;
  /** Resolves when no peer goes first any more, or `signal` aborts. */
  waitForTurn(signal: AbortSignal): Promise<void>;
  /** Announces an attempt and renews the lease until `end`. */
  begin(attempt: string): void;
  /** Releases the lease or leaves the queue. Record the outcome in the log first. */
  end(): void;
}
