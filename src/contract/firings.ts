import * as z from 'zod/mini';
import { unavailablePeersSchema } from './common.ts';
import { expirySchema, pastAlertSchema } from './history.ts';
import { recipientFields } from './recipients.ts';
import {
  array,
  fieldsOf,
  flag,
  type Infer,
  model,
  oneOf,
  optional,
  string,
  timestamp,
} from './schema.ts';
import { INTEGRATION_STATES } from './timeline.ts';

export const firingSummarySchema = model(
  'FiringSummary',
  'One firing of an alert, with a summary of its timeline.',
  () => ({
    ...fieldsOf(pastAlertSchema),
    expiry: optional(expirySchema),
    summary: string('What is broken, including the affected object. May be empty.'),
    reporterLabels: array(string(), 'As in `AlertView`.'),
    recipients: array(
      z.object({ ...recipientFields(), state: oneOf(INTEGRATION_STATES) }),
      'One entry per integration, in route order, followed by escalations.',
    ),
    acknowledgements: array(
      z.object({
        at: timestamp(),
        by: optional(string()),
        comment: optional(string()),
        withdrawn: flag('It was withdrawn, and the user has not acknowledged since.'),
      }),
      'The first acknowledgement or takeover by each user, oldest first.',
    ),
    incomplete: flag('The history of this firing has a gap.'),
  }),
);
export type FiringSummary = Infer<typeof firingSummarySchema>;

export const firingsResponseSchema = model('FiringsResponse', 'A page of firings.', () => ({
  firings: array(
    firingSummarySchema,
    'Latest start first. A page may be short or empty before the last one.',
  ),
  next: optional(string(), 'Pass as `before` for the next page. Omitted on the last page.'),
  unavailablePeers: unavailablePeersSchema,
}));
export type FiringsResponse = Infer<typeof firingsResponseSchema>;
