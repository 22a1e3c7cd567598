import * as z from 'zod/mini';
import { stateCountsSchema } from './alert-view.ts';
import { acknowledgedBySchema, muteViewSchema } from './common.ts';
import { NOTIFY_REASONS, integrationOutcomeSchema, flushViewSchema } from './history.ts';
import {
  array,
  boolean,
  fieldsOf,
  flag,
  type Infer,
  integer,
  labels,
  model,
  oneOf,
  optional,
  string,
  timestamp,
} from './schema.ts';
import { personFields, recipientFields } from './recipients.ts';

export const followUpViewSchema = model('FollowUpView', 'A pending escalation.', () => ({
  ...recipientFields(),
  unless: oneOf(
    ['acknowledged', 'delivered'],
    'The condition that cancels it. `delivered`: every integration has been notified.',
  ),
  dueAt: timestamp('When the first alert escalates.'),
  alerts: integer(),
  returnsTo: optional(
    string(),
    'Set for the return of reassigned alerts, to the name of their team.',
  ),
}));
export type FollowUpView = Infer<typeof followUpViewSchema>;

export const integrationStatusSchema = model(
  'IntegrationStatus',
  'The state of one integration for a group.',
  () => ({
    integration: string('For example `webhook`.'),
    index: integer('Position among the integrations of this type in the receiver.'),
    ...personFields(),
    sendResolved: boolean(),
    lastTold: optional(
      z.object({ at: timestamp(), firing: integer(), resolved: integer() }),
      'The last notification by any replica, from the notification log.',
    ),
    unconfirmed: flag('An attempt since then had an unknown outcome.'),
    lastOutcome: optional(
      z.object({ ...fieldsOf(integrationOutcomeSchema), at: timestamp() }),
      'From the last flush of this process that reached the integration.',
    ),
    failing: optional(
      z.object({ since: timestamp(), attempts: integer(), message: string() }),
      'Consecutive failed attempts across flushes, with the last error.',
    ),
    undelivered: optional(
      integer(),
      'While the notification fails or is paused, the firing alerts of the group that the integration lacks.',
    ),
    pausedUntil: optional(
      timestamp(),
      'The notification waits for a pause that its destination has requested.',
    ),
    attemptStartedAt: optional(
      timestamp(),
      'Set while an attempt of this replica has been waiting for a response for at least 3 seconds.',
    ),
    nextRepeatAt: optional(
      timestamp(),
      'The earliest flush that repeats the notification. Omitted if acknowledgements suppress all repeats.',
    ),
    next: optional(
      oneOf(NOTIFY_REASONS),
      'What the next flush does if nothing changes. Omitted if all alerts are muted.',
    ),
    acknowledged: flag('The next repeat is suppressed because all firing alerts are acknowledged.'),
  }),
);
export type IntegrationStatus = Infer<typeof integrationStatusSchema>;

export const groupStatusSchema = model('GroupStatus', 'The state of an aggregation group.', () => ({
  id: string(),
  groupKey: string('The key in the notification log.'),
  labels: labels(),
  ...recipientFields(),
  routeId: string(),
  groupWaitMs: integer(),
  groupIntervalMs: integer(),
  repeatIntervalMs: integer(),
  counts: stateCountsSchema,
  nextFlushAt: timestamp(),
  flushingSince: optional(timestamp(), 'Set during a flush.'),
  muted: optional(muteViewSchema, 'Set while time intervals mute the route.'),
  integrations: array(integrationStatusSchema),
  acknowledged: optional(array(acknowledgedBySchema), 'Newest first.'),
  followUps: optional(array(followUpViewSchema), 'Pending escalations, earliest first.'),
  followUpOf: optional(string(), 'For an escalation group, the receiver it escalated from.'),
}));
export type GroupStatus = Infer<typeof groupStatusSchema>;

export const groupDetailSchema = model(
  'GroupDetail',
  'An aggregation group with its recent flushes.',
  () => ({
    ...fieldsOf(groupStatusSchema),
    flushes: array(flushViewSchema, 'The latest 20, newest first.'),
  }),
);
export type GroupDetail = Infer<typeof groupDetailSchema>;
