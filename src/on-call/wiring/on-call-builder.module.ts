import { Global, Module } from '@nestjs/common';
import { OnCallBuilder } from '../../generation/on-call-builder.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { EscalationModule } from '../escalation/escalation.module.ts';
import { SchedulesModule } from '../schedules/schedules.module.ts';
import { OnCallPlanner } from './on-call-planner.ts';

/** Global, because the router injects `OnCallBuilder` and must not import on-call. */
@Global()
@Module({
  imports: [AcknowledgementsModule, EscalationModule, SchedulesModule],
  providers: [{ provide: OnCallBuilder, useClass: OnCallPlanner }],
  exports: [OnCallBuilder],
})
export class OnCallBuilderModule {}
