import { type LogRecord, msToNs } from '../../state/records/records.ts';
import { firingDigest, type UnconfirmedAttempt } from './unconfirmed.ts';

/** A receiver may have processed two notifications that were recorded this close in either order. */
const CONCURRENT_NS = msToNs(1000);
/** An entry that takes longer to arrive was written without a lease: on the other side of a partition. */
const MAX_REPLICATION_NS = msToNs(5000);

/**
 * Both sides of a partition flush a group at about the same time. If the entry that lost the merge may be the one that
 * the receiver got last, returns it as an unconfirmed attempt, so that the next flush sends the current state.
 */
export function concurrentAttempt(
  winner: LogRecord,
  loser: LogRecord,
  nowNs: bigint,
): UnconfirmedAttempt | undefined {
  const isConcurrent =
    winner.timestampNs - loser.timestampNs < CONCURRENT_NS &&
    nowNs - winner.timestampNs > MAX_REPLICATION_NS;
  if (!isConcurrent) return undefined;
  // Empty content matches no notification, so the next one gets a new idempotency key.
  const identity = { key: loser.timestampNs.toString(16), content: '' };
  return { ...identity, firing: firingDigest(loser.firing), expiryMs: 0 };
}
