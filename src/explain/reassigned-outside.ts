import { isResolvedAt } from '../alerts/alert.ts';
import { forEachInSteps, type Steps } from '../base/time-slices.ts';
import type { ReassignedOutside } from '../contract/reassignments.ts';
import type { GroupReader } from '../on-call/readers/group-reader.ts';
import { type Matcher, matchesAll } from '../labels/matchers/matcher.ts';
import { Pairs } from '../labels/pairs.ts';

/**
 * A reassigned alert keeps its labels, so a filter such as `team="db"` misses it. A filter selects a team if it names it, or
 * if its labels are routed to the team by another route than the default one.
 */
export function* reassignedOutside(
  matchers: readonly Matcher[],
  groups: GroupReader,
  nowMs: number,
): Steps<readonly ReassignedOutside[]> {
  const { escalation, recipients, routes } = groups;
  const exact = matchers.filter(({ operator }) => operator === '=');
  if (escalation?.holders.hasReassignments !== true || exact.length === 0) return [];
  const labels = Pairs.of(Object.fromEntries(exact.map(({ name, value }) => [name, value])));
  const routed = routes.tree.match(labels).filter(({ isRoot }) => !isRoot);
  const found = new Map<string, ReassignedOutside>();
  for (const { group } of [...groups.all()]) {
    const { reassignedTo, isEscalation, options } = group.route;
    if (reassignedTo === undefined || isEscalation) continue;
    const receiver = recipients.teamOf(options.receiver);
    const team = escalation.targets.nameOf(receiver);
    if (!labels.values.includes(team) && !routed.some((each) => each.options.receiver === receiver))
      continue;
    yield* forEachInSteps([...group.alerts()], (alert) => {
      if (isResolvedAt(alert, nowMs) || matchesAll(matchers, alert.labels)) return;
      if (escalation.holders.targetOf(alert) !== reassignedTo) return;
      found.set(receiver, { team, receiver, alerts: (found.get(receiver)?.alerts ?? 0) + 1 });
    });
  }
  return [...found.values()];
}
