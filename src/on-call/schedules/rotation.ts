import { localTimeOf, timestampOf } from '../../go/zones/local-time.ts';
import type { Location } from '../../go/zones/location.ts';
import type { Spans } from '../../muting/time-intervals/spans.ts';
import type { TimeMuter } from '../../muting/time-intervals/time-muter.ts';
import type { RotationConfig } from './schema.ts';

/** Wall-clock milliseconds. The start is inclusive and the end exclusive. */
export interface Period {
  readonly startsAtMs: number;
  readonly endsAtMs: number;
}

export interface Turn extends Period {
  /** The number of handovers since the start of the rotation. */
  readonly count: number;
  readonly member: string;
}

/** Members who take turns. Every handover is computed from the calendar, so none drifts or depends on stored state. */
export class Rotation {
  readonly #config: RotationConfig;
  readonly #zone: Location;
  readonly #period: Period;
  readonly #spans: Spans | undefined;
  /** The last turn that was looked up. Time zone lookups are slow. */
  #turn: Turn | undefined;

  constructor(config: RotationConfig, zone: Location, timeIntervals: TimeMuter) {
    const { activeTimeIntervals: names } = config;
    this.#config = config;
    this.#zone = zone;
    this.#period = periodOf(config, zone);
    this.#spans = names.length === 0 ? undefined : timeIntervals.spans(names, zone.name);
  }

  /** Undefined if the rotation is inactive. Consecutive calls within a turn return the same object. */
  activeTurn(atMs: number): Turn | undefined {
    const isActive = contains(this.#period, atMs) && this.#spans?.at(atMs).isInside !== false;
    return isActive ? this.#turnAt(atMs) : undefined;
  }

  /** The next turn of each other member, in order. */
  *turnsAfter({ count }: Turn): Generator<Turn> {
    for (let i = 1; i < this.#config.members.length; i++) yield this.#turnOf(count + i);
  }

  /** The earliest time after `atMs` at which `activeTurn` can change. */
  boundaryAfter(atMs: number): number {
    if (!contains(this.#period, atMs)) return edgeAfter(this.#period, atMs);
    return Math.min(
      this.#period.endsAtMs,
      this.#turnAt(atMs).endsAtMs,
      this.#spans?.at(atMs).endsAtMs ?? Infinity,
    );
  }

  #turnAt(atMs: number): Turn {
    if (this.#turn !== undefined && contains(this.#turn, atMs)) return this.#turn;
    const { startLocalMs, everyMs = Infinity } = this.#config;
    const turn = this.#turnOf(Math.floor((localTimeOf(atMs, this.#zone) - startLocalMs) / everyMs));
    // After the clocks go back, the local time can precede a handover that has already happened.
    this.#turn = turn.endsAtMs <= atMs ? this.#turnOf(turn.count + 1) : turn;
    return this.#turn;
  }

  #turnOf(count: number): Turn {
    const { startLocalMs, everyMs, members } = this.#config;
    const member = members[count % members.length] ?? '';
    if (everyMs === undefined) return { ...this.#period, count, member };
    const startOf = (n: number): number => timestampOf(startLocalMs + n * everyMs, this.#zone);
    return { count, member, startsAtMs: startOf(count), endsAtMs: startOf(count + 1) };
  }
}

export function periodOf({ startLocalMs, endLocalMs }: RotationConfig, zone: Location): Period {
  return {
    startsAtMs: timestampOf(startLocalMs, zone),
    endsAtMs: endLocalMs === undefined ? Infinity : timestampOf(endLocalMs, zone),
  };
}

export function covers(outer: Period, inner: Period): boolean {
  return outer.startsAtMs <= inner.startsAtMs && inner.endsAtMs <= outer.endsAtMs;
}

export function overlaps(a: Period, b: Period): boolean {
  return a.startsAtMs < b.endsAtMs && b.startsAtMs < a.endsAtMs;
}

export function contains({ startsAtMs, endsAtMs }: Period, atMs: number): boolean {
  return startsAtMs <= atMs && atMs < endsAtMs;
}

/** The first start or end of a period after `atMs`. Infinity if it has ended. */
export function edgeAfter({ startsAtMs, endsAtMs }: Period, atMs: number): number {
  if (atMs < startsAtMs) return startsAtMs;
  return atMs < endsAtMs ? endsAtMs : Infinity;
}
