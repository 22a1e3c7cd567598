import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import { type Alert, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { StateCompleteness } from '../../alerts/completeness/state-completeness.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import { Clock, wallTimeOf } from '../../base/clock.ts';
import { compareBytewise } from '../../base/compare.ts';
import { textBytes } from '../../base/memory/heap-shares.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import { type LabelSet, lowHalfOf } from '../../labels/label-set.ts';
import type { Route } from '../../routing/tree/route.ts';
import { StoredAlerts } from './incident-ends.ts';
import { type Reassignment, REASSIGNMENT_KIND, reassignmentKey } from './reassignment-kind.ts';

/** Estimated heap space of a record without its note. */
const RECORD_BYTES = 700;
const NONE: readonly Reassignment[] = [];

/** Avoids formatting fingerprints: one evaluation looks up each alert of its incident dozens of times. */
interface Index {
  readonly size: number;
  /** By the lower half of the fingerprint. */
  readonly candidates: ReadonlyMap<number, readonly Reassignment[]>;
  /** The results of `naming`. */
  readonly byAlert: WeakMap<LabelSet, readonly Reassignment[]>;
}

type Listener = (records: readonly Reassignment[]) => void;
type NewReassignment = Omit<Reassignment, 'changedAtMs' | 'clockId'>;

/** The replicated reassignments, which decide whose chain pages for an alert. Outlives reloads. */
@Injectable()
export class Reassignments {
  readonly #records: RecordCollection<Reassignment>;
  readonly #listeners: Listener[] = [];
  readonly #localListeners: Listener[] = [];
  /** When this process first read each record, on the monotonic clock. */
  readonly #firstSeenMs = new WeakMap<Reassignment, number>();
  /** Records are restored and expire without an event, which changes the size. */
  #index: Index | undefined;

  constructor(
    records: Records,
    store: AlertStore,
    completeness: StateCompleteness,
    private readonly connection: ClusterConnection,
    private readonly clock: Clock,
  ) {
    const stored = new StoredAlerts(store, completeness, clock);
    this.#records = records.collection(REASSIGNMENT_KIND, {
      isEnded: ({ fingerprint }) => !stored.mayHave(fingerprint),
      bytesOf: ({ note }) => RECORD_BYTES + textBytes(note),
    });
    this.#records.onMerge((record) => this.#notify([record]));
  }

  get isEmpty(): boolean {
    return this.#records.size === 0;
  }

  values(): Iterable<Reassignment> {
    return this.#records.values();
  }

  /** Calls `listener` when any replica has reassigned or returned an alert. */
  onChange(listener: Listener): void {
    this.#listeners.push(listener);
  }

  /** Calls `listener` with the records that this replica has changed in one action. */
  onLocalChange(listener: Listener): void {
    this.#localListeners.push(listener);
  }

  /** The version of the record that has won on this replica. */
  latestVersionOf(record: Reassignment): Reassignment | undefined {
    return this.#records.get(reassignmentKey(record));
  }

  /** The last record for each of the alert's targets, including those of earlier firings. Oldest first. */
  naming(labels: LabelSet): readonly Reassignment[] {
    if (this.isEmpty) return NONE;
    const index = this.#currentIndex();
    const candidates = index.candidates.get(labels.fingerprintLow);
    if (candidates === undefined) return NONE;
    const known = index.byAlert.get(labels);
    if (known !== undefined) return known;
    const found = candidates
      .filter(({ fingerprint }) => fingerprint === labels.fingerprint)
      .sort((a, b) => a.atMs - b.atMs || compareBytewise(a.target, b.target));
    index.byAlert.set(labels, found);
    return found;
  }

  /** Like `naming`, for the alert's current firing. */
  allOf(alert: Alert): readonly Reassignment[] {
    const all = this.naming(alert.labels);
    return all === NONE
      ? all
      : all.filter((each) => hadBegunBy(firingOf(alert), this.#firedBeforeMs(each)));
  }

  currentOf(alert: Alert): Reassignment | undefined {
    return this.allOf(alert).at(-1);
  }

  /** Whether another chain than the route's pages for the alert. */
  isElsewhere({ reassignedTo }: Route, alert: Alert): boolean {
    const current = this.currentOf(alert);
    return reassignedTo !== (current?.hasReturned === false ? current.target : undefined);
  }

  /** The record that gave the alert to the route's chain, or returned it. */
  givingTo(route: Route, alert: Alert): Reassignment | undefined {
    const current = this.currentOf(alert);
    return current && !this.isElsewhere(route, alert) ? current : undefined;
  }

  /** When the route's chain started over because it was given the alert, or -Infinity. */
  restartedAtMs(route: Route, alert: Alert): number {
    const record = this.givingTo(route, alert);
    // Replicas can make the same change at slightly different times, and the later one must not page again.
    return record === undefined ? -Infinity : this.changedAtMs(record) - TIME_TOLERANCE_MS;
  }

  /**
   * Converts the record's time to this replica's clock. A record was not made after it was first seen, which corrects a clock
   * that has been set back. While the time is in the future, no notification would count as sent.
   */
  changedAtMs(record: Reassignment): number {
    const skewMs = this.connection.cluster?.link.clocks.skewOfClockMs(record.clockId) ?? 0;
    const seenMs = this.#firstSeenMs.get(record) ?? this.clock.monotonic();
    this.#firstSeenMs.set(record, seenMs);
    return Math.min(record.changedAtMs + skewMs, wallTimeOf(seenMs, this.clock));
  }

  async save(records: readonly NewReassignment[]): Promise<void> {
    const changed = this.#stamped(records);
    const saved = this.#records.save(changed, this.clock.now());
    this.#notifyLocal(changed);
    await saved;
  }

  /** Gives the alerts back to their own chains. */
  markReturned(records: readonly Reassignment[]): void {
    if (records.length === 0) return;
    const changed = this.#stamped(
      records.map((each) => ({
        ...each,
        firedBeforeMs: this.#firedBeforeMs(each),
        hasReturned: true,
      })),
    );
    for (const each of changed) this.#records.put(each, this.clock.now());
    this.#notifyLocal(changed);
  }

  /** By this replica's clock, like the firings that it is compared with. */
  #firedBeforeMs(record: Reassignment): number {
    return record.firedBeforeMs + this.changedAtMs(record) - record.changedAtMs;
  }

  #stamped(records: readonly NewReassignment[]): readonly Reassignment[] {
    const changedAtMs = this.clock.now();
    const clockId = this.connection.cluster?.link.clocks.ownId;
    return records.map((each) => ({ ...each, changedAtMs, clockId }));
  }

  #currentIndex(): Index {
    const { size } = this.#records;
    if (this.#index?.size === size) return this.#index;
    const candidates = Map.groupBy(this.values(), ({ fingerprint }) => lowHalfOf(fingerprint));
    return (this.#index = { size, candidates, byAlert: new WeakMap() });
  }

  #notifyLocal(records: readonly Reassignment[]): void {
    this.#notify(records, [...this.#localListeners, ...this.#listeners]);
  }

  #notify(records: readonly Reassignment[], listeners = this.#listeners): void {
    this.#index = undefined;
    for (const listener of listeners) listener(records);
  }
}
