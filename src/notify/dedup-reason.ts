import type { FlushedAlert } from './notifier.ts';
import type { DedupReason, LastNotification } from './flush.ts';

/** The hashes of a flush's alerts, by status. */
export interface FlushHashes {
  readonly firing: readonly bigint[];
  readonly resolved: readonly bigint[];
}

/** `hash` returns the identity of an alert in the notification log. */
export function hashFlush(
  alerts: readonly FlushedAlert[],
  hash: (alert: FlushedAlert) => bigint,
): FlushHashes {
  const firing: bigint[] = [];
  const resolved: bigint[] = [];
  for (const alert of alerts) (alert.status === 'firing' ? firing : resolved).push(hash(alert));
  return { firing, resolved };
}

export interface DedupRules {
  readonly sendResolved: boolean;
  readonly repeatIntervalMs: number;
  /**
   * Look-ahead for acknowledged repeats: a peer might send one before this replica's next flush.
   */
  readonly lookAheadMs?: number;
  /** Whether all firing alerts are acknowledged. Evaluated only if a repeat is due. */
  readonly isAcknowledged?: () => boolean;
  /**
   * Whether a resolution is due that `last` gives no reason for: the alert fired and resolved while
   * the integration was down, or was notified across a partition. Alertmanager drops it.
   */
  readonly hasMissedAlert?: boolean;
  /** Whether an attempt since `last` had an unknown outcome, so the receiver's state is unknown. */
  readonly isUnconfirmed?: boolean;
  /** Whether a peer may have resolved alerts of the group that this replica lacks, and will report them. */
  readonly hasPeers?: boolean | undefined;
}

/**
 * Decides whether to notify an integration, and why. The conditions are in the order of
 * Alertmanager's `DedupStage.needsUpdate`. Acknowledgements come last, so that they suppress only
 * repeats.
 */
export function dedupReason(
  last: LastNotification | undefined,
  { firing, resolved }: FlushHashes,
  rules: DedupRules,
  nowMs: number,
): DedupReason {
  const { sendResolved, repeatIntervalMs, lookAheadMs = 0, isAcknowledged } = rules;
  const { hasMissedAlert = false, isUnconfirmed = false } = rules;
  if (firing.length === 0 && (hasMissedAlert || isUnconfirmed)) return 'all alerts resolved';
  if (last === undefined) return firing.length > 0 ? 'first notification' : 'none';
  if (!isSubset(firing, last.firing)) {
    // The last notification listed no firing alerts, so this is a new incident for the receiver.
    return last.firing.length === 0 ? 'first notification' : 'new alerts added';
  }
  if (firing.length === 0) {
    const isRepetition = sendResolved && isSubset(resolved, last.resolved);
    if (isRepetition && rules.hasPeers === true) return 'none';
    // Regardless of sendResolved: the log entry must stop listing the alerts as firing.
    return last.firing.length > 0 ? 'all alerts resolved' : 'none';
  }
  if (hasMissedAlert || (sendResolved && !isSubset(resolved, last.resolved)))
    return 'some alerts resolved';
  // The receiver may consider these alerts resolved, so this is more than a repeat.
  if (isUnconfirmed) return 'new alerts added';
  const { timestampMs, notifiedAtMs = timestampMs } = last;
  const dueMs = notifiedAtMs + repeatIntervalMs;
  if (dueMs < nowMs + lookAheadMs && isAcknowledged?.() === true) return 'acknowledged';
  return dueMs < nowMs ? 'repeat interval elapsed' : 'none';
}

/** Whether the last notification listed the alert as firing. */
export function wasFiring({ firing }: LastNotification, hash: bigint): boolean {
  return contains(firing, hash);
}

/** Whether the last notification listed the alert as resolved. */
export function wasResolved({ resolved }: LastNotification, hash: bigint): boolean {
  return contains(resolved, hash);
}

function isSubset(hashes: readonly bigint[], sorted: BigUint64Array): boolean {
  return hashes.every((hash) => contains(sorted, hash));
}

function contains(sorted: BigUint64Array, hash: bigint): boolean {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    const at = sorted[middle] ?? 0n;
    if (at === hash) return true;
    if (at < hash) low = middle + 1;
    else high = middle;
  }
  return false;
}
