import { Module } from '@nestjs/common';
import { RecordsModule } from '../../cluster/records/records.module.ts';
import { Calls } from './calls.ts';

@Module({
  imports: [RecordsModule],
  providers: [Calls],
  exports: [Calls],
})
export class CallsModule {}
