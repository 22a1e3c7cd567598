import { Module } from '@nestjs/common';
import { HttpClientModule } from '../go/http-client/http-client.module.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { TracingModule } from '../telemetry/tracing/tracing.module.ts';
import { RecordsModule } from '../cluster/records/records.module.ts';
import { ContactHealth } from './contacts/contact-health.ts';
import { ContactTracker } from './contacts/contact-tracker.ts';
import { IntegrationBuilder } from './integration-builder.ts';
import { TestCallLimiter } from './contacts/test-call-limiter.ts';

/** Builds the integrations for email, webhooks, chats and paging services, and tracks contact methods. */
@Module({
  imports: [HttpClientModule, NotifyModule, RecordsModule, TracingModule],
  providers: [ContactHealth, ContactTracker, IntegrationBuilder, TestCallLimiter],
  exports: [ContactHealth, IntegrationBuilder],
})
export class ReceiversModule {}
