import { Pairs } from '../../../labels/pairs.ts';
import { addsMuting, changesOnCall, timeIntervalsOf } from './definitions.ts';
import type { DestinationPairs } from './destination-pairs.ts';
import type { Destination } from './destinations.ts';
import type { Outcome, Target } from './playback.ts';
import type { LocatedRoute, ReplayConfig } from './replay-config.ts';

/**
 * Any change to a group's timers or members moves its flushes, which then catch other short firings, or fall on the other
 * side of a mute. This recognizes such differences: the configuration that missed a notification has the route, timers and muting to send it.
 */
export class Phases {
  readonly #config: ReplayConfig;
  readonly #other: ReplayConfig;
  readonly #pairs: DestinationPairs;
  readonly #addsMuting: boolean;
  readonly #changesOnCall: boolean;

  /** `config` missed notifications that `other` sent. */
  constructor(config: ReplayConfig, other: ReplayConfig, pairs: DestinationPairs) {
    this.#config = config;
    this.#other = other;
    this.#pairs = pairs;
    this.#addsMuting = addsMuting(config, other);
    this.#changesOnCall = changesOnCall(config, other);
  }

  /** The routes that lead the firing to the destination, with no more muting than `target` has in the other configuration. */
  openRoutes(outcome: Outcome, target: Target, destination: Destination): readonly LocatedRoute[] {
    const isMuted = outcome.mutes !== undefined || outcome.deliveries.some((each) => each.mute);
    if (isMuted && this.#addsMuting) return [];
    const intervals = JSON.stringify(timeIntervalsOf(target.route.route, this.#other));
    return this.#config
      .match(Pairs.of(outcome.firing.labels))
      .filter(
        (route) =>
          this.#leadsTo(route, target, destination) &&
          JSON.stringify(timeIntervalsOf(route.route, this.#config)) === intervals,
      );
  }

  #leadsTo({ receiver, route }: LocatedRoute, target: Target, destination: Destination): boolean {
    const { onCall, step } = this.#config.receivers.get(route.options.receiver) ?? {};
    if ((onCall ?? step) === undefined && !target.isEscalation)
      return (this.#config.destinations.get(receiver) ?? []).some((each) =>
        this.#pairs.matches(destination, each),
      );
    return (
      !this.#changesOnCall &&
      receiver === target.route.receiver &&
      this.#pairs.counterpartOf(destination) !== undefined
    );
  }
}

/** Merging groups counts as slower: an alert that joins a group waits for group_interval instead of group_wait. */
export function flushesAsEarly(after: LocatedRoute, before: LocatedRoute): boolean {
  const [now, old] = [after.route.options, before.route.options];
  return (
    now.groupWaitMs <= old.groupWaitMs &&
    now.groupIntervalMs <= old.groupIntervalMs &&
    !mergesGroups(after, before)
  );
}

export function mergesGroups(after: LocatedRoute, before: LocatedRoute): boolean {
  const [now, old] = [after.route.options, before.route.options];
  return (
    !now.groupByAll && (old.groupByAll || [...old.groupBy].some((label) => !now.groupBy.has(label)))
  );
}
