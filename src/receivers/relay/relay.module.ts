import { Module } from '@nestjs/common';
import { HttpClientModule } from '../../go/http-client/http-client.module.ts';
import { Relay } from './relay.ts';

/** Forwards messages posted over HTTP to WeCom, without routing or grouping. */
@Module({
  imports: [HttpClientModule],
  providers: [Relay],
  exports: [Relay],
})
export class RelayModule {}
