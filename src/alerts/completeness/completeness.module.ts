import { Module } from '@nestjs/common';
import { StateModule } from '../../state/state.module.ts';
import { AlertsModule } from '../alerts.module.ts';
import { StateCompleteness } from './state-completeness.ts';

@Module({
  imports: [AlertsModule, StateModule],
  providers: [StateCompleteness],
  exports: [StateCompleteness],
})
export class CompletenessModule {}
