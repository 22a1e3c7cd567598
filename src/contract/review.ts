import { departedPeersSchema, unavailablePeersSchema } from './common.ts';
import { pastAlertSchema } from './history.ts';
import {
  array,
  flag,
  type Infer,
  integer,
  labels,
  model,
  optional,
  string,
  timestamp,
} from './schema.ts';
import { timelineGapSchema } from './timeline.ts';

const flappingSchema = model(
  'Flapping',
  'At least three firings began within 15 minutes after the same alert had resolved.',
  () => ({
    flaps: integer('The number of these firings.'),
    keepFiringMs: integer(
      'How much longer `keep_firing` must keep the alerts firing to prevent them.',
    ),
  }),
);

export const reviewRowSchema = model('ReviewRow', 'The counts of a set of alerts.', () => ({
  labels: labels('The `countBy` labels. A label that the alerts lack is empty.'),
  firings: integer(
    'Firing periods that started in the time range. With `receiver` or `person`, only those that they were notified of.',
  ),
  notifications: integer(
    'Messages that an integration accepted with at least one of the alerts as firing. A digest counts once.',
  ),
  escalations: integer('The notifications that an escalation or fallback rule caused.'),
  offHours: integer('The notifications outside working hours.'),
  unconfirmed: integer(
    'Attempts with an unknown outcome, such as a timeout. Not included in `notifications`.',
  ),
  acknowledged: integer('The firings that were acknowledged, or included in an acknowledgement.'),
  medianTimeToAcknowledgeMs: optional(
    integer(),
    'From the start of a firing to its first acknowledgement. Included firings do not count. Omitted if no other was acknowledged.',
  ),
  flapping: optional(flappingSchema),
  dailyFirings: array(integer(), 'One count for each of `days`.'),
  dailyNotifications: array(integer(), 'One count for each of `days`.'),
}));
export type ReviewRow = Infer<typeof reviewRowSchema>;

export const reviewPersonSchema = model(
  'ReviewPerson',
  'The notifications of one person, counted as in `ReviewRow`.',
  () => ({
    person: string(),
    notifications: integer(),
    escalations: integer(),
    offHours: integer(),
    unconfirmed: integer(),
    dailyNotifications: array(integer()),
  }),
);
export type ReviewPerson = Infer<typeof reviewPersonSchema>;

export const reviewResponseSchema = model(
  'ReviewResponse',
  'Alerts ranked by their firings and notifications.',
  () => ({
    from: timestamp(),
    to: timestamp('Never in the future.'),
    timeZone: string(),
    days: array(string(), 'The dates of the time range in `timeZone`, such as `2026-03-01`.'),
    total: reviewRowSchema,
    rows: array(reviewRowSchema, 'A message with alerts of several rows counts in each of them.'),
    rowCount: integer('The number of rows before `limit` was applied.'),
    firings: optional(
      array(pastAlertSchema),
      'With `firings`, the latest of those that `total` counts.',
    ),
    people: optional(
      array(reviewPersonSchema),
      'Most notifications first. Omitted if no person was notified.',
    ),
    gaps: array(timelineGapSchema, 'Periods for which the counts may be too low.'),
    acknowledgementsIncomplete: flag('The alerts of some acknowledgements are unknown.'),
    departedPeers: departedPeersSchema,
    unavailablePeers: unavailablePeersSchema,
  }),
);
export type ReviewResponse = Infer<typeof reviewResponseSchema>;
