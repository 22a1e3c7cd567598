import { Module } from '@nestjs/common';
import { GenerationModule } from '../../generation/generation.module.ts';
import { CallsModule } from '../../notify/calls/calls.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { EscalationModule } from '../escalation/escalation.module.ts';
import { ActiveGroups } from '../readers/active-groups.ts';
import { ActiveRoster } from '../readers/active-roster.ts';
import { SchedulesModule } from '../schedules/schedules.module.ts';
import { CallTriggers } from './call-triggers.ts';
import { EscalationTriggers } from './escalation-triggers.ts';
import { OnCallBuilderModule } from './on-call-builder.module.ts';
import { UnacknowledgedMetrics } from './unacknowledged.metrics.ts';

/** The router with escalation, schedules and acknowledgements attached. */
@Module({
  imports: [
    AcknowledgementsModule,
    CallsModule,
    EscalationModule,
    GenerationModule,
    OnCallBuilderModule,
    SchedulesModule,
  ],
  providers: [ActiveGroups, ActiveRoster, EscalationTriggers, CallTriggers, UnacknowledgedMetrics],
  exports: [ActiveGroups, ActiveRoster, EscalationModule, GenerationModule, SchedulesModule],
})
export class OnCallModule {}
