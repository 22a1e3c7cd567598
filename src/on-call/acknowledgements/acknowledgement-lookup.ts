import type { Alert } from '../../alerts/alert.ts';
import type { PeerClocks } from '../../cluster/link/peer-clocks.ts';
import {
  type Acknowledgement,
  endMsOf,
  expiryMs,
  isInEffect,
  namedAlerts,
} from './acknowledgement.ts';
import { AcknowledgementIndex } from './acknowledgement-index.ts';
import { covers, isOfFiring } from './coverage.ts';
import { LocalViews } from './local-views.ts';

/** `alerts` has the fingerprints that the new or the previous version names, possibly repeated. */
type VersionListener = (alerts: readonly string[]) => void;

/**
 * Finds acknowledgements by ID or by alert, with their times corrected to this replica's clock. `Acknowledgements` owns
 * the records, and reports each change through the protected methods.
 */
export abstract class AcknowledgementLookup {
  readonly #localViews: LocalViews;
  readonly #byAlert = new AcknowledgementIndex();
  #version = 0;
  readonly #versionListeners: VersionListener[] = [];

  constructor(clocks: PeerClocks | undefined) {
    this.#localViews = new LocalViews(clocks);
  }

  get all(): Iterable<Acknowledgement> {
    return this.#localViews.all;
  }

  /** Increases with every change, but not when an acknowledgement merely expires. */
  get version(): number {
    return this.#version;
  }

  get(id: string): Acknowledgement | undefined {
    return this.#localViews.get(id);
  }

  /** Calls `listener` when any replica has added or changed a record, or its times may have moved. */
  onNewVersion(listener: VersionListener): void {
    this.#versionListeners.push(listener);
  }

  /** The longest-lasting acknowledgement that covers a firing alert. */
  of(alert: Alert, nowMs: number): Acknowledgement | undefined {
    // Scrapes and flushes ask about every alert, and few are acknowledged.
    if (!this.#byAlert.mayHave(alert.labels)) return undefined;
    let found: Acknowledgement | undefined;
    for (const each of this.allOf(alert, nowMs))
      if (found === undefined || expiryMs(each) > expiryMs(found)) found = each;
    return found;
  }

  /** All acknowledgements that cover a firing alert. */
  *allOf(alert: Alert, nowMs: number): Iterable<Acknowledgement> {
    if (!this.#byAlert.mayHave(alert.labels)) return;
    for (const id of this.#byAlert.get(alert.labels.fingerprint)) {
      const each = this.#localViews.get(id);
      if (each !== undefined && covers(each, alert, nowMs)) yield each;
    }
  }

  /** The acknowledgements of the alert's current firing, provided that all of them have ended. */
  endedOf(alert: Alert, nowMs: number): readonly Acknowledgement[] {
    if (!this.#byAlert.mayHave(alert.labels)) return [];
    const all = this.naming(alert.labels.fingerprint).filter((each) => isOfFiring(each, alert));
    return all.some((each) => isInEffect(each, nowMs)) ? [] : all;
  }

  /**
   * When the firing's last acknowledgement ended, or -Infinity. Notifications and escalation clocks from before then no
   * longer count.
   */
  restartedAtMs(alert: Alert, nowMs: number): number {
    return this.endedOf(alert, nowMs).reduce((latestMs, each) => {
      const seenMs = this.#localViews.withdrawalSeenMs(each.id);
      return Math.max(latestMs, Math.min(endMsOf(each), seenMs));
    }, -Infinity);
  }

  /** False if no stored acknowledgement names the alert. */
  mayName(labels: Alert['labels']): boolean {
    return this.#byAlert.mayHave(labels);
  }

  /** All stored acknowledgements that name an alert, including ended ones and those of earlier firings. */
  naming(fingerprint: string): readonly Acknowledgement[] {
    const ids = [...this.#byAlert.get(fingerprint)];
    return ids.flatMap((id) => this.#localViews.get(id) ?? []);
  }

  /** Indexes a new record, or a new version of `previous`. */
  protected index(
    record: Acknowledgement,
    previous: Acknowledgement | undefined,
    nowMs: number,
  ): void {
    this.#version++;
    if (previous !== undefined) this.#unindexAlerts(previous);
    for (const alert of namedAlerts(record)) this.#byAlert.add(alert, record.id);
    this.#updateLocalView(record, nowMs);
  }

  protected unindex(records: readonly Acknowledgement[]): void {
    for (const each of records) {
      this.#unindexAlerts(each);
      this.#localViews.delete(each.id);
    }
    this.#version++;
  }

  /** Corrects the times of all records again, after a peer's skew has changed or the wall clock has stepped by `stepMs`. */
  protected correctTimes(records: Iterable<Acknowledgement>, nowMs: number, stepMs = 0): void {
    this.#localViews.step(stepMs);
    this.#version++;
    for (const each of records) this.#updateLocalView(each, nowMs);
  }

  #updateLocalView(record: Acknowledgement, nowMs: number): void {
    const previous = this.#localViews.get(record.id);
    this.#localViews.update(record, nowMs);
    const alerts = namedAlerts(record).concat(previous ? namedAlerts(previous) : []);
    for (const listener of this.#versionListeners) listener(alerts);
  }

  #unindexAlerts(record: Acknowledgement): void {
    for (const alert of namedAlerts(record)) this.#byAlert.delete(alert, record.id);
  }
}
