import { acknowledgedSchema, muteViewSchema } from './common.ts';
import { reassignedSchema } from './reassignments.ts';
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
import { outOfScopeSchema } from './scope.ts';

/** An alert is either active or in one or more of the other states. */
export const ALERT_STATES = ['active', 'silenced', 'inhibited', 'muted'] as const;
export type AlertState = (typeof ALERT_STATES)[number];

export const stateCountsSchema = model(
  'StateCounts',
  'Number of alerts per state. An alert that is both silenced and inhibited counts in both.',
  () => ({
    active: integer(),
    silenced: integer(),
    inhibited: integer(),
    muted: integer(),
    total: integer(),
    acknowledged: optional(integer(), 'Regardless of state. Omitted if zero.'),
  }),
);
export type StateCounts = Infer<typeof stateCountsSchema>;

export const recoveredSchema = model(
  'Recovered',
  'The sender has reported a recovery, and only `keep_firing` keeps the alert firing.',
  () => ({ at: timestamp(), resolvesAt: timestamp('Unless the alert fires again.') }),
);
export type Recovered = Infer<typeof recoveredSchema>;

export const alertViewSchema = model(
  'AlertView',
  'An alert in a list. Resending the alert changes none of these fields.',
  () => ({
    fingerprint: string('16 hexadecimal digits.'),
    labels: labels(),
    annotations: labels(),
    summary: optional(
      string(),
      'The annotation that names the affected object, or else the summary.',
    ),
    object: optional(string(), 'The affected object, such as a pod, node or volume.'),
    reporterLabels: optional(
      array(string()),
      'Names of the labels that describe the exporter instead of the affected object.',
    ),
    startsAt: timestamp(),
    generatorURL: string('Set by the sender, so untrusted. May be empty.'),
    receivers: array(string(), 'In route order, without duplicates.'),
    muted: array(muteViewSchema, 'Empty if the alert is active.'),
    recovered: optional(recoveredSchema),
    acknowledged: optional(acknowledgedSchema),
    reassigned: optional(reassignedSchema),
    undelivered: flag(
      'In `/alerts/group`: it counts as `undelivered` or `omitted` for a receiver.',
    ),
    inIncident: flag('Its group escalates, so an acknowledgement of it can set `includeNew`.'),
    outOfScope: optional(outOfScopeSchema),
  }),
);
export type AlertView = Infer<typeof alertViewSchema>;
