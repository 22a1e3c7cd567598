import { formatPromDuration } from '../../base/duration.ts';
import type { GivenInhibitRule } from '../../muting/inhibition/schema.ts';
import type { GivenMatchers } from '../../labels/schema.ts';
import type { GivenRoute } from '../../routing/tree/schema.ts';
import type { Printable } from '../../go/yaml/print.ts';
import { nonEmptyText, lazyList, list, map, sorted, text, texts, verbatim } from './build.ts';
import type { OptionalEntry } from './build.ts';

export function route(config: GivenRoute): Printable {
  return map([
    ['receiver', nonEmptyText(config.receiver)],
    ['group_by', texts(config.given.groupBy)],
    ...matchers(config.given, ''),
    ['mute_time_intervals', texts(config.muteTimeIntervals)],
    ['active_time_intervals', texts(config.activeTimeIntervals)],
    ['continue', verbatim(config.continue)],
    ['routes', lazyList(config.routes, route)],
    ['group_wait', duration(config.groupWaitMs)],
    ['group_interval', duration(config.groupIntervalMs)],
    ['repeat_interval', duration(config.repeatIntervalMs)],
    ['labels', sorted(config.labels, text)],
  ]);
}

export function inhibitRule(rule: GivenInhibitRule): Printable {
  return map([
    ['name', nonEmptyText(rule.name)],
    ...matchers(rule.given.source, 'source_'),
    ...matchers(rule.given.target, 'target_'),
    ['equal', texts(rule.equal)],
  ]);
}

/** Keeps matchers under the key that they were written in. */
function matchers(given: GivenMatchers, prefix: string): readonly OptionalEntry[] {
  return [
    [`${prefix}match`, sorted(given.match, text)],
    [`${prefix}match_re`, sorted(given.matchRe, (value) => nonEmptyText(value) ?? verbatim(null))],
    [`${prefix}matchers`, list(given.matchers, (matcher) => text(matcher.toString()))],
  ];
}

function duration(ms: number | undefined): Printable | undefined {
  return ms === undefined ? undefined : text(formatPromDuration(ms));
}
