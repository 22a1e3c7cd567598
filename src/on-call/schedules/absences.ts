import { isPending, type Override } from './override-kind.ts';
import type { Schedule } from './schedule.ts';

/** By person, one override of each of their absences. */
export type Absences = ReadonlyMap<string | undefined, readonly Override[]>;

/**
 * The overrides of an absence can differ after an edit in one schedule, so the one that ends last represents it. One of
 * a removed schedule is the last choice, because canceling the absence does not delete it.
 */
export function absencesOf(
  all: Iterable<Override>,
  schedules: ReadonlyMap<string, Schedule>,
): Absences {
  const isActive = ({ schedule }: Override): number => Number(schedules.has(schedule));
  const parts = [...all]
    .filter(({ isAbsence, id }) => isAbsence === true && !id.includes('~'))
    .sort((a, b) => isActive(a) - isActive(b) || a.endsAtMs - b.endsAtMs);
  const byId = new Map(parts.map((each) => [JSON.stringify([each.replaces, each.id]), each]));
  return Map.groupBy(byId.values(), ({ replaces }) => replaces);
}

/**
 * The absences that were recorded before their person joined the schedule. They are derived instead of stored, so that a
 * replica that has missed a cancellation cannot restore one. The next available member takes over.
 */
export function inheritedAbsences(
  schedule: Schedule,
  stored: readonly Override[],
  absences: Absences,
): readonly Override[] {
  return [...new Set([...schedule.members, ...schedule.namedPeople])].flatMap((person) =>
    (absences.get(person) ?? [])
      .filter((absence) => !stored.some((each) => isVersionOf(each, absence)))
      .filter(({ startsAtMs }) => schedule.replaceableAt(startsAtMs).includes(person))
      .map((absence) => ({
        ...absence,
        schedule: schedule.config.name,
        member: person,
        createdAtMs: Math.min(absence.createdAtMs, ...stored.map((each) => each.createdAtMs - 1)),
      })),
  );
}

/** The ID of an override that had ended can be reused. */
function isVersionOf(own: Override, { id, recordedAtMs = -Infinity }: Override): boolean {
  return own.id === id && (own.changedAtMs >= recordedAtMs || isPending(own, recordedAtMs));
}
