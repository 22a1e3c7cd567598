import * as z from 'zod/mini';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import type { Labels } from './schema.ts';

/** Tells peers when a sender was last alive. An age instead of a timestamp makes it independent of clock skew. */
export interface Heartbeat {
  readonly expected: string;
  readonly labels: Labels;
  readonly agoMs: number;
  /** The start of the sender's ExpectedAlertMissing alert, if that is firing. */
  readonly missingSinceMs?: number | undefined;
}

const heartbeatSchema = z.object({
  expected: z.string(),
  labels: z.record(z.string(), z.string()),
  agoMs: z.number().check(z.nonnegative()),
  missingSinceMs: z.optional(z.int().check(z.nonnegative())),
});

export const { encode: encodeHeartbeat, decode: decodeHeartbeat } =
  jsonCodec<Heartbeat>(heartbeatSchema);
