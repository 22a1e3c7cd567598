import type { ProcessRun } from '../state/change.ts';
import { LEASE_MS } from '../state/shared/shared-database.ts';
import type { HistoryGap } from './markers.ts';

/** A crash can lose flushes this old: responses may take this long, and so may the write of a repeated flush. */
const CRASH_MARGIN_MS = 60_000;

/** The periods whose flushes were lost in crashes of the last `runs`, which are ordered oldest first. */
export function* crashGaps(
  runs: readonly Omit<ProcessRun, 'id'>[],
  startedAtMs: number,
): Generator<HistoryGap> {
  let toMs = startedAtMs;
  for (const { beganMs, aliveMs, isClosed } of runs.toReversed()) {
    if (isClosed) return;
    yield { reason: 'crash', fromMs: Math.min(aliveMs, toMs) - CRASH_MARGIN_MS, toMs };
    // A process that crashed soon after its start may have lost its own note of the crash before.
    if (aliveMs - beganMs >= CRASH_MARGIN_MS) return;
    toMs = beganMs;
  }
}

/** A peer that shares the store is known to have failed only once its lease has expired. */
export function failedPeerGap(nowMs: number): HistoryGap {
  return { reason: 'crash', fromMs: nowMs - LEASE_MS - CRASH_MARGIN_MS, toMs: nowMs };
}
