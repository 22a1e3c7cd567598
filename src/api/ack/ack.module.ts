import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { ExplainModule } from '../../explain/explain.module.ts';
import { AcknowledgementsModule } from '../../on-call/acknowledgements/acknowledgements.module.ts';
import { InclusionsModule } from '../../on-call/messages/inclusions/inclusions.module.ts';
import { NoticesModule } from '../../on-call/messages/notices/notices.module.ts';
import { RespondingModule } from '../../on-call/responding/responding.module.ts';
import { SourcesApiModule } from '../ext/sources/sources.module.ts';
import { StorageStatusModule } from '../storage-status.module.ts';
import { AckResponses } from './ack-responses.ts';
import { AckSubjects } from './ack-subjects.ts';
import { AckController } from './ack.controller.ts';
import { AnswersMetrics } from './answers.metrics.ts';
import { AnswersService } from './answers.service.ts';
import { LinkAcknowledgements } from './link-acknowledgements.ts';
import { LinkEscalations } from './link-escalations.ts';
import { LinkPages } from './link-pages.ts';
import { LinkReader } from './link-reader.ts';
import { LinkResults } from './link-results.ts';
import { LinkSubmissions } from './link-submissions.ts';
import { OnCallModule } from '../../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    CompletenessModule,
    ConfigModule,
    ExplainModule,
    InclusionsModule,
    NoticesModule,
    OnCallModule,
    RespondingModule,
    SourcesApiModule,
    StorageStatusModule,
  ],
  controllers: [AckController],
  providers: [
    AckResponses,
    AckSubjects,
    LinkAcknowledgements,
    LinkEscalations,
    LinkPages,
    LinkReader,
    LinkResults,
    LinkSubmissions,
    AnswersMetrics,
    AnswersService,
  ],
})
export class AckPageModule {}
