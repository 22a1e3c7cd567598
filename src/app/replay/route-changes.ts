import { formatPromDuration } from '../../base/duration.ts';
import { timeIntervalsOf } from './definitions.ts';
import { mergesGroups } from './phases.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

const TIMERS = {
  group_wait: 'groupWaitMs',
  group_interval: 'groupIntervalMs',
  repeat_interval: 'repeatIntervalMs',
} as const;

/** A repeat_interval that is this many times shorter more likely has the wrong unit. */
const STORM_FACTOR = 24;

interface RouteChange {
  /** From the old configuration if it is removed. */
  readonly route: LocatedRoute;
  readonly description: string;
}

/** The edits of routes that can lose, delay or multiply notifications. `labels` are the names of all recorded labels. */
export function* routeChanges(
  old: ReplayConfig,
  now: ReplayConfig,
  labels: ReadonlySet<string>,
): Iterable<RouteChange> {
  const counterparts = pairRoutes(old.routes, now.routes);
  const positions = new Map(old.routes.map((route, index) => [route, index]));
  const inheritableChanges = (after: LocatedRoute | undefined): readonly string[] => {
    const before = after && counterparts.get(after);
    if (after === undefined || before === undefined) return [];
    const isSameReceiver =
      before.receiver === after.receiver || receiverOf(before, old) === receiverOf(after, now);
    return [
      ...(isSameReceiver ? [] : [`receiver ${before.receiver} -> ${after.receiver}`]),
      ...optionChanges(before, after, labels),
    ];
  };
  let lastPosition = 0;
  for (const route of now.routes) {
    const before = counterparts.get(route);
    if (before === undefined) {
      yield { route, description: `is new, with matchers ${matchersOf(route)}` };
      continue;
    }
    const position = positions.get(before) ?? 0;
    if (position < lastPosition) yield { route, description: 'comes later in the order' };
    lastPosition = Math.max(lastPosition, position);
    const inherited = inheritableChanges(route.ancestors.at(-1));
    const changes = [
      ...conditionChanges(conditionsOf(before, old), conditionsOf(route, now)),
      ...inheritableChanges(route).filter((change) => !inherited.includes(change)),
    ];
    if (changes.length > 0) yield { route, description: `changes ${changes.join(', ')}` };
  }
  for (const route of old.routes.filter((each) => !counterparts.has(each)))
    yield { route, description: `is removed, with matchers ${matchersOf(route)}` };
}

/** Maps in both directions. */
function pairRoutes(
  old: readonly LocatedRoute[],
  now: readonly LocatedRoute[],
): ReadonlyMap<LocatedRoute, LocatedRoute> {
  const counterparts = new Map<LocatedRoute, LocatedRoute>();
  const isUnpaired = (route: LocatedRoute): boolean => !counterparts.has(route);
  const identities: readonly ((route: LocatedRoute) => string)[] = [
    ({ route, receiver }) => `${route.key} ${receiver}`,
    ({ route }) => route.key,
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

type Conditions = ReturnType<typeof conditionsOf>;

/** Which alerts the route takes, and when it mutes them. */
function conditionsOf(located: LocatedRoute, config: ReplayConfig) {
  const { route } = located;
  return {
    matchers: matchersOf(located),
    continue: route.continue,
    ...timeIntervalsOf(route, config),
  };
}

function* conditionChanges(before: Conditions, after: Conditions): Iterable<string> {
  for (const key of ['matchers', 'continue'] as const)
    if (before[key] !== after[key]) yield `${key} ${before[key]} -> ${after[key]}`;
  for (const key of ['mute_time_intervals', 'active_time_intervals'] as const)
    if (JSON.stringify(before[key]) !== JSON.stringify(after[key])) yield key;
}

/** Omits shorter timers and finer grouping, which are safe. */
function* optionChanges(
  before: LocatedRoute,
  after: LocatedRoute,
  labels: ReadonlySet<string>,
): Iterable<string> {
  const [old, now] = [before.route.options, after.route.options];
  for (const [key, option] of Object.entries(TIMERS))
    if (
      now[option] > old[option] ||
      (key === 'repeat_interval' && now[option] * STORM_FACTOR <= old[option])
    )
      yield `${key} ${formatPromDuration(old[option])} -> ${formatPromDuration(now[option])}`;
  if (mergesGroups(after, before)) yield `group_by ${groupByOf(before)} -> ${groupByOf(after)}`;
  for (const label of now.groupBy)
    if (!old.groupBy.has(label) && !labels.has(label))
      yield `group_by (no recorded alert has the label ${JSON.stringify(label)})`;
  // A template can take the destination from a route label.
  if (
    JSON.stringify(before.route.labels.toRecord()) !== JSON.stringify(after.route.labels.toRecord())
  )
    yield 'labels';
}

/** Equal for receivers that differ only in their names. */
function receiverOf({ receiver, route }: LocatedRoute, config: ReplayConfig): string {
  const { onCall, followUps } = config.receivers.get(route.options.receiver) ?? {};
  const destinations = (config.destinations.get(receiver) ?? []).map(({ digest }) => digest);
  return JSON.stringify([destinations, onCall, followUps]);
}

function matchersOf({ route }: LocatedRoute): string {
  return `{${route.matchers.map(String).join(', ')}}`;
}

function groupByOf({ route: { options } }: LocatedRoute): string {
  return `[${options.groupByAll ? '...' : [...options.groupBy].join(', ')}]`;
}
