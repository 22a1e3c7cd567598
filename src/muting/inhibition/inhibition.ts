import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import { type Alert, ZERO_TIME_MS } from '../../alerts/alert.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { Inhibitor } from './inhibitor.ts';
import type { GivenInhibitRule } from './schema.ts';

/** How long a foreign source inhibits at most. It is the lifetime that Prometheus gives an alert by default. */
const FOREIGN_SOURCE_MS = 4 * MINUTE_MS;

/** Builds the inhibitor of each configuration, and keeps the active one in step with the alert store. */
@Injectable()
export class Inhibition {
  #active: Inhibitor | undefined;
  /** Alerts of the server that has locked the data directory. They inhibit, but are not in the store. */
  readonly #foreign = new Map<LabelSet, Alert>();

  constructor(private readonly store: AlertStore) {
    store.subscribe('inhibitor', (alerts) => {
      if (this.#foreign.size > 0) for (const { labels } of alerts) this.#foreign.delete(labels);
      this.#active?.accept(alerts);
    });
    store.onCollected(() => this.#sweep());
  }

  /** Undefined without rules. */
  build(rules: readonly GivenInhibitRule[]): Inhibitor | undefined {
    return rules.length > 0 ? new Inhibitor(rules) : undefined;
  }

  /** Sends further changes to this inhibitor. It knows every alert once the returned steps have run. */
  activate(inhibitor: Inhibitor | undefined): Steps<void> {
    this.#active = inhibitor;
    return forEachInSteps(this.#alerts(), (alert) => inhibitor?.accept([alert]));
  }

  /** Lets another server's alerts inhibit, because a target may be resent before its source. Call it before `activate`. */
  addForeignSources(alerts: readonly Alert[], nowMs: number): void {
    const limitMs = nowMs + FOREIGN_SOURCE_MS;
    for (const alert of alerts) {
      const endsAtMs =
        alert.endsAtMs === ZERO_TIME_MS ? limitMs : Math.min(alert.endsAtMs, limitMs);
      this.#foreign.set(alert.labels, { ...alert, endsAtMs });
    }
  }

  /** Drops the foreign sources that end by `untilMs`. */
  dropForeignSources(untilMs = Infinity): void {
    const { size } = this.#foreign;
    for (const [labels, { endsAtMs }] of this.#foreign)
      if (endsAtMs <= untilMs) this.#foreign.delete(labels);
    if (this.#foreign.size < size) this.#sweep();
  }

  isForeignSource(labels: LabelSet): boolean {
    return this.#foreign.has(labels);
  }

  /** The store comes last, because its alerts are more recent. */
  *#alerts(): Generator<Alert> {
    yield* this.#foreign.values();
    yield* this.store.values();
  }

  #sweep(): void {
    this.#active?.sweep(
      (labels) => this.store.get(labels) !== undefined || this.#foreign.has(labels),
    );
  }
}
