import type { Alert } from '../../alerts/alert.ts';
import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { FlushedAlert } from '../../notify/notifier.ts';
import type { Flush, FlushReport } from '../../notify/flush.ts';
import type { LoggedState } from '../../notify/log-reader.ts';
import type { RouteTree } from '../tree/route.ts';
import type { AggregationGroup } from './aggregation-group.ts';
import type { DispatchMetrics } from './dispatch.metrics.ts';
import type { DispatchJournal } from './durable/group-journal.ts';
import type { GroupExtension } from './group-extension.ts';
import type { RenderRouteLabels } from './route-labels.ts';

/** Runs a flush through the notification pipeline. Never rejects. */
export type FlushHandler = (flush: Flush) => Promise<FlushReport>;

/** The dependencies for finding out whether a restored alert resolved while this replica was down. */
export interface ReconcileDeps {
  logged(
    receiver: string,
    groupKey: string,
    labels: LabelSet,
  ): readonly (LoggedState | undefined)[];
  unmuted(flush: Flush): readonly FlushedAlert[];
  hasPeers(): boolean;
  /** Updates the alert store, and through it the dispatcher, inhibition and the history. */
  put(alerts: readonly Alert[]): void;
}

export interface DispatcherOptions {
  readonly routes: RouteTree;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: DispatchMetrics;
  readonly handle: FlushHandler;
  /** The alert store's current version, for groups that no longer receive updates. */
  readonly storedAlert: (labels: LabelSet) => Alert | undefined;
  /** Called with each alert whose resolution a flush reports. */
  readonly endFiring: (alert: Alert) => void;
  /** Ends the hold on an expired alert's resolution. */
  readonly endHold?: (alert: Alert) => void;
  /** No group flushes before this monotonic time (`--dispatch.start-delay`). */
  readonly notBeforeMs: number;
  /** The longest peer wait, which is added to the flush timeout. */
  readonly peerWaitMs: (group: AggregationGroup) => number;
  /** While it returns true, the number of concurrent flushes does not grow. */
  readonly isHeapFull?: () => boolean;
  /** Whether messages may have waited through a stall of this replica. */
  readonly hasStalled?: () => boolean;
  /** Fills the per-alert caches of a flush in time slices, so that the flush itself is short. */
  readonly warmUp?: (alerts: readonly Alert[]) => Promise<void>;
  /** See `LogReader.pagedPredicate`. */
  readonly pagedPredicate?: (receiver: string, groupKey: string) => (labels: LabelSet) => boolean;
  /** Called when `trimBacklog` has dropped alerts from a group. */
  readonly onBacklogDropped?: (receiver: string, count: number) => void;
  /** Absent if state is not persisted. */
  readonly journal?: DispatchJournal;
  /** Absent without a cluster. */
  readonly reconcile?: ReconcileDeps;
  readonly extension?: GroupExtension | undefined;
  /** If absent, route labels are used without template expansion. */
  readonly routeLabels?: RenderRouteLabels;
}
