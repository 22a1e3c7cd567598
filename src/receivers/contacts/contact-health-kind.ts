import * as z from 'zod/mini';
import { DAY_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';

const RETENTION_MS = 90 * DAY_MS;

const failureSchema = z.object({
  sinceMs: z.int(),
  message: z.string(),
  isPermanent: z.boolean(),
});

const healthSchema = z.object({
  /** See `Integration.contact`. */
  contact: z.string(),
  atMs: z.int(),
  /** Absent after a success. */
  failure: z.optional(failureSchema),
  /** Set if the last request placed a call. Its outcome, once reported, overrides `failure`. */
  callId: z.optional(z.string()),
});

export type ContactFailure = Readonly<z.infer<typeof failureSchema>>;
export type ContactHealthRecord = Readonly<z.infer<typeof healthSchema>>;

export const CONTACT_HEALTH_KIND = recordKind<ContactHealthRecord>({
  name: 'contact-health',
  key: ({ contact }) => contact,
  versionNs: ({ atMs }) => msToNs(atMs),
  expiresAtNs: ({ atMs }) => msToNs(atMs + RETENTION_MS),
  ...jsonCodec(healthSchema, { isCanonical: true }),
  durability: 'disk',
});
