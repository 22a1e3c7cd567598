import * as z from 'zod/mini';
import { jsonCodec } from '../base/encoding/json-codec.ts';
import {
  compareByEncoding,
  type RecordFormat,
  type RecordKind,
} from '../state/records/record-kind.ts';
import { msToNs } from '../state/records/records.ts';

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

export const SESSION_KEY_KIND = kindOf<SessionKey>('session-key', jsonCodec(sessionKeySchema));
export const REVOCATION_KIND = kindOf<Revocation>(
  'session-revocation',
  jsonCodec(revocationSchema),
);

function kindOf<T extends { readonly id: string; readonly expiresAtMs: number }>(
  name: string,
  codec: Pick<RecordFormat<T>, 'encode' | 'decode'>,
): RecordKind<T> {
  const expiresAtNs = ({ expiresAtMs }: T): bigint => msToNs(expiresAtMs);
  const key = ({ id }: T): string => id;
  const format = { name, key, versionNs: expiresAtNs, expiresAtNs, ...codec };
  return { ...format, compareContent: compareByEncoding(format), durability: 'database' };
}
