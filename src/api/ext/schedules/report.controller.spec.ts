import { describe, expect, it } from '@jest/globals';
import type { FastifyReply } from 'fastify';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { stub } from '../../../base/testing/stub.ts';
import { TimeSlices } from '../../../base/time-slices.ts';
import { DEFAULT_WORKING_HOURS } from '../../../contract/review-options.ts';
import type { ActiveRoster } from '../../../on-call/readers/active-roster.ts';
import type { ShiftRecorder } from '../../../on-call/messages/shift-recorder.ts';
import type { ShiftLog } from '../../../on-call/schedules/record/shift-log.ts';
import { ReportController } from './report.controller.ts';

describe('the on-call report', () => {
  it.each([
    ['its client has closed the connection', { readableEnded: true }, {}],
    ['its client has reset the connection or stream', { destroyed: true }, {}],
    ['the timeout has responded', {}, { sent: true }],
  ])('reads no further schedule once %s', async (_, socketChange, replyChange) => {
    const socket = { destroyed: false, readableEnded: false };
    const reply = stub<FastifyReply>({ request: { raw: { socket } }, sent: false });
    const read: string[] = [];
    const log = stub<ShiftLog>({
      schedules: () => new Set(['a', 'b', 'c']),
      *duties() {},
      *pages(schedule) {
        read.push(schedule);
        if (schedule !== 'b') return;
        Object.assign(socket, socketChange);
        Object.assign(reply, replyChange);
        yield* [];
      },
    });
    const clock = new ManualClock();
    const controller = new ReportController(
      log,
      stub<ShiftRecorder>({ hasSharedState: true, update: () => Promise.resolve(clock.now()) }),
      stub<ActiveRoster>({}),
      new TimeSlices(clock),
    );
    const query = { workingHours: DEFAULT_WORKING_HOURS, format: 'json' } as const;
    const report = controller.get(stub<Parameters<typeof controller.get>[0]>(query), reply);
    await expect(report).rejects.toMatchObject({ status: 499 });
    expect(read).toEqual(['a', 'b']);
  });
});
