import { Module } from '@nestjs/common';
import { AlertStore } from '../../alerts/alert-store.ts';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { Clock } from '../../base/clock.ts';
import { Flags } from '../../base/flags/flags.ts';
import { Logger } from '../../base/logger.ts';
import { provide } from '../../base/provide.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { SilencesModule } from '../silences/silences.module.ts';
import { Silences } from '../silences/silences.ts';
import { Planner } from './planner.ts';
import { Planning } from './planning.ts';

const PLAN_INTERVAL_MS = 60_000;

/** Maintenance windows: silences defined in the extensions file or by name through the API. */
@Module({
  imports: [AlertsModule, SilencesModule],
  providers: [
    provide(
      Planner,
      [Silences, Flags, Logger],
      (silences, flags, logger) =>
        new Planner({ silences, retentionMs: flags.dataRetentionMs, logger }),
    ),
    provide(
      Planning,
      [Planner, AlertStore, Scheduler, TimeSlices, Clock],
      (planner, store, scheduler, slices, clock) => {
        const planning = new Planning(planner, store, slices, clock);
        scheduler.every('planned silences', PLAN_INTERVAL_MS, () => planning.run(), {
          // Config tests cannot create the until-resolved silences that this task also extends.
          isOptional: () => planner.isEmpty,
        });
        return planning;
      },
    ),
  ],
  exports: [Planner, Planning],
})
export class PlannedSilencesModule {}
