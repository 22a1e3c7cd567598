// Escalation steps and follow-ups that are valid, but page later than their settings suggest.
import { formatPromDuration } from '../../base/duration.ts';
import { escalationChain, type EscalationRule } from '../../notify/escalation-rule.ts';
import { followUpsOf } from '../../receivers/check-follow-ups.ts';
import type { ReceiverConfig } from '../../receivers/schema.ts';
import type { Config } from '../config.ts';
import type { UnlocatedWarning } from '../problem-locator.ts';
import { formatPath, type Path } from '../problem.ts';
import type { RouteAt } from './routes.ts';

/** Repeats are sent at flushes, so some delay is normal. */
const MAX_REPEAT_RATIO = 1.5;

type Rule = Omit<EscalationRule, 'receiver'>;

interface RuleAt {
  readonly rule: Rule;
  readonly path: Path;
}

/** `given` are the receivers of the extensions file, which the paths refer to. */
export function escalationWarnings(
  given: readonly ReceiverConfig[],
  config: Config,
  routes: readonly RouteAt[],
): readonly UnlocatedWarning[] {
  const byReceiver = routesByEscalatingReceiver(config, routes);
  return given.flatMap(({ name, escalation = [], followUps = [] }, index) => {
    const steps = escalation.flatMap(({ rule }, position) =>
      rule === undefined
        ? []
        : { rule, path: ['receivers', index, 'escalation', 'steps', position] },
    );
    const own = followUps.map((rule, position) => ({
      rule,
      path: ['receivers', index, 'follow_ups', position],
    }));
    const leading = byReceiver.get(name) ?? [];
    return [
      ...steps.flatMap((step, position) => holdWarning(step, steps.slice(position + 1)) ?? []),
      ...[...steps, ...own].flatMap((each) => repeatWarning(each, leading) ?? []),
    ];
  });
}

function holdWarning(
  { rule, path }: RuleAt,
  later: readonly RuleAt[],
): UnlocatedWarning | undefined {
  if (later.every((each) => isMutedWhenever(each.rule, rule))) return undefined;
  return {
    code: 'step_holds_later_steps',
    message:
      "while this step's time intervals mute it, later steps are not paged either; to skip the step instead, define a second receiver without it, and use two routes: { receiver: WITH_STEP, active_time_intervals: [NAME], continue: true } and { receiver: WITHOUT_STEP, mute_time_intervals: [NAME] }",
    path,
  };
}

/** Compares the names of the time intervals, not their times. */
function isMutedWhenever(rule: Rule, other: Rule): boolean {
  const { muteTimeIntervals: mute, activeTimeIntervals: active } = rule;
  const isActiveWithin =
    other.activeTimeIntervals.length === 0 ||
    (active.length > 0 && active.every((name) => other.activeTimeIntervals.includes(name)));
  return isActiveWithin && other.muteTimeIntervals.every((name) => mute.includes(name));
}

function repeatWarning(
  { rule: { repeatIntervalMs }, path }: RuleAt,
  routes: readonly RouteAt[],
): UnlocatedWarning | undefined {
  if (repeatIntervalMs === undefined) return undefined;
  for (const { route, path: routePath } of routes) {
    const { groupIntervalMs } = route.options;
    // A flush at exactly `repeat_interval` is too early.
    const actualMs = (Math.floor(repeatIntervalMs / groupIntervalMs) + 1) * groupIntervalMs;
    if (actualMs <= repeatIntervalMs * MAX_REPEAT_RATIO) continue;
    return {
      code: 'escalation_repeat_delayed',
      message: `repeat_interval is ${formatPromDuration(repeatIntervalMs)}, but repeats are sent every ${formatPromDuration(actualMs)}, because ${formatPath(routePath)} has group_interval ${formatPromDuration(groupIntervalMs)}; lower group_interval to at most half of repeat_interval`,
      path: [...path, 'repeat_interval'],
    };
  }
  return undefined;
}

/** The routes that lead to each receiver, directly or by escalation. */
function routesByEscalatingReceiver(
  config: Config,
  routes: readonly RouteAt[],
): ReadonlyMap<string, readonly RouteAt[]> {
  const rules = followUpsOf(config.receivers);
  const byReceiver = new Map<string, RouteAt[]>();
  for (const each of routes) {
    const chain = escalationChain(each.route.options.receiver, rules);
    for (const name of new Set(chain.map(({ from }) => from))) {
      const known = byReceiver.get(name);
      if (known === undefined) byReceiver.set(name, [each]);
      else known.push(each);
    }
  }
  return byReceiver;
}
