import type { SharedView } from '../../contract/page.ts';
import type { ScheduleView } from '../../contract/schedules.ts';

type Schedule = Pick<ScheduleView, 'name' | 'members' | 'receivers' | 'pageLabels' | 'canOverride'>;

/** Keeps the order within both parts. */
export function ownFirst<T>(items: readonly T[], isOwn: (item: T) => boolean): readonly T[] {
  return [...items.filter(isOwn), ...items.filter((item) => !isOwn(item))];
}

/** The schedules that the user is a member of, or else those in their scope. An unscoped user can override all of them. */
export function ownSchedules<T extends Schedule>(
  schedules: readonly T[],
  name: string | undefined,
  isScoped: boolean,
): readonly T[] {
  const joined = schedules.filter(({ members }) => name !== undefined && members.includes(name));
  return joined.length > 0 || !isScoped ? joined : schedules.filter((each) => each.canOverride);
}

/** Searches the names of a schedule and of its members. */
export function matchesSearch({ name, members }: Schedule, search: string): boolean {
  const wanted = search.trim().toLowerCase();
  return [name, ...members].some((each) => each.toLowerCase().includes(wanted));
}

/** Whether a view selects the receiver or the team of one of the user's schedules. */
export function isOwnView(
  { matchers, receiver }: SharedView,
  schedules: readonly Schedule[],
): boolean {
  const values = matchers.flatMap(({ operator, value }) => (operator === '=' ? value : []));
  const isOfTeam = ({ name, receivers, pageLabels }: Schedule): boolean =>
    receivers.some((each) => each.receiver === receiver) ||
    values.some((value) => value === name || value === pageLabels?.['team']);
  return schedules.some(isOfTeam);
}
