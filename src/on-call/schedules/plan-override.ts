import { toTimestamp } from '../../base/time/time-format.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { ErrorReason } from '../../contract/common.ts';
import type { ChangePlan, ChangePlanner } from './change-planner.ts';
import { invalid, type OverrideDraft, type OverrideEdit, putEdit } from './override-edits.ts';
import { type Override, reverses } from './override-kind.ts';
import { replacesShift } from './roster.ts';
import { covers, overlaps } from './rotation.ts';
import type { Schedule } from './schedule.ts';

export function* planOverride(
  planner: ChangePlanner,
  schedule: Schedule,
  draft: OverrideDraft,
): Steps<ChangePlan> {
  const edit = overrideEdit(planner, schedule, draft);
  const plan = yield* planner.plan([edit]);
  const absence = plan.absences.find((each) => covers(each, edit.after));
  if (absence !== undefined && edit.after !== edit.before)
    throw invalid(
      `invalid member ${JSON.stringify(draft.member)}: ${describeAbsence(absence)}`,
      absenceReason(absence),
    );
  // An edit may change only the comment, or extend an override into a period without duties.
  if (edit.before === undefined && !plan.hasEffect && !repeatsAnother(planner, edit.after))
    throw noEffectError(planner, edit.after);
  return plan;
}

function overrideEdit(
  planner: ChangePlanner,
  schedule: Schedule,
  draft: OverrideDraft,
): OverrideEdit {
  const stored = planner.stored(schedule.config.name);
  const takesBack = stored.some(
    (each) =>
      each.id !== draft.id &&
      !each.isDeleted &&
      reverses(draft, each) &&
      overlaps(each, planner.period(draft)),
  );
  const edit = putEdit(
    schedule,
    { ...draft, ...(takesBack && { takesBack }) },
    stored,
    planner.snapshot,
  );
  const { before, after } = edit;
  const isCover = after.replaces !== undefined && after.isAbsence !== true;
  return after !== before && isCover && replacesShift(schedule, after, stored)
    ? { ...edit, after: { ...after, coversShift: true } }
    : edit;
}

/** An import stores an event under a new ID before it deletes the old one, so the copy takes effect later. */
function repeatsAnother(planner: ChangePlanner, override: Override): boolean {
  const { schedule, member, replaces, endsAtMs } = override;
  if (planner.absencesDuring(override, planner.stored(schedule)).length > 0) return false;
  return planner
    .pending()
    .some(
      (each) =>
        each.schedule === schedule &&
        each.member === member &&
        each.replaces === replaces &&
        each.endsAtMs === endsAtMs &&
        covers(each, override),
    );
}

function noEffectError(planner: ChangePlanner, override: Override): Error {
  const { schedule, member, replaces } = override;
  const [absence] = planner.absencesDuring(override, planner.stored(schedule));
  const name = absence === undefined ? (replaces ?? member) : member;
  const prefix = `override has no effect: ${JSON.stringify(name)}`;
  if (absence) return invalid(`${prefix} is ${describeAbsence(absence)}`, absenceReason(absence));
  return replaces === undefined
    ? invalid(`${prefix} is already on call in this period`, { type: 'onCall', name })
    : invalid(`${prefix} has no shift or backup duty in this period`, { type: 'noDuty', name });
}

function absenceReason({ member, replaces = '', endsAtMs, isAbsence }: Override): ErrorReason {
  const type = isAbsence === true ? 'absent' : 'covered';
  return { type, name: replaces, other: member, at: toTimestamp(endsAtMs) };
}

function describeAbsence({ id, member, replaces, endsAtMs }: Override): string {
  const state = member === replaces ? 'absent' : `replaced by ${JSON.stringify(member)}`;
  return `${state} until ${toTimestamp(endsAtMs)}; shorten or delete override ${id}`;
}
