import * as z from 'zod/mini';
import { ALERT_STATES, alertViewSchema } from './alert-view.ts';
import { auditEntrySchema } from './audit.ts';
import { OPERATORS, matcherViewSchema, formattedMatcherSchema } from './common.ts';
import { labelName, labelValue } from './requests.ts';
import {
  array,
  boolean,
  described,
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
import { silenceOutOfScope } from './scope.ts';

export const SILENCE_STATES = ['active', 'pending', 'expired'] as const;
export type SilenceState = (typeof SILENCE_STATES)[number];

export const SILENCE_SORTS = ['newest', 'creator'] as const;
export type SilenceSort = (typeof SILENCE_SORTS)[number];

export const MACHINE_SCOPES = ['none', 'exact', 'any-domain'] as const;
export type MachineScope = (typeof MACHINE_SCOPES)[number];

const MAX_MATCHERS = 200;
const MAX_PREVIEW_ALERTS = 500;
const MAX_EXPIRE_IDS = 1000;
export const MAX_RELATED_SILENCES = 10;
const MAX_DURATION_MS = 100 * 366 * 86_400_000;

const matcher = z.object({ name: labelName, operator: z.enum(OPERATORS), value: labelValue });
const matchers = z.array(matcher).check(z.minLength(1), z.maxLength(MAX_MATCHERS));
const furtherMatchers = z.optional(z.array(matchers).check(z.maxLength(MAX_RELATED_SILENCES)));

const machineScope = z.optional(z.enum(MACHINE_SCOPES));

const seenAlerts = z.object({
  filter: z.optional(z.array(labelValue).check(z.maxLength(MAX_MATCHERS))),
  receiver: z.optional(labelValue),
  person: z.optional(labelValue),
  state: z.optional(z.array(z.enum(ALERT_STATES))),
  acknowledged: z.optional(z.enum(['true', 'false'])),
  text: z.optional(z.array(labelValue).check(z.maxLength(MAX_MATCHERS))),
});
export type SeenAlerts = Infer<typeof seenAlerts>;

export const previewRequest = z.object({
  matchers,
  also: described(furtherMatchers, 'The matchers of further silences, whose alerts are included.'),
  machine: described(
    machineScope,
    'Includes the silences that saving with this value adds, and lists the alerts of the machine that none covers.',
  ),
  limit: described(
    z.optional(z.int().check(z.minimum(0), z.maximum(MAX_PREVIEW_ALERTS))),
    'Number of alerts to return. Defaults to 50.',
  ),
  seen: described(
    z.optional(seenAlerts),
    'The `GET /alerts` parameters of the list that the user is viewing.',
  ),
  labels: described(
    z.optional(z.record(labelName, labelValue)),
    'The alert to silence. `missing` then comes from a grant that covers it.',
  ),
});
export type PreviewRequest = Infer<typeof previewRequest>;

export const saveSilenceRequest = z.object({
  key: described(
    z.string().check(z.minLength(1), z.maxLength(100)),
    'A random idempotency key. A request with a known key edits the silence that the first one created.',
  ),
  id: described(
    z.optional(z.string().check(z.maxLength(64))),
    'The silence to edit. Omitted fields keep their values. Its `related` silences change with it, unless its matchers change.',
  ),
  matchers: z.optional(z.array(matcher).check(z.minLength(1))),
  also: described(
    furtherMatchers,
    'The matchers of further silences, which are created as `related` ones.',
  ),
  machine: described(
    machineScope,
    'If the matchers select a whole node or instance, `exact` adds `related` silences for its name in the other label, including the domain that its firing alerts have in `instance`. `any-domain` includes every domain. Any value replaces the previous `related` silences.',
  ),
  startsAt: described(
    z.optional(timestamp()),
    'Defaults to now, as does a time in the past. An active silence then keeps its start, unless its matchers change.',
  ),
  endsAt: z.optional(timestamp()),
  durationMs: described(
    z.optional(z.int().check(z.minimum(1), z.maximum(MAX_DURATION_MS))),
    'Instead of `endsAt`. Counts from the start or from now, whichever is later.',
  ),
  createdBy: z.optional(z.string()),
  comment: z.optional(z.string()),
  annotations: z.optional(labels()),
});
export type SaveSilenceRequest = Infer<typeof saveSilenceRequest>;

export const expireRequest = z.object({
  ids: z
    .array(z.string().check(z.maxLength(64)))
    .check(z.minLength(1), z.maxLength(MAX_EXPIRE_IDS)),
});
export type ExpireRequest = Infer<typeof expireRequest>;

export const silenceViewSchema = model('SilenceView', 'A silence.', () => ({
  id: string(),
  state: oneOf(SILENCE_STATES),
  matcherSets: array(
    array(matcherViewSchema),
    'An alert must match all matchers of one set. Only peers and imports create several sets.',
  ),
  startsAt: timestamp(),
  endsAt: timestamp(),
  updatedAt: timestamp(),
  outOfScope: silenceOutOfScope(),
  createdBy: string(),
  comment: string(),
  annotations: labels(),
  alerts: optional(
    integer(),
    'Number of matching firing alerts. Counted for at most 100 pending or expired silences.',
  ),
  related: optional(
    array(z.object({ id: string(), matcherSets: array(array(matcherViewSchema)) })),
    'The silences that are edited and expired with this one, for other names of a machine. Omitted in the response to a change.',
  ),
}));
export type SilenceView = Infer<typeof silenceViewSchema>;

export const silencesResponseSchema = model('SilencesResponse', 'A page of silences.', () => ({
  counts: described(z.record(z.enum(SILENCE_STATES), integer()), 'Ignores the `state` parameter.'),
  offset: integer(),
  page: array(silenceViewSchema),
}));
export type SilencesResponse = Infer<typeof silencesResponseSchema>;

export const silenceDetailSchema = model('SilenceDetail', 'A silence with its audit log.', () => ({
  ...fieldsOf(silenceViewSchema),
  audit: array(auditEntrySchema, 'The latest 50 entries, newest first.'),
}));
export type SilenceDetail = Infer<typeof silenceDetailSchema>;

const contradictionSchema = model(
  'MatcherContradiction',
  'A label whose matchers no value satisfies, so that the silence can mute nothing.',
  () => ({
    label: string(),
    suggestion: optional(string(), 'One matcher that accepts each of the listed values.'),
  }),
);

const machineAddressSchema = model(
  'MachineAddress',
  'Another name that alerts use for a machine.',
  () => ({
    kind: described(
      oneOf(['node', 'instance', 'ports']),
      '`ports` covers all ports of the instance in the request.',
    ),
    name: string(),
    matchers: array(matcherViewSchema, 'Its silence.'),
    added: array(
      matcherViewSchema,
      'Selects the alerts that its silence adds to those of the request.',
    ),
  }),
);
export type MachineAddress = Infer<typeof machineAddressSchema>;

const machinePreviewSchema = model('MachinePreview', 'The machine that a silence selects.', () => ({
  name: string(),
  domain: described(
    oneOf(['fixed', 'open', 'ambiguous']),
    '`any-domain` applies only to `open`. A `fixed` name has a domain or is an IP address. An `ambiguous` one fires in several domains.',
  ),
  fullName: optional(string(), 'Its name with a domain, as a firing alert has it.'),
  uncovered: integer(
    'Number of firing alerts that may belong to it, and that no silence of the request matches.',
  ),
  page: array(alertViewSchema, 'The most severe of them, up to `limit`.'),
}));

export const previewResponseSchema = model(
  'PreviewResponse',
  'The alerts that a silence would mute.',
  () => ({
    alerts: integer('Number of matching alerts.'),
    of: integer('Number of firing alerts.'),
    matchesEverything: boolean('Whether every matcher accepts arbitrary values.'),
    contradiction: optional(contradictionSchema),
    forbidden: flag(
      'The grants of the client or `silence_rules.require_one_of` reject the matchers.',
    ),
    missing: optional(
      array(matcherViewSchema),
      'The matchers to add, to bring the silence into the scope of the client.',
    ),
    owner: optional(string(), 'The matchers that contradict its grants, such as `team="db"`.'),
    addresses: optional(
      array(machineAddressSchema),
      'Set if the matchers select a whole node or instance: the silences of its other names that the client may create.',
    ),
    machine: optional(machinePreviewSchema, 'Set with `addresses`, if the request has `machine`.'),
    unseen: optional(
      integer(),
      'Number of matching alerts outside the `seen` list. They come first in `page`.',
    ),
    page: array(alertViewSchema),
  }),
);
export type PreviewResponse = Infer<typeof previewResponseSchema>;

export const expirePreviewSchema = model(
  'ExpirePreview',
  'The effect of expiring silences now.',
  () => ({
    unmuted: integer('Number of firing alerts that only these silences mute.'),
    stillMuted: integer(
      'Number of their alerts that another silence, an inhibition or a time interval also mutes.',
    ),
  }),
);
export type ExpirePreview = Infer<typeof expirePreviewSchema>;

export const expireResponseSchema = model(
  'ExpireResponse',
  'The result for each ID, in request order.',
  () => ({
    silences: array(
      z.object({
        id: string(),
        outcome: oneOf(['expired', 'not found', 'failed']),
        message: optional(string()),
      }),
    ),
  }),
);
export type ExpireResponse = Infer<typeof expireResponseSchema>;

export const matchersResponseSchema = model('MatchersResponse', 'Parsed matchers.', () => ({
  matchers: array(formattedMatcherSchema),
}));
export type MatchersResponse = Infer<typeof matchersResponseSchema>;
