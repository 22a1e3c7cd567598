import { Injectable } from '@nestjs/common';
import { Clock } from '../../base/clock.ts';
import { Flags } from '../../base/flags/flags.ts';
import type { RecordCollection } from '../../cluster/records/record-collection.ts';
import { Records } from '../../cluster/records/records.ts';
import {
  checkHeapShare,
  type EditContext,
  type OverrideDraft,
  type OverrideEdit,
  putEdit,
  recordsOf,
} from './override-edits.ts';
import { type Override, OVERRIDE_KIND, pendingOf } from './override-kind.ts';
import { markKey, RETENTION_KIND, type RetentionMark } from './retention-kind.ts';
import { LOOKBACK_MS } from './roster.ts';
import type { Schedule } from './schedule.ts';
import { swapIds } from './swaps.ts';

/** The overrides of all schedules at one time, including the ended and deleted ones. */
export interface OverrideSnapshot extends EditContext {
  readonly bySchedule: ReadonlyMap<string, readonly Override[]>;
}

/** Stores the overrides of all schedules and shares them with the other replicas. */
@Injectable()
export class Overrides {
  readonly #records: RecordCollection<Override>;
  readonly #marks: RecordCollection<RetentionMark>;
  readonly #retentionMs: number;
  readonly #listeners: (() => void)[] = [];
  #revision = 0;
  /** Changes run one at a time, because each is validated against the result of the previous one. */
  #lastChange: Promise<unknown> = Promise.resolve();

  constructor(
    records: Records,
    private readonly clock: Clock,
    flags: Flags,
  ) {
    this.#retentionMs = Math.ceil(Math.max(LOOKBACK_MS, flags.historyRetentionMs));
    this.#records = records.collection(OVERRIDE_KIND);
    this.#records.onMerge(() => this.#notify());
    this.#marks = records.collection(RETENTION_KIND);
  }

  /** Increases with every change. */
  get revision(): number {
    return this.#revision;
  }

  /** Who was on call before this time is unknown, because overrides may have expired. */
  get knownSinceMs(): number {
    const nowMs = this.clock.now();
    const markedAtMs = Math.min(nowMs, ...Array.from(this.#marks.values(), ({ atMs }) => atMs));
    return Math.max(nowMs - this.#retentionMs, markedAtMs - LOOKBACK_MS);
  }

  /** Calls `listener` after a change on any replica. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  all(): Iterable<Override> {
    return this.#records.values();
  }

  /** Includes the overrides that have ended or been deleted. `Roster.overridesOf` adds the inherited absences. */
  of(schedule: string): readonly Override[] {
    return [...this.#records.values()].filter((each) => each.schedule === schedule);
  }

  /** The current and future overrides, by start time. Defaults to all schedules. */
  pending(schedule?: string): readonly Override[] {
    const all = schedule === undefined ? [...this.all()] : this.of(schedule);
    return pendingOf(all, this.clock.now());
  }

  snapshot(): OverrideSnapshot {
    const bySchedule = Map.groupBy(this.#records.values(), ({ schedule }) => schedule);
    return { bySchedule, nowMs: this.clock.now(), retentionMs: this.#retentionMs };
  }

  /** Stores all edits of a plan in one write. Resolves once they are on disk and in effect. */
  apply<Plan extends { readonly edits: readonly OverrideEdit[] }>(
    planOf: (snapshot: OverrideSnapshot) => Plan | Promise<Plan>,
  ): Promise<Plan> {
    const result = this.#lastChange.then(async () => {
      const plan = await planOf(this.snapshot());
      const records = plan.edits.flatMap(recordsOf);
      if (records.length > 0) {
        checkHeapShare([...this.#records.values()], records);
        const saved = this.#records.save(records, this.clock.now());
        this.#notify();
        await saved;
      }
      return plan;
    });
    this.#lastChange = result.catch(() => undefined);
    return result;
  }

  /** Creates or replaces an override, even if it has no effect. @throws CodedError `INVALID_OVERRIDE` */
  async put(schedule: Schedule, draft: OverrideDraft): Promise<OverrideEdit> {
    const { edits } = await this.apply((snapshot) => ({
      edits: [putEdit(schedule, draft, this.of(schedule.config.name), snapshot)] as const,
    }));
    return edits[0];
  }

  /**
   * Keeps the overrides that were stored with a shorter retention, and both halves of a swap for equally long. The version
   * rises by the minimum, so that a concurrent edit on another replica wins. Must be called daily.
   */
  retain(): void {
    const { bySchedule, nowMs } = this.snapshot();
    const atMs = Math.floor(nowMs);
    if (this.#marks.get(markKey({ atMs })) === undefined)
      this.#marks.put({ atMs, expiresAtMs: atMs + this.#retentionMs }, nowMs);
    let hasChanged = false;
    for (const all of bySchedule.values()) {
      const swaps = swapIds(all);
      for (const group of Map.groupBy(all, (each) => swaps.get(each) ?? each).values()) {
        const expiresAtMs = Math.max(...group.map(({ endsAtMs }) => endsAtMs)) + this.#retentionMs;
        for (const override of group.filter((each) => each.expiresAtMs < expiresAtMs)) {
          this.#records.put(
            { ...override, expiresAtMs, changedAtMs: override.changedAtMs + 1 },
            nowMs,
          );
          hasChanged = true;
        }
      }
    }
    if (hasChanged) this.#notify();
  }

  #notify(): void {
    this.#revision++;
    for (const listener of this.#listeners) listener();
  }
}
