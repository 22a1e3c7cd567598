import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { ErrorReason } from '../../contract/common.ts';
import { type Absences, absencesOf, inheritedAbsences } from './absences.ts';
import { type Conflicts, findConflicts, involves } from './conflicts.ts';
import { type DutyChanges, dutyChanges, overlappingPairs } from './duty-changes.ts';
import {
  deleteEdit,
  invalid,
  type OverrideDraft,
  type OverrideEdit,
  putEdit,
  withEdits,
} from './override-edits.ts';
import { isPending, type Override, reverses } from './override-kind.ts';
import type { OverrideSnapshot } from './overrides.ts';
import { replacesShift, type Roster } from './roster.ts';
import { covers, overlaps, type Period } from './rotation.ts';
import type { Schedule } from './schedule.ts';
import { swapIds, yieldsTo } from './swaps.ts';

/** A period of duty that `member` gives up. */
type SwappedShift = Pick<OverrideDraft, 'member' | 'startsAtMs' | 'endsAtMs'>;

interface SwapDraft extends Pick<Override, 'id' | 'createdBy' | 'comment'> {
  readonly first: SwappedShift;
  readonly second: SwappedShift;
}

interface AbsenceDraft extends Omit<
  OverrideDraft,
  'member' | 'replaces' | 'isAbsence' | 'takesBack'
> {
  readonly person: string;
  /** In each schedule, the first who is a member replaces the person. */
  readonly coveredBy: readonly string[];
}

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
 * Plans the changes to overrides without storing them. A preview and a confirmation report the same plan, whose effect is
 * computed by the roster that pages. The methods throw CodedError `INVALID_OVERRIDE`.
 */
export class ChangePlanner {
  readonly #roster: Roster;
  readonly #snapshot: OverrideSnapshot;
  readonly #absences: Absences;
  /** By schedule name, with the inherited absences. */
  readonly #overrides = new Map<string, readonly Override[]>();

  constructor(roster: Roster, snapshot: OverrideSnapshot) {
    this.#roster = roster;
    this.#snapshot = snapshot;
    this.#absences = absencesOf([...snapshot.bySchedule.values()].flat(), roster.schedules);
  }

