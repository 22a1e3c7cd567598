import { Module } from '@nestjs/common';
import { CompletenessModule } from '../../alerts/completeness/completeness.module.ts';
import { AuditModule } from '../../api/audit/audit.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { ExplainModule } from '../../explain/explain.module.ts';
import { AcknowledgementsModule } from '../acknowledgements/acknowledgements.module.ts';
import { EscalationModule } from '../escalation/escalation.module.ts';
import { InclusionsModule } from '../messages/inclusions/inclusions.module.ts';
import { AcknowledgementRequests } from './acknowledgement-requests.ts';
import { Acknowledger } from './acknowledger.ts';
import { ReturnAudit } from './return-audit.ts';
import { OnCallModule } from '../wiring/on-call.module.ts';

/** What people do about a page, whichever channel they use. */
@Module({
  imports: [
    AcknowledgementsModule,
    AuditModule,
    CompletenessModule,
    ConfigModule,
    EscalationModule,
    ExplainModule,
    OnCallModule,
    InclusionsModule,
  ],
  providers: [Acknowledger, AcknowledgementRequests, ReturnAudit],
  exports: [Acknowledger, AcknowledgementRequests],
})
export class RespondingModule {}
