import { Injectable } from '@nestjs/common';
import { Gauge, Registry } from '@prometheus-io/client';
import { Clock } from '../../base/clock.ts';
import { Router } from '../../generation/router.ts';
import { Overrides } from '../schedules/overrides.ts';
import type { OnCallGeneration } from '../readers/on-call-generation.ts';

@Injectable()
export class OnCallMetrics {
  constructor(
    router: Router<OnCallGeneration>,
    overrides: Overrides,
    registry: Registry,
    clock: Clock,
  ) {
    const gauge: Gauge<string> = new Gauge({
      name: 'tocsin_on_call',
      help: 'Whether a member of a schedule is on call. All members are 0 in a gap.',
      labelNames: ['schedule', 'member'],
      registers: [registry],
      collect: () => {
        const { roster } = router.generation.onCall;
        const nowMs = clock.now();
        gauge.reset();
        for (const [name, schedule] of roster.schedules) {
          const [current] = roster.coverage(schedule, { startsAtMs: nowMs, endsAtMs: nowMs + 1 });
          for (const member of schedule.members)
            gauge.set({ schedule: name, member }, Number(member === current?.member));
        }
      },
    });
    const ineffective: Gauge<string> = new Gauge({
      name: 'tocsin_overrides_ineffective',
      help: 'Current and future overrides that no longer apply as saved, because the configuration has changed.',
      labelNames: ['schedule'],
      registers: [registry],
      collect: () => {
        const { roster } = router.generation.onCall;
        ineffective.reset();
        for (const schedule of roster.schedules.keys()) ineffective.set({ schedule }, 0);
        for (const override of overrides.pending())
          if (roster.problemOf(override, clock.now()) !== undefined)
            ineffective.inc({ schedule: override.schedule });
      },
    });
  }
}
