import * as z from 'zod/mini';
import { HOUR_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';

const testCallSchema = z.object({
  id: z.string(),
  /** The destination's key, which is a hash. */
  destination: z.string(),
  /** Set for a contact method. */
  person: z.optional(z.string()),
  atMs: z.int(),
});

/** One record per attempt, so that replicas never overwrite each other's counts. */
export type TestCall = Readonly<z.infer<typeof testCallSchema>>;

export const TEST_CALL_KIND = recordKind<TestCall>({
  name: 'test-call',
  key: ({ id }) => id,
  versionNs: ({ atMs }) => msToNs(atMs),
  // `min_interval` is at most an hour too.
  expiresAtNs: ({ atMs }) => msToNs(atMs + HOUR_MS),
  ...jsonCodec(testCallSchema, { isCanonical: true }),
  durability: 'disk',
});
