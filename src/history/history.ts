import { Injectable } from '@nestjs/common';
import { type Alert, displayedEndOf, isResolvedAt } from '../alerts/alert.ts';
import type { AlertStore } from '../alerts/alert-store.ts';
import { Clock, settlesWithin, type Timer } from '../base/clock.ts';
import { messageOf } from '../base/errors.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { parseTexts } from '../labels/pairs-json.ts';
import { claimKeyOf, type FlushReport } from '../notify/flush.ts';
import { isRepeatedFlush } from '../notify/repeated-flush.ts';
import type { LabelSet } from '../labels/label-set.ts';
import type { Route } from '../routing/tree/route.ts';
import {
  gapMarker,
  gapsOf,
  groupIdOf,
  type HistoryGap,
  routeMarker,
  type RouteShape,
  routeShapesOf,
  shapeOf,
} from './markers.ts';
import { withReadTimeout } from './read-timeout.ts';
import { historyLimitsOf } from './open-history-store.ts';
import { PendingStarts } from './pending-starts.ts';
import type { ReplicaPosition } from '../cluster/database/database-cluster.ts';
import { LEASE_MS } from '../state/shared/shared-database.ts';
import type { ProcessRun } from '../state/change.ts';
import type { WriteProblem } from '../state/write-monitor.ts';
import { EventQueue } from './event-queue.ts';
import { firingEvent, isResolvedBySender, unseenEndMs } from './firing-event.ts';
import { flushEvent, type NamedFlush } from './flush-event.ts';
import type { AuditEvent } from './history-event.ts';
import { HistoryMetrics } from './history.metrics.ts';
import {
  type AlertFlush,
  type AuditQuery,
  type FiringQuery,
  type FlushQuery,
  type HistoryLimits,
  type HistorySize,
  HistoryStore,
  type Marker,
  type NotificationQuery,
  type NotificationSeries,
  type RecordedAudit,
  type RecordedFiring,
  type RecordedFlush,
  type Page,
  type Span,
} from './history-store.ts';

/** Queue weight of an alert. Small, because the alert store holds the same object. */
const ALERT_BYTES = 100;
/** Alert starts per queue entry. */
const CHUNK_SIZE = 100;
/** Queue weight of a flush, excluding its fingerprints. */
const FLUSH_BYTES = 1500;
/** How long a query waits for queued events to be written. */
const FLUSH_WAIT_MS = 500;
/** After this time a query returns a partial page. */
const QUERY_TIMEOUT_MS = 3000;
const SCAN_PAGE_SIZE = 500;
/** Time within which senders resend every firing alert to each replica. */
const RESEND_WINDOW_MS = 600_000;
/** How often the markers of the routes are renewed. */
const ROUTE_RENEWAL_MS = 86_400_000;
/** A crash can lose flushes that a peer considers complete, because responses may take this long. */
const CRASH_MARGIN_MS = 60_000;
/** Limit on the flushes per group that a timeline reads. */
const MAX_FLUSHES_PER_GROUP = 500;

/** The flushes that contained one alert, and the periods for which that list may be incomplete. */
export interface AlertHistory {
  readonly flushes: readonly AlertFlush[];
  readonly gaps: readonly HistoryGap[];
}

/** Looks up an alert in the alert store. */
export type HeldAlert = (labels: Readonly<Record<string, string>>) => Alert | undefined;

/** Records and queries firing periods, flushes and the audit log. Only audit writes are awaited. */
@Injectable()
export class History {
  readonly #store: HistoryStore;
  readonly #queue: EventQueue;
  readonly #pendingStarts: PendingStarts;
  #version = 0;
  /** Incremented when the store has lost events. Label sets marked with an older epoch are recorded again. */
  #epoch = 1;
  #findAlert: HeldAlert = () => undefined;
  #position: ReplicaPosition | undefined;
  #endMissedTimer: Timer | undefined;
  readonly #startedAtMs: number;
  #hasPreviousProcess = false;
  /** The routes whose markers were last written. */
  #marked: { routes: readonly Route[]; epoch: number; untilMs: number } | undefined;
  readonly #logger: Logger;
  readonly limits: HistoryLimits;

