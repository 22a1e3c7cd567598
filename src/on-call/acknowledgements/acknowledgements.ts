import { Injectable, Optional } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { Flags } from '../../base/flags/flags.ts';
import { HeapShareLog } from '../../base/memory/heap-shares.ts';
import { Logger } from '../../base/logger.ts';
import { UuidGenerator } from '../../base/uuid-generator.ts';
import { type ClockStep, WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { Records } from '../../cluster/records/records.ts';
import { msToNs, type RecordJournal } from '../../state/records/records.ts';
import { ReplicatedMap } from '../../state/records/replicated-map.ts';
import { type Acknowledgement, expiryMs, isInEffect } from './acknowledgement.ts';
import { ACKNOWLEDGEMENT_KIND } from './acknowledgement-kind.ts';
import { AcknowledgementLookup } from './acknowledgement-lookup.ts';
import { AcknowledgementsMetrics } from './acknowledgements.metrics.ts';
import { Capacity, LIMITS } from './capacity.ts';
import { covers, scopeOf } from './coverage.ts';
import type { Inclusion } from './inclusion.ts';
import { extendedRecord, isSameRequest } from './repeated-request.ts';
import { deleteAtMs, pastRetention } from './retention.ts';
import { titlesOf } from './titles.ts';
import {
  applyInclusion,
  applyUpdate,
  type InclusionChange,
  mergeVersions,
  type UpdateRequest,
  withoutAlerts,
} from './updates.ts';
import type { Weight } from './weight.ts';
import { withdrawnRecord } from './withdrawn-record.ts';

/** Short, because collection also evicts acknowledgements beyond the limits. */
const COLLECT_INTERVAL_MS = 15_000;

export interface AcknowledgeRequest extends Pick<Acknowledgement, 'by' | 'via' | 'comment'> {
  readonly alerts: readonly Alert[];
  /** From `requestIdOf`. Becomes the ID unless it is in use, so that replicas that both get the request write one record. */
  readonly requestId?: string | undefined;
  /** 0: until the alerts are resolved. */
  readonly forMs: number;
  /** Keeps the resolved alerts among `alerts`, whose firing continues if they return before the next flush. */
  readonly includeResolved?: boolean;
  /** Set to include the alerts that join the incidents of the given firing alerts. */
  readonly inclusionsOf?: ((firing: readonly Alert[]) => readonly Inclusion[]) | undefined;
}

/** Both are the same object if the request changed nothing. */
export interface UpdateResult {
  readonly before: Acknowledgement;
  readonly after: Acknowledgement;
}

/** Creates, changes, saves and replicates the acknowledgements of all replicas. */
@Injectable()
export class Acknowledgements extends AcknowledgementLookup {
  readonly #records: ReplicatedMap<Acknowledgement>;
  readonly #listeners: ((acknowledgement: Acknowledgement) => void)[] = [];
  readonly #ownerListeners: ((id: string) => void)[] = [];
  readonly #journal: RecordJournal<Acknowledgement>;
  readonly #capacity: Capacity;
  readonly #shareLog: HeapShareLog;

  /** `limits` has no provider; only specs lower it. */
  constructor(
    records: Records,
    store: AlertStore,
    private readonly ids: UuidGenerator,
    private readonly metrics: AcknowledgementsMetrics,
    private readonly flags: Flags,
    private readonly connection: ClusterConnection,
    clock: WatchedClock,
    logger: Logger,
    @Optional() limits: Weight = LIMITS,
  ) {
    const clocks = connection.cluster?.link.clocks;
    super(clocks);
    this.#capacity = new Capacity(this, store, limits);
    this.#shareLog = new HeapShareLog('acknowledgements', logger);
    this.#journal = records.journal(ACKNOWLEDGEMENT_KIND);
    this.#records = new ReplicatedMap({
      ...ACKNOWLEDGEMENT_KIND,
      // Without an end time, expiry depends on the alerts and is left to `collect`.
      expiresAtNs: (each) =>
        msToNs(deleteAtMs(each, flags.dataRetentionMs) ?? Number.MAX_SAFE_INTEGER),
    });
    const publish = records.register(ACKNOWLEDGEMENT_KIND, {
      values: () => this.records(),
      restore: (stored, nowMs) => this.restore(stored, nowMs),
      merge: (record, nowMs) => this.merge(record, nowMs),
      collect: (nowMs) => this.collect(nowMs, store.values()),
      collectIntervalMs: COLLECT_INTERVAL_MS,
      isCollectOptional: true,
    });
    this.onChange(publish);
    clock.onStep((step) => this.onClockStep(step));
    clocks?.onChange(() => this.correctTimes(this.records(), clock.now()));
  }

  /** The records as stored and replicated, without clock correction. */
  records(): Iterable<Acknowledgement> {
    return this.#records.values();
  }

  get size(): number {
    return this.#records.size;
  }

  /** The stored record, without clock correction. */
  record(id: string): Acknowledgement | undefined {
    return this.#records.get(id);
  }

  /** Calls `listener` when a request to this replica has created or taken over an acknowledgement. */
  onNewOwner(listener: (id: string) => void): void {
    this.#ownerListeners.push(listener);
  }

  /** Calls `listener` with each version that this replica creates. */
  onChange(listener: (acknowledgement: Acknowledgement) => void): void {
    this.#listeners.push(listener);
  }

  /**
   * Acknowledges the firing alerts; returns undefined if none is firing. Repeating a request extends the existing
   * acknowledgement. Rejects with a CodedError `LIMIT_EXCEEDED`.
   */
  async add(request: AcknowledgeRequest, nowMs: number): Promise<Acknowledgement | undefined> {
    const { by, via, comment, forMs, inclusionsOf, requestId, includeResolved = false } = request;
    const alerts = request.alerts.filter((alert) => includeResolved || !isResolvedAt(alert, nowMs));
    const scope = scopeOf(alerts, nowMs, this.connection.cluster?.stall?.maxWaitMs ?? 0);
    if (scope.alerts.length === 0) return undefined;
    const until = forMs === 0 ? {} : { untilMs: nowMs + forMs };
    const id = requestId === undefined || this.record(requestId) ? this.ids.next() : requestId;
    const clockId = this.connection.cluster?.link.clocks.ownId;
    const times = { atMs: nowMs, ...until, changedAtMs: nowMs, ...(clockId && { clockId }) };
    const included = inclusionsOf && { inclusions: inclusionsOf(alerts) };
    const requested = {
      id,
      ...scope,
      titles: titlesOf(alerts),
      by,
      via,
      comment,
      ...times,
      ...included,
    };
    const existing = this.#findEquivalent(requested, alerts, nowMs);
    if (existing === undefined)
      this.#deleteEarly(this.#capacity.admit({ record: requested, firing: alerts }, nowMs), nowMs);
    const saved = await (existing === undefined
      ? this.#change(requested, nowMs)
      : this.#extend(existing, requested, nowMs));
    this.metrics.acknowledged(via);
    if (existing === undefined) for (const listener of this.#ownerListeners) listener(id);
    return saved;
  }

  /**
   * Takes over, extends or annotates an acknowledgement. It covers the same alerts throughout, so escalation does not
   * restart. Returns undefined if it is unknown or has ended. Rejects like `add`.
   */
  async update(
    id: string,
    request: UpdateRequest,
    nowMs: number,
  ): Promise<UpdateResult | undefined> {
    const [known, before] = [this.record(id), this.get(id)];
    if (known === undefined || before === undefined || !isInEffect(before, nowMs)) return undefined;
    // A record keeps the clock of the replica that created it.
    const updated = applyUpdate(known, request, nowMs + known.atMs - before.atMs);
    if (updated === known) return { before, after: before };
    this.#deleteEarly(this.#capacity.admitUpdate(updated, request.by, nowMs), nowMs);
    const saved = await this.#change(updated, nowMs);
    if (updated.by !== known.by) for (const listener of this.#ownerListeners) listener(id);
    return { before, after: this.get(id) ?? saved };
  }

  /** Adds alerts to the inclusion at `index`, or ends it. Takes effect immediately, and is saved in the background. */
  include(id: string, index: number, change: InclusionChange, nowMs: number): void {
    const [known, local] = [this.record(id), this.get(id)];
    if (known === undefined || local === undefined || !isInEffect(local, nowMs)) return;
    const room = this.#capacity.inclusionRoom(known, nowMs);
    const aheadMs = known.atMs - local.atMs;
    const changed = applyInclusion(known, index, change, { room, aheadMs, nowMs });
    if (changed !== known) void this.#change(changed, nowMs);
  }

  /** Ends an acknowledgement, so that repeats resume. Returns undefined if it is unknown or has already ended. */
  async withdraw(id: string, nowMs: number): Promise<Acknowledgement | undefined> {
    const [known, local] = [this.record(id), this.get(id)];
    if (known === undefined || local === undefined || !isInEffect(local, nowMs)) return undefined;
    const endedAtMs = nowMs + known.atMs - local.atMs;
    const changedAtMs = Math.max(endedAtMs, known.changedAtMs + 1);
    const saved = await this.#change({ ...known, endedAtMs, changedAtMs }, nowMs);
    return this.get(id) ?? saved;
  }

  /**
   * Ends an acknowledgement for one of its alerts. That alert gets an ended record of its own, which is returned, so that
   * it restarts as after any withdrawal.
   */
  async withdrawAlert(
    id: string,
    alert: Alert,
    nowMs: number,
  ): Promise<Acknowledgement | undefined> {
    const [known, local] = [this.record(id), this.get(id)];
    if (known === undefined || local === undefined || !isInEffect(local, nowMs)) return undefined;
    const ended = withdrawnRecord(local, alert, this.connection.cluster?.link.clocks.ownId, nowMs);
    const changedAtMs = Math.max(nowMs + known.atMs - local.atMs, known.changedAtMs + 1);
    // In this order, so that no replica sees the alert unacknowledged, but with the progress of its earlier escalation.
    const [saved] = await Promise.all([
      this.#change(ended, nowMs),
      this.#change({ ...withoutAlerts(known, [alert.labels.fingerprint]), changedAtMs }, nowMs),
    ]);
    return saved;
  }

  /** Merges a peer's record. Returns whether it changed the local state. */
  merge(received: Acknowledgement, nowMs: number): boolean {
    const known = this.#records.get(received.id);
    const acknowledgement = known === undefined ? received : mergeVersions(known, received);
    if (!this.#records.merge(acknowledgement, msToNs(nowMs))) return false;
    this.index(acknowledgement, known, nowMs);
    this.#journal.keep(acknowledgement);
    if (acknowledgement !== received)
      for (const listener of this.#listeners) listener(acknowledgement);
    return true;
  }

  /** Loads stored records at startup. */
  restore(acknowledgements: Iterable<Acknowledgement>, nowMs: number): void {
    this.#capacity.start(nowMs);
    for (const each of acknowledgements) this.#set(each, nowMs);
  }

  /** Handles a wall-clock step, which must not extend any acknowledgement. */
  onClockStep({ beforeMs, afterMs }: ClockStep): void {
    this.correctTimes(this.records(), afterMs, afterMs - beforeMs);
  }

  /** Deletes the acknowledgements that are past the retention period, and then those beyond the limits. */
  collect(nowMs: number, storedAlerts: Iterable<Alert>): void {
    this.#delete(pastRetention(this.records(), storedAlerts, this.flags.dataRetentionMs, nowMs));
    this.#deleteEarly(this.#capacity.excess(nowMs), nowMs);
  }

  /** The acknowledgement that differs from `requested` only in its times, and still covers all of its alerts. */
  #findEquivalent(
    requested: Acknowledgement,
    firing: readonly Alert[],
    nowMs: number,
  ): Acknowledgement | undefined {
    return Array.from(this.#records.values()).find(
      (each) =>
        isSameRequest(each, requested) &&
        // A record from another clock has shifted times, which would shorten the extension.
        this.get(each.id) === each &&
        firing.every((alert) => covers(each, alert, nowMs)),
    );
  }

  async #extend(
    existing: Acknowledgement,
    requested: Acknowledgement,
    nowMs: number,
  ): Promise<Acknowledgement> {
    if (expiryMs(existing) >= expiryMs(requested)) return existing;
    return this.#change(extendedRecord(existing, requested, nowMs), nowMs);
  }

  #deleteEarly(records: readonly Acknowledgement[], nowMs: number): void {
    if (records.length === 0) return;
    this.#delete(records);
    this.metrics.deletedEarly(records.length);
    this.#shareLog.warn('deleting ended and superseded acknowledgements early', nowMs);
  }

  #delete(records: readonly Acknowledgement[]): void {
    if (records.length === 0) return;
    for (const { id } of records) this.#records.delete(id);
    this.unindex(records);
    this.#journal.remove(records.map(({ id }) => id));
  }

  async #change(acknowledgement: Acknowledgement, nowMs: number): Promise<Acknowledgement> {
    this.#set(acknowledgement, nowMs);
    for (const listener of this.#listeners) listener(acknowledgement);
    await this.#journal.save([acknowledgement]);
    return acknowledgement;
  }

  #set(acknowledgement: Acknowledgement, nowMs: number): void {
    const known = this.#records.get(acknowledgement.id);
    this.#records.set(acknowledgement);
    this.index(acknowledgement, known, nowMs);
  }
}
