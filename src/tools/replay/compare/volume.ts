// Differences that only the totals of a destination show.
import { formatPromDuration, HOUR_MS } from '../../../base/duration.ts';
import type { DestinationPairs } from './destination-pairs.ts';
import type { Destination } from './destinations.ts';
import type { Difference, Outcomes } from './findings.ts';
import { alertNameOf, type Delivery, type Outcome } from './playback.ts';
import { groupByOf, timersOf } from './reasons.ts';

/** How many notifications may replace one. */
const TOLERATED_FACTOR = 3;
/** A smaller increase says little about another period. */
const MIN_INCREASE = 5;

/** The notifications of one firing to one destination of the new configuration. */
interface Flow {
  readonly outcome: Outcome;
  readonly destination: Destination;
  readonly delivery: Delivery;
  readonly old: readonly Delivery[];
  readonly now: readonly Delivery[];
}

interface Scope {
  readonly keyOf: (outcome: Outcome) => string;
  readonly share: 'share' | 'shareOfAlertName';
  readonly suffix: string;
}

/** Widest first. The total of a busy channel would hide a storm of one alert, and that of an alert a storm of one incident. */
const SCOPES: readonly Scope[] = [
  { keyOf: () => '', share: 'share', suffix: '' },
  { keyOf: alertNameOf, share: 'shareOfAlertName', suffix: ' for this alert name' },
  {
    keyOf: (outcome) =>
      `${Math.floor(outcome.firing.startsAtMs / HOUR_MS)} ${alertNameOf(outcome)}`,
    share: 'shareOfAlertName',
    suffix: ' for the firings that start in the same hour',
  },
];

/** The firings that cause several times as many notifications. Omits the gains and repeats that `reported` has. */
export function* storms(
  outcomes: readonly Outcomes[],
  pairs: DestinationPairs,
  reported: readonly Difference[],
): Iterable<Difference> {
  const byOutcome = Map.groupBy(reported, ({ outcome }) => outcome);
  const flows = outcomes.flatMap((each) => [
    ...flowsOf(each, pairs, byOutcome.get(each.after) ?? []),
  ]);
  for (const ofAddress of Map.groupBy(flows, addressOf).values()) {
    const remaining = new Set(ofAddress);
    for (const { keyOf, share, suffix } of SCOPES)
      for (const group of Map.groupBy(ofAddress, ({ outcome }) => keyOf(outcome)).values()) {
        const totalOf = (some: readonly Flow[], side: 'old' | 'now'): number =>
          some.flatMap((flow) => flow[side]).reduce((sum, each) => sum + each[share], 0);
        const [old, now] = [Math.round(totalOf(group, 'old')), Math.round(totalOf(group, 'now'))];
        if (now <= TOLERATED_FACTOR * old || now < old + MIN_INCREASE) continue;
        for (const flow of group)
          if (totalOf([flow], 'now') > totalOf([flow], 'old') && remaining.delete(flow))
            yield stormOf(flow, `${old} -> ${now} notifications${suffix}`);
      }
  }
}

function* flowsOf(
  { before, after: outcome }: Outcomes,
  pairs: DestinationPairs,
  reported: readonly Difference[],
): Iterable<Flow> {
  const known = reported
    .filter(({ kind }) => kind === 'gained' || kind === 'more-repeats')
    .map(({ destination }) => destination);
  for (const delivery of outcome.deliveries)
    for (const destination of delivery.target.destinations) {
      if (known.some((each) => pairs.matches(each, destination))) continue;
      known.push(destination);
      const [old, now] = [
        pairs.deliveriesTo(before, destination),
        pairs.deliveriesTo(outcome, destination),
      ];
      yield { outcome, destination, delivery, old, now };
    }
}

function addressOf({ destination }: Pick<Flow, 'destination'>): string {
  return destination.address + (destination.usesReceiverName ? destination.receiver : '');
}

function stormOf({ outcome, destination, delivery }: Flow, counts: string): Difference {
  const { target, repeatIntervalMs } = delivery;
  const { route } = target;
  const message = `${counts}; ${timersOf(route)}, repeat_interval ${formatPromDuration(repeatIntervalMs)}, group_by ${groupByOf(route)}`;
  const reason = { message, location: route.location };
  return { kind: 'more-notifications', reason, outcome, target, destination };
}

/** Sets `isTooBroad` on the gains of a new destination whose routes take most firings, and so probably lack a matcher. */
export function markBroadGains(
  differences: readonly Difference[],
  outcomes: readonly Outcome[],
): readonly Difference[] {
  const notified = outcomes.filter(({ deliveries }) => deliveries.length > 0).length;
  const gains = differences.filter(({ isNewDestination }) => isNewDestination);
  const counts = new Map(
    Array.from(
      Map.groupBy(gains, ({ destination }) => destination.address),
      ([address, group]) => [address, new Set(group.map(({ outcome }) => outcome)).size],
    ),
  );
  return differences.map((difference) => {
    const { destination, reason, isInReceiver, isNewDestination } = difference;
    const count = counts.get(destination.address) ?? 0;
    // One more recipient or channel of a receiver is meant to get all its alerts.
    if (isNewDestination !== true || isInReceiver === true || count <= notified / 2)
      return difference;
    const message = `gets ${count} of ${notified} notified firings; ${reason.message}`;
    return { ...difference, reason: { ...reason, message }, isTooBroad: true };
  });
}
