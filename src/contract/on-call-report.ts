import * as z from 'zod/mini';
import {
  array,
  fieldsOf,
  type Infer,
  integer,
  model,
  optional,
  string,
  timestamp,
} from './schema.ts';

const dutyTimeSchema = model(
  'DutyTime',
  "Elapsed time, split in the schedule's time zone.",
  () => ({
    workingMs: integer('Within the working hours.'),
    nightMs: integer('The rest of the working days.'),
    weekendMs: integer('The other days.'),
  }),
);

const totalSchema = model(
  'OnCallReportTotal',
  'The duties of one person in all schedules.',
  () => ({
    person: string(),
    onCall: dutyTimeSchema,
    onCallMs: integer('The sum of `onCall`.'),
    backup: dutyTimeSchema,
    backupMs: integer('The sum of `backup`.'),
    computedMs: integer(
      'The part of `onCall` and `backup` that was computed afterwards, because no replica was recording.',
    ),
    unknownMs: integer(
      'The time for which the schedule has no record, and which is counted for no one. In a total, the longest of any schedule.',
    ),
    pages: integer(
      'Delivered notifications with firing alerts, including repeats, in the hours that start in the period.',
    ),
  }),
);
export type OnCallReportTotal = Infer<typeof totalSchema>;

const rowSchema = model('OnCallReportRow', 'The duties of one person in one schedule.', () => ({
  ...fieldsOf(totalSchema),
  schedule: string('Empty for the pages that no schedule caused.'),
}));
export type OnCallReportRow = Infer<typeof rowSchema>;

export const onCallReportSchema = model(
  'OnCallReport',
  "Each person's time on call, and their pages.",
  () => ({
    from: timestamp(),
    to: timestamp('Exclusive, and never in the future.'),
    unknownUntil: optional(timestamp(), 'The start of the record, if it is after `from`.'),
    unknown: array(
      z.object({ from: timestamp(), to: timestamp() }),
      'The periods for which a schedule has no record, oldest first.',
    ),
    rows: array(rowSchema, 'By person and schedule. Includes deleted people and schedules.'),
    totals: array(totalSchema, 'By person. Duties in two schedules at the same time count twice.'),
  }),
);
export type OnCallReport = Infer<typeof onCallReportSchema>;
