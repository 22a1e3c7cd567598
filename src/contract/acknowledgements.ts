import * as z from 'zod/mini';
import { ACKNOWLEDGEMENT_CHANNELS } from './common.ts';
import { othersAlertsSchema, reassignedSchema } from './reassignments.ts';
import { fingerprint } from './requests.ts';
import {
  array,
  described,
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
import { outOfScopeSchema } from './scope.ts';

const MAX_ALERTS = 10_000;
/** A selection in the web UI can span many acknowledgements. */
const MAX_PREVIEWED_ALERTS = 100_000;
const YEAR_MS = 366 * 24 * 3_600_000;
const text = z.string().check(z.maxLength(1000));
const durationMs = z.int().check(z.minimum(0), z.maximum(YEAR_MS));

export const acknowledgeRequest = z.object({
  key: described(
    z.optional(z.string().check(z.minLength(1), z.maxLength(100))),
    'A random idempotency key. Repeating the request with the same key has no further effect, on any replica.',
  ),
  alerts: described(
    z.optional(z.array(fingerprint).check(z.minLength(1), z.maxLength(MAX_ALERTS))),
    'Fingerprints, which may include muted alerts. Set either this or `group`.',
  ),
  group: described(z.optional(text), 'A group ID. Skips its muted alerts, unless all are muted.'),
  startedBy: described(
    z.optional(z.iso.datetime({ offset: true })),
    'Skips alerts that have fired again since. Set it to the latest `startsAt` that the user saw.',
  ),
  by: described(z.optional(text), 'Defaults to the authenticated user.'),
  comment: z.optional(text),
  forMs: described(
    z.optional(durationMs),
    'Duration; 0 lasts until the alerts resolve. Defaults to `acknowledge.for`.',
  ),
  includeNew: described(
    z.optional(z.boolean()),
    "Also covers alerts that join these alerts' incidents with the same name and severity. They notify the first step, but do not escalate.",
  ),
  includeReassigned: described(
    z.optional(z.boolean()),
    "Whether to cover the alerts that a reassignment makes another team's or person's, which stops their escalation. By default, they are skipped unless there are no others.",
  ),
  via: z.optional(z.enum(['page', 'api', 'chat'])),
});
export type AcknowledgeRequest = z.infer<typeof acknowledgeRequest>;

export const updateAcknowledgementRequest = z.object({
  key: acknowledgeRequest.shape.key,
  by: acknowledgeRequest.shape.by,
  takeOver: described(z.optional(z.boolean()), 'Makes `by` the owner.'),
  forMs: described(
    z.optional(durationMs),
    'New duration, from now; 0 lasts until the alerts resolve. Never shortens the acknowledgement.',
  ),
  comment: described(z.optional(text), 'A note. Earlier notes are kept.'),
  via: acknowledgeRequest.shape.via,
});
export type UpdateAcknowledgementRequest = z.infer<typeof updateAcknowledgementRequest>;

export const acknowledgementPreviewRequest = z.object({
  alerts: described(
    z.optional(z.array(fingerprint).check(z.maxLength(MAX_PREVIEWED_ALERTS))),
    'Fingerprints. Defaults to all alerts of `remove`.',
  ),
  by: acknowledgeRequest.shape.by,
  remove: described(z.optional(text), 'The ID of an acknowledgement that would be removed.'),
});
export type AcknowledgementPreviewRequest = z.infer<typeof acknowledgementPreviewRequest>;

export const acknowledgementPreviewSchema = model(
  'AcknowledgementPreview',
  'Who has acknowledged some alerts.',
  () => ({
    forMs: integer('The default duration; 0 lasts until the alerts resolve.'),
    owners: array(
      string(),
      'The owners of the active acknowledgements of any of the alerts, except `remove`.',
    ),
    others: optional(array(othersAlertsSchema), 'The alerts that `by` does not hold.'),
    owner: optional(string(), 'The owner of `remove`. Omitted if it has ended for these alerts.'),
  }),
);
export type AcknowledgementPreview = Infer<typeof acknowledgementPreviewSchema>;

export const acknowledgementUpdateSchema = model(
  'AcknowledgementUpdate',
  'A takeover, an extension, a note, or several of them.',
  () => ({
    at: timestamp(),
    by: string(),
    takenOverFrom: optional(string(), 'The previous owner, if `by` took over.'),
    extended: flag('The acknowledgement was extended.'),
    until: optional(
      timestamp(),
      'The new expiry. Omitted if it was extended until the alerts resolve.',
    ),
    comment: optional(string(), 'The note.'),
  }),
);
export type AcknowledgementUpdate = Infer<typeof acknowledgementUpdateSchema>;

export const acknowledgedAlertSchema = model(
  'AcknowledgedAlert',
  'A firing alert that is acknowledged.',
  () => ({
    fingerprint: string(),
    labels: labels(),
    summary: optional(string(), 'As in `AlertView`.'),
    object: optional(string(), 'As in `AlertView`.'),
    reporterLabels: optional(array(string()), 'As in `AlertView`.'),
    outOfScope: optional(outOfScopeSchema),
    startsAt: timestamp(),
    included: flag('It joined the incident after the acknowledgement.'),
    reassigned: optional(reassignedSchema),
  }),
);
export type AcknowledgedAlert = Infer<typeof acknowledgedAlertSchema>;

export const acknowledgementViewSchema = model(
  'AcknowledgementView',
  'An acknowledgement, which stops repeat notifications and escalation.',
  () => ({
    id: string(),
    state: oneOf(
      ['active', 'ended'],
      'Ended: expired, removed, or all of its alerts have resolved and it includes no new ones.',
    ),
    by: string('The owner: the author, or the last user who took it over.'),
    createdBy: optional(string(), 'The author. Omitted if there are no updates.'),
    updates: optional(
      array(acknowledgementUpdateSchema),
      'Oldest first. Omitted if there are none.',
    ),
    via: oneOf(ACKNOWLEDGEMENT_CHANNELS),
    comment: string(),
    at: timestamp(),
    until: optional(timestamp(), 'Omitted if it lasts until the alerts resolve.'),
    withdrawnAt: optional(timestamp()),
    alerts: integer('Number of alerts originally acknowledged, except those removed since.'),
    titles: optional(
      array(string()),
      'The names and objects of up to three of them. Omitted if unknown.',
    ),
    included: optional(
      integer(),
      'Number of alerts that have joined since, except those removed. Omitted unless `includeNew` was set.',
    ),
    includesNew: optional(
      array(labels()),
      'The labels that a new alert of the incident must have to be included, one set per incident, name and severity. Omitted if no more alerts are included.',
    ),
    allMuted: flag(
      'Only in the response to a request with `group`: it covers muted alerts, because the group has no others.',
    ),
    skipped: optional(
      array(othersAlertsSchema),
      'Only in the response to its creation: the alerts that `includeReassigned` would have covered.',
    ),
    firing: integer('Number of firing alerts still covered.'),
    page: array(acknowledgedAlertSchema, 'At most 20 of the firing alerts.'),
  }),
);
export type AcknowledgementView = Infer<typeof acknowledgementViewSchema>;

export const acknowledgementsResponseSchema = model(
  'AcknowledgementsResponse',
  'A list of acknowledgements.',
  () => ({
    forMs: integer('The default duration; 0 lasts until the alerts resolve.'),
    acknowledgements: array(acknowledgementViewSchema, 'Oldest first.'),
  }),
);
export type AcknowledgementsResponse = Infer<typeof acknowledgementsResponseSchema>;
