import type { Logger } from '../../base/logger.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { LabelInterner } from '../../labels/interner.ts';
import type { Change, FoundAlert, StoredState } from '../../state/change.ts';
import type { Alert } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import type { HeapLimit } from '../heap-limit.ts';
import { alertOf, isFromSource, isStale } from './alert-rows.ts';

/** Measured heap space that dispatching adds to a restored alert and to its group, and that a first flush adds to the group. */
const DISPATCH_BYTES_PER_ALERT = 150;
const DISPATCH_BYTES_PER_GROUP = 1700;
const FLUSH_BYTES_PER_GROUP = 2500;
/** A process that crashes this soon after restoring from a crash may have run out of memory for its alerts. */
const CRASH_LOOP_MS = 300_000;
const HEAP_LIMIT = 'heap limit';

export type StoredAlerts = Pick<
  StoredState,
  'alerts' | 'alertCount' | 'groups' | 'lives' | 'numbers' | 'hasAlertmanagerRun'
>;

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
  /** Number of alerts that may have resolved during the downtime; see `isStale`. */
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
  { interner, store, heapLimit, nowMs }: RestoreTarget,
  stored: StoredAlerts,
  logger: Logger,
  visit: (row: FoundAlert, alert: Alert | undefined) => void,
): Steps<SkippedAlerts> {
  const { alerts, lives } = stored;
  const hasFitted = fittedBefore(stored, heapLimit);
  const bytesPerAlert = dispatchBytesPerAlert(stored, hasFitted);
  let [count, dropped, stale] = [0, 0, 0];
  const parse = (row: FoundAlert): Alert | undefined => {
    if (isStale(row, stored, nowMs)) {
      stale++;
      return undefined;
    }
    const restoreClass = hasFitted ? 'fitted' : isFromSource(row) ? 'source' : 'untested';
    if (!heapLimit.canRestore(count * bytesPerAlert, restoreClass)) {
      dropped++;
      return undefined;
    }
    try {
      const alert = alertOf(row, interner, { lives, nowMs });
      // An alert that was resent before a late load is already dispatched.
      if (store.get(alert.labels) === undefined) count++;
      return alert;
    } catch (error) {
      const fields = { id: row.id, err: error };
      logger.error('failed to read stored alert; skipping it', fields);
      return undefined;
    }
  };
  yield* forEachInSteps(alerts, (row) => visit(row, parse(row)));
  if (dropped > 0) heapLimit.recordRejected('storage', dropped);
  if (stale > 0)
    logger.warn(
      stored.hasAlertmanagerRun === true
        ? 'stored alerts are outdated because Alertmanager has run since; waiting for senders to resend them'
        : 'stored alerts expired during a long downtime; waiting for senders to resend them',
      {
        alerts: stale,
      },
    );
  return { dropped, stale };
}

/** Tells the next process which heap the stored alerts have fitted into. */
export function heapLimitMarker({ bytes }: HeapLimit): Change {
  // An unlimited heap reports Infinity.
  const value = Math.min(Math.floor(bytes), Number.MAX_SAFE_INTEGER);
  return { kind: 'number', name: HEAP_LIMIT, value };
}

function fittedBefore({ numbers, lives }: StoredAlerts, heapLimit: HeapLimit): boolean {
  const [previous, last] = [lives.at(-2), lives.at(-1)];
  const isCrashLoop =
    previous?.isClosed === false &&
    last?.isClosed === false &&
    last.aliveMs - last.beganMs < CRASH_LOOP_MS;
  // The default limit is a share of the machine's memory, which varies slightly.
  return !isCrashLoop && heapLimit.bytes >= 0.98 * (numbers.get(HEAP_LIMIT) ?? 0);
}

function dispatchBytesPerAlert(
  { groups, alertCount = Infinity }: StoredAlerts,
  hasFitted: boolean,
): number {
  const groupsPerAlert = groups.length / Math.max(1, alertCount);
  const bytesPerGroup = DISPATCH_BYTES_PER_GROUP + (hasFitted ? 0 : FLUSH_BYTES_PER_GROUP);
  return DISPATCH_BYTES_PER_ALERT + groupsPerAlert * bytesPerGroup;
}
