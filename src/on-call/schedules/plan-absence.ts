import type { Steps } from '../../base/time-slices.ts';
import type { ChangePlan, ChangePlanner } from './change-planner.ts';
import type { Conflicts } from './conflicts.ts';
import { invalid, type OverrideDraft, type OverrideEdit, putEdit } from './override-edits.ts';
import type { Schedule } from './schedule.ts';

interface AbsenceDraft extends Omit<
  OverrideDraft,
  'member' | 'replaces' | 'isAbsence' | 'takesBack'
> {
  readonly person: string;
  /** In each schedule, the first who is a member replaces the person. */
  readonly coveredBy: readonly string[];
}

/** Stores one override in each schedule of the person, even in those where they have no duty yet. */
export function* planAbsence(
  planner: ChangePlanner,
  { person, coveredBy, ...draft }: AbsenceDraft,
): Steps<ChangePlan> {
  const { nowMs } = planner.snapshot;
  const name = JSON.stringify(person);
  const schedules = [...planner.roster.schedules.values()].filter((each) =>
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
  const other = planner
    .pending()
    .find((each) => each.id === draft.id && (each.isAbsence !== true || each.replaces !== person));
  if (other !== undefined)
    throw invalid(`invalid id: an override of schedule ${JSON.stringify(other.schedule)} has it`);
  const editOf = (schedule: Schedule, member: string): OverrideEdit => {
    const override = { ...draft, member, replaces: person, isAbsence: true } as const;
    return putEdit(schedule, override, planner.stored(schedule.config.name), planner.snapshot);
  };
  const coverOf = (schedule: Schedule): string | undefined =>
    coveredBy.find((each) => schedule.membersAt(nowMs).includes(each));
  let edits: readonly OverrideEdit[] = schedules.map((each) =>
    editOf(each, coverOf(each) ?? person),
  );
  for (const [i, schedule] of schedules.entries()) {
    if (coverOf(schedule) !== undefined) continue;
    const colleagues = schedule.colleaguesOf(person, planner.period(draft));
    const alternatives = colleagues.map((member) => editOf(schedule, member));
    edits = yield* withLeastConflict(planner, edits, i, alternatives);
  }
  const plan = yield* planner.plan(edits);
  const hasEffect =
    plan.hasEffect || schedules.some((each) => planner.roster.pagesWithEveryone(each, person));
  if (edits.every(({ before }) => before === undefined) && !hasEffect)
    throw invalid(`absence has no effect: ${name} has no shift or backup duty in this period`, {
      type: 'noDuty',
      name: person,
    });
  return plan;
}

/**
 * Replaces `edits[index]` with the first alternative that leaves the least time in conflict, if any leaves less. The next
 * available member is often on call in the team's secondary schedule.
 */
function* withLeastConflict(
  planner: ChangePlanner,
  edits: readonly OverrideEdit[],
  index: number,
  alternatives: readonly OverrideEdit[],
): Steps<readonly OverrideEdit[]> {
  let best = { edits, conflictMs: totalMs(yield* planner.conflicts(edits)) };
  for (const edit of alternatives) {
    if (best.conflictMs === 0) break;
    const { after } = edit;
    if (planner.absencesDuring(after, planner.stored(after.schedule)).length > 0) continue;
    const proposed = edits.with(index, edit);
    const conflictMs = totalMs(yield* planner.conflicts(proposed));
    if (conflictMs < best.conflictMs) best = { edits: proposed, conflictMs };
  }
  return best.edits;
}

function totalMs({ conflicts }: Conflicts): number {
  return conflicts.reduce((sum, { startsAtMs, endsAtMs }) => sum + endsAtMs - startsAtMs, 0);
}
