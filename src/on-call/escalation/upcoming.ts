import type { Alert } from '../../alerts/alert.ts';
import { type Clock, wallTimeOf } from '../../base/clock.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { matchesAll } from '../../labels/matcher.ts';
import type { EscalationRules, EscalationStep } from '../../notify/escalation-rule.ts';
import type { Flush } from '../../notify/flush.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import { dueAtMs } from './escalation-clock.ts';
import type { EscalationState } from './escalation-state.ts';
import type { EscalationTarget } from './escalation-routes.ts';

export interface UpcomingEscalation extends Pick<EscalationTarget, 'rule'> {
  /** When the first of the alerts is due, wall-clock milliseconds. */
  readonly dueMs: number;
  readonly alerts: number;
}

/** The read-only view of escalation that the API uses. */
export interface EscalationView {
  readonly rules: EscalationRules;
  /** The pending escalations of a group's alerts, earliest first. */
  upcoming(
    group: AggregationGroup,
    isWanted?: (labels: LabelSet) => boolean,
  ): readonly UpcomingEscalation[];
  /** See `RequestedSteps.next`. */
  nextSteps(source: AggregationGroup, alert: Alert): readonly Route[];
  /** The part of a flush that holds back an escalation group until its turn. */
  turnOf(group: AggregationGroup): Pick<Flush, 'awaitsTurn'>;
  /** The step that led to an escalation group. Undefined for other groups. */
  reasonOf(group: AggregationGroup): EscalationStep | undefined;
}

/** Undefined if no alert is waiting for the rule. `filter` omits alerts that need no escalation. */
export function upcomingOf(
  target: EscalationTarget,
  { clocks, evaluatedAtMs }: Pick<EscalationState, 'clocks' | 'evaluatedAtMs'>,
  alerts: readonly Alert[],
  filter: (waiting: readonly Alert[]) => readonly Alert[],
  clock: Clock,
): UpcomingEscalation | undefined {
  const { rule } = target;
  const dueMsOf = ({ labels }: Alert): number => dueAtMs(clocks.get(labels), target);
  const waiting = alerts.filter((alert) => {
    const dueMs = dueMsOf(alert);
    const isWaiting = dueMs > evaluatedAtMs && dueMs < Infinity;
    return isWaiting && matchesAll(rule.matchers, alert.labels);
  });
  const found = filter(waiting);
  if (found.length === 0) return undefined;
  const dueMs = found.map(dueMsOf).reduce((a, b) => Math.min(a, b));
  return { rule, dueMs: wallTimeOf(dueMs, clock), alerts: found.length };
}
