import * as z from 'zod/mini';
import { formattedMatcherSchema, muteViewSchema } from './common.ts';
import {
  array,
  boolean,
  fieldsOf,
  type Infer,
  integer,
  labels,
  model,
  oneOf,
  optional,
  string,
} from './schema.ts';
import { personFields } from './recipients.ts';

export const routeOptionsSchema = model(
  'RouteOptions',
  'A route without its children. Inherited settings are filled in.',
  () => ({
    id: string('Unique within a configuration.'),
    receiver: string(),
    file: optional(string(), "The team's file that defines the route. Omitted for the main file."),
    matchers: array(formattedMatcherSchema),
    groupBy: array(string()),
    groupByAll: boolean(),
    groupWaitMs: integer(),
    groupIntervalMs: integer(),
    repeatIntervalMs: integer(),
    muteTimeIntervals: array(string()),
    activeTimeIntervals: array(string()),
    continue: boolean(),
    labels: labels('As configured; values may be templates.'),
    muted: optional(muteViewSchema, 'Set while time intervals mute the route.'),
    groups: integer('Aggregation groups of this route, without its children.'),
    alerts: integer('Firing alerts in those groups.'),
  }),
);
export type RouteOptions = Infer<typeof routeOptionsSchema>;

export interface RouteView extends Infer<typeof routeOptionsSchema> {
  readonly routes: readonly RouteView[];
}
const routeViewSchema: z.ZodMiniType<RouteView> = model(
  'RouteView',
  'A node of the routing tree. Inherited settings are filled in.',
  () => ({ ...fieldsOf(routeOptionsSchema), routes: array(routeViewSchema) }),
);

export const escalationRuleSchema = model(
  'EscalationRule',
  "An item of a receiver's `follow_ups`.",
  () => ({
    receiver: string('The receiver to escalate to.'),
    unless: oneOf(['acknowledged', 'delivered']),
    afterMs: integer(),
    matchers: array(formattedMatcherSchema),
    muteTimeIntervals: array(string()),
    activeTimeIntervals: array(string()),
  }),
);
export type EscalationRuleView = Infer<typeof escalationRuleSchema>;

export const escalationStepSchema = model(
  'EscalationStep',
  "An item of a receiver's `escalation.steps`.",
  () => ({
    kind: oneOf(['on call', 'backup', 'everyone', 'person', 'receiver']),
    name: string('The schedule, person or receiver.'),
    method: optional(string()),
    rule: optional(
      escalationRuleSchema,
      'When it follows the previous step. Omitted for the first.',
    ),
  }),
);
export type EscalationStepView = Infer<typeof escalationStepSchema>;

export const receiverViewSchema = model('ReceiverView', 'A configured receiver.', () => ({
  name: string(),
  labels: labels(),
  used: boolean('Whether a route uses it. If not, `integrations` is empty.'),
  integrations: array(
    z.object({
      integration: string(),
      index: integer(),
      ...personFields(),
      sendResolved: boolean(),
    }),
  ),
  followUps: optional(array(escalationRuleSchema), 'Omitted if it is unused or does not escalate.'),
  steps: optional(
    array(escalationStepSchema),
    'Replaces `followUps` for a receiver with `escalation`.',
  ),
}));
export type ReceiverView = Infer<typeof receiverViewSchema>;

export const configWarningSchema = model(
  'ConfigWarning',
  'A likely mistake in the configuration that is in effect.',
  () => ({
    code: string('Such as `route_unreachable`.'),
    message: string('The problem and its remedy, in English.'),
    file: string(),
    line: integer(),
  }),
);
export type ConfigWarningView = Infer<typeof configWarningSchema>;

export const routesResponseSchema = model(
  'RoutesResponse',
  'The routing tree, receivers and time intervals.',
  () => ({
    root: routeViewSchema,
    receivers: array(receiverViewSchema, 'In configuration order.'),
    people: optional(
      array(string()),
      'The people and schedule members that can be notified, sorted. Omitted if there are none.',
    ),
    timeIntervals: array(string()),
    warnings: array(configWarningSchema, 'The first 100.'),
    warningCount: integer('Includes the warnings beyond the first 100.'),
  }),
);
export type RoutesResponse = Infer<typeof routesResponseSchema>;
