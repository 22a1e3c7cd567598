import { hash } from 'node:crypto';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import type { Clock } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { MAX_SHARED_CLOCKS, type SharedClock } from './clock-kind.ts';
import type { ClockRecords } from './clock-records.ts';
import type { EscalationClock } from './escalation-clock.ts';
import type { EscalationClocks, EscalationState } from './escalation-state.ts';
import { adoptedClock, appliesTo, mergeClock } from './merge-clock.ts';

/** Keeps the clocks of a dispatcher's groups in line with their records. */
export class ClockSync<G extends EscalationState> {
  readonly #records: ClockRecords;
  readonly #clock: Clock;
  /** The groups that have clocks, by record key. */
  readonly #groups = new Map<string, G>();
  /** Fingerprints to delete from a group's record at its next write. */
  readonly #ended = new WeakMap<G, Set<string>>();

  constructor(records: ClockRecords, clock: Clock) {
    this.#records = records;
    this.#clock = clock;
  }

  groupOf(recordKey: string): G | undefined {
    return this.#groups.get(recordKey);
  }

  /** Returns a lookup of recorded clocks, for alerts that have no local clock yet. */
  recordedClocks(source: G): (alert: Alert) => EscalationClock | undefined {
    let recorded: ReadonlyMap<string, SharedClock> | undefined;
    return (alert) => {
      const { fingerprint } = alert.labels;
      if (this.#ended.get(source)?.has(fingerprint) === true) return undefined;
      recorded ??= this.#records.read(recordKeyOf(source));
      const shared = recorded.get(fingerprint);
      return shared && appliesTo(shared, alert) ? adoptedClock(shared, this.#clock) : undefined;
    };
  }

  /** The alert resolved or left the group. */
  end(source: G, { fingerprint }: LabelSet): void {
    this.#ended.set(source, (this.#ended.get(source) ?? new Set<string>()).add(fingerprint));
  }

  /** Merges `clocks` with the record in place. Writes the record at most once, and only if it changed. */
  sync(source: G, clocks: EscalationClocks): void {
    const key = recordKeyOf(source);
    const recorded = this.#records.read(key);
    const nowMs = this.#clock.now();
    let hasChanged = false;
    for (const fingerprint of this.#ended.get(source) ?? [])
      if (recorded.delete(fingerprint)) hasChanged = true;
    for (const [labels, local] of clocks) {
      const alert = source.group.get(labels);
      if (alert === undefined || isResolvedAt(alert, nowMs)) continue;
      const existing = recorded.get(labels.fingerprint);
      const { clock, update } = mergeClock(alert, local, existing, this.#clock);
      clocks.set(labels, clock);
      const isFull = existing === undefined && recorded.size >= MAX_SHARED_CLOCKS;
      if (update === undefined || isFull) continue;
      recorded.set(labels.fingerprint, update);
      hasChanged = true;
    }
    if (clocks.size > 0) this.#groups.set(key, source);
    else this.#groups.delete(key);
    if (!this.#records.isWritable) {
      if (hasChanged) this.#records.defer(key);
      return;
    }
    this.#ended.delete(source);
    if (hasChanged) this.#records.write(key, recorded.values());
  }
}

function recordKeyOf({ routeName, group }: EscalationState): string {
  const receiver = group.route.stepId ?? group.route.options.receiver;
  return hash('sha256', `${routeName}\n${receiver}\n${group.key}`).slice(0, 32);
}
