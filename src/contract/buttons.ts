import * as z from 'zod/mini';
import { boolean, type Infer, model, oneOf, optional, string, timestamp } from './schema.ts';

export const BUTTON_SERVICES = ['ntfy', 'slack', 'telegram'] as const;
export type ButtonService = (typeof BUTTON_SERVICES)[number];

export const buttonConnectionSchema = model(
  'ButtonConnection',
  'A connection that receives the presses of Acknowledge buttons.',
  () => ({
    service: oneOf(BUTTON_SERVICES),
    replica: optional(string(), 'Omitted if clustering is disabled, or if no replica listens.'),
    connected: boolean(),
    lastError: optional(z.object({ at: timestamp(), message: string() })),
  }),
);
export type ButtonConnectionView = Infer<typeof buttonConnectionSchema>;