  *override(schedule: Schedule, draft: OverrideDraft): Steps<ChangePlan> {
    const edit = this.#overrideEdit(schedule, draft);
    const plan = yield* this.#plan([edit]);
    const absence = plan.absences.find((each) => covers(each, edit.after));
    if (absence !== undefined && edit.after !== edit.before)
      throw invalid(
        `invalid member ${JSON.stringify(draft.member)}: ${describeAbsence(absence)}`,
        absenceReason(absence),
      );
    // An edit may change only the comment, or extend an override into a period without duties.
    if (edit.before === undefined && !plan.hasEffect && !this.#repeatsAnother(edit.after))
      throw this.#noEffectError(edit.after);
    return plan;
  }

  /** Stores the overrides `ID.1` and `ID.2`, or deletes the swap that this one reverses. */
  *swap(schedule: Schedule, draft: SwapDraft): Steps<ChangePlan> {
    const { id, first, second, ...author } = draft;
    if (first.member === second.member || overlaps(this.#period(first), this.#period(second)))
      throw invalid('invalid swap: expected shifts of two members that do not overlap');
    const { name } = schedule.config;
    const isRepeatedReversal = ({ reversedBy, member }: Override): boolean =>
      reversedBy === id && member === first.member;
    if (this.#stored(name).some(isRepeatedReversal)) return yield* this.#plan([]);
    const members = schedule.membersAt(this.#snapshot.nowMs);
    const edits: OverrideEdit[] = [];
    for (const [field, { member }] of Object.entries({ first, second }))
      if (!members.includes(member))
        throw invalid(
          `invalid ${field}.member ${JSON.stringify(member)}: expected one of ${members.join(', ')}`,
          { type: 'notMember', name: member },
        );
    for (const [n, shift, { member }] of [
      [1, first, second] as const,
      [2, second, first] as const,
    ]) {
      const half = { ...shift, ...author, id: `${id}.${n}`, member, replaces: shift.member };
      edits.push(putEdit(schedule, half, withEdits(this.#stored(name), edits), this.#snapshot));
    }
    if (edits.every(({ before, after }) => before === after)) return yield* this.#plan(edits);
    const reversal = this.#reversal(name, draft);
    if (reversal.length > 0 && (yield* this.#swapProblem(schedule, draft, reversal)) === undefined)
      return yield* this.#plan(reversal);
    const problem = yield* this.#swapProblem(schedule, draft, edits);
    if (problem !== undefined) throw problem;
    return yield* this.#plan(edits);
  }

  /** Stores one override in each schedule of the person, even in those where they have no duty yet. */
  *absence({ person, coveredBy, ...draft }: AbsenceDraft): Steps<ChangePlan> {
    const { nowMs } = this.#snapshot;
    const name = JSON.stringify(person);
    const schedules = [...this.#roster.schedules.values()].filter((each) =>
      each.replaceableAt(nowMs).includes(person),
    );
    if (schedules.length === 0)
      throw invalid(`invalid person ${name}: not in any schedule`, {
        type: 'notMember',
        name: person,
      });
    const candidates = new Set(schedules.flatMap((each) => each.membersAt(nowMs)));
    candidates.delete(person);
    const unknown = coveredBy.find((each) => !candidates.has(each));
    if (unknown !== undefined)
      throw invalid(
        `invalid coveredBy ${JSON.stringify(unknown)}: expected one of ${[...candidates].join(', ')}`,
        { type: 'notMember', name: unknown },
      );
    const other = this.#pending().find(
      (each) => each.id === draft.id && (each.isAbsence !== true || each.replaces !== person),
    );
    if (other !== undefined)
      throw invalid(`invalid id: an override of schedule ${JSON.stringify(other.schedule)} has it`);
    const editOf = (schedule: Schedule, member: string): OverrideEdit => {
      const override = { ...draft, member, replaces: person, isAbsence: true } as const;
      return putEdit(schedule, override, this.#stored(schedule.config.name), this.#snapshot);
    };
    const coverOf = (schedule: Schedule): string | undefined =>
      coveredBy.find((each) => schedule.membersAt(nowMs).includes(each));
    let edits: readonly OverrideEdit[] = schedules.map((each) =>
      editOf(each, coverOf(each) ?? person),
    );
    for (const [i, schedule] of schedules.entries()) {
      if (coverOf(schedule) !== undefined) continue;
      const colleagues = schedule.colleaguesOf(person, this.#period(draft));
      const alternatives = colleagues.map((member) => editOf(schedule, member));
      edits = yield* this.#withLeastConflict(edits, i, alternatives);
    }
    const plan = yield* this.#plan(edits);
    const hasEffect =
      plan.hasEffect || schedules.some((each) => this.#roster.pagesWithEveryone(each, person));
    if (edits.every(({ before }) => before === undefined) && !hasEffect)
      throw invalid(`absence has no effect: ${name} has no shift or backup duty in this period`, {
        type: 'noDuty',
        name: person,
      });
    return plan;
  }

  /** Deletes an override, both halves of a swap, or an absence in all schedules. Has no edits if the ID is unknown. */
  *cancellation(schedule: string, id: string): Steps<ChangePlan> {
    const pending = this.#pending();
    const override = pending.find((each) => each.schedule === schedule && each.id === id);
    const swaps = swapIds(this.#stored(schedule));
    // Cleaning up after a renamed schedule must not end the absence in the others.
    const isActiveAbsence = (each: Override): boolean =>
      each.isAbsence === true && this.#roster.schedules.has(each.schedule);
    const isPart = (each: Override): boolean => {
      if (override === undefined) return swaps.get(each) === id;
      if (!isActiveAbsence(override)) return each === override;
      return each.id === id && isActiveAbsence(each) && each.replaces === override.replaces;
    };
    return yield* this.#deletions(pending.filter(isPart));
  }

  /** Deletes one override, even if it is part of a swap or an absence. */
  *deletion(schedule: string, id: string): Steps<ChangePlan> {
    const found = this.#pending().filter((each) => each.schedule === schedule && each.id === id);
    return yield* this.#deletions(found);
  }

  /** Whether the override, or the swap, has been deleted. */
  wasDeleted(schedule: string, id: string): boolean {
    const swaps = swapIds(this.#stored(schedule));
    return this.#stored(schedule).some(
      (each) => each.isDeleted && (each.id === id || swaps.get(each) === id),
    );
  }

  /** Stores the absences that are inherited from a deleted override, so that they remain in their schedules. */
  *#deletions(deleted: readonly Override[]): Steps<ChangePlan> {
    const { bySchedule, nowMs } = this.#snapshot;
    const inherited = this.#pending().filter(
      (each) =>
        deleted.some(({ id, isAbsence }) => isAbsence === true && id === each.id) &&
        !deleted.includes(each) &&
        bySchedule.get(each.schedule)?.includes(each) !== true,
    );
    return yield* this.#plan([
      ...deleted.map((each) => deleteEdit(each, nowMs)),
      ...inherited.map((after) => ({ before: undefined, after })),
    ]);
  }

  #overrideEdit(schedule: Schedule, draft: OverrideDraft): OverrideEdit {
    const stored = this.#stored(schedule.config.name);
    const takesBack = stored.some(
      (each) =>
        each.id !== draft.id &&
        !each.isDeleted &&
        reverses(draft, each) &&
        overlaps(each, this.#period(draft)),
    );
    const edit = putEdit(
      schedule,
      { ...draft, ...(takesBack && { takesBack }) },
      stored,
      this.#snapshot,
    );
    const { before, after } = edit;
    const isCover = after.replaces !== undefined && after.isAbsence !== true;
    return after !== before && isCover && replacesShift(schedule, after, stored)
      ? { ...edit, after: { ...after, coversShift: true } }
      : edit;
  }

  /**
   * Replaces `edits[index]` with the first alternative that leaves the least time in conflict, if any leaves less. The next
   * available member is often on call in the team's secondary schedule.
   */
  *#withLeastConflict(
    edits: readonly OverrideEdit[],
    index: number,
    alternatives: readonly OverrideEdit[],
  ): Steps<readonly OverrideEdit[]> {
    let best = { edits, conflictMs: totalMs(yield* this.#conflicts(edits)) };
    for (const edit of alternatives) {
      if (best.conflictMs === 0) break;
      const { after } = edit;
      if (this.#absencesDuring(after, this.#stored(after.schedule)).length > 0) continue;
      const proposed = edits.with(index, edit);
      const conflictMs = totalMs(yield* this.#conflicts(proposed));
      if (conflictMs < best.conflictMs) best = { edits: proposed, conflictMs };
    }
    return best.edits;
  }

  *#conflicts(edits: readonly OverrideEdit[]): Steps<Conflicts> {
    const escalations = this.#roster.escalations.filter((each) =>
      edits.some(({ after }) => involves(each, after.schedule)),
    );
    const proposedOf = (name: string): readonly Override[] =>
      withEdits(
        this.#stored(name),
        edits.filter(({ after }) => after.schedule === name),
      );
    return yield* findConflicts(escalations, this.#affectedPeriod(edits), proposedOf);
  }

  *#plan(edits: readonly OverrideEdit[]): Steps<ChangePlan> {
    const effects = new Map<string, DutyChanges>();
    const absences = new Set<Override>();
    const bySchedule = Map.groupBy(edits, ({ after }) => after.schedule);
    let hasEffect = false;
    for (const [name, own] of bySchedule) {
      const schedule = this.#roster.schedules.get(name);
      if (schedule === undefined) continue;
      const period = this.#affectedPeriod(own);
      const proposed = withEdits(this.#stored(name), own);
      const { changes, isTruncated } = yield* dutyChanges(
        this.#roster.coverage(schedule, period, this.#stored(name)),
        this.#roster.coverage(schedule, period, proposed),
        schedule.namedPeople,
      );
      hasEffect ||= changes.length > 0;
      const pagesBackup = this.#roster.pagesBackup(schedule);
      const paged = changes.filter(({ duty }) => duty !== 'backup' || pagesBackup);
      effects.set(name, { changes: paged, isTruncated });
      for (const { after } of own)
        for (const absence of this.#absencesDuring(after, proposed)) absences.add(absence);
    }
    const conflicts = yield* this.#conflicts(edits);
    return { edits, effects, hasEffect, absences: [...absences], ...conflicts };
  }

  /** An edit also affects the period that the override no longer covers. */
  #affectedPeriod(edits: readonly OverrideEdit[]): Period {
    const versions = edits.flatMap(({ before, after }) => [before ?? after, after]);
    return this.#period({
      startsAtMs: Math.min(...versions.map(({ startsAtMs }) => startsAtMs)),
      endsAtMs: Math.max(...versions.map(({ endsAtMs }) => endsAtMs)),
    });
  }

  /** The absences of an override's member. An older swap, or a cover that it takes back, is not one. */
  #absencesDuring(override: Override, all: readonly Override[]): readonly Override[] {
    if (override.isDeleted || override.member === override.replaces) return [];
    const swaps = swapIds(all);
    return all.filter(
      (each) =>
        each.replaces === override.member &&
        isPending(each, this.#snapshot.nowMs) &&
        overlaps(each, override) &&
        !yieldsTo(each, override, swaps),
    );
  }

  /** An import stores an event under a new ID before it deletes the old one, so the copy takes effect later. */
  #repeatsAnother(override: Override): boolean {
    const { schedule, member, replaces, endsAtMs } = override;
    if (this.#absencesDuring(override, this.#stored(schedule)).length > 0) return false;
    return this.#pending().some(
      (each) =>
        each.schedule === schedule &&
        each.member === member &&
        each.replaces === replaces &&
        each.endsAtMs === endsAtMs &&
        covers(each, override),
    );
  }

  #noEffectError(override: Override): Error {
    const { schedule, member, replaces } = override;
    const [absence] = this.#absencesDuring(override, this.#stored(schedule));
    const name = absence === undefined ? (replaces ?? member) : member;
    const prefix = `override has no effect: ${JSON.stringify(name)}`;
    if (absence) return invalid(`${prefix} is ${describeAbsence(absence)}`, absenceReason(absence));
    return replaces === undefined
      ? invalid(`${prefix} is already on call in this period`, { type: 'onCall', name })
      : invalid(`${prefix} has no shift or backup duty in this period`, { type: 'noDuty', name });
  }

  /** Deleting a swap instead of adding its reverse also restores the backups. */
  #reversal(schedule: string, { id, first, second }: SwapDraft): readonly OverrideEdit[] {
    const { nowMs } = this.#snapshot;
    const swaps = swapIds(this.#stored(schedule));
    const gave = (half: Override, shift: SwappedShift): boolean =>
      isPending(half, nowMs) &&
      half.member === shift.member &&
      half.endsAtMs === shift.endsAtMs &&
      this.#period(half).startsAtMs === this.#period(shift).startsAtMs;
    const halves = [...swaps.keys()].filter((half) => gave(half, first) || gave(half, second));
    const pair = [...Map.groupBy(halves, (half) => swaps.get(half)).values()].find(
      ({ length }) => length === 2,
    );
    return (pair ?? []).map((half) => ({
      before: half,
      after: { ...deleteEdit(half, nowMs).after, reversedBy: id },
    }));
  }

  /** Undefined if each member is on call in their period, and `edits` give all of that time to the other. */
  *#swapProblem(
    schedule: Schedule,
    { id, first, second }: SwapDraft,
    edits: readonly OverrideEdit[],
  ): Steps<Error | undefined> {
    const stored = this.#stored(schedule.config.name);
    const current = stored.filter((each) => each.id !== `${id}.1` && each.id !== `${id}.2`);
    const proposed = withEdits(stored, edits);
    const sides = [['first', first, second] as const, ['second', second, first] as const];
    for (const [field, shift, { member }] of sides) {
      const period = this.#period(shift);
      let isOnCall = false;
      const pairs = overlappingPairs(
        schedule.segments(period, current),
        schedule.segments(period, proposed),
      );
      for (const [before, after] of pairs) {
        yield;
        if (before.member !== shift.member) continue;
        isOnCall = true;
        if (after.member === member) continue;
        const at = toTimestamp(Math.max(before.startsAtMs, after.startsAtMs));
        return invalid(
          `invalid ${field}: ${JSON.stringify(member)} is absent or replaced at ${at}; shorten or delete that override`,
          { type: 'unavailable', name: member, at },
        );
      }
      if (!isOnCall)
        return invalid(
          `invalid ${field}: ${JSON.stringify(shift.member)} is not on call in this period`,
          { type: 'noShift', name: shift.member },
        );
    }
    return undefined;
  }

  #stored(name: string): readonly Override[] {
    const cached = this.#overrides.get(name);
    if (cached !== undefined) return cached;
    const own = this.#snapshot.bySchedule.get(name) ?? [];
    const schedule = this.#roster.schedules.get(name);
    const all = schedule ? [...own, ...inheritedAbsences(schedule, own, this.#absences)] : own;
    this.#overrides.set(name, all);
    return all;
  }

  #pending(): readonly Override[] {
    const { bySchedule, nowMs } = this.#snapshot;
    return [...new Set([...bySchedule.keys(), ...this.#roster.schedules.keys()])]
      .flatMap((name) => this.#stored(name))
      .filter((each) => isPending(each, nowMs));
  }

  /** The part that has not elapsed. */
  #period({ startsAtMs = -Infinity, endsAtMs }: Omit<SwappedShift, 'member'>): Period {
    return { startsAtMs: Math.max(startsAtMs, this.#snapshot.nowMs), endsAtMs };
  }
}

function totalMs({ conflicts }: Conflicts): number {
  return conflicts.reduce((sum, { startsAtMs, endsAtMs }) => sum + endsAtMs - startsAtMs, 0);
}

function absenceReason({ member, replaces = '', endsAtMs, isAbsence }: Override): ErrorReason {
  const type = isAbsence === true ? 'absent' : 'covered';
  return { type, name: replaces, other: member, at: toTimestamp(endsAtMs) };
}

function describeAbsence({ id, member, replaces, endsAtMs }: Override): string {
  const state = member === replaces ? 'absent' : `replaced by ${JSON.stringify(member)}`;
  return `${state} until ${toTimestamp(endsAtMs)}; shorten or delete override ${id}`;
}
