// A report without differences proves nothing about the changes that are listed here.
import type { Finding } from '../../cli/replay/replayer.ts';
import { matchesAll } from '../../labels/matcher.ts';
import { Pairs } from '../../labels/pairs.ts';
import { isDeclared } from '../../receivers/schema.ts';
import { membersOf } from '../../on-call/schedules/schema.ts';
import type { Playback } from './playback.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

/** A part of the configuration, other than a route, that decides who is notified. */
interface Definition {
  readonly name: string;
  /** Compared as JSON. */
  readonly content: unknown;
  /** Whether a change to it can be the cause of the finding. */
  readonly explains: (finding: Finding) => boolean;
}

/** Matching an alert does not test a change: the old and new conditions may differ only for other alerts. */
export function untestedChanges(
  old: Playback,
  now: Playback,
  findings: readonly Finding[],
): readonly string[] {
  return [
    ...removedIntegrations(old.config, now.config),
    ...changedDefinitions(old.config, now.config, findings),
    ...changedRoutes(old.config, now, findings),
    ...removedRoutes(old, now.config),
  ];
}

function* changedRoutes(
  old: ReplayConfig,
  { config, outcomes }: Playback,
  findings: readonly Finding[],
): Iterable<string> {
  const used = routesOf(outcomes, config);
  const affected = routesOf(findings, config);
  const causes = new Set(findings.map(({ reason }) => reason.location));
  const conditions = new Set(old.routes.map((route) => conditionsOf(route, old)));
  const unmatched = Map.groupBy(old.routes.entries(), ([, route]) => routeSignature(route, old));
  let lastPosition = 0;
  for (const route of config.routes) {
    const [position] = unmatched.get(routeSignature(route, config))?.shift() ?? [];
    lastPosition = Math.max(lastPosition, position ?? 0);
    if (position === lastPosition || affected.has(route) || causes.has(route.location)) continue;
    const change = position === undefined ? 'is new or changed' : 'comes later in the order';
    if (!used.has(route)) yield `${route.name} ${change}, and selects no recorded alert`;
    // The notification counts show the effect of other changes, such as timers.
    else if (position !== undefined || !conditions.has(conditionsOf(route, config)))
      yield `${route.name} ${change}, but causes no reported difference`;
  }
}

function* removedRoutes({ config, outcomes }: Playback, now: ReplayConfig): Iterable<string> {
  const used = routesOf(outcomes, config);
  const unmatched = Map.groupBy(now.routes, ({ route }) => route.key);
  for (const each of config.routes)
    if (unmatched.get(each.route.key)?.shift() === undefined && !used.has(each))
      yield `${each.name} is removed or has other matchers, and selected no recorded alert`;
}

function routesOf(
  items: readonly Pick<Finding, 'firing'>[],
  config: ReplayConfig,
): ReadonlySet<LocatedRoute> {
  return new Set(items.flatMap(({ firing }) => config.match(Pairs.of(firing.labels))));
}

/** Which alerts the route takes, and when it mutes them. */
function conditionsOf({ route }: LocatedRoute, config: ReplayConfig): string {
  return JSON.stringify([
    route.key,
    route.continue,
    intervalsOf(route.muteTimeIntervals, config),
    intervalsOf(route.activeTimeIntervals, config),
  ]);
}

/** Includes the inherited options. */
function routeSignature(located: LocatedRoute, config: ReplayConfig): string {
  const { route, receiver } = located;
  const options = { ...route.options, receiver, groupBy: [...route.options.groupBy].sort() };
  return JSON.stringify([conditionsOf(located, config), options]);
}

function intervalsOf(names: readonly string[], { config }: ReplayConfig): unknown {
  return names.map((name) => config.timeIntervals.get(name));
}

function* changedDefinitions(
  old: ReplayConfig,
  now: ReplayConfig,
  findings: readonly Finding[],
): Iterable<string> {
  const losses = findings.filter(({ kind }) => kind !== 'gained');
  for (const definitionsOf of [inhibitRules, plannedSilences, schedules, escalations]) {
    const known = new Set(definitionsOf(old, now).map(({ content }) => JSON.stringify(content)));
    for (const { name, content, explains } of definitionsOf(now, old))
      if (!known.has(JSON.stringify(content)) && !losses.some(explains))
        yield `${name} is new or changed, but causes no reported loss or delay`;
  }
}

function inhibitRules({ config, locate }: ReplayConfig): readonly Definition[] {
  return config.inhibitRules.map(({ sourceMatchers, targetMatchers, equal }, index) => {
    const { name, location } = locate(['inhibit_rules', index]);
    return {
      name,
      content: [sourceMatchers, targetMatchers, equal.toSorted()],
      explains: ({ reason }) => reason.location === location,
    };
  });
}

function plannedSilences(side: ReplayConfig): readonly Definition[] {
  return (side.config.extensions?.silences ?? []).map(({ name, matchers, plan }) => ({
    name: `planned silence ${JSON.stringify(name)}`,
    content: [matchers, plan.kind === 'intervals' ? intervalsOf(plan.names, side) : plan],
    explains: ({ firing }) => matchesAll(matchers, Pairs.of(firing.labels)),
  }));
}

function schedules(side: ReplayConfig, other: ReplayConfig): readonly Definition[] {
  return (side.config.extensions?.schedules ?? []).map((schedule) => {
    const { name, location, rotations, substitutes } = schedule;
    const intervals = rotations.map((each) => intervalsOf(each.activeTimeIntervals, side));
    const counterpart = other.config.extensions?.schedules.find((each) => each.name === name);
    const members = membersOf(counterpart ?? schedule);
    return {
      name: `schedule ${JSON.stringify(name)}`,
      content: [name, location, rotations, substitutes, intervals],
      explains: ({ person = '' }) => members.includes(person),
    };
  });
}

/** Includes receivers without an escalation, so that its removal is a change. Routes cover new receivers. */
function escalations(side: ReplayConfig, other: ReplayConfig): readonly Definition[] {
  const otherNames = new Set(other.config.receivers.map(({ name }) => other.rename(name)));
  return side.config.receivers
    .filter((each) => isDeclared(each) && otherNames.has(side.rename(each.name)))
    .map(({ name, onCall, escalation, followUps = [] }) => {
      const intervals = [...followUps, ...(escalation ?? []).flatMap(({ rule }) => rule ?? [])].map(
        (rule) => intervalsOf([...rule.muteTimeIntervals, ...rule.activeTimeIntervals], side),
      );
      return {
        name: `the escalation or on_call of receiver ${JSON.stringify(name)}`,
        content: [side.rename(name), escalation ?? [onCall, followUps], intervals],
        explains: ({ firing }) =>
          side.match(Pairs.of(firing.labels)).some(({ receiver }) => receiver === name),
      };
    });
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
