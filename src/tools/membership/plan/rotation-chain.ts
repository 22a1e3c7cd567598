import type { Spans } from '../../../muting/time-intervals/spans.ts';
import { type Period, periodOf, Rotation } from '../../../on-call/schedules/rotation.ts';
import type { Schedule } from '../../../on-call/schedules/schedule.ts';
import type { RotationConfig } from '../../../on-call/schedules/schema.ts';

/** The name of a chain without `active_time_intervals`. */
const DEFAULT_NAME = 'default';

/** A rotation and its origin in the file. */
export interface ListedRotation {
  readonly config: RotationConfig;
  /** The position in `rotations` before the change. A new successor has that of its predecessor. */
  readonly index: number;
  readonly isNew: boolean;
}

export interface ChainTurn extends Period {
  readonly member: string;
  readonly config: RotationConfig;
}

/** A rotation and its successors. Each has the same time intervals, and starts when the previous one ends. */
export class RotationChain {
  readonly schedule: Schedule;
  /** By start time. */
  readonly rotations: readonly ListedRotation[];
  /** The names of its time intervals, or `default`. */
  readonly name: string;
  readonly period: Period;
  readonly hasTimeIntervals: boolean;
  readonly #spans: Spans | undefined;
  readonly #allDay: readonly { readonly config: RotationConfig; readonly rotation: Rotation }[];

  constructor(schedule: Schedule, rotations: readonly ListedRotation[]) {
    const { zone, intervals } = schedule;
    const names = rotations[0]?.config.activeTimeIntervals ?? [];
    const periods = rotations.map(({ config }) => periodOf(config, zone));
    this.schedule = schedule;
    this.rotations = rotations;
    this.name = chainName(names);
    this.period = {
      startsAtMs: Math.min(...periods.map(({ startsAtMs }) => startsAtMs)),
      endsAtMs: Math.max(...periods.map(({ endsAtMs }) => endsAtMs)),
    };
    this.hasTimeIntervals = names.length > 0;
    this.#spans = this.hasTimeIntervals ? intervals.spans(names) : undefined;
    this.#allDay = rotations.map(({ config }) => ({
      config,
      rotation: new Rotation({ ...config, activeTimeIntervals: [] }, zone, intervals),
    }));
  }

  /** The turn that contains `atMs`, even outside the time intervals. It ends with its rotation at the latest. */
  turnAt(atMs: number): ChainTurn | undefined {
    for (const { config, rotation } of this.#allDay) {
      const turn = rotation.activeTurn(atMs);
      if (turn !== undefined) return { ...turn, endsAtMs: rotation.boundaryAfter(atMs), config };
    }
    return undefined;
  }

  /** At most `count` turns, starting with the one at `atMs`. */
  turnsFrom(atMs: number, count: number): readonly ChainTurn[] {
    const turns: ChainTurn[] = [];
    let turn = this.turnAt(Math.max(atMs, this.period.startsAtMs));
    for (; turn !== undefined && turns.length < count; turn = this.turnAt(turn.endsAtMs))
      turns.push(turn);
    return turns;
  }

  /** The first time in the period that is within the time intervals. */
  firstActiveMs({ startsAtMs, endsAtMs }: Period): number | undefined {
    for (let atMs = startsAtMs; atMs < endsAtMs;) {
      const span = this.#spans?.at(atMs);
      if (span === undefined || span.isInside) return atMs;
      atMs = span.endsAtMs;
    }
    return undefined;
  }
}

/** Every rotation is in exactly one chain. The chains are in the order of the file. */
export function chainsOf(schedule: Schedule): readonly RotationChain[] {
  const chains: ListedRotation[][] = [];
  const rotations = schedule.config.rotations
    .map((config, index) => ({ config, index, isNew: false }))
    .sort((a, b) => a.config.startLocalMs - b.config.startLocalMs);
  for (const rotation of rotations) {
    const chain = chains.find((each) => succeeds(rotation.config, each.at(-1)?.config));
    if (chain === undefined) chains.push([rotation]);
    else chain.push(rotation);
  }
  return chains
    .sort((a, b) => (a[0]?.index ?? 0) - (b[0]?.index ?? 0))
    .map((each) => new RotationChain(schedule, each));
}

function succeeds(rotation: RotationConfig, previous: RotationConfig | undefined): boolean {
  return (
    previous?.endLocalMs === rotation.startLocalMs &&
    chainName(previous.activeTimeIntervals) === chainName(rotation.activeTimeIntervals)
  );
}

function chainName(timeIntervals: readonly string[]): string {
  return timeIntervals.toSorted().join(',') || DEFAULT_NAME;
}
