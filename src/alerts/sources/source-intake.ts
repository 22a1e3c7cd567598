import { Injectable } from '@nestjs/common';
import { ChangeQueue } from '../../state/change-queue.ts';
import type { Alert } from '../alert.ts';
import { AlertStore } from '../alert-store.ts';
import { AlertsMetrics } from '../alerts.metrics.ts';
import { HeapLimit, heapLimitMessage } from '../heap-limit.ts';
import { Clock } from '../../base/clock.ts';
import { CodedError } from '../../base/errors.ts';
import { forEachInSteps, type Steps, TimeSlices } from '../../base/time-slices.ts';
import { LabelInterner } from '../../labels/interner.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { sourceWaitMs } from '../firing/message-version.ts';
import { AlertSharing } from '../sharing/alert-sharing.ts';
import { alertTimes, MAX_CLOCK_SKEW_MS, senderTimes } from './alert-times.ts';
import { ID_ANNOTATION } from '../source-identity.ts';
import { CHANGED_AT_ANNOTATION, storedChangedAtMs } from './identity.ts';
import type { SourceConfig } from './schema.ts';
import type { IncomingAlert } from './source.ts';
import { SourceAlertIndex } from '../source-alert-index.ts';
import { SourceReserve } from '../source-reserve.ts';
import { StoredAlerts } from './stored-alerts.ts';

/** SNS retries a delivery for at most an hour. */
const RETRY_WINDOW_MS = 3_600_000;

export interface SourceRequest {
  /** Whether the client had disconnected when the request was read. It may have retried at a peer. */
  readonly isAbandoned: boolean;
}

/** The state of one request. */
interface Batch extends SourceRequest {
  readonly source: SourceConfig;
  readonly stored: StoredAlerts;
  /** The alerts that the request has stored. */
  readonly updated: Set<LabelSet>;
  readonly nowMs: number;
}

/** The number of alerts of one request that exceeded each limit. */
interface Rejections {
  heapLimit: number;
  alertLimit: number;
}

/** Applies the messages of sources to the alert store. */
@Injectable()
export class SourceIntake {
  /** The last request of each source. Requests run in order, because each one reads what the previous one stored. */
  readonly #queues = new Map<string, Promise<unknown>>();
  /** Resolved alerts that the store has collected while a retry of an older message can still arrive. */
  #collected: readonly Alert[] = [];

  constructor(
    private readonly store: AlertStore,
    private readonly heapLimit: HeapLimit,
    private readonly reserve: SourceReserve,
    private readonly index: SourceAlertIndex,
    private readonly sharing: AlertSharing,
    private readonly interner: LabelInterner,
    private readonly metrics: AlertsMetrics,
    private readonly changes: ChangeQueue,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {
    store.onCollected((alerts) => {
      const sinceMs = clock.now() - RETRY_WINDOW_MS;
      this.#collected = [...this.#collected, ...alerts].filter(
        (alert) => alert.updatedAtMs > sinceMs && !Number.isNaN(storedChangedAtMs(alert)),
      );
    });
  }

  /**
   * Waits for the disk (`ChangeQueue.flush`) and, in a cluster, for replication (`AlertSharing.replicate`).
   * @throws CodedError `source.heap-limit` or `source.limit` if some alerts were over a limit; the others are stored.
   * `source.stalled` if they may have had no effect
   */
  async accept(
    source: SourceConfig,
    alerts: readonly IncomingAlert[],
    request: SourceRequest = { isAbandoned: false },
  ): Promise<void> {
    if (alerts.length === 0) return;
    const hasWaited = (): boolean => sourceWaitMs(this.sharing.stall, request.isAbandoned) > 0;
    const wasLate = hasWaited();
    const updated = new Set<LabelSet>();
    const apply = (): Promise<Rejections> =>
      this.slices.run(this.#applyAll(source, alerts, request, updated));
    const applied = this.#queues.get(source.name)?.then(apply, apply) ?? apply();
    this.#queues.set(source.name, applied);
    const rejected = await applied;
    const isLate = wasLate || hasWaited();
    if (rejected.heapLimit > 0) this.heapLimit.recordRejected('source', rejected.heapLimit);
    await this.#save(updated);
    if (isLate)
      throw new CodedError(
        'source.stalled',
        'request delayed by a stall of this replica, so newer messages may override it; retry the request',
      );
    if (rejected.heapLimit > 0)
      throw new CodedError(
        'source.heap-limit',
        heapLimitMessage(rejected.heapLimit, alerts.length),
      );
    if (rejected.alertLimit > 0)
      throw new CodedError(
        'source.limit',
        `${rejected.alertLimit} of ${alerts.length} alerts rejected: too many firing alerts; raise the source's max_alerts (${source.maxAlerts}) or --alerts.per-alertname-limit`,
      );
  }

  /** Ends a firing alert as if its source had sent a recovery, but regardless of `keep_firing`. */
  async resolve(alert: Alert): Promise<void> {
    const nowMs = this.clock.now();
    this.store.put([{ ...ended(alert, nowMs), isFinal: true }], nowMs);
    await this.#save([alert.labels]);
  }

  async #save(labelSets: Iterable<LabelSet>): Promise<void> {
    await Promise.all([this.sharing.replicate(labelSets), this.changes.flush()]);
  }

