import { Get, Query, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import * as z from 'zod/mini';
import { DAY_MS } from '../../../base/duration.ts';
import { cancelable, TimeSlices } from '../../../base/time-slices.ts';
import { databaseZone } from '../../../go/zones/zones.ts';
import { type OnCallReport, onCallReportSchema } from '../../../contract/on-call-report.ts';
import { DEFAULT_WORKING_HOURS, parseWorkingHours } from '../../../contract/review-options.ts';
import { dutyReport, type ReportQuery } from '../../../explain/on-call/duty-report.ts';
import { MONTH_PATTERN, monthPeriod } from '../../../explain/on-call/month-period.ts';
import { ActiveRoster } from '../../../on-call/readers/active-roster.ts';
import { ShiftRecorder } from '../../../on-call/messages/shift-recorder.ts';
import { ShiftLog } from '../../../on-call/schedules/record/shift-log.ts';
import type { Period } from '../../../on-call/schedules/rotation.ts';
import { ApiError } from '../../http/api-error.ts';
import { Endpoint } from '../../http/endpoint.ts';
import { invalid } from '../common/errors.ts';
import { ExtController } from '../common/ext-controller.ts';
import { singleParam, timestampParam, timeZoneParam } from '../common/query-params.ts';
import { reportCsv } from './report-csv.ts';
import { scheduleNamed } from '../../../on-call/responding/schedules/schedules.service.ts';

const DEFAULT_DAYS = 30;
const CSV_HEADERS = {
  'content-type': 'text/csv; charset=utf-8',
  'content-disposition': 'attachment; filename="on-call-report.csv"',
};

const text = z.string().check(z.maxLength(1024));
const monthText = z
  .string()
  .check(z.regex(MONTH_PATTERN, 'expected a month such as 2027-01, or "last"'));
const reportQuery = z.object({
  month: singleParam(
    z.optional(monthText),
    'A calendar month such as `2027-01`, or `last`, instead of `from` and `to`.',
  ),
  from: timestampParam(`Defaults to ${DEFAULT_DAYS} days before the end.`),
  to: timestampParam('Exclusive. Defaults to now.'),
  timeZone: timeZoneParam('The time zone of `month`, and of the period in the CSV.'),
  schedule: singleParam(z.optional(text), 'Report only this schedule.'),
  workingHours: singleParam(
    z._default(text, DEFAULT_WORKING_HOURS),
    'A range of weekdays and a range of times.',
  ),
  format: singleParam(z._default(z.enum(['json', 'csv']), 'json'), 'CSV has the rows, in hours.'),
});
type ReportParams = z.infer<typeof reportQuery>;

@ExtController('on-call-report')
export class ReportController {
  constructor(
    private readonly log: ShiftLog,
    private readonly recorder: ShiftRecorder,
    private readonly roster: ActiveRoster,
    private readonly slices: TimeSlices,
  ) {}

  @Get()
  @Endpoint({
    summary: "Report each person's hours on call, and their pages",
    role: 'viewer',
    response: onCallReportSchema,
    errors: {
      404: 'No schedule has this name, or had it in the period.',
      503: 'The replica has not loaded the shared state yet.',
    },
  })
  async get(
    @Query({ schema: reportQuery }) query: ReportParams,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<OnCallReport | Buffer> {
    const { socket } = reply.request.raw;
    // A disconnect over HTTP/1.1 only ends the socket's readable side. `sent` is true after `--web.timeout`.
    const isAbandoned = (): boolean => reply.sent || socket.destroyed || socket.readableEnded;
    const steps = dutyReport(this.log, await this.#resolve(query));
    const report = await this.slices.run(cancelable(steps, isAbandoned));
    if (report === undefined) throw ApiError.withCode(499, 'client closed request');
    if (query.format === 'json') return report;
    void reply.headers(CSV_HEADERS);
    return Buffer.from(reportCsv(report, query.timeZone));
  }

  async #resolve({ schedule, ...query }: ReportParams): Promise<ReportQuery> {
    const workingHours = parseWorkingHours(query.workingHours);
    if (workingHours === undefined)
      throw invalid(
        'workingHours',
        `expected days and times such as "${DEFAULT_WORKING_HOURS}"`,
      ).withReason({ type: 'workingHours' });
    if (!this.recorder.hasSharedState)
      throw ApiError.withCode(503, 'the shift record has not been loaded yet; try again');
    const period = periodOf(query, await this.recorder.update());
    if (schedule !== undefined && !this.log.schedules(period).has(schedule))
      scheduleNamed(this.roster.current, schedule);
    return { ...period, workingHours, schedule };
  }
}

function periodOf(
  { month, from, to, timeZone }: Omit<ReportParams, 'schedule'>,
  nowMs: number,
): Period {
  if (month !== undefined && (from ?? to) !== undefined)
    throw invalid('month', 'expected either a month, or "from" and "to"');
  const whole = month === undefined ? undefined : monthPeriod(month, databaseZone(timeZone), nowMs);
  const endsAtMs = Math.min(whole?.endsAtMs ?? to ?? nowMs, nowMs);
  const startsAtMs = whole?.startsAtMs ?? from ?? endsAtMs - DEFAULT_DAYS * DAY_MS;
  if (startsAtMs < endsAtMs) return { startsAtMs, endsAtMs };
  const error = whole
    ? invalid('month', 'expected a month that has started')
    : invalid('from', 'expected a time in the past and before "to"');
  throw error.withReason({ type: 'period' });
}
