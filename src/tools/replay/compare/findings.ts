import { MINUTE_MS } from '../../../base/duration.ts';
import type { Finding, Reason } from '../replayer.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { changeOf, type DestinationPairs } from './destination-pairs.ts';
import { type Destination, isPager } from './destinations.ts';
import { flushesAsEarly, Phases } from './phases.ts';
import { OVERRUN_MS } from './play.ts';
import type { Delivery, Outcome, Playback, Target } from './playback.ts';
import { whyDelayed, whyNotified, whyNotNotified, whyRepeated } from './reasons.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

/** The default `group_interval`. Any change to a group can shift its flushes by this much. */
const TOLERATED_DELAY_MS = 5 * MINUTE_MS;
/** How much the longest gap between a firing's notifications may grow. */
const TOLERATED_GAP_FACTOR = 1.5;
/** How many repeats may replace one notification. A wrong unit multiplies them by 24 or 60. */
const TOLERATED_REPEATS = 5;

/** A finding for one destination. */
export interface Difference extends Pick<
  Finding,
  | 'kind'
  | 'reason'
  | 'effect'
  | 'delayMs'
  | 'isNewDestination'
  | 'isPager'
  | 'isTooBroad'
  | 'isInReceiver'
> {
  /** In the new configuration. */
  readonly outcome: Outcome;
  /** With `destination`, from the new configuration for `gained` and `more-notifications`, and otherwise from the old one. */
  readonly target: Target;
  readonly destination: Destination;
}

type Verdict = Omit<Difference, 'outcome' | 'target' | 'destination'>;

/** A firing in the old and the new configuration. */
export type Outcomes = Readonly<Record<'before' | 'after', Outcome>>;

/** Compares what two configurations did with each firing and destination. */
export class Comparison {
  readonly #old: ReplayConfig;
  readonly #now: ReplayConfig;
  readonly #pairs: DestinationPairs;
  readonly #toMs: number;
  readonly #oldPhases: Phases;
  readonly #newPhases: Phases;

  /** `toMs` is the end of the recorded period. */
  constructor(old: ReplayConfig, now: ReplayConfig, pairs: DestinationPairs, toMs: number) {
    this.#old = old;
    this.#now = now;
    this.#pairs = pairs;
    this.#toMs = toMs;
    this.#oldPhases = new Phases(old, now, pairs);
    this.#newPhases = new Phases(now, old, pairs);
  }