  *#applyAll(
    source: SourceConfig,
    alerts: readonly IncomingAlert[],
    request: SourceRequest,
    updated: Set<LabelSet>,
  ): Steps<Rejections> {
    const { store, index, clock, metrics } = this;
    const nowMs = clock.now();
    const stored = new StoredAlerts({ source, store, index, nowMs });
    for (const alert of this.#collected) stored.add(alert);
    const batch = { ...request, source, stored, updated, nowMs };
    const rejected = { heapLimit: 0, alertLimit: 0 };
    yield* forEachInSteps(alerts, (alert) => {
      if (!this.#admit(alert, stored)) rejected.heapLimit++;
      else if (!this.#apply(alert, batch)) rejected.alertLimit++;
    });
    const resolved = alerts.filter(({ status }) => status === 'resolved').length;
    metrics.received(alerts.length - resolved, resolved);
    return rejected;
  }

  #admit(incoming: IncomingAlert, stored: StoredAlerts): boolean {
    if (!this.heapLimit.isReached() || this.#isKnown(incoming, stored)) return true;
    return this.reserve.admit(incoming.identity);
  }

  /** Whether the message refers to a stored alert, possibly with other labels. Interns nothing. */
  #isKnown(incoming: IncomingAlert, stored: StoredAlerts): boolean {
    const labelSets = [incoming.labels, incoming.legacyLabels].flatMap(
      (labels) => this.interner.find(labels) ?? [],
    );
    return (
      labelSets.some((labels) => this.store.get(labels) !== undefined) ||
      stored.find(incoming, labelSets).length > 0
    );
  }

  /** Returns false if the alert is over a limit. */
  #apply(incoming: IncomingAlert, batch: Batch): boolean {
    const { source, stored, nowMs } = batch;
    const { identity, status, changedAtMs = Infinity } = incoming;
    if (changedAtMs < stored.changedAtMs(identity)) return true;

    const own = this.interner.intern(incoming.labels);
    // The store has one alert per label set, so a second alert with the same labels needs a label that sets it apart.
    const distinctBy = (id: string): LabelSet =>
      this.interner.intern({ ...incoming.labels, [ID_ANNOTATION]: id });
    const distinct = distinctBy(identity);
    const labelSets = [own, distinct, this.interner.intern(incoming.legacyLabels)];
    if (incoming.legacyIdentity !== undefined) labelSets.push(distinctBy(incoming.legacyIdentity));
    const matches = stored.find(incoming, labelSets);
    const isTaken = stored.isFiring(own);
    const isFull = source.maxAlerts > 0 && stored.hasFiring(source.maxAlerts);

    if (status === 'resolved') {
      for (const match of matches)
        this.#put(this.#alertOf(incoming, match.labels, batch, match), batch);
      // Without a match it is still stored: it may resolve the same alert from another source, and it outdates retries.
      if (matches.length === 0 && !isTaken && !isFull)
        this.#put(this.#alertOf(incoming, own, batch), batch);
      return true;
    }

    const current = matches.find((match) => labelSets.includes(match.labels));
    if (status === 'updated' && (current !== undefined || matches.length === 0)) return true;
    if (matches.length === 0 && isFull) return false;
    const labels = current?.labels ?? (isTaken ? distinct : own);
    if (!this.#put(this.#alertOf(incoming, labels, batch), batch)) return false;
    // As in Prometheus, changed labels make a new alert, so that a raised severity is routed again.
    for (const match of matches) if (match !== current) this.#put(ended(match, nowMs), batch);
    return true;
  }

  #alertOf(incoming: IncomingAlert, labels: LabelSet, batch: Batch, match?: Alert): Alert {
    const { source, nowMs, isAbandoned } = batch;
    // Other formats may give each message of one firing its own start.
    const hasFiringStart = ['grafana', 'alertmanager'].includes(source.format.kind);
    const { identity, changedAtMs = Infinity, generatorUrl } = incoming;
    const annotations: Record<string, string> = {
      ...incoming.annotations,
      [ID_ANNOTATION]: identity,
    };
    if (changedAtMs <= nowMs + MAX_CLOCK_SKEW_MS)
      annotations[CHANGED_AT_ANNOTATION] = new Date(changedAtMs).toISOString();
    const { start, end } = alertTimes(incoming, nowMs, match?.startsAtMs);
    return {
      labels,
      annotations: this.interner.annotations(annotations, labels.isKnown),
      startsAtMs: start.ms,
      startsAtDetail: start.detail,
      endsAtMs: end.ms,
      endsAtDetail: end.detail,
      updatedAtMs: nowMs,
      generatorUrl,
      timeout: incoming.status !== 'resolved',
      senderTimes: senderTimes(incoming, nowMs),
      isAbandoned,
      mayFollowUnseenEnd: hasFiringStart && this.sharing.mayBePartitioned,
    };
  }

  /** Returns false if the store dropped the alert, as outdated or for `--alerts.per-alertname-limit`. */
  #put(alert: Alert, { stored, updated, nowMs }: Batch): boolean {
    const previous = this.store.get(alert.labels);
    this.store.put([alert], nowMs);
    const merged = this.store.get(alert.labels);
    if (merged === undefined || merged === previous) return false;
    stored.add(merged);
    updated.add(merged.labels);
    return true;
  }
}

function ended(alert: Alert, nowMs: number): Alert {
  return {
    ...alert,
    startsAtMs: Math.min(alert.startsAtMs, nowMs),
    endsAtMs: nowMs,
    endsAtDetail: undefined,
    updatedAtMs: nowMs,
    timeout: false,
  };
}
