// Why a configuration did not notify a target that the other one did, or notified it later.
import { formatPromDuration } from '../../../base/duration.ts';
import type { Firing } from '../recording/recording.ts';
import type { Reason } from '../replayer.ts';
import { roundedDuration } from '../rounded-duration.ts';
import { recipientName } from '../../../contract/recipient-names.ts';
import { matchesAll } from '../../../labels/matchers/matcher.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { formatLabels } from '../../../routing/tree/route.ts';
import { type Delivery, isSameReceiver, type Mute, type Outcome, type Target } from './playback.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

const DEDUPLICATED: Reason = {
  message: 'deduplicated, because the last notification still lists an earlier firing',
};

/** `outcome` belongs to `config`. `target` may come from the other configuration. */
export function whyNotNotified(
  config: ReplayConfig,
  outcome: Outcome,
  target: Target,
  isDeduplicated: boolean,
): Reason {
  if (isDeduplicated) return DEDUPLICATED;
  const labels = Pairs.of(outcome.firing.labels);
  const candidates = config
    .match(labels)
    .filter(({ receiver }) => receiver === target.route.receiver);
  const route = candidates.find((each) => each.key === target.route.key) ?? candidates[0];
  if (route === undefined) return whyNotRouted(config, labels, target.route);
  const empty = target.isEscalation ? undefined : whyEmpty(config, route);
  if (empty !== undefined) return empty;

  const others = outcome.deliveries.filter((each) => isSameReceiver(each.target, target));
  if (others.length > 0) {
    const names = [...new Set(others.map((each) => recipientName(each.target.recipient)))];
    return {
      message: `${target.isEscalation ? 'escalates only to' : 'notifies only'} ${names.join(', ')}`,
    };
  }
  const isRouteNotified = outcome.deliveries.some((each) => each.target.route === route);
  const muted = whyMuted(
    config,
    outcome,
    (each) => isSameReceiver(each, target) || (!isRouteNotified && each.route === route),
  );
  if (muted !== undefined) return muted;
  if (isRouteNotified)
    return {
      message: `receiver ${quote(route.receiver)} does not escalate to this recipient while the alert fires`,
    };
  return {
    message: `${outcome.firing.endsAtMs === undefined ? 'the replay ends' : 'resolves'} before the next flush of ${timersOf(route)}`,
    location: route.location,
  };
}

/** Why only the new configuration, which has `target`, notifies it. `outcome` belongs to `old`. */
export function whyNotified(
  old: ReplayConfig,
  outcome: Outcome,
  target: Target,
  isDeduplicated: boolean,
): Reason {
  const { route } = target;
  const { message, location } = whyNotNotified(old, outcome, target, isDeduplicated);
  const before = `in the old configuration, ${message}`;
  const isRouteOf = ({ receiver }: LocatedRoute): boolean => receiver === route.receiver;
  if (isDeduplicated || old.match(Pairs.of(outcome.firing.labels)).some(isRouteOf))
    return { message: before, location };
  const matchers = chainOf(route).flatMap((each) => each.route.matchers);
  const now = `${route.name} ${matchers.length > 0 ? `matches {${matchers.join(', ')}}` : 'has no matchers'}`;
  return counterpartOf(route, old) === undefined
    ? { message: now, location: route.location }
    : { message: `${now}; ${before}`, location };
}

/** `outcome` and `delivery` belong to `config`. `earlier` is the target in the other configuration. */
export function whyDelayed(
  config: ReplayConfig,
  outcome: Outcome,
  delivery: Delivery,
  earlier: Target,
): Reason {
  const { target, flushedAtMs, notifiedAtMs } = delivery;
  const { route } = target;
  const muted = whyMuted(config, outcome, ({ id }) => id === target.id || id === route.route.id);
  if (muted !== undefined) return muted;
  if (notifiedAtMs !== flushedAtMs) return DEDUPLICATED;
  const first = outcome.deliveries.find((each) => isSameReceiver(each.target, earlier))?.target;
  if (first?.isEscalation === false && first.recipient.person !== target.recipient.person)
    return { message: `notifies ${recipientName(first.recipient)} first` };
  if (target.isEscalation)
    return { message: `waits for the escalation from receiver ${quote(route.receiver)}` };
  return { message: `waits for the next flush of ${timersOf(route)}`, location: route.location };
}

/** `outcome` and `delivery` belong to `config`. `gapsMs` are the old and the new longest gap between notifications. */
export function whyRepeated(
  config: ReplayConfig,
  { firing }: Outcome,
  { target, mute, repeatIntervalMs }: Delivery,
  gapsMs: readonly [number, number],
): Reason {
  const { route } = target;
  const timers = `${timersOf(route)}, repeat_interval ${formatPromDuration(repeatIntervalMs)}`;
  const { message, location } =
    mute !== undefined && gapsMs[1] > Math.max(gapsMs[0], 2 * repeatIntervalMs)
      ? describeMute(config, firing, target, mute)
      : { message: timers, location: route.location };
  return {
    message: `longest gap ${gapsMs.map(roundedDuration).join(' -> ')}; ${message}`,
    location,
  };
}

