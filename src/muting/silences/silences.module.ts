import { Module } from '@nestjs/common';
import { UuidGenerator } from '../../base/uuid-generator.ts';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { LabelsModule } from '../../labels/labels.module.ts';
import { SilenceLimits } from './silence-limits.ts';
import { SilencesMetrics } from './silences.metrics.ts';
import { Silences } from './silences.ts';

@Module({
  imports: [RecordsModule, LabelsModule],
  providers: [UuidGenerator, SilenceLimits, SilencesMetrics, Silences],
  exports: [Silences, SilencesMetrics],
})
export class SilencesModule {}
