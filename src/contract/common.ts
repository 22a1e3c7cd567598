import {
  array,
  fieldsOf,
  flag,
  type Infer,
  integer,
  model,
  oneOf,
  optional,
  string,
  timestamp,
} from './schema.ts';

/** RFC 3339 with milliseconds, in UTC: `2026-03-01T10:00:00.000Z`. */
export type Timestamp = string;

/** Labels or annotations, sorted by name. */
export type Labels = Readonly<Record<string, string>>;

export const OPERATORS = ['=', '!=', '=~', '!~'] as const;
export type Operator = (typeof OPERATORS)[number];

export const MUTE_REASONS = [
  'silence',
  'inhibition',
  'mute_time_interval',
  'active_time_interval',
] as const;
export type MutedBy = (typeof MUTE_REASONS)[number];

/** Where an acknowledgement was made. `page` is the web UI. */
export const ACKNOWLEDGEMENT_CHANNELS = ['page', 'link', 'api', 'chat'] as const;

const errorReasonSchema = model(
  'ErrorReason',
  'The cause of a rejected request, for translation.',
  () => ({
    type: oneOf([
      'absent',
      'acknowledgementEnded',
      'covered',
      'ended',
      'firedAgain',
      'forbidden',
      'leaves',
      'noDuty',
      'noIncident',
      'noShift',
      'notFiring',
      'notMember',
      'onCall',
      'pastEnd',
      'period',
      'reassigned',
      'recipientsChanged',
      'samePerson',
      'silenceComment',
      'silenceExpired',
      'silenceMatchers',
      'silenceScope',
      'silenceTooLong',
      'tooFar',
      'tooLong',
      'tooMany',
      'unavailable',
      'workingHours',
    ]),
    name: optional(string(), 'The person or team concerned.'),
    other: optional(string(), 'Their replacement.'),
    at: optional(timestamp()),
    n: optional(integer(), 'A limit, in days.'),
  }),
);
export type ErrorReason = Infer<typeof errorReasonSchema>;

export const errorResponseSchema = model(
  'ErrorResponse',
  'The body of every error response.',
  () => ({
    code: integer('The HTTP status code.'),
    message: string('Names the invalid input. The wording may change.'),
    reason: optional(errorReasonSchema),
  }),
);
export type ErrorResponse = Infer<typeof errorResponseSchema>;

export const matcherViewSchema = model(
  'MatcherView',
  'A condition on a label. A missing label has the empty value.',
  () => ({
    name: string(),
    operator: oneOf(OPERATORS),
    value: string(),
  }),
);
export type MatcherView = Infer<typeof matcherViewSchema>;

export const formattedMatcherSchema = model(
  'FormattedMatcher',
  'A matcher with its text form.',
  () => ({
    ...fieldsOf(matcherViewSchema),
    text: string('For example `severity="critical"`.'),
  }),
);
export type FormattedMatcher = Infer<typeof formattedMatcherSchema>;

export const acknowledgedSchema = model(
  'Acknowledged',
  'The acknowledgement that covers an alert; of several, the one that lasts longest.',
  () => ({
    id: string(),
    by: string(),
    at: timestamp(),
    until: optional(timestamp(), 'Omitted if it lasts until the alert resolves.'),
    takenOverAt: optional(timestamp(), 'When `by` took it over from another user.'),
    comment: optional(string(), 'The last note, or else the comment.'),
    included: flag('The alert joined the incident after `at`. Not set for a group.'),
  }),
);
export type Acknowledged = Infer<typeof acknowledgedSchema>;

export const acknowledgedBySchema = model(
  'AcknowledgedBy',
  'An acknowledgement that covers alerts of a group.',
  () => ({
    ...fieldsOf(acknowledgedSchema),
    alerts: integer('Number of alerts covered.'),
  }),
);
export type AcknowledgedBy = Infer<typeof acknowledgedBySchema>;

export const muteViewSchema = model('MuteView', 'Why an alert or route is muted.', () => ({
  by: oneOf(MUTE_REASONS),
  ids: array(
    string(),
    'Silence IDs, fingerprints of inhibiting alerts or time interval names; at most 20.',
  ),
  count: integer('Total number of IDs.'),
}));
export type MuteView = Infer<typeof muteViewSchema>;

export const unavailablePeersSchema = optional(
  array(string()),
  'Replicas that did not respond, so the result may be incomplete. Omitted if there are none.',
);

export const departedPeerSchema = model(
  'DepartedPeer',
  'A replica that has left a gossip cluster with its part of the history.',
  () => ({
    name: string(),
    displayName: optional(string(), 'As in `MemberIdentity`. Omitted if unknown.'),
    lastSeenAt: timestamp(),
  }),
);
export type DepartedPeer = Infer<typeof departedPeerSchema>;

export const departedPeersSchema = optional(
  array(departedPeerSchema),
  'Replicas whose entries are missing, earliest first. Omitted if none left during or after the period.',
);
