import { Module } from '@nestjs/common';
import { RecordsModule } from '../cluster/records/records.module.ts';
import { HttpClientModule } from '../go/http-client/http-client.module.ts';
import { StateModule } from '../state/state.module.ts';
import { AccessControl } from './access-control.ts';
import { SessionStore } from './session-store.ts';

@Module({
  imports: [HttpClientModule, RecordsModule, StateModule],
  providers: [AccessControl, SessionStore],
  exports: [AccessControl],
})
export class AccessModule {}
