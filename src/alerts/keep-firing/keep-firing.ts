import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { forEachInSteps, TimeSlices } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { type Alert, isResolvedAt } from '../alert.ts';
import { AlertStore } from '../alert-store.ts';
import { recoveredAlert, resolutionOf } from './recovery.ts';
import type { KeepFiringRule } from './schema.ts';

interface KeepFiringConfig {
  readonly config: {
    readonly extensions: { readonly keepFiring: readonly KeepFiringRule[] } | undefined;
  };
}

/** Keeps a matching alert firing after its sender has reported a recovery, and resolves it unless it fires again in time. */
@Injectable()
export class KeepFiring implements Reloadable<KeepFiringConfig> {
  #rules: readonly KeepFiringRule[] = [];
  /** By wall-clock end. Each has one timer, which the alerts of one rule evaluation share. */
  readonly #ending = new Map<number, Set<LabelSet>>();
  #isStarted = false;

  constructor(
    private readonly store: AlertStore,
    private readonly clock: Clock,
    private readonly slices: TimeSlices,
  ) {}

  prepare({ config }: KeepFiringConfig): Commit {
    return () => {
      this.#rules = config.extensions?.keepFiring ?? [];
      if (this.#isStarted) return;
      // Until then, ingestion costs nothing extra. A restored alert can outlast its rule.
      if (this.#rules.length > 0 || this.store.snapshot().some(awaitsResolution)) this.#start();
    };
  }

  #start(): void {
    const { store } = this;
    this.#isStarted = true;
    store.useKeepFiring((existing, incoming) => recoveredAlert(existing, incoming, this.#rules));
    store.subscribe('keep firing', (alerts) => {
      for (const alert of alerts) this.#watch(alert);
    });
    for (const alert of store.values()) this.#watch(alert);
  }

  #watch(alert: Alert): void {
    if (!awaitsResolution(alert)) return;
    const { labels, endsAtMs } = alert;
    const known = this.#ending.get(endsAtMs);
    const ending = (known ?? new Set<LabelSet>()).add(labels);
    if (known !== undefined) return;
    this.#ending.set(endsAtMs, ending);
    this.clock.after(Math.max(0, endsAtMs - this.clock.now()), () => {
      this.#ending.delete(endsAtMs);
      void this.slices.run(forEachInSteps(ending, (each) => this.#resolveIfDue(each)));
    });
  }

  #resolveIfDue(labels: LabelSet): void {
    const alert = this.store.get(labels);
    if (alert === undefined || !awaitsResolution(alert)) return;
    const nowMs = this.clock.now();
    // Like a peer's copy, the resolution has its own version, and must not be merged as a new message.
    if (isResolvedAt(alert, nowMs)) this.store.putFromPeer(resolutionOf(alert), nowMs);
    else this.#watch(alert);
  }
}

function awaitsResolution(alert: Alert): boolean {
  return alert.recoveredAtMs !== undefined && !isResolvedAt(alert, alert.updatedAtMs);
}
