import { findContradiction } from '../../labels/matchers/contradiction.ts';
import { matchersKey } from '../../labels/matchers/equivalence.ts';
import { implies } from '../../labels/matchers/implication.ts';
import { createMatcher } from '../../labels/matchers/matcher.ts';
import type { Config } from '../config.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';

type InhibitRule = Config['inhibitRules'][number];
type Finding = Omit<UnlocatedWarning, 'path'>;

/** kube-prometheus-stack's default configuration mutes this helper alert on purpose, with a rule that has no source. */
const INFO_INHIBITOR = createMatcher('=', 'alertname', 'InfoInhibitor');

/** Warns about each rule that provably mutes nothing, or far more than intended. */
export function inhibitRuleWarnings({ inhibitRules }: Config): readonly UnlocatedWarning[] {
  return inhibitRules.flatMap((rule, index) => {
    const finding = unscopedWarning(rule) ?? ineffectiveWarning(rule) ?? noSourceWarning(rule);
    return finding === undefined ? [] : { ...finding, path: ['inhibit_rules', index] };
  });
}

function unscopedWarning({
  sourceMatchers,
  targetMatchers,
  equal,
}: InhibitRule): Finding | undefined {
  if (targetMatchers.length > 0 || equal.length > 0) return undefined;
  const effect =
    sourceMatchers.length === 0
      ? 'it inhibits nothing, because it has no source matchers either'
      : 'one source alert mutes every alert that is not a source';
  return {
    code: 'inhibit_rule_unscoped',
    message: `inhibit rule has neither target matchers nor equal: ${effect}; add target_matchers or equal`,
  };
}

function ineffectiveWarning(rule: InhibitRule): Finding | undefined {
  const reason = ineffectiveReason(rule);
  if (reason === undefined) return undefined;
  return { code: 'inhibit_rule_ineffective', message: `inhibit rule mutes nothing: ${reason}` };
}

function ineffectiveReason({
  sourceMatchers,
  targetMatchers,
  equal,
}: InhibitRule): string | undefined {
  for (const [side, matchers] of Object.entries({
    source: sourceMatchers,
    target: targetMatchers,
  })) {
    const contradiction = findContradiction(matchers);
    if (contradiction === undefined) continue;
    const { label, suggestion } = contradiction;
    const remedy =
      suggestion === undefined
        ? 'fix the matchers'
        : `to match any of the values, use ${suggestion}`;
    return `no value of label ${JSON.stringify(label)} satisfies all ${side} matchers; ${remedy}`;
  }
  const unequal = findContradiction(
    [...sourceMatchers, ...targetMatchers].filter(({ name }) => equal.includes(name)),
  );
  if (unequal !== undefined)
    return `its sources and targets never have the same value of label ${JSON.stringify(unequal.label)}; remove that label from equal`;
  if (matchersKey(sourceMatchers) === matchersKey(targetMatchers))
    return 'its sources and targets are the same alerts, which do not inhibit each other; add a matcher that tells them apart';
  return undefined;
}

function noSourceWarning({ sourceMatchers, targetMatchers }: InhibitRule): Finding | undefined {
  if (sourceMatchers.length > 0 || implies(targetMatchers, INFO_INHIBITOR)) return undefined;
  return {
    code: 'inhibit_rule_no_source',
    message:
      'inhibit rule has no source matchers, so any alert that is not a target can mute its targets; add source_matchers',
  };
}
