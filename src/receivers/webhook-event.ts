import * as z from 'zod/mini';
import type { Notification } from '../notify/notifier.ts';

export const EVENT_TYPES = [
  'acknowledged',
  'unacknowledged',
  'reassigned',
  'on_call_changed',
] as const;

const text = z.optional(z.string());

/** The request body, as docs/reference/event-webhooks.md describes it. Fields may be added, but never changed. */
export const webhookEventSchema = z.looseObject({
  id: z.string(),
  type: z.enum(EVENT_TYPES),
  at: z.string(),
  acknowledgement: text,
  by: text,
  comment: text,
  until: text,
  team: text,
  person: text,
  schedule: text,
  member: text,
  previous: text,
  alerts: z.optional(
    z.array(z.object({ fingerprint: z.string(), labels: z.record(z.string(), z.string()) })),
  ),
  truncatedAlerts: z.optional(z.int()),
});

export type WebhookEvent = Readonly<z.infer<typeof webhookEventSchema>>;

/** Its only alert exists for the templates of `url` and `payload`, and has the event's fields as labels. */
export interface EventNotification extends Notification {
  readonly kind: 'event';
  readonly event: WebhookEvent;
}

export function isEvent(notification: Notification): notification is EventNotification {
  return notification.kind === 'event';
}
