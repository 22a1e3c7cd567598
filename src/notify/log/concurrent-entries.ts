// Two replicas notify a group concurrently during a partition, or if a lease request times out. Only the later entry
// survives the merge, but the receiver may have processed the other notification last.
import { type LogRecord, msToNs } from '../../state/records/records.ts';
import { firingDigest, type UnconfirmedAttempt } from './unconfirmed.ts';

/** A receiver may have processed two notifications that were recorded this close in either order. */
const CONCURRENT_NS = msToNs(1000);
/** An entry that takes longer to arrive was written on the other side of a partition. */
const MAX_REPLICATION_NS = msToNs(5000);
/** The timestamp of the entry that the writer replaced. Present only if that was within `CONCURRENT_NS`. */
const PREDECESSOR_KEY = 'tocsin_predecessor';

type ReceiverData = LogRecord['receiverData'];

/** Marks an entry that closely follows `previousNs`, so that peers do not take the two for concurrent. */
export function withPredecessor(
  data: ReceiverData,
  timestampNs: bigint,
  previousNs: bigint | undefined,
): ReceiverData {
  if (previousNs !== undefined && timestampNs - previousNs < CONCURRENT_NS)
    return new Map([...data, [PREDECESSOR_KEY, previousNs]]);
  if (!data.has(PREDECESSOR_KEY)) return data;
  return new Map([...data].filter(([name]) => name !== PREDECESSOR_KEY));
}

/**
 * If the entry that lost a merge may be the one that the receiver got last, returns it as an unconfirmed attempt, so
 * that the next flush sends the current state. Alertmanager and earlier releases note no predecessor, so in a mixed
 * cluster only an entry that arrives late counts as concurrent.
 */
export function concurrentAttempt(
  winner: LogRecord,
  loser: LogRecord,
  { nowNs, isMixedCluster }: { readonly nowNs: bigint; readonly isMixedCluster: boolean },
): UnconfirmedAttempt | undefined {
  if (winner.timestampNs - loser.timestampNs >= CONCURRENT_NS) return undefined;
  if (isMixedCluster && nowNs - winner.timestampNs <= MAX_REPLICATION_NS) return undefined;
  const previousNs = winner.receiverData.get(PREDECESSOR_KEY);
  if (typeof previousNs === 'bigint' && previousNs >= loser.timestampNs) return undefined;
  // Empty content matches no notification, so the next one gets a new idempotency key.
  const identity = { key: loser.timestampNs.toString(16), content: '' };
  // `OrphanedAlerts` already has the loser's alerts.
  return { ...identity, firing: firingDigest(loser.firing), newlyFiring: [], expiryMs: 0 };
}
