import * as z from 'zod/mini';
import { CALL_OUTCOMES } from './call-outcomes.ts';
import { unavailablePeersSchema } from './common.ts';
import { array, type Infer, integer, model, oneOf, optional, string, timestamp } from './schema.ts';
import { personFields } from './recipients.ts';
import { changedFilesSchema } from './status.ts';

export const integrationHealthViewSchema = model(
  'IntegrationHealthView',
  'The delivery health of one integration.',
  () => ({
    receiver: string(),
    integration: string('For example `webhook`.'),
    index: integer('Position among the integrations of this type in the receiver.'),
    ...personFields(),
    failingSince: optional(
      timestamp(),
      'Set after a permanent failure, 2 failed flushes of a group or 2 minutes of failures; cleared by a success.',
    ),
    lastSuccessAt: optional(
      timestamp(),
      'The last notification by any running replica, or in the notification log.',
    ),
    lastError: optional(string(), 'Without secrets.'),
    lastErrorAt: optional(timestamp(), 'Set if no failed notification is left to retry.'),
    nextRetryAt: optional(timestamp(), 'Omitted while a retry is due or in progress.'),
    testSucceededAt: optional(
      timestamp(),
      'The last successful test after `failingSince`. It delivers no alerts, so the failure lasts until their retry.',
    ),
    pausedUntil: optional(
      timestamp(),
      'Notifications wait for a pause that the destination has requested.',
    ),
    attemptStartedAt: optional(
      timestamp(),
      'Set while an attempt has been waiting for a response for at least 3 seconds.',
    ),
    unreportedCallAt: optional(
      timestamp(),
      'Set if the provider has not reported the outcome of a call within 2 minutes, usually because it cannot reach `--web.external-url`. Cleared by the next outcome.',
    ),
    undelivered: integer(
      'Firing alerts that failures or a pause have kept from being delivered, also before `failingSince` is set.',
    ),
    undeliveredCritical: integer('The critical alerts among them.'),
  }),
);
export type IntegrationHealthView = Infer<typeof integrationHealthViewSchema>;

export const receiversHealthResponseSchema = model(
  'ReceiversHealthResponse',
  'The health of all integrations that a route uses.',
  () => ({
    integrations: array(integrationHealthViewSchema, 'In configuration order.'),
    unavailablePeers: unavailablePeersSchema,
  }),
);
export type ReceiversHealthResponse = Infer<typeof receiversHealthResponseSchema>;

export const receiverTestResponseSchema = model(
  'ReceiverTestResponse',
  'The result of a test notification.',
  () => ({
    receiver: string(),
    integrations: array(
      z.object({
        method: optional(string(), 'The contact method, in the test of a person.'),
        kind: string('For example `webhook`.'),
        index: integer(),
        status: oneOf(['sent', 'failed']),
        latencyMs: integer(),
        message: string('The error or a warning, without secrets.'),
        response: string('The start of the response of the service, redacted. May be empty.'),
        callId: optional(string(), 'Set for a call whose outcome the provider will report.'),
      }),
      'In configuration order.',
    ),
    changedFiles: changedFilesSchema,
  }),
);
export type ReceiverTestResponse = Infer<typeof receiverTestResponseSchema>;

export const callStatusSchema = model('CallStatus', 'The state of a phone call.', () => ({
  outcome: oneOf(
    CALL_OUTCOMES,
    '`queued` until the provider reports another, and for an unknown ID.',
  ),
}));
export type CallStatus = Infer<typeof callStatusSchema>;
