// A report without differences proves nothing about the changes that are listed here.
import { matchersToString } from '../../labels/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { InhibitRuleConfig } from '../../muting/inhibition/schema.ts';
import { isDeclared } from '../../receivers/schema.ts';
import type { Playback } from './playback.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

export function untestedChanges(old: Playback, now: Playback): readonly string[] {
  return [
    ...changedRoutes(old.config, now),
    ...removedRoutes(old, now.config),
    ...changedInhibitRules(old.config, now),
    ...removedIntegrations(old.config, now.config),
  ];
}

function* changedRoutes(old: ReplayConfig, now: Playback): Iterable<string> {
  const used = usedRoutes(now);
  const unmatched = Map.groupBy(old.routes.entries(), ([, route]) => routeSignature(route, old));
  let lastPosition = 0;
  for (const route of now.config.routes) {
    const [position] = unmatched.get(routeSignature(route, now.config))?.shift() ?? [];
    lastPosition = Math.max(lastPosition, position ?? 0);
    if (position === lastPosition || used.has(route)) continue;
    const change = position === undefined ? 'is new or changed' : 'comes later in the order';
    yield `${route.name} ${change}, and selects no recorded alert`;
  }
}

function* removedRoutes(old: Playback, now: ReplayConfig): Iterable<string> {
  const used = usedRoutes(old);
  const unmatched = Map.groupBy(now.routes, ({ route }) => route.key);
  for (const each of old.config.routes)
    if (unmatched.get(each.route.key)?.shift() === undefined && !used.has(each))
      yield `${each.name} is removed or has other matchers, and selected no recorded alert`;
}

function usedRoutes({ config, outcomes }: Playback): ReadonlySet<LocatedRoute> {
  return new Set(outcomes.flatMap(({ firing }) => config.match(Pairs.of(firing.labels))));
}

/** Includes the inherited options, and the definitions of the time intervals. */
function routeSignature({ route, receiver }: LocatedRoute, { config }: ReplayConfig): string {
  const options = { ...route.options, receiver, groupBy: [...route.options.groupBy].sort() };
  const intervals = [route.muteTimeIntervals, route.activeTimeIntervals].map((names) =>
    names.map((name) => config.timeIntervals.get(name)),
  );
  return JSON.stringify([route.key, route.continue, options, intervals]);
}

function* changedInhibitRules(old: ReplayConfig, now: Playback): Iterable<string> {
  const { config, locate } = now.config;
  const known = new Set(old.config.inhibitRules.map(ruleSignature));
  for (const [index, rule] of config.inhibitRules.entries())
    if (!known.has(ruleSignature(rule)) && !now.usedInhibitRules.has(index))
      yield `${locate(['inhibit_rules', index]).name} is new or changed, and inhibits no further recorded alert`;
}

function ruleSignature({ sourceMatchers, targetMatchers, equal }: InhibitRuleConfig): string {
  return JSON.stringify([
    matchersToString(sourceMatchers),
    matchersToString(targetMatchers),
    equal.toSorted(),
  ]);
}

/** A firing reaches a receiver through any of its integrations, so losing one of them causes no difference. */
function* removedIntegrations(old: ReplayConfig, now: ReplayConfig): Iterable<string> {
  const current = new Map(now.config.receivers.map((each) => [each.name, each.integrations]));
  for (const receiver of old.config.receivers.filter(isDeclared)) {
    const name = old.rename(receiver.name);
    for (const [kind, { length: before }] of Map.groupBy(
      receiver.integrations,
      (each) => each.kind,
    )) {
      const after = current.get(name)?.filter((each) => each.kind === kind).length ?? before;
      if (after < before)
        yield `receiver ${JSON.stringify(name)} has fewer ${kind} integrations: ${before} -> ${after}`;
    }
  }
}
