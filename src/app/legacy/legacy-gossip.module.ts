import { Module } from '@nestjs/common';
import { ExpectedAlertsModule } from '../../alerts/expected/expected-alerts.module.ts';
import { AcknowledgementsModule } from '../../on-call/acknowledgements/acknowledgements.module.ts';
import { LegacyGossip } from './legacy-gossip.ts';

@Module({
  imports: [AcknowledgementsModule, ExpectedAlertsModule],
  providers: [LegacyGossip],
})
export class LegacyGossipModule {}
