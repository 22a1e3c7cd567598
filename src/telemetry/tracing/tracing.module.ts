import { Module } from '@nestjs/common';
import { Logger } from '../../base/logger.ts';
import { provide } from '../../base/provide.ts';
import { HttpClientModule } from '../../go/http-client/http-client.module.ts';
import { HttpClients } from '../../go/http-client/http-clients.ts';
import { createTracing } from './create-tracing.ts';
import { Tracing } from './tracing.ts';

@Module({
  imports: [HttpClientModule],
  providers: [
    provide(Tracing, [Logger, HttpClients], (logger, http) => createTracing(logger, http.deps)),
  ],
  exports: [Tracing],
})
export class TracingModule {}
