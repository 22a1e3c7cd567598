import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts/alerts.module.ts';
import { CompletenessModule } from '../alerts/completeness/completeness.module.ts';
import { HistoryModule } from '../history/history.module.ts';
import { LabelsModule } from '../labels/labels.module.ts';
import { CallsModule } from '../notify/calls/calls.module.ts';
import { AcknowledgementsModule } from '../on-call/acknowledgements/acknowledgements.module.ts';
import { SilencesModule } from '../muting/silences/silences.module.ts';
import { AlertLookup } from './alert-lookup.ts';
import { ExplainService } from './explain.service.ts';
import { HistoryService } from './history/history.service.ts';
import { PastAlerts } from './history/past-alerts.ts';
import { ReviewService } from './review/review.service.ts';
import { FiringsService } from './timeline/firings.service.ts';
import { TimelineService } from './timeline/timeline.service.ts';
import { OnCallModule } from '../on-call/wiring/on-call.module.ts';

@Module({
  imports: [
    AcknowledgementsModule,
    AlertsModule,
    CallsModule,
    CompletenessModule,
    HistoryModule,
    LabelsModule,
    OnCallModule,
    SilencesModule,
  ],
  providers: [
    AlertLookup,
    ExplainService,
    FiringsService,
    HistoryService,
    PastAlerts,
    ReviewService,
    TimelineService,
  ],
  exports: [
    AlertLookup,
    ExplainService,
    FiringsService,
    HistoryService,
    PastAlerts,
    ReviewService,
    TimelineService,
  ],
})
export class ExplainModule {}
