import { promDuration } from '../base/schema/formats.ts';
import {
  nonEmptyText,
  list,
  object,
  oneOf,
  optional,
  text,
  transform,
} from '../base/schema/schema.ts';
import type { Fields, Report, Schema } from '../base/schema/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../labels/matchers/matcher.ts';
import { matcherList } from '../labels/schema.ts';
import { ESCALATION_CONDITIONS, type EscalationRule } from '../notify/escalation-rule.ts';

const CONDITIONS = ESCALATION_CONDITIONS.join(' or ');

type FollowUpShape = Record<'unless', Schema<EscalationRule['unless'] | undefined>> &
  Record<'after' | 'repeat_interval', Schema<number | undefined>> &
  Record<'receiver', Schema<string | undefined>> &
  Record<'matchers', Schema<readonly Matcher[] | undefined>> &
  Record<'mute_time_intervals' | 'active_time_intervals', Schema<readonly string[] | undefined>>;

/** The keys that follow-ups and escalation steps share. */
export function followUpShape(parser: MatcherParser): FollowUpShape {
  return {
    unless: optional(
      oneOf(
        ESCALATION_CONDITIONS,
        (given) => `invalid unless ${JSON.stringify(given)}: expected ${CONDITIONS}`,
      ),
    ),
    after: optional(promDuration()),
    receiver: nonEmptyText(),
    matchers: matcherList(parser),
    mute_time_intervals: list(text()),
    active_time_intervals: list(text()),
    repeat_interval: optional(promDuration()),
  };
}

export function followUpSchema(parser: MatcherParser): Schema<EscalationRule | undefined> {
  return transform(object(followUpShape(parser)), (given, report) => {
    const { unless, receiver } = given ?? {};
    if (unless === undefined) report(`missing unless in follow-up: expected ${CONDITIONS}`);
    if (receiver === undefined) report('missing receiver in follow-up');
    const options = ruleOptionsOf(given ?? {}, report);
    if (unless === undefined || receiver === undefined) return undefined;
    return { unless, receiver, ...options };
  });
}

export function ruleOptionsOf(
  given: Partial<Fields<FollowUpShape>>,
  report: Report,
): Omit<EscalationRule, 'unless' | 'receiver'> {
  const { after: afterMs = 0, repeat_interval: repeatIntervalMs } = given;
  if (given.after === undefined)
    report('missing after: expected a duration such as 15m', { path: ['after'] });
  else if (afterMs === 0 && given.unless === 'delivered')
    report('invalid after: unless: delivered needs time for the delivery, such as 1m', {
      path: ['after'],
    });
  if (repeatIntervalMs === 0)
    report('repeat_interval cannot be zero', { path: ['repeat_interval'] });
  return {
    afterMs,
    matchers: given.matchers ?? [],
    muteTimeIntervals: given.mute_time_intervals ?? [],
    activeTimeIntervals: given.active_time_intervals ?? [],
    repeatIntervalMs,
  };
}
