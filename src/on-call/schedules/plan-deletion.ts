import type { Steps } from '../../base/time-slices.ts';
import type { ChangePlan, ChangePlanner } from './change-planner.ts';
import { deleteEdit } from './override-edits.ts';
import type { Override } from './override-kind.ts';
import { swapIds } from './swaps.ts';

/** Deletes an override, both halves of a swap, or an absence in all schedules. Has no edits if the ID is unknown. */
export function* planCancellation(
  planner: ChangePlanner,
  schedule: string,
  id: string,
): Steps<ChangePlan> {
  const pending = planner.pending();
  const override = pending.find((each) => each.schedule === schedule && each.id === id);
  const swaps = swapIds(planner.stored(schedule));
  // Cleaning up after a renamed schedule must not end the absence in the others.
  const isActiveAbsence = (each: Override): boolean =>
    each.isAbsence === true && planner.roster.schedules.has(each.schedule);
  const isPart = (each: Override): boolean => {
    if (override === undefined) return swaps.get(each) === id;
    if (!isActiveAbsence(override)) return each === override;
    return each.id === id && isActiveAbsence(each) && each.replaces === override.replaces;
  };
  return yield* planDeletions(planner, pending.filter(isPart));
}

/** Deletes one override, even if it is part of a swap or an absence. */
export function* planDeletion(
  planner: ChangePlanner,
  schedule: string,
  id: string,
): Steps<ChangePlan> {
  const found = planner.pending().filter((each) => each.schedule === schedule && each.id === id);
  return yield* planDeletions(planner, found);
}

/** Whether the override, or the swap, has been deleted. */
export function wasDeleted(planner: ChangePlanner, schedule: string, id: string): boolean {
  const swaps = swapIds(planner.stored(schedule));
  return planner
    .stored(schedule)
    .some((each) => each.isDeleted && (each.id === id || swaps.get(each) === id));
}

/** Stores the absences that are inherited from a deleted override, so that they remain in their schedules. */
function* planDeletions(planner: ChangePlanner, deleted: readonly Override[]): Steps<ChangePlan> {
  const { bySchedule, nowMs } = planner.snapshot;
  const inherited = planner
    .pending()
    .filter(
      (each) =>
        deleted.some(({ id, isAbsence }) => isAbsence === true && id === each.id) &&
        !deleted.includes(each) &&
        bySchedule.get(each.schedule)?.includes(each) !== true,
    );
  return yield* planner.plan([
    ...deleted.map((each) => deleteEdit(each, nowMs)),
    ...inherited.map((after) => ({ before: undefined, after })),
  ]);
}
