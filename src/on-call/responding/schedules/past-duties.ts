import { Injectable } from '@nestjs/common';
import { Clock } from '../../../base/clock.ts';
import { ShiftRecorder } from '../../../on-call/messages/shift-recorder.ts';
import { type RecordedDuty, ShiftLog } from '../../../on-call/schedules/record/shift-log.ts';
import type { Period } from '../../../on-call/schedules/rotation.ts';
import type { DutyPeriod } from './schedule-views.ts';

/** Reads the shift record in the form that the views share with the roster. */
@Injectable()
export class PastDuties {
  constructor(
    private readonly log: ShiftLog,
    private readonly recorder: ShiftRecorder,
    private readonly clock: Clock,
  ) {}

  /** Covers the elapsed part of the period. */
  async of(schedule: string, { startsAtMs, endsAtMs }: Period): Promise<readonly DutyPeriod[]> {
    const elapsedMs = Math.min(endsAtMs, Math.floor(this.clock.now()));
    if (elapsedMs <= startsAtMs) return [];
    const recordedMs = Math.max(startsAtMs, Math.min(elapsedMs, await this.recorder.update()));
    const duties = [...this.log.duties(schedule, { startsAtMs, endsAtMs: recordedMs })];
    if (recordedMs < elapsedMs)
      duties.push({
        startsAtMs: recordedMs,
        endsAtMs: elapsedMs,
        duty: undefined,
        isUnknown: true,
        isComputed: false,
      });
    return duties.map(toDutyPeriod);
  }
}

function toDutyPeriod({ duty, ...period }: RecordedDuty): DutyPeriod {
  const { member, unreachable, next, override: id, replaces } = duty ?? {};
  const override = id === undefined ? undefined : { id, replaces };
  return { ...period, member, unreachable, next, override, isUnknown: duty === undefined };
}
