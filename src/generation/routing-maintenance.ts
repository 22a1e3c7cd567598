import { Injectable } from '@nestjs/common';
import { Flags } from '../base/flags/flags.ts';
import { Scheduler } from '../base/scheduler.ts';
import { WatchedClock } from '../base/watched-clock.ts';
import { ClockRecords } from '../on-call/escalation/clock-records.ts';
import { EscalationRequests } from '../on-call/escalation/escalation-requests.ts';
import { Router } from './router.ts';

/** Collects alerts and groups periodically, and keeps group timers in step with the clock and the peers. */
@Injectable()
export class RoutingMaintenance {
  constructor(
    router: Router,
    clockRecords: ClockRecords,
    requests: EscalationRequests,
    scheduler: Scheduler,
    flags: Flags,
    clock: WatchedClock,
  ) {
    clockRecords.onOutOfSync((recordKey) => router.generation.dispatcher.syncClocks(recordKey));
    requests.onChange(() => router.checkEscalationRequests());
    clock.onStep((step) => router.onClockStep(step));
    scheduler.every('alerts', flags.alertsGcIntervalMs, () => router.collectAlerts(clock.now()));
    scheduler.every('aggregation groups', flags.dispatchMaintenanceIntervalMs, () =>
      router.generation.dispatcher.sweep(),
    );
  }
}