  *differences(outcomes: Outcomes): Iterable<Difference> {
    const { before, after: outcome } = outcomes;
    for (const [delivery, destination] of this.#notified(before))
      for (const verdict of this.#compare(outcome, delivery, destination))
        yield { ...verdict, outcome, target: delivery.target, destination };
    for (const [{ target }, destination] of this.#notified(outcome)) {
      const gain =
        this.#gain(before, target, destination) ?? this.#duplicate(outcomes, target, destination);
      if (gain !== undefined) yield { ...gain, outcome, target, destination };
    }
  }

  *#notified({ deliveries }: Outcome): Iterable<readonly [Delivery, Destination]> {
    for (const delivery of deliveries)
      // The other configuration needs time to catch up, or a short delay at the very end would count as a loss.
      if ((delivery.notifiedAtMs ?? Infinity) <= this.#toMs + OVERRUN_MS / 2)
        for (const destination of delivery.target.destinations) yield [delivery, destination];
  }

  *#compare(after: Outcome, old: Delivery, destination: Destination): Iterable<Verdict> {
    const deliveries = this.#pairs.deliveriesTo(after, destination);
    const change = this.#change(deliveries, destination);
    if (change !== undefined) yield change;

    const { route } = old.target;
    const notified = deliveries.filter(({ notifiedAtMs }) => notifiedAtMs !== undefined);
    const verdicts =
      notified.length === 0
        ? [this.#loss(after, old, destination, deliveries.length > 0)]
        : [this.#delay(after, old, notified), this.#repeats(after, old, notified)];
    for (const verdict of verdicts) {
      if (verdict === undefined) continue;
      const { kind } = verdict;
      const isAsFast = (each: LocatedRoute): boolean =>
        flushesAsEarly(each, route) &&
        (kind !== 'fewer-repeats' ||
          each.route.options.repeatIntervalMs <= route.route.options.repeatIntervalMs);
      const isPhase =
        (kind === 'lost' || kind === 'delayed' || kind === 'fewer-repeats') &&
        this.#newPhases.openRoutes(after, old.target, destination).some(isAsFast);
      yield isPhase ? { ...verdict, kind: 'timing', effect: kind } : verdict;
    }
  }

  /** If several destinations match, the one with the fewest changed keys counts. */
  #change(deliveries: readonly Delivery[], before: Destination): Verdict | undefined {
    const changes = deliveries
      .flatMap(({ target }) => target.destinations)
      .filter((each) => this.#pairs.matches(before, each))
      .map((each) => changeOf(before, each));
    if (changes.length === 0) return undefined;
    const { keys, isContentOnly } = minBy(changes, (each) => each.keys.length);
    if (keys.length === 0) return undefined;
    const reason = { message: `changes ${keys.join(', ')}` };
    return { kind: isContentOnly ? 'content-changed' : 'changed', reason, isInReceiver: true };
  }

  #loss(after: Outcome, old: Delivery, destination: Destination, isDeduplicated: boolean): Verdict {
    if (this.#isUnpaired(this.#now, after, old.target, destination))
      return {
        kind: 'lost',
        reason: { message: `${destination.name} is removed` },
        isInReceiver: true,
      };
    return {
      kind: isDeduplicated && old.isContinuation ? 'deduplicated' : 'lost',
      reason: whyNotNotified(this.#now, after, old.target, isDeduplicated),
    };
  }

  #gain(before: Outcome, target: Target, destination: Destination): Verdict | undefined {
    const deliveries = this.#pairs.deliveriesTo(before, destination);
    if (deliveries.some(({ notifiedAtMs }) => notifiedAtMs !== undefined)) return undefined;
    const gain = {
      kind: 'gained',
      isNewDestination: this.#pairs.isNew(destination),
      isPager: isPager(destination),
    } as const;
    if (deliveries.length === 0 && this.#isUnpaired(this.#old, before, target, destination))
      return { ...gain, reason: { message: `${destination.name} is added` }, isInReceiver: true };
    const reason = whyNotified(this.#old, before, target, deliveries.length > 0);
    if (this.#oldPhases.openRoutes(before, target, destination).length === 0)
      return { ...gain, reason };
    return { kind: 'timing', effect: 'gained', reason };
  }

  /** An entry that was copied without changing its address. */
  #duplicate(
    { before, after }: Outcomes,
    target: Target,
    destination: Destination,
  ): Verdict | undefined {
    if (target.isEscalation || this.#pairs.counterpartOf(destination) !== undefined)
      return undefined;
    const countIn = (outcome: Outcome): number =>
      this.#pairs.deliveriesTo(outcome, destination).filter((each) => !each.target.isEscalation)
        .length;
    if (countIn(after) <= Math.max(1, countIn(before))) return undefined;
    const message = `${destination.name} is added, with the address of another entry that is also notified`;
    return { kind: 'more-notifications', reason: { message }, isInReceiver: true };
  }

  /** Whether `config` routes the firing to the same receiver, which has integrations but lacks this destination. */
  #isUnpaired(
    config: ReplayConfig,
    outcome: Outcome,
    { route }: Target,
    destination: Destination,
  ): boolean {
    return (
      this.#pairs.counterpartOf(destination) === undefined &&
      (config.destinations.get(destination.receiver) ?? []).length > 0 &&
      this.#pairs.deliveriesTo(outcome, destination).length === 0 &&
      config.match(Pairs.of(outcome.firing.labels)).some((each) => each.receiver === route.receiver)
    );
  }

  #delay(after: Outcome, old: Delivery, notified: readonly Delivery[]): Verdict | undefined {
    // A repeat can shift freely, but a notification that is now deduplicated waits for the next one.
    const timeOf = ({ flushedAtMs, notifiedAtMs = Infinity }: Delivery): number =>
      old.isContinuation ? flushedAtMs : notifiedAtMs;
    const first = minBy(notified, timeOf);
    const delayMs = timeOf(first) - timeOf(old);
    if (delayMs <= TOLERATED_DELAY_MS) return undefined;
    return { kind: 'delayed', reason: whyDelayed(this.#now, after, first, old.target), delayMs };
  }

  #repeats(after: Outcome, old: Delivery, notified: readonly Delivery[]): Verdict | undefined {
    const endMs = Math.min(after.firing.endsAtMs ?? Infinity, this.#toMs);
    const gapOf = ({ longestGapMs, lastNotifiedAtMs = endMs }: Delivery): number =>
      Math.max(longestGapMs, endMs - lastNotifiedAtMs);
    const verdict = (kind: Verdict['kind'], delivery: Delivery): Verdict => ({
      kind,
      reason: whyRepeated(this.#now, after, delivery, [gapOf(old), gapOf(delivery)]),
    });
    // Other alerts of the old group may have caused more notifications than its timers promise.
    const promisedMs = old.repeatIntervalMs + old.target.route.route.options.groupIntervalMs;
    const densest = minBy(notified, gapOf);
    if (gapOf(densest) > TOLERATED_GAP_FACTOR * Math.max(gapOf(old), promisedMs))
      return verdict('fewer-repeats', densest);
    const quietest = minBy(notified, ({ repeats }) => repeats);
    if (quietest.repeats > TOLERATED_REPEATS * old.notifications)
      return verdict('more-repeats', quietest);
    return undefined;
  }
}

/** Merges the differences of one firing that are equal except for their destinations. */
export function findingsOf(differences: readonly Difference[]): readonly Finding[] {
  const groups = Map.groupBy(differences, (each) =>
    JSON.stringify([
      each.kind,
      each.target.recipient,
      each.reason.message,
      each.isNewDestination,
      each.isPager,
    ]),
  );
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const { outcome, target, destination, ...verdict } = first;
    const names = [destination.name, ...others.map((each) => each.destination.name)];
    const finding = findingOf(verdict.kind, outcome, target, verdict.reason);
    return { ...finding, ...verdict, destinations: [...new Set(names)] };
  });
}

/** One finding per firing and receiver. */
export function* unnotified({ config, outcomes }: Playback): Iterable<Finding> {
  for (const outcome of outcomes.filter(({ deliveries }) => deliveries.length === 0)) {
    const routes = config.match(Pairs.of(outcome.firing.labels));
    for (const [receiver, route] of new Map(routes.map((each) => [each.receiver, each]))) {
      const { id } = route.route;
      const target = { id, recipient: { receiver }, route, isEscalation: false, destinations: [] };
      yield findingOf(
        'unnotified',
        outcome,
        target,
        whyNotNotified(config, outcome, target, false),
      );
    }
  }
}

function findingOf(
  kind: Finding['kind'],
  { firing, deliveries }: Outcome,
  { recipient, isEscalation }: Target,
  reason: Reason,
): Finding {
  return {
    kind,
    ...recipient,
    destinations: [],
    firing,
    isEscalation,
    reachesNobody: deliveries.every(({ notifiedAtMs }) => notifiedAtMs === undefined),
    reason,
  };
}

/** `items` must not be empty. */
function minBy<T>(items: readonly T[], valueOf: (item: T) => number): T {
  return items.reduce((a, b) => (valueOf(b) < valueOf(a) ? b : a));
}
