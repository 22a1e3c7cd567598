import { Module } from '@nestjs/common';
import { HistoryModule } from '../history/history.module.ts';
import { PlannedSilencesModule } from '../muting/planned-silences/planned-silences.module.ts';
import { Audit } from './audit.ts';
import { PlannedSilenceAudit } from './planned-silence-audit.ts';

@Module({
  imports: [HistoryModule, PlannedSilencesModule],
  providers: [Audit, PlannedSilenceAudit],
  exports: [Audit],
})
export class AuditModule {}
