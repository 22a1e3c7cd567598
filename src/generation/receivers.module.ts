import { Module } from '@nestjs/common';
import { HttpClientModule } from '../http-client/http-client.module.ts';
import { AcknowledgementsModule } from '../on-call/acknowledgements/acknowledgements.module.ts';
import { NotifyModule } from '../notify/notify.module.ts';
import { TracingModule } from '../telemetry/tracing/tracing.module.ts';
import { IntegrationBuilder } from './integration-builder.ts';

/** Email, webhooks, chats and paging services. */
@Module({
  imports: [AcknowledgementsModule, HttpClientModule, NotifyModule, TracingModule],
  providers: [IntegrationBuilder],
  exports: [IntegrationBuilder],
})
export class ReceiversModule {}
