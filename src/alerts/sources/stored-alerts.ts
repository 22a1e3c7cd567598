import { type Alert, isResolvedAt } from '../alert.ts';
import type { AlertStore } from '../alert-store.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { storedIdentity } from '../source-identity.ts';
import { hasSenderId, storedChangedAtMs } from './identity.ts';
import type { SourceConfig } from './schema.ts';
import type { IncomingAlert } from './source.ts';
import type { SourceAlertIndex } from '../source-alert-index.ts';

export interface StoredAlertsOptions {
  readonly source: SourceConfig;
  readonly store: Pick<AlertStore, 'get'>;
  readonly index: SourceAlertIndex;
  readonly nowMs: number;
}

/** One request's view of a source's alerts. It loads from the store only what the request asks for. */
export class StoredAlerts {
  readonly #source: SourceConfig;
  readonly #store: StoredAlertsOptions['store'];
  readonly #index: SourceAlertIndex;
  readonly #prefix: string;
  readonly #nowMs: number;
  readonly #firing = new Map<LabelSet, Alert>();
  /** Several label sets have one identity only if replicas received different messages. */
  readonly #byIdentity = new Map<string, Set<LabelSet>>();
  readonly #changedAtMs = new Map<string, number>();
  #isFullyLoaded = false;

  constructor({ source, store, index, nowMs }: StoredAlertsOptions) {
    this.#store = store;
    this.#index = index;
    this.#source = source;
    this.#prefix = `${source.name}/`;
    this.#nowMs = nowMs;
  }

  /** Whether at least `count` alerts of this source are firing. */
  hasFiring(count: number): boolean {
    if (this.#index.candidateCount(this.#source.name) < count) return false;
    this.#loadAll();
    return this.#firing.size >= count;
  }

  /** Adds or replaces an alert; ignores those of other senders. */
  add(alert: Alert): void {
    const identity = storedIdentity(alert);
    if (identity === '' ? !this.#isLegacy(alert) : !identity.startsWith(this.#prefix)) return;
    const changedAtMs = storedChangedAtMs(alert);
    if (changedAtMs > (this.#changedAtMs.get(identity) ?? -Infinity))
      this.#changedAtMs.set(identity, changedAtMs);
    const previous = this.#firing.get(alert.labels);
    if (previous !== undefined)
      this.#byIdentity.get(storedIdentity(previous))?.delete(alert.labels);
    if (isResolvedAt(alert, this.#nowMs) || alert.recoveredAtMs !== undefined) {
      this.#firing.delete(alert.labels);
      return;
    }
    this.#firing.set(alert.labels, alert);
    this.#byIdentity.set(identity, (this.#byIdentity.get(identity) ?? new Set()).add(alert.labels));
  }

  /** Whether an alert of this source is firing with these labels. */
  isFiring(labels: LabelSet): boolean {
    this.#load([labels]);
    return this.#firing.has(labels);
  }

  /** The sender's timestamp of the latest state change; -Infinity if unknown. */
  changedAtMs(identity: string): number {
    this.#loadIdentity(identity);
    return this.#changedAtMs.get(identity) ?? -Infinity;
  }

  /** The firing alerts that a message refers to. `labelSets` are the label sets it may be stored under. */
  find(
    { identity, legacyIdentity, keyLabels = [], changedAtMs = Infinity }: IncomingAlert,
    labelSets: readonly LabelSet[],
  ): readonly Alert[] {
    this.#load(labelSets);
    const identified = this.#withIdentity(identity);
    if (identified.length > 0) return identified;
    // A legacy identity may be shared. Its alert is another one if this one has its own record, or if it changed later.
    if (
      legacyIdentity !== undefined &&
      this.changedAtMs(identity) === -Infinity &&
      this.changedAtMs(legacyIdentity) <= changedAtMs
    ) {
      const legacy = this.#withIdentity(legacyIdentity);
      if (legacy.length > 0) return legacy;
    }

    // Labels decide only if the two identities cannot be compared: one side has the sender's ID and the other has not.
    const isIncomparable = (stored: string): boolean =>
      stored === '' ||
      (legacyIdentity === undefined && hasSenderId(stored) !== hasSenderId(identity));
    const exact = this.#alertsOf(new Set(labelSets)).filter((alert) =>
      isIncomparable(storedIdentity(alert)),
    );
    if (exact.length > 0) return exact;

    for (const key of keyLabels) {
      const entries = Object.entries(key);
      if (entries.some(([, value]) => value === '')) continue;
      this.#loadAll();
      const found = [...this.#firing.values()].filter(
        (alert) =>
          entries.every(([name, value]) => alert.labels.get(name) === value) &&
          !(hasSenderId(identity) && hasSenderId(storedIdentity(alert))),
      );
      if (found.length > 0) return found;
    }
    return [];
  }

  #withIdentity(identity: string): readonly Alert[] {
    this.#loadIdentity(identity);
    return this.#alertsOf(this.#byIdentity.get(identity) ?? []);
  }

  #load(labelSets: readonly LabelSet[]): void {
    for (const labels of labelSets) {
      const alert = this.#store.get(labels);
      if (alert !== undefined) this.add(alert);
    }
  }

  #loadIdentity(identity: string): void {
    for (const alert of this.#index.withIdentity(identity)) this.add(alert);
  }

  #loadAll(): void {
    if (this.#isFullyLoaded) return;
    this.#isFullyLoaded = true;
    for (const alert of this.#index.candidatesOf(this.#source.name)) this.add(alert);
  }

  #alertsOf(labelSets: Iterable<LabelSet>): readonly Alert[] {
    return [...labelSets].flatMap((labels) => this.#firing.get(labels) ?? []);
  }

  /** Earlier releases stored no identity. Their alerts have the source's labels and, unlike Prometheus's, no end time. */
  #isLegacy({ labels, timeout }: Alert): boolean {
    return (
      timeout &&
      Object.entries(this.#source.labels).every(([name, value]) => labels.get(name) === value)
    );
  }
}
