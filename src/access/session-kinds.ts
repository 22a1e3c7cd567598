import * as z from 'zod/mini';
import { jsonCodec } from '../base/encoding/json-codec.ts';
import { latestExpiryKind } from '../state/records/record-kind.ts';

const sessionKeySchema = z.looseObject({
  id: z.string(),
  secret: z.string(),
  expiresAtMs: z.int(),
});

/** A generated key for session cookies. Replicas may each add one, and accept all of them. */
export type SessionKey = Readonly<z.infer<typeof sessionKeySchema>>;

const revocationSchema = z.looseObject({
  /** A session, all sessions of a user, or `*` for all sessions. */
  id: z.string(),
  /** It covers the sessions that expire no later than this, so it never ends a later sign-in. */
  expiresAtMs: z.int(),
});

export type Revocation = Readonly<z.infer<typeof revocationSchema>>;

export const SESSION_KEY_KIND = latestExpiryKind<SessionKey>({
  name: 'session-key',
  key: ({ id }) => id,
  durability: 'database',
  ...jsonCodec(sessionKeySchema),
});

export const REVOCATION_KIND = latestExpiryKind<Revocation>({
  name: 'session-revocation',
  key: ({ id }) => id,
  durability: 'database',
  ...jsonCodec(revocationSchema),
});
