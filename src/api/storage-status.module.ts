import { Module } from '@nestjs/common';
import { HistoryModule } from '../history/history.module.ts';
import { StateModule } from '../state/state.module.ts';
import { StorageStatus } from './storage-status.ts';

@Module({
  imports: [HistoryModule, StateModule],
  providers: [StorageStatus],
  exports: [StorageStatus],
})
export class StorageStatusModule {}
