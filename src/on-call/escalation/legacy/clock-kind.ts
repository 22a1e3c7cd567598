import * as z from 'zod/mini';
import { jsonCodec } from '../../../base/encoding/json-codec.ts';
import { recordKind } from '../../../state/records/record-kind.ts';
import { msToNs } from '../../../state/records/records.ts';

/** Keeps a record below 2 MiB. */
const MAX_SHARED_CLOCKS = 10_000;
const RETENTION_MS = 5 * 86_400_000;

const sharedClockSchema = z.object({
  fingerprint: z.string(),
  /** Identifies the firing that the clock belongs to. */
  firingSinceMs: z.number(),
  /** Incremented when the clock pauses, resumes or is acknowledged. */
  revision: z.int(),
  /** Absent while the alert is acknowledged. */
  sinceMs: z.optional(z.number()),
  /** Present while the clock is paused. */
  mutedAtMs: z.optional(z.number()),
});

const groupClocksSchema = z.object({
  /** Hash of the route name, the receiver and the group key. */
  group: z.string(),
  changedAtMs: z.int(),
  /** Empty once all alerts have resolved. */
  clocks: z.array(sharedClockSchema).check(z.maxLength(MAX_SHARED_CLOCKS)),
});

export type GroupClocks = Readonly<z.infer<typeof groupClocksSchema>>;

export const ESCALATION_CLOCKS_KIND = recordKind<GroupClocks>({
  name: 'escalation-clocks',
  key: ({ group }) => group,
  versionNs: ({ changedAtMs }) => msToNs(changedAtMs),
  expiresAtNs: ({ changedAtMs }) => msToNs(changedAtMs + RETENTION_MS),
  // Checksums depend on the key order.
  ...jsonCodec(groupClocksSchema, { isCanonical: true }),
  durability: 'disk',
  // COMPAT(0.14.0): it still requests this kind, and settles early only if its peers serve it.
  isRetired: true,
});
