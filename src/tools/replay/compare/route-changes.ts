import { formatPromDuration } from '../../../base/duration.ts';
import { areContradictory, matchersKey } from '../../../labels/matchers/equivalence.ts';
import { timeIntervalsOf } from './definitions.ts';
import { digestOf } from './digest.ts';
import { mergesGroups } from './phases.ts';
import { groupByOf } from './reasons.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

const TIMERS = {
  group_wait: 'groupWaitMs',
  group_interval: 'groupIntervalMs',
  repeat_interval: 'repeatIntervalMs',
} as const;

/** A timer that is this many times shorter more likely has the wrong unit. */
const STORM_FACTOR = 24;

interface RouteChange {
  /** From the old configuration if it is removed. */
  readonly route: LocatedRoute;
  readonly description: string;
  /** See `Caveat`. */
  readonly identity: string;
}

/** The edits of routes that can lose, delay or multiply notifications. `labels` are the names of all recorded labels. */
export function* routeChanges(
  old: ReplayConfig,
  now: ReplayConfig,
  labels: ReadonlySet<string>,
): Iterable<RouteChange> {
  const counterparts = pairRoutes(old.routes, now.routes);
  const inheritableChanges = (after: LocatedRoute | undefined): readonly string[] => {
    const before = after && counterparts.get(after);
    if (after === undefined || before === undefined) return [];
    const isSameReceiver =
      before.receiver === after.receiver || receiverOf(before, old) === receiverOf(after, now);
    return [
      ...(isSameReceiver ? [] : [`receiver ${before.receiver} -> ${after.receiver}`]),
      ...optionChanges(before, after, labels),
      // A template can take the destination from a route label.
      ...(labelsOf(before, old) === labelsOf(after, now) ? [] : ['labels']),
    ];
  };
  function* describe(route: LocatedRoute, before: LocatedRoute | undefined): Iterable<string> {
    if (before === undefined) {
      yield `is new, with matchers ${matchersOf(route)}`;
      return;
    }
    const parent = route.ancestors.at(-1);
    if (parent !== undefined && counterparts.get(parent) !== before.ancestors.at(-1))
      yield 'has another parent route';
    // Routes are numbered in post-order, so indices are also the order of siblings.
    const overtaker = earlierSiblings(route, now).find(
      (each) =>
        (counterparts.get(each)?.route.index ?? -1) > before.route.index && compete(each, route),
    );
    if (overtaker !== undefined) {
      const name = overtaker.route.teamFile === undefined ? overtaker.path : overtaker.name;
      yield `comes later in the order than ${name}, which can match the same alerts`;
    }
    const inherited = inheritableChanges(parent);
    const changes = [
      ...conditionChanges(before, old, route, now),
      ...inheritableChanges(route).filter((change) => !inherited.includes(change)),
    ];
    if (changes.length > 0) yield `changes ${changes.join(', ')}`;
  }

  for (const route of now.routes) {
    const before = counterparts.get(route);
    const description = Array.from(describe(route, before)).join(', and ');
    if (description === '') continue;
    const identity = digestOf([before && stateOf(before, old), stateOf(route, now)]);
    yield { route, description, identity };
  }
  for (const route of old.routes.filter((each) => !counterparts.has(each))) {
    const description = `is removed, with matchers ${matchersOf(route)}`;
    yield { route, description, identity: digestOf([stateOf(route, old), undefined]) };
  }
}

/** Maps in both directions. */
function pairRoutes(
  old: readonly LocatedRoute[],
  now: readonly LocatedRoute[],
): ReadonlyMap<LocatedRoute, LocatedRoute> {
  const counterparts = new Map<LocatedRoute, LocatedRoute>();
  const isUnpaired = (route: LocatedRoute): boolean => !counterparts.has(route);
  const identities: readonly ((route: LocatedRoute) => string)[] = [
    ({ key, receiver }) => `${key} ${receiver}`,
    ({ key }) => key,
    ({ path, receiver }) => `${path} ${receiver}`,
  ];
  for (const identityOf of identities) {
    const candidates = Map.groupBy(old.filter(isUnpaired), identityOf);
    for (const after of now.filter(isUnpaired)) {
      const before = candidates.get(identityOf(after))?.shift();
      if (before !== undefined) counterparts.set(after, before).set(before, after);
    }
  }
  return counterparts;
}

