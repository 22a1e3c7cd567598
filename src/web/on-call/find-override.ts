import type { OverrideView, SchedulesResponse } from '../../contract/schedules.ts';

/** The current version of an override; undefined if it has ended or was deleted. */
export function findOverride(
  { schedules, orphanedOverrides = [] }: SchedulesResponse,
  { id, schedule }: OverrideView,
): OverrideView | undefined {
  return [...schedules.flatMap(({ overrides }) => overrides), ...orphanedOverrides].find(
    (each) => each.id === id && each.schedule === schedule,
  );
}
