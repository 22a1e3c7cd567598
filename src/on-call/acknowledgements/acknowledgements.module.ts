import { Module } from '@nestjs/common';
import { AlertsModule } from '../../alerts/alerts.module.ts';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { UuidGenerator } from '../../base/uuid-generator.ts';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { AcknowledgementsMetrics } from './acknowledgements.metrics.ts';
import { AcknowledgementsService } from './acknowledgements.service.ts';
import { Acknowledgements } from './acknowledgements.ts';
import { AnswerLinks } from './answer-links.ts';
import { DigestGroups } from './digest-groups.ts';
import { AckLinks } from './links.ts';

@Module({
  imports: [AlertsModule, CompletenessModule, RecordsModule],
  providers: [
    UuidGenerator,
    AcknowledgementsMetrics,
    DigestGroups,
    AckLinks,
    AnswerLinks,
    Acknowledgements,
    AcknowledgementsService,
  ],
  exports: [Acknowledgements, AckLinks, AnswerLinks, AcknowledgementsService],
})
export class AcknowledgementsModule {}
