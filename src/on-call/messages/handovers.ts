import { Injectable } from '@nestjs/common';
import type { Timer } from '../../base/clock.ts';
import { Logger } from '../../base/logger.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { WatchedClock } from '../../base/time/watched-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { Router } from '../../generation/router.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import { overrideKey } from '../schedules/override-kind.ts';
import { Overrides } from '../schedules/overrides.ts';
import type { OverrideProblem, Shift } from '../schedules/roster.ts';
import { ShiftTracker } from '../schedules/shift-tracker.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';

const PROBLEM_MESSAGES: Readonly<Record<OverrideProblem, string>> = {
  scheduleNotFound: 'schedule not found; ignoring override',
  memberLeft: 'member is not in the schedule; ignoring override',
  memberLeaving: 'member is leaving the schedule; ignoring override after their last rotation ends',
  personNotFound: 'replaced person is not in the schedule; ignoring override',
  shiftMoved: 'swapped or covered shift has moved; override no longer covers it',
};

/** Flushes the groups of an on-call receiver as soon as its member changes. Must be committed after the router. */
@Injectable()
export class Handovers implements Reloadable<unknown> {
  #timer: Timer | undefined;
  #isStarted = false;
  /** Whether the next check is for overrides that this replica fetched at startup. */
  #isCatchingUp = false;
  readonly #listeners: ((receiver: string) => void)[] = [];
  /** The keys of the overrides whose problem has been logged. */
  #ignored = new Set<string>();

  constructor(
    private readonly router: Router<OnCallGeneration>,
    private readonly tracker: ShiftTracker,
    private readonly overrides: Overrides,
    connection: ClusterConnection,
    private readonly clock: WatchedClock,
    private readonly logger: Logger,
  ) {
    overrides.onChange(() => {
      this.#isCatchingUp ||= !connection.isCaughtUp;
      this.#checkSoon();
    });
    clock.onStep(() => this.#checkSoon());
  }

  /** Calls `listener` with the receiver or step ID at each handover, and at startup for those that it may have missed. */
  onHandover(listener: (receiver: string) => void): void {
    this.#listeners.push(listener);
  }

  prepare(): Commit {
    return () => {
      if (!this.#isStarted) this.#start();
      this.#check();
    };
  }

  /** Catches up on the handovers that restored groups have missed. Call it again when stored groups are merged. */
  catchUp(): void {
    const started = [...this.#currentShifts()].filter(([, shift]) => shift.startsAtMs > -Infinity);
    this.#handOver(new Map(started.map(([receiver, { startsAtMs }]) => [receiver, startsAtMs])));
  }

  #start(): void {
    this.#isStarted = true;
    this.tracker.resume(this.#currentShifts());
    this.catchUp();
  }

  /** For each receiver or step ID, flushes the groups whose last flush began before its time. */
  #handOver(flushedBeforeMs: ReadonlyMap<string, number>): void {
    if (flushedBeforeMs.size === 0) return;
    const { dispatcher } = this.router.generation;
    // `flushEarly` visits every route, and most receivers have no group.
    const active = new Set(Array.from(dispatcher.groups(), receiverOf));
    for (const [receiver, beforeMs] of flushedBeforeMs) {
      if (active.has(receiver))
        dispatcher.flushEarly((group) => receiverOf(group) === receiver, beforeMs);
      for (const listener of this.#listeners) listener(receiver);
    }
  }

  /** Deferred, so that a batch of overrides from a peer causes one check, and no handover to a superseded member. */
  #checkSoon(): void {
    if (this.#isStarted) this.#checkAfter(0);
  }

  #checkAfter(delayMs: number): void {
    this.#timer?.cancel();
    if (delayMs < Infinity) this.#timer = this.clock.after(delayMs, () => this.#check());
  }

  #check(): void {
    const shifts = this.#currentShifts();
    const stepIds = new Set(
      Array.from(this.router.generation.directory.steps.values(), ({ id }) => id),
    );
    // A step that a reload has added is no handover.
    this.tracker.resume(new Map([...shifts].filter(([id]) => stepIds.has(id))));
    const handovers = this.tracker.update(shifts, this.#isCatchingUp);
    for (const { receiver, from, to } of handovers)
      this.logger.info('on-call handover', { receiver, from: from ?? '', to: to ?? '' });
    this.#handOver(new Map(handovers.map(({ receiver }) => [receiver, Infinity])));
    this.#isCatchingUp = false;
    const endsAtMs = Math.min(...Array.from(shifts.values(), (shift) => shift.endsAtMs));
    this.#checkAfter(endsAtMs - this.clock.now());
    this.#logIgnoredOverrides();
    if (this.router.generation.onCall.roster.schedules.size > 0) this.overrides.retain();
  }

  #currentShifts(): ReadonlyMap<string, Shift> {
    const { onCall, directory } = this.router.generation;
    const { roster } = onCall;
    const nowMs = this.clock.now();
    const shifts = new Map<string, Shift>();
    for (const receiver of roster.receivers.keys()) {
      const shift = roster.shiftAt(receiver, nowMs);
      if (shift !== undefined) shifts.set(directory.steps.get(receiver)?.id ?? receiver, shift);
    }
    return shifts;
  }

  #logIgnoredOverrides(): void {
    const ignored = new Set<string>();
    const { roster } = this.router.generation.onCall;
    for (const override of this.overrides.pending()) {
      const problem = roster.problemOf(override, this.clock.now());
      if (problem === undefined) continue;
      const { schedule, id, member } = override;
      const key = overrideKey(override);
      ignored.add(key);
      if (!this.#ignored.has(key))
        this.logger.warn(PROBLEM_MESSAGES[problem], { schedule, id, member });
    }
    this.#ignored = ignored;
  }
}

function receiverOf({ route }: AggregationGroup): string {
  return route.stepId ?? route.options.receiver;
}
