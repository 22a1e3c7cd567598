import { usePermissions } from '../access/use-permissions.ts';
import { pageDefaults } from '../base/page-defaults.ts';
import { isOwnView, ownSchedules } from '../on-call/own-first.ts';
import { useOwnName } from '../on-call/use-own-name.ts';
import { useSchedulesOnce } from '../queries/schedules.ts';

/** The names of the shared views of the user's teams. */
export function useOwnViews(): readonly string[] {
  const { views, access, hasSchedules = false } = pageDefaults;
  const { scopeText } = usePermissions();
  const schedules = useSchedulesOnce(hasSchedules && views.length > 1).data?.schedules ?? [];
  const name = useOwnName(schedules.flatMap(({ members }) => members));
  const own = ownSchedules(schedules, name, scopeText !== undefined);
  return views
    .filter((view) => isOwnView(view, own) || access?.viewsInScope?.includes(view.name))
    .map((view) => view.name);
}
