import { Module } from '@nestjs/common';
import { HttpClients } from './http-clients.ts';

@Module({
  providers: [HttpClients],
  exports: [HttpClients],
})
export class HttpClientModule {}