/** `wanted` is the route that selects the alert in the other configuration. */
function whyNotRouted(config: ReplayConfig, labels: Pairs, wanted: LocatedRoute): Reason {
  const selected = config.match(labels);
  const destination = selected
    .map(({ name, receiver }) => `${name} routes it to ${quote(receiver)}`)
    .join(', ');
  const chain = chainOf(counterpartOf(wanted, config));
  for (const { route, name, location } of chain) {
    const label = route.matchers.find((matcher) => !matcher.matches(labels))?.name;
    if (label !== undefined)
      return {
        message: `${name} does not match ${label}=${quote(labels.get(label))}; ${destination}`,
        location,
      };
  }
  const shadow = selected.flatMap(chainOf).find(({ route, ancestors }) => {
    const sibling = chain[ancestors.length];
    if (sibling === undefined || sibling.ancestors.at(-1) !== ancestors.at(-1)) return false;
    return !route.continue && route.index < sibling.route.index;
  });
  if (shadow !== undefined)
    return {
      message: `${shadow.name} matches first and does not continue`,
      location: shadow.location,
    };
  return { message: destination, location: selected.at(-1)?.location };
}

/** The route to the same receiver with the same matchers, at the same position, or else the only one. */
function counterpartOf(wanted: LocatedRoute, { routes }: ReplayConfig): LocatedRoute | undefined {
  const candidates = routes.filter(({ receiver }) => receiver === wanted.receiver);
  return (
    candidates.find(({ key }) => key === wanted.key) ??
    candidates.find(({ path }) => path === wanted.path) ??
    (candidates.length === 1 ? candidates[0] : undefined)
  );
}

function chainOf(route: LocatedRoute | undefined): readonly LocatedRoute[] {
  return route === undefined ? [] : [...route.ancestors, route];
}

function whyMuted(
  config: ReplayConfig,
  { firing, mutes }: Outcome,
  isRelevant: (target: Target) => boolean,
): Reason | undefined {
  const found = [...(mutes ?? [])].findLast(([target]) => isRelevant(target));
  return found && describeMute(config, firing, ...found);
}

function describeMute(
  config: ReplayConfig,
  firing: Firing,
  { route, isEscalation }: Target,
  mute: Mute,
): Reason {
  if (mute.kind === 'inhibition') return whyInhibited(config, firing, mute);
  if (mute.kind === 'silence')
    return { message: `muted by the planned silence ${quote(mute.comment)}` };
  const cause = `muted by ${mute.kind}s ${mute.names.map(quote).join(', ')}`;
  if (isEscalation) return { message: `${cause} of the escalation` };
  return { message: `${cause} of ${route.name}`, location: route.location };
}

function whyInhibited(
  { config, locate }: ReplayConfig,
  firing: Firing,
  { ruleIndex, sources }: Extract<Mute, { kind: 'inhibition' }>,
): Reason {
  const { equal = [], sourceMatchers = [] } = config.inhibitRules[ruleIndex] ?? {};
  const labels = Pairs.of(firing.labels);
  // `sources` includes those of other rules.
  const source = sources
    .map((each) => Pairs.of(each.labels))
    .find(
      (each) =>
        matchesAll(sourceMatchers, each) &&
        equal.every((name) => each.get(name) === labels.get(name)),
    );
  const { name, location } = locate(['inhibit_rules', ruleIndex]);
  const hints = equal.flatMap((label, index) => {
    if (Object.hasOwn(firing.labels, label)) return [];
    const place = locate(['inhibit_rules', ruleIndex, 'equal', index]);
    return `neither alert has the equal label ${quote(label)} (${place.location})`;
  });
  const parts = [
    `inhibited by ${name}`,
    ...hints,
    ...(source ? [`source: ${formatLabels(source)}`] : []),
  ];
  return { message: parts.join('; '), location };
}

function whyEmpty({ config, locate }: ReplayConfig, route: LocatedRoute): Reason | undefined {
  const index = config.receivers.findIndex(({ name }) => name === route.route.options.receiver);
  const { integrations = [], onCall, step } = config.receivers[index] ?? {};
  if (integrations.length > 0 || (onCall ?? step) !== undefined) return undefined;
  const { location } = locate(['receivers', index]);
  return {
    message: `${route.name} routes it to ${quote(route.receiver)} (${location}), which has no integrations`,
    location,
  };
}

export function timersOf({ name, route: { options } }: LocatedRoute): string {
  return `${name}: group_wait ${formatPromDuration(options.groupWaitMs)}, group_interval ${formatPromDuration(options.groupIntervalMs)}`;
}

export function groupByOf({ route: { options } }: LocatedRoute): string {
  return `[${options.groupByAll ? '...' : [...options.groupBy].join(', ')}]`;
}

function quote(text: string): string {
  return JSON.stringify(text);
}
