import { messageOf } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import type { FoundAlert, StoredState } from '../../state/change.ts';
import type { Alert } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import type { HeapLimit } from '../heap-limit.ts';
import { alertOf, isFromSource, isStale } from './alert-rows.ts';

/** Measured heap space that dispatching adds to a restored alert, and to a stored group with its notification log entry. */
const DISPATCH_BYTES_PER_ALERT = 150;
const DISPATCH_BYTES_PER_GROUP = 4200;

export type StoredAlerts = Pick<StoredState, 'alerts' | 'alertCount' | 'groups' | 'lives'>;

export interface RestoreTarget {
  readonly interner: LabelInterner;
  readonly store: AlertStore;
  readonly heapLimit: HeapLimit;
  /** When the downtime ended, in wall-clock milliseconds. */
  readonly nowMs: number;
}

export interface SkippedAlerts {
  /** Number of alerts that exceeded the heap limit. */
  readonly dropped: number;
  /** Number of alerts that expired during a long downtime. */
  readonly stale: number;
}

export interface RestoredAlerts extends SkippedAlerts {
  /** Number of alerts that were added to the store. */
  readonly count: number;
  /** The alerts to dispatch again: firing, or resolved but not yet notified. */
  readonly open: readonly Alert[];
}

/** Parses the rows, oldest first, and passes each to `visit`. The alert is undefined if it is stale or does not fit. */
export function* readStoredAlerts(
  { interner, heapLimit, nowMs }: RestoreTarget,
  stored: StoredAlerts,
  logger: Logger,
  visit: (row: FoundAlert, alert: Alert | undefined) => void,
): Steps<SkippedAlerts> {
  const { alerts, lives } = stored;
  const bytesPerAlert = dispatchBytesPerAlert(stored);
  let [count, dropped, stale] = [0, 0, 0];
  const parse = (row: FoundAlert): Alert | undefined => {
    if (isStale(row, lives, nowMs)) {
      stale++;
      return undefined;
    }
    if (!heapLimit.canRestore(count * bytesPerAlert, isFromSource(row))) {
      dropped++;
      return undefined;
    }
    try {
      count++;
      return alertOf(row, interner, { lives, nowMs });
    } catch (error) {
      const fields = { id: row.id, err: messageOf(error) };
      logger.error('failed to read stored alert; skipping it', fields);
      return undefined;
    }
  };
  yield* forEachInSteps(alerts, (row) => visit(row, parse(row)));
  if (dropped > 0) heapLimit.recordRejected('storage', dropped);
  if (stale > 0)
    logger.warn(
      'stored alerts expired during a long downtime; waiting for senders to resend them',
      {
        alerts: stale,
      },
    );
  return { dropped, stale };
}

function dispatchBytesPerAlert({ groups, alertCount = Infinity }: StoredAlerts): number {
  const groupsPerAlert = groups.length / Math.max(1, alertCount);
  return DISPATCH_BYTES_PER_ALERT + groupsPerAlert * DISPATCH_BYTES_PER_GROUP;
}
