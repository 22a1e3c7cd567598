import { linkedGroup } from '../../on-call/acknowledgements/links.ts';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { sortedInSteps } from '../../base/sort-in-steps.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { commonPairs } from '../../labels/common-pairs.ts';
import type { Pairs } from '../../labels/pairs.ts';
import type { GroupReader } from '../../generation/group-reader.ts';
import { compareBy, rankOf } from '../ext/alerts/sort-order.ts';

/** The firing alerts of a link's groups, most severe and newest first. */
export interface LinkedAlerts {
  /** The group labels that the groups share. Empty if they no longer exist. */
  readonly labels: Pairs;
  readonly alerts: readonly Alert[];
  /** From `linkedGroup`. */
  readonly groups: ReadonlySet<string>;
}

/** Several receivers can have the same group, so alerts are deduplicated. */
export function* linkedAlerts(
  linked: ReadonlySet<string>,
  groups: GroupReader,
  nowMs: number,
): Steps<LinkedAlerts> {
  const found = new Map<LabelSet, Alert>();
  const groupLabels: Pairs[] = [];
  yield* forEachInSteps([...groups.all()], ({ group: live }) => {
    if (!linked.has(linkedGroup(live.key))) return;
    groupLabels.push(live.labels);
    for (const alert of live.alerts())
      if (!isResolvedAt(alert, nowMs)) found.set(alert.labels, alert);
  });
  const ranked = Array.from(found.values(), (alert) => ({ alert, rank: rankOf(alert) }));
  const sorted = yield* sortedInSteps(ranked, compareBy('severity'));
  return {
    labels: commonPairs(groupLabels),
    alerts: sorted.map(({ alert }) => alert),
    groups: linked,
  };
}