  constructor(
    store: HistoryStore,
    metrics: HistoryMetrics,
    flags: Flags,
    private readonly clock: Clock,
    logger: Logger,
  ) {
    this.#logger = logger.with({ component: 'history' });
    this.#store = withReadTimeout(store, clock);
    this.limits = historyLimitsOf(flags);
    this.#startedAtMs = clock.now();
    const isIncomplete = (cause: 'new store' | 'overflow'): void => {
      if (cause === 'new store' && !this.#queue.hasWritten) {
        // The store was empty at the first write, so it has lost none of this process's events.
        const reason = this.#hasPreviousProcess ? 'lost' : 'new';
        this.#recordGap({ reason, toMs: this.#startedAtMs });
        return;
      }
      this.#recordGap({ reason: 'lost', toMs: clock.now() });
      this.#epoch++;
      void this.endMissed(clock.now());
    };
    this.#queue = new EventQueue({
      store,
      clock,
      logger: this.#logger,
      metrics,
      isIncomplete,
      beforeWrite: () => this.#pendingStarts.flush(),
    });
    this.#pendingStarts = new PendingStarts((alerts) => this.#enqueueStarts(alerts));
    metrics.waiting(() => this.#queue.backlog + this.#pendingStarts.size);
  }

  /** Set while writes fail or are overdue. */
  get problem(): WriteProblem | undefined {
    return this.#queue.problem;
  }

  /** Grows with every flush. */
  get version(): number {
    return this.#version;
  }

  /** Whether an alert that this process has not received can be assumed to be resolved. */
  get knowsWhatFires(): boolean {
    return this.#position?.isInformed() ?? true;
  }

  /**
   * Starts recording when alerts fire and resolve. A resend costs only time comparisons. `position` is set if other
   * replicas share the store.
   */
  follow(
    store: Pick<AlertStore, 'subscribe' | 'onCollected'>,
    held: HeldAlert,
    position?: ReplicaPosition,
  ): void {
    this.#findAlert = held;
    this.#position = position;
    // The peer's successor notes the crash too, but only if it has the same disk.
    position?.onPeerFailed(() => {
      const toMs = this.clock.now();
      this.#recordGap({ reason: 'crash', fromMs: toMs - LEASE_MS - CRASH_MARGIN_MS, toMs });
    });
    store.subscribe('history', (alerts, replaced) => {
      const nowMs = this.clock.now();
      for (let i = 0; i < alerts.length; i++) {
        const alert = alerts[i];
        if (alert !== undefined) this.#onAlert(alert, replaced[i], nowMs);
      }
    });
    store.onCollected((alerts) => {
      for (const alert of alerts) if (!isResolvedBySender(alert)) this.#recordEnd(alert);
    });
  }

  /** Notes that earlier processes used this disk and, if they crashed, that their last flushes may be missing. */
  resume(runs: readonly Omit<ProcessRun, 'id'>[]): void {
    this.#hasPreviousProcess = runs.length > 0;
    let toMs = this.#startedAtMs;
    for (const { beganMs, aliveMs, isClosed } of runs.toReversed()) {
      if (isClosed) return;
      this.#recordGap({ reason: 'crash', fromMs: Math.min(aliveMs, toMs) - CRASH_MARGIN_MS, toMs });
      // A process that crashed soon after its start may have lost its own note of the crash before.
      if (aliveMs - beganMs >= CRASH_MARGIN_MS) return;
      toMs = beganMs;
    }
  }

  /**
   * Closes firing periods whose end was lost to a crash or a full disk, at `atMs` if the real end is unknown. With a
   * shared store this is deferred, because an alert recorded by another replica may not have been resent to this one
   * yet.
   */
  async endMissed(atMs: number): Promise<void> {
    if (this.#position === undefined) await this.#endMissed(atMs, Infinity);
    else
      this.#endMissedTimer ??= this.clock.after(RESEND_WINDOW_MS, () => {
        this.#endMissedTimer = undefined;
        void this.#endMissed(atMs, atMs);
      });
  }

  /** Records a completed flush. */
  record(flush: NamedFlush, report: FlushReport, endedAtMs: number): void {
    this.#version++;
    if (this.limits.maxFlushes <= 0) return;
    for (const { alert, status } of flush.alerts) {
      if (alert.labels.historyEpoch === this.#epoch) continue;
      this.#recordStart(alert);
      if (status === 'resolved') this.#recordEnd(alert);
    }
    const event = flushEvent(flush, report, endedAtMs, this.#position?.name);
    // Every replica flushes the group. Only the first records uneventful flushes, so that they do not bury sent ones.
    if (event.alike !== undefined && this.#position?.isFirst(claimKeyOf(flush)) === false) return;
    const weight = FLUSH_BYTES + event.alerts.length;
    if (event.alike !== undefined && isRepeatedFlush(flush, report))
      this.#queue.defer(event, weight);
    else this.#queue.add(1, weight, () => [event]);
  }

  /** Records the routes that flushes refer to, so that `ofAlert` finds their groups after a reload. */
  recordRoutes(routes: readonly Route[]): void {
    const marked = this.#marked;
    const isCurrent = marked?.routes === routes && marked.epoch === this.#epoch;
    if (this.limits.maxFlushes <= 0 || (isCurrent && this.clock.now() < marked.untilMs)) return;
    const untilMs = this.clock.now() + ROUTE_RENEWAL_MS;
    this.#marked = { routes, epoch: this.#epoch, untilMs };
    this.#queue.add(routes.length, routes.length * ALERT_BYTES, () =>
      routes.map((route) => routeMarker(shapeOf(route), untilMs)),
    );
  }

  /** `routes` are the current ones; flushes that earlier releases recorded have no route markers. */
  async ofAlert(
    labels: LabelSet,
    span: Span,
    routes: readonly RouteShape[],
  ): Promise<AlertHistory> {
    const markers = await this.#markers(span.fromMs);
    const shapes = [...routes, ...routeShapesOf(markers)];
    const groups = [...new Set(shapes.map((shape) => groupIdOf(shape, labels)))];
    const query = { ...span, groups, fingerprint: labels.fingerprint };
    const flushes = await this.#store.alertFlushes({ ...query, limit: MAX_FLUSHES_PER_GROUP });
    const unreadMs = [...Map.groupBy(flushes, ({ groupId }) => groupId).values()]
      .filter(({ length }) => length === MAX_FLUSHES_PER_GROUP)
      .flatMap((rows) => rows.at(-1)?.atMs ?? []);
    const gaps: HistoryGap[] = [
      ...this.#gapsOf(markers),
      ...unreadMs.map((toMs) => ({ reason: 'limit', toMs }) as const),
    ];
    return { flushes, gaps: gaps.filter(({ toMs }) => toMs >= span.fromMs) };
  }

  /** The periods since `fromMs` whose flushes may be missing. Writes the queued events first. */
  async gaps(fromMs: number): Promise<readonly HistoryGap[]> {
    return this.#gapsOf(await this.#markers(fromMs)).filter(({ toMs }) => toMs >= fromMs);
  }

  /** One page from the store, without the queued events. */
  notifications(query: NotificationQuery): Promise<Page<NotificationSeries>> {
    return this.#store.notifications(query);
  }

  /** Records a user action. Waits for the write; see `WriteMonitor`. */
  audited(event: AuditEvent): Promise<void> {
    return this.#queue.addNow(event);
  }

  /** Newest first, including queued events. A slow query returns fewer than `limit` rows and a `next` cursor. */
  async flushes(query: FlushQuery, timeoutMs = QUERY_TIMEOUT_MS): Promise<Page<RecordedFlush>> {
    return this.#paginate(query, timeoutMs, (each) => this.#store.flushes(each));
  }

  /** Ordered by start time, newest first. */
  async firings(
    query: FiringQuery,
    timeoutMs = QUERY_TIMEOUT_MS,
  ): Promise<Page<RecordedFiring, string>> {
    return this.#paginate(query, timeoutMs, (each) => this.#store.firings(each));
  }

  /** Newest first. */
  async audit(query: AuditQuery, timeoutMs = QUERY_TIMEOUT_MS): Promise<Page<RecordedAudit>> {
    return this.#paginate(query, timeoutMs, (each) => this.#store.audit(each));
  }

  async size(): Promise<HistorySize> {
    return this.#store.size();
  }

  /** Makes the queued events visible to queries, unless the store is slow or failing. */
  async writeQueued(): Promise<void> {
    this.#pendingStarts.flush();
    await settlesWithin(this.clock, FLUSH_WAIT_MS, this.#queue.flush());
  }

  /** Writes the queued events and closes the store. */
  async stop(): Promise<void> {
    this.#endMissedTimer?.cancel();
    this.#pendingStarts.flush();
    await this.#queue.stop();
    await this.#store.close();
  }

  /** Considers only alerts that started before `toMs`. */
  async #endMissed(atMs: number, toMs: number): Promise<void> {
    const query = { fromMs: this.clock.now(), toMs, fingerprint: undefined, conditions: [] };
    let before: string | undefined;
    try {
      do {
        const { rows, next } = await this.#store.firings({
          ...query,
          before,
          limit: SCAN_PAGE_SIZE,
        });
        for (const { fingerprint, labels, startsMs, endsMs } of rows) {
          const held = this.#findAlert(parseTexts(labels));
          const fires = held !== undefined && !isResolvedAt(held, this.clock.now());
          if (endsMs !== undefined || fires) continue;
          const event = { fingerprint, endsMs: held?.endsAtMs ?? Math.max(startsMs, atMs) };
          this.#queue.add(1, ALERT_BYTES, () => [{ kind: 'ended', ...event, isAssumed: true }]);
        }
        before = next;
      } while (before !== undefined);
    } catch (error) {
      this.#logger.debug('failed to record missed alert resolutions', { err: messageOf(error) });
    }
  }

  async #markers(fromMs: number): Promise<readonly Marker[]> {
    // Only a write reveals that the store is new.
    if (!this.#queue.hasWritten && this.#queue.size === 0) this.#queue.add(1, 0, () => []);
    await this.writeQueued();
    return this.#store.markers(fromMs);
  }

  #gapsOf(markers: readonly Marker[]): readonly HistoryGap[] {
    const { maxFlushes, retentionMs } = this.limits;
    const keptSinceMs = this.clock.now() - (maxFlushes <= 0 ? 0 : retentionMs);
    return [...gapsOf(markers), { reason: 'pruned', toMs: keptSinceMs }];
  }

  #recordGap(gap: HistoryGap): void {
    this.#queue.add(1, ALERT_BYTES, () => [gapMarker(gap)]);
  }

  #onAlert(alert: Alert, previous: Alert | undefined, nowMs: number): void {
    const isResolved = isResolvedAt(alert, nowMs);
    const wasInactive = previous === undefined || isResolvedAt(previous, nowMs);
    if (isResolved === wasInactive && previous !== undefined) {
      const endsAtMs = isResolved ? undefined : unseenEndMs(alert, previous);
      if (endsAtMs === undefined) return;
      this.#recordEnd({ ...previous, endsAtMs });
      this.#recordStart(alert);
      return;
    }
    if (previous !== undefined && wasInactive && !isResolvedBySender(previous))
      this.#recordEnd(previous);
    if (wasInactive) this.#recordStart(alert);
    // Otherwise a flush in progress would record the start of a restored alert after its end.
    else if (alert.labels.historyEpoch !== this.#epoch) this.#recordStart(previous);
    if (isResolved) this.#recordEnd(alert);
  }

  #recordStart(alert: Alert): void {
    alert.labels.historyEpoch = this.#epoch;
    this.#pendingStarts.add(alert);
    this.#queue.expect();
  }

  #enqueueStarts(alerts: readonly Alert[]): void {
    for (let from = 0; from < alerts.length; from += CHUNK_SIZE) {
      const chunk = alerts.slice(from, from + CHUNK_SIZE);
      this.#queue.add(chunk.length, chunk.length * ALERT_BYTES, () => chunk.map(firingEvent));
    }
  }

  #recordEnd(alert: Alert): void {
    const { labels } = alert;
    const endsMs = displayedEndOf(alert);
    const isAssumed = !isResolvedBySender(alert);
    this.#pendingStarts.flushAlert(labels);
    this.#queue.add(1, ALERT_BYTES, () => [
      { kind: 'ended', fingerprint: labels.fingerprint, endsMs, isAssumed },
    ]);
  }

  async #paginate<
    Query extends { readonly before: Cursor | undefined; readonly limit: number },
    Row,
    Cursor,
  >(
    query: Query,
    timeoutMs: number,
    fetchPage: (query: Query) => Promise<Page<Row, Cursor>>,
  ): Promise<Page<Row, Cursor>> {
    await this.writeQueued();
    const endMs = this.clock.monotonic() + timeoutMs;
    const rows: Row[] = [];
    let before = query.before;
    do {
      const page = await fetchPage({ ...query, before, limit: query.limit - rows.length });
      rows.push(...page.rows);
      before = page.next;
    } while (before !== undefined && rows.length < query.limit && this.clock.monotonic() < endMs);
    return { rows, next: before };
  }
}
