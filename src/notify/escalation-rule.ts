import type { Matcher } from '../labels/matchers/matcher.ts';

/**
 * The condition that prevents an escalation: the alert was `acknowledged`, or it was `delivered` to every
 * integration of the previous receiver.
 */
export const ESCALATION_CONDITIONS = ['acknowledged', 'delivered'] as const;
export type EscalationCondition = (typeof ESCALATION_CONDITIONS)[number];

/** An item of a receiver's `follow_ups`: notifies another receiver after a delay. */
export interface EscalationRule {
  readonly unless: EscalationCondition;
  /** Counted from when the previous receiver was first due to be notified of the alert. */
  readonly afterMs: number;
  readonly receiver: string;
  /** All must match. An empty list matches every alert. */
  readonly matchers: readonly Matcher[];
  readonly muteTimeIntervals: readonly string[];
  readonly activeTimeIntervals: readonly string[];
  /** Defaults to the route's `repeat_interval`. */
  readonly repeatIntervalMs: number | undefined;
  /** Set for `escalation.steps`: a new member of the previous receiver gets the full time to acknowledge. */
  readonly restartsAtHandover?: true;
}

/** Escalation rules by receiver name. */
export type EscalationRules = ReadonlyMap<string, readonly EscalationRule[]>;

/** A link in an escalation chain. `from` is the previous receiver. */
export interface EscalationStep {
  readonly from: string;
  readonly rule: EscalationRule;
}

/** All steps reachable from a receiver, breadth first. Each appears once, even in a cycle. */
export function escalationChain(
  receiver: string,
  rules: EscalationRules,
): readonly EscalationStep[] {
  const steps: EscalationStep[] = [];
  const reached = new Set([receiver]);
  for (const from of reached)
    for (const rule of rules.get(from) ?? []) {
      steps.push({ from, rule });
      reached.add(rule.receiver);
    }
  return steps;
}
