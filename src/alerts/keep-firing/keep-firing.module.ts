import { Module } from '@nestjs/common';
import { AlertsModule } from '../alerts.module.ts';
import { KeepFiring } from './keep-firing.ts';

@Module({ imports: [AlertsModule], providers: [KeepFiring], exports: [KeepFiring] })
export class KeepFiringModule {}
