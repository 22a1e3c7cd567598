import * as z from 'zod/mini';
import { array, described, type Infer, integer, model, string } from './schema.ts';

export const sourceResponseSchema = model(
  'SourceResponse',
  'The result of a request from an alert source.',
  () => ({
    alerts: integer('Number of alerts in the body.'),
    remarks: array(string(), 'Warnings about the body.'),
  }),
);
export type SourceResponse = Infer<typeof sourceResponseSchema>;

export const resolveAlertRequest = z.object({
  startedBy: described(
    z.optional(z.iso.datetime({ offset: true })),
    'The `startsAt` that the user saw. Makes the request idempotent: it succeeds if that firing has resolved, and never resolves a later one.',
  ),
  by: described(
    z.optional(z.string().check(z.maxLength(100))),
    'For the audit log. Ignored if the request is authenticated.',
  ),
  comment: described(z.optional(z.string().check(z.maxLength(1000))), 'For the audit log.'),
});
export type ResolveAlertRequest = z.infer<typeof resolveAlertRequest>;
