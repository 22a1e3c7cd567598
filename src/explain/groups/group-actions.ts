import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import type { MutedRoutes } from '../alert-states.ts';
import type { GroupMembers } from './group-members.ts';
import type { GroupSource } from './group-status.ts';

/** Lists are cached for all users, so the steps that notify the requester count too. A preview skips them. */
export function* groupActions(
  members: GroupMembers,
  { groups: { escalation }, acknowledgements, nowMs }: GroupSource,
  mutedRoutes: MutedRoutes,
): Steps<Pick<AlertGroup, 'canEscalate' | 'canReassign'>> {
  const actions: { canEscalate?: true; canReassign?: true } = {};
  for (const [{ group }, alerts] of members) {
    const { route } = group;
    if (!escalation?.hasChain(route) || route.isEscalation || mutedRoutes.of(route)) continue;
    yield* forEachInSteps(alerts, ({ alert, muted }) => {
      if (actions.canEscalate || muted.length > 0 || escalation.isElsewhere(route, alert)) return;
      if (escalation.canReassign(route)) actions.canReassign = true;
      if (acknowledgements.of(alert, nowMs) ?? escalation.nextSteps(group, alert, undefined)[0])
        actions.canEscalate = true;
    });
  }
  return actions;
}
