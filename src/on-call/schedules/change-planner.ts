import type { Steps } from '../../base/time-slices.ts';
import { type Absences, absencesOf, inheritedAbsences } from './absences.ts';
import { type Conflicts, findConflicts, involves } from './conflicts.ts';
import { type DutyChanges, dutyChanges } from './duty-changes.ts';
import { deleteEdit, type OverrideDraft, type OverrideEdit, withEdits } from './override-edits.ts';
import { isNewer, isPending, type Override, pendingOf, reverses } from './override-kind.ts';
import type { OverrideSnapshot } from './overrides.ts';
import { replacesShift, type Roster } from './roster.ts';
import { overlaps, type Period } from './rotation.ts';
import { swapIds, yieldsTo } from './swaps.ts';

/** The writes of one action, and their effect on who is paged. */
export interface ChangePlan extends Conflicts {
  readonly edits: readonly OverrideEdit[];
  /** By schedule name. */
  readonly effects: ReadonlyMap<string, DutyChanges>;
  /** Also counts a change of a backup whom no step pages, which `effects` omits. */
  readonly hasEffect: boolean;
  /** The absences during which a new override does not put its member on call. */
  readonly absences: readonly Override[];
}

/**
 * Computes the effect of edits without storing them, with the roster that pages, so that a preview and a confirmation report
 * the same plan. The `plan-*.ts` files choose the edits of each action, and throw CodedError `INVALID_OVERRIDE`.
 */
export class ChangePlanner {
  readonly roster: Roster;
  readonly snapshot: OverrideSnapshot;
  readonly #absences: Absences;
  /** By schedule name, with the inherited absences. */
  readonly #overrides = new Map<string, readonly Override[]>();

  constructor(roster: Roster, snapshot: OverrideSnapshot) {
    this.roster = roster;
    this.snapshot = snapshot;
    this.#absences = absencesOf([...snapshot.bySchedule.values()].flat(), roster.schedules);
  }

  *plan(requested: readonly OverrideEdit[]): Steps<ChangePlan> {
    const edits = [...requested, ...requested.flatMap((each) => this.#takeBackDeletions(each))];
    const effects = new Map<string, DutyChanges>();
    const absences = new Set<Override>();
    const bySchedule = Map.groupBy(edits, ({ after }) => after.schedule);
    let hasEffect = false;
    for (const [name, own] of bySchedule) {
      const schedule = this.roster.schedules.get(name);
      if (schedule === undefined) continue;
      const period = this.#affectedPeriod(own);
      const proposed = withEdits(this.stored(name), own);
      const { changes, isTruncated } = yield* dutyChanges(
        this.roster.coverage(schedule, period, this.stored(name)),
        this.roster.coverage(schedule, period, proposed),
        schedule.namedPeople,
      );
      hasEffect ||= changes.length > 0;
      const pagesBackup = this.roster.pagesBackup(schedule);
      const paged = changes.filter(({ duty }) => duty !== 'backup' || pagesBackup);
      effects.set(name, { changes: paged, isTruncated });
      for (const { after } of own)
        for (const absence of this.absencesDuring(after, proposed)) absences.add(absence);
    }
    const conflicts = yield* this.conflicts(edits);
    return { edits, effects, hasEffect, absences: [...absences], ...conflicts };
  }

  *conflicts(edits: readonly OverrideEdit[]): Steps<Conflicts> {
    const escalations = this.roster.escalations.filter((each) =>
      edits.some(({ after }) => involves(each, after.schedule)),
    );
    const proposedOf = (name: string): readonly Override[] =>
      withEdits(
        this.stored(name),
        edits.filter(({ after }) => after.schedule === name),
      );
    return yield* findConflicts(escalations, this.#affectedPeriod(edits), proposedOf);
  }

  /** The absences of an override's member. An older swap, or a cover that it takes back, is not one. */
  absencesDuring(override: Override, all: readonly Override[]): readonly Override[] {
    if (override.isDeleted || override.member === override.replaces) return [];
    const swaps = swapIds(all);
    return all.filter(
      (each) =>
        each.replaces === override.member &&
        isPending(each, this.snapshot.nowMs) &&
        overlaps(each, override) &&
        !yieldsTo(each, override, swaps),
    );
  }

  stored(name: string): readonly Override[] {
    const cached = this.#overrides.get(name);
    if (cached !== undefined) return cached;
    const own = this.snapshot.bySchedule.get(name) ?? [];
    const schedule = this.roster.schedules.get(name);
    const all = schedule ? [...own, ...inheritedAbsences(schedule, own, this.#absences)] : own;
    this.#overrides.set(name, all);
    return all;
  }

  pending(): readonly Override[] {
    const { bySchedule, nowMs } = this.snapshot;
    return [...new Set([...bySchedule.keys(), ...this.roster.schedules.keys()])]
      .flatMap((name) => this.stored(name))
      .filter((each) => isPending(each, nowMs));
  }

  /** The part that has not elapsed. */
  period({
    startsAtMs = -Infinity,
    endsAtMs,
  }: Pick<OverrideDraft, 'startsAtMs' | 'endsAtMs'>): Period {
    return { startsAtMs: Math.max(startsAtMs, this.snapshot.nowMs), endsAtMs };
  }

  /**
   * An override that took back part of a cover ends with that cover, unless it still replaces a shift. It would otherwise
   * remove the former replacement from backup duty.
   */
  #takeBackDeletions(edit: OverrideEdit): readonly OverrideEdit[] {
    const { before: cover } = edit;
    const schedule = cover && this.roster.schedules.get(cover.schedule);
    if (cover === undefined || schedule === undefined) return [];
    const { nowMs } = this.snapshot;
    const proposed = withEdits(this.stored(cover.schedule), [edit]);
    const pending = pendingOf(proposed, nowMs);
    const takesBack = (later: Override, older: Override): boolean =>
      later.takesBack === true &&
      reverses(later, older) &&
      isNewer(later, older) &&
      overlaps(later, older);
    return pending
      .filter((each) => takesBack(each, cover) && !pending.some((other) => takesBack(each, other)))
      .filter((each) => !replacesShift(schedule, { ...each, ...this.period(each) }, proposed))
      .map((each) => deleteEdit(each, nowMs));
  }

  /** An edit also affects the period that the override no longer covers. */
  #affectedPeriod(edits: readonly OverrideEdit[]): Period {
    const versions = edits.flatMap(({ before, after }) => [before ?? after, after]);
    return this.period({
      startsAtMs: Math.min(...versions.map(({ startsAtMs }) => startsAtMs)),
      endsAtMs: Math.max(...versions.map(({ endsAtMs }) => endsAtMs)),
    });
  }
}