function earlierSiblings(located: LocatedRoute, { routes }: ReplayConfig): readonly LocatedRoute[] {
  const parent = located.ancestors.at(-1);
  return routes.filter(
    ({ route, ancestors }) => ancestors.at(-1) === parent && route.index < located.route.index,
  );
}

/** Whether the order of two siblings can decide which of them gets an alert. */
function compete(a: LocatedRoute, b: LocatedRoute): boolean {
  if (a.route.continue && b.route.continue) return false;
  return !areContradictory([...a.ancestors, a, b].flatMap(({ route }) => route.matchers));
}

/** Everything that decides what a route does, without its position or notation. */
function stateOf(located: LocatedRoute, config: ReplayConfig): unknown {
  const { key, route } = located;
  const competitors = earlierSiblings(located, config).filter((each) => compete(each, located));
  return [
    [
      key,
      route.continue,
      timeIntervalsOf(route, config),
      competitors.map((each) => each.key).sort(),
    ],
    [receiverOf(located, config), labelsOf(located, config), groupByOf(located)],
    Object.values(TIMERS).map((option) => route.options[option]),
  ];
}

/** Changes of which alerts the route takes, and of when it mutes them. */
function* conditionChanges(
  before: LocatedRoute,
  old: ReplayConfig,
  after: LocatedRoute,
  now: ReplayConfig,
): Iterable<string> {
  if (matchersKey(before.route.matchers) !== matchersKey(after.route.matchers))
    yield `matchers ${matchersOf(before)} -> ${matchersOf(after)}`;
  if (before.route.continue !== after.route.continue)
    yield `continue ${before.route.continue} -> ${after.route.continue}`;
  const [oldIntervals, newIntervals] = [
    timeIntervalsOf(before.route, old),
    timeIntervalsOf(after.route, now),
  ];
  for (const key of ['mute_time_intervals', 'active_time_intervals'] as const)
    if (digestOf(oldIntervals[key]) !== digestOf(newIntervals[key])) yield key;
}

/** Omits moderately shorter timers and added `group_by` labels: they lose nothing, and `volume.ts` counts what they add. */
function* optionChanges(
  before: LocatedRoute,
  after: LocatedRoute,
  labels: ReadonlySet<string>,
): Iterable<string> {
  const [old, now] = [before.route.options, after.route.options];
  for (const [key, option] of Object.entries(TIMERS))
    if (now[option] > old[option] || (old[option] > 0 && now[option] * STORM_FACTOR <= old[option]))
      yield `${key} ${formatPromDuration(old[option])} -> ${formatPromDuration(now[option])}`;
  if (mergesGroups(after, before) || (now.groupByAll && !old.groupByAll))
    yield `group_by ${groupByOf(before)} -> ${groupByOf(after)}`;
  for (const label of now.groupBy)
    if (!old.groupBy.has(label) && !labels.has(label))
      yield `group_by (no recorded alert has the label ${JSON.stringify(label)})`;
}

function labelsOf({ route }: LocatedRoute, { resolveTemplates }: ReplayConfig): string {
  return digestOf(route.options.labels, resolveTemplates);
}

/** Equal for receivers that differ only in their names. */
function receiverOf({ receiver, route }: LocatedRoute, config: ReplayConfig): string {
  const { onCall, followUps } = config.receivers.get(route.options.receiver) ?? {};
  const destinations = (config.destinations.get(receiver) ?? []).map(({ digest }) => digest);
  return digestOf([destinations, onCall, followUps]);
}

function matchersOf({ route }: LocatedRoute): string {
  return `{${route.matchers.map(String).join(', ')}}`;
}
