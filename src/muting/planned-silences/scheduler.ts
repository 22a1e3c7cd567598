import { Injectable } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import { Clock } from '../../base/clock.ts';
import type { Commit, Reloadable } from '../../base/reloadable.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import type { Zones } from '../../go/zones/zones.ts';
import type { TimeInterval } from '../time-intervals/schema.ts';
import { PlannedSilenceReconciler } from './reconciler.ts';
import { recurrenceOf } from './recurrence.ts';
import type { PlannedSilence } from './schema.ts';

const PLAN_INTERVAL_MS = 60_000;

interface PlannedSilencesConfig {
  readonly config: {
    readonly timeIntervals: ReadonlyMap<string, readonly TimeInterval[]>;
    readonly extensions:
      | {
          readonly silences: readonly PlannedSilence[];
          readonly silenceRules: { readonly maxDurationMs: number | undefined } | undefined;
        }
      | undefined;
  };
  readonly library: { readonly zones: Zones };
}

/** Runs the reconciler after a reload, after a change through the API, and periodically. */
@Injectable()
export class PlannedSilenceScheduler implements Reloadable<PlannedSilencesConfig> {
  #lastRun: Promise<void> = Promise.resolve();

  constructor(
    private readonly reconciler: PlannedSilenceReconciler,
    private readonly store: AlertStore,
    scheduler: Scheduler,
    private readonly slices: TimeSlices,
    private readonly clock: Clock,
  ) {
    scheduler.every('planned silences', PLAN_INTERVAL_MS, () => this.run(), {
      // Config tests cannot create the until-resolved silences that this task also extends.
      isOptional: () => reconciler.isEmpty,
    });
  }

  prepare({ config, library }: PlannedSilencesConfig): Commit {
    const recurrence = recurrenceOf(config.timeIntervals, library.zones);
    return () => {
      this.reconciler.replace({
        silences: config.extensions?.silences ?? [],
        recurrence,
        maxDurationMs: config.extensions?.silenceRules?.maxDurationMs,
      });
      return this.run();
    };
  }

  /** Writes the silences of the next 24 hours, and extends those that last until their alerts resolve. */
  run(): Promise<void> {
    // Runs must not overlap: each would expire the silences that only the other knows.
    const run = this.#lastRun.then(async () => {
      await this.slices.run(this.reconciler.write(this.clock.now()));
      await this.slices.run(
        this.reconciler.extendUntilResolved(this.store.values(), this.clock.now()),
      );
    });
    this.#lastRun = run.catch(() => undefined);
    return run;
  }
}
