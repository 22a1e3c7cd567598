import { array, type Infer, integer, model, optional, string, timestamp } from './schema.ts';

const dutyTimeSchema = model(
  'DutyTime',
  "Elapsed time, split in the schedule's time zone.",
  () => ({
    workingMs: integer('Within the working hours.'),
    nightMs: integer('The rest of the working days.'),
    weekendMs: integer('The other days.'),
  }),
);

const rowSchema = model('OnCallReportRow', 'The duties of one person in one schedule.', () => ({
  person: string(),
  schedule: string('Empty for the pages that no schedule caused.'),
  onCall: dutyTimeSchema,
  backup: dutyTimeSchema,
  computedMs: integer(
    'The part of `onCall` and `backup` that was computed afterwards, because no replica was recording.',
  ),
  pages: integer(
    'Delivered notifications with firing alerts, including repeats, in the hours that start in the period.',
  ),
}));
export type OnCallReportRow = Infer<typeof rowSchema>;

export const onCallReportSchema = model(
  'OnCallReport',
  "Each person's time on call, and their pages.",
  () => ({
    from: timestamp(),
    to: timestamp('Never in the future.'),
    unknownUntil: optional(timestamp(), 'The start of the record, if it is after `from`.'),
    rows: array(rowSchema, 'By person and schedule. Includes deleted people and schedules.'),
  }),
);
export type OnCallReport = Infer<typeof onCallReportSchema>;
