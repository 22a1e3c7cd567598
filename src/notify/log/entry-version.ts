import { msToNs } from '../../state/records/records.ts';

/** The largest plausible clock skew. A timestamp further ahead comes from a broken clock. */
const MAX_AHEAD_NS = msToNs(24 * 3_600_000);

/**
 * Returns a timestamp that supersedes the existing entry on every replica. That entry may be from the same millisecond or from
 * a clock that is ahead: a peer's, or ours before it was set back. Alertmanager drops the new entry in that case, and
 * renotifies a changed group every group_interval until its clock catches up. A timestamp from a broken clock is ignored,
 * because it would suppress repeats until that time. Spec: notification-log.spec.ts.
 */
export function versionAfter(existingNs: bigint | undefined, nowNs: bigint): bigint {
  if (existingNs === undefined || existingNs < nowNs || existingNs > nowNs + MAX_AHEAD_NS)
    return nowNs;
  return existingNs + 1n;
}
