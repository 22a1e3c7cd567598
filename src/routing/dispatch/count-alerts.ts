import type { Alert } from '../../alerts/alert.ts';
import type { Steps } from '../../base/time-slices.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { AggregationGroup, AlertState } from './aggregation-group.ts';
import type { AlertCounts } from './dispatch.metrics.ts';

const WEIGHT: Readonly<Record<AlertState, number>> = { unprocessed: 0, active: 1, suppressed: 2 };

interface Groups {
  groups(): Iterable<AggregationGroup>;
  mayBeInSeveralGroups(): (labels: LabelSet) => boolean;
}

/**
 * Counts firing alerts by state. An alert in several groups counts once, by its highest `WEIGHT`.
 */
export function* countOnce(dispatcher: Groups, nowMs: number): Steps<AlertCounts> {
  const counts = { active: 0, suppressed: 0, unprocessed: 0 };
  // Tracks only the few alerts that may be in several groups: a map of 200,000 would slow down every scrape.
  const states = new Map<LabelSet, AlertState>();
  const isShared = dispatcher.mayBeInSeveralGroups();
  const count = ({ labels }: Alert, state: AlertState): void => {
    if (!isShared(labels)) {
      counts[state]++;
      return;
    }
    const known = states.get(labels);
    if (known === undefined || WEIGHT[state] > WEIGHT[known]) states.set(labels, state);
  };
  for (const group of dispatcher.groups()) {
    group.forEachFiring(nowMs, count);
    yield;
  }
  for (const state of states.values()) counts[state]++;
  return counts;
}

/** Counts the firing alerts of one group by state. */
export function countGroup(group: AggregationGroup, nowMs: number): AlertCounts {
  const counts = { active: 0, suppressed: 0, unprocessed: 0 };
  group.forEachFiring(nowMs, (_, state) => counts[state]++);
  return counts;
}
