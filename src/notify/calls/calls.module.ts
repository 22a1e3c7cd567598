import { Module } from '@nestjs/common';
import { ClusterModule } from '../../cluster/cluster.module.ts';
import { Calls } from './calls.ts';

@Module({
  imports: [ClusterModule],
  providers: [Calls],
  exports: [Calls],
})
export class CallsModule {}
