import * as z from 'zod/mini';
import { MUTE_REASONS } from './common.ts';
import {
  MAX_NOTE_LENGTH,
  REASSIGNMENT_OBSTACLES,
  reassignedSchema,
  reassignmentTargetSchema,
} from './reassignments.ts';
import { recipientFields } from './recipients.ts';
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
} from './schema.ts';

/** As many as one acknowledgement can cover. */
export const MAX_ESCALATED_ALERTS = 10_000;

const by = described(
  z.optional(z.string().check(z.maxLength(100))),
  'Defaults to the authenticated user.',
);
const token = z.string().check(z.maxLength(100));

export const escalationPreviewRequest = z.object({
  alerts: described(
    z.array(fingerprint).check(z.minLength(1), z.maxLength(MAX_ESCALATED_ALERTS)),
    'Fingerprints.',
  ),
  by: described(
    z.optional(z.string().check(z.maxLength(100))),
    'The requester, whose own steps are skipped. Defaults to the authenticated user.',
  ),
  to: described(
    z.optional(z.string().check(z.minLength(1), z.maxLength(300))),
    'Reassigns the alerts to this team or person instead of the next step. Write `person:NAME` if a team has the same name.',
  ),
});
export type EscalationPreviewRequest = z.infer<typeof escalationPreviewRequest>;

export const escalateRequest = z.extend(escalationPreviewRequest, {
  preview: described(token, 'The `id` of the preview of the same alerts, requester and target.'),
  note: described(
    z.optional(z.string().check(z.maxLength(MAX_NOTE_LENGTH))),
    'Shown in the page to the target. Requires `to`.',
  ),
});
export type EscalateRequest = z.infer<typeof escalateRequest>;

export const recipientSchema = model('Recipient', 'Whom a notification is for.', recipientFields);

export const escalationPreviewSchema = model(
  'EscalationPreview',
  'The effect of escalating alerts now.',
  () => ({
    id: string('Opaque. Valid on every replica until the effect changes.'),
    alerts: array(
      string(),
      'The fingerprints of the alerts that are firing, are not muted and have a next step. If the requester holds some, only those.',
    ),
    recipients: array(recipientSchema, 'The next steps. Empty if there are none.'),
    restarted: optional(
      array(recipientSchema),
      'Who else is paged immediately, because the acknowledgements end.',
    ),
    otherAlerts: optional(
      integer(),
      'Number of other alerts of the acknowledgements that are escalated too, because they would page the requester.',
    ),
    requested: array(
      recipientSchema,
      'The steps that users have already escalated these alerts to, since their last acknowledgement.',
    ),
    acknowledgements: array(
      z.object({
        id: string(),
        by: string(),
        otherAlerts: integer('Number of other firing alerts that it covers.'),
      }),
      'The acknowledgements that would end.',
    ),
    to: optional(reassignmentTargetSchema, 'Set for a reassignment.'),
    isGivenBack: flag("The target is the alerts' own team."),
    takenFrom: optional(
      array(string()),
      'The other teams and people whose escalation a reassignment stops.',
    ),
    obstacle: optional(
      oneOf(REASSIGNMENT_OBSTACLES),
      'Why nothing would be reassigned: the alerts are `muted`, resolved or without escalation, the target is their `current` one, or it has `nobody` else to page.',
    ),
    canReassign: flag(
      'One of the alerts is firing and unmuted on a route with escalation, and a target exists.',
    ),
    reassigned: optional(reassignedSchema),
  }),
);
export type EscalationPreview = Infer<typeof escalationPreviewSchema>;

export const pageRequest = z.object({
  id: described(
    z
      .string()
      .check(
        z.regex(/^[\w.-]{1,64}$/, 'expected 1 to 64 letters, digits, dots, hyphens or underscores'),
      ),
    'Chosen by the client. A retry with the same ID does not page again.',
  ),
  message: z.string().check(z.maxLength(1000), z.regex(/\S/, 'expected a non-empty message')),
  preview: described(
    z.optional(token),
    'The `id` of a preview. Rejects the page if the recipients have changed since.',
  ),
  by,
});
export type PageRequest = z.infer<typeof pageRequest>;

export const pagePreviewSchema = model('PagePreview', 'The effect of paging a team now.', () => ({
  id: string('Opaque. Valid on every replica until the recipients change.'),
  labels: labels(),
  recipients: array(recipientSchema, 'Who is notified first. If empty, the page is rejected.'),
  mutedBy: optional(oneOf(MUTE_REASONS), 'What would mute the page.'),
}));
export type PagePreview = Infer<typeof pagePreviewSchema>;

export const pageResponseSchema = model('PageResponse', 'The alert of a manual page.', () => ({
  fingerprint: string(),
  recipients: array(recipientSchema, 'Who is notified first. Empty if the page already existed.'),
}));
export type PageResponse = Infer<typeof pageResponseSchema>;
