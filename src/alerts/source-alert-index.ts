import { Injectable } from '@nestjs/common';
import type { LabelSet } from '../labels/label-set.ts';
import type { Alert } from './alert.ts';
import { AlertStore } from './alert-store.ts';
import { sourceOfIdentity, storedIdentity } from './source-identity.ts';

type Index = Map<string, Set<LabelSet>>;

/** The key of alerts that a source may have sent to an earlier release, which stored no identity. */
const UNIDENTIFIED = '';

/**
 * Finds sources' alerts in the store, however they got there. Built at first use, so that a server without sources does
 * not pay for it.
 */
@Injectable()
export class SourceAlertIndex {
  readonly #byIdentity: Index = new Map();
  readonly #bySource: Index = new Map();
  #isBuilt = false;

  constructor(private readonly store: AlertStore) {}

  has(identity: string): boolean {
    this.#build();
    return this.#byIdentity.has(identity);
  }

  /** Several alerts have one identity after a label change, or if replicas received different messages. */
  withIdentity(identity: string): Alert[] {
    return this.#alertsOf(this.#byIdentity, identity);
  }

  /** The source's alerts, and those without an identity that may be the source's. */
  candidatesOf(source: string): Alert[] {
    return [source, UNIDENTIFIED].flatMap((key) => this.#alertsOf(this.#bySource, key));
  }

  candidateCount(source: string): number {
    this.#build();
    const sizeOf = (key: string): number => this.#bySource.get(key)?.size ?? 0;
    return sizeOf(source) + sizeOf(UNIDENTIFIED);
  }

  #alertsOf(index: Index, key: string): Alert[] {
    this.#build();
    return [...(index.get(key) ?? [])].flatMap((labels) => this.store.get(labels) ?? []);
  }

  #build(): void {
    if (this.#isBuilt) return;
    this.#isBuilt = true;
    for (const alert of this.store.values()) this.#update(alert, add);
    this.store.subscribe('sources', (alerts, replaced) => {
      alerts.forEach((alert, i) => {
        const previous = replaced[i];
        if (previous?.annotations === alert.annotations && previous.timeout === alert.timeout)
          return;
        if (previous !== undefined) this.#update(previous, remove);
        this.#update(alert, add);
      });
    });
    this.store.onCollected((alerts) => {
      for (const alert of alerts) this.#update(alert, remove);
    });
  }

  #update(alert: Alert, change: typeof add): void {
    const identity = storedIdentity(alert);
    if (identity !== '') {
      change(this.#byIdentity, identity, alert.labels);
      change(this.#bySource, sourceOfIdentity(identity), alert.labels);
    } else if (alert.timeout) {
      change(this.#bySource, UNIDENTIFIED, alert.labels);
    }
  }
}

function add(index: Index, key: string, labels: LabelSet): void {
  index.set(key, (index.get(key) ?? new Set()).add(labels));
}

function remove(index: Index, key: string, labels: LabelSet): void {
  const entries = index.get(key);
  entries?.delete(labels);
  if (entries?.size === 0) index.delete(key);
}
