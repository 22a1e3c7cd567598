import * as z from 'zod/mini';
import { DAY_MS, HOUR_MS } from '../../../base/duration.ts';
import { jsonCodec } from '../../../base/encoding/json-codec.ts';
import { webhookEventSchema } from '../../../receivers/webhook-event.ts';
import { recordKind } from '../../../state/records/record-kind.ts';
import { msToNs } from '../../../state/records/records.ts';

/** How long an event other than the member on call is retried. Its record lasts an hour longer, so that the drop is reported. */
export const RETRY_MS = DAY_MS;
/** A member who is on call for longer is announced again. */
const MEMBER_RETENTION_MS = 365 * DAY_MS;

const deliverySchema = z.looseObject({
  receiver: z.string(),
  /** Of the webhook in the receiver. */
  index: z.int(),
  id: z.string(),
  /** The events of one subject, such as a schedule, are sent in order. */
  subject: z.string(),
  atMs: z.int(),
  /** Removed once it is sent or dropped. */
  event: z.optional(webhookEventSchema),
  /** When `event` was removed. */
  endedAtMs: z.optional(z.int()),
});

/** One event for one webhook. */
export type Delivery = Readonly<z.infer<typeof deliverySchema>>;

export const DELIVERY_KIND = recordKind<Delivery>({
  name: 'event-delivery',
  key: ({ id, index, receiver }) => `${id} ${index} ${receiver}`,
  versionNs: ({ atMs, event }) => msToNs(atMs) + (event === undefined ? 1n : 0n),
  expiresAtNs: ({ atMs, event, endedAtMs = atMs }) =>
    msToNs(
      event?.type === 'on_call_changed'
        ? atMs + MEMBER_RETENTION_MS
        : Math.max(atMs, endedAtMs) + RETRY_MS + HOUR_MS,
    ),
  ...jsonCodec(deliverySchema, { isCanonical: true }),
  durability: 'disk',
});

const reportedMemberSchema = z.looseObject({
  receiver: z.string(),
  schedule: z.string(),
  /** Absent in a gap. */
  member: z.optional(z.string()),
  atMs: z.int(),
});

/** The subject of the last `on_call_changed` event for a receiver and a schedule. */
export type ReportedMember = Readonly<z.infer<typeof reportedMemberSchema>>;

export function reportedMemberKey({
  receiver,
  schedule,
}: Pick<ReportedMember, 'receiver' | 'schedule'>): string {
  return JSON.stringify([receiver, schedule]);
}

export const REPORTED_MEMBER_KIND = recordKind<ReportedMember>({
  name: 'reported-member',
  key: reportedMemberKey,
  versionNs: ({ atMs }) => msToNs(atMs),
  expiresAtNs: ({ atMs }) => msToNs(atMs + MEMBER_RETENTION_MS),
  ...jsonCodec(reportedMemberSchema, { isCanonical: true }),
  durability: 'disk',
});
