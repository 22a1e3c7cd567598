import { Module } from '@nestjs/common';
import { CallsModule } from '../calls/calls.module.ts';
import { Destinations } from './destinations.ts';

/** The queue of each destination. Queues outlive reloads, so that rate limits are remembered. */
@Module({
  imports: [CallsModule],
  providers: [Destinations],
  exports: [Destinations],
})
export class DeliveryModule {}
