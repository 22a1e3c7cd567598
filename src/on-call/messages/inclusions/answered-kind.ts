import * as z from 'zod/mini';
import { DAY_MS } from '../../../base/duration.ts';
import { jsonCodec } from '../../../base/encoding/json-codec.ts';
import type { EndedRule } from '../../../cluster/records/ended-records.ts';
import { recordKind } from '../../../state/records/record-kind.ts';
import { msToNs } from '../../../state/records/records.ts';

/** After that, the offer of key 2 needs another acknowledged alert. */
const RETENTION_MS = 5 * DAY_MS;

const answeredSchema = z.object({
  /** The ID of the incident's group. */
  group: z.string(),
  /** False once the incident has ended. */
  isAnswered: z.boolean(),
  atMs: z.int(),
});

/** Whether an incident has had an acknowledged alert. */
export type AnsweredRecord = Readonly<z.infer<typeof answeredSchema>>;

export const ANSWERED_KIND = recordKind<AnsweredRecord>({
  name: 'answered-incident',
  key: ({ group }) => group,
  versionNs: ({ atMs }) => msToNs(atMs),
  expiresAtNs: ({ atMs }) => msToNs(atMs + RETENTION_MS),
  ...jsonCodec(answeredSchema, { isCanonical: true }),
  durability: 'disk',
});

/** With its entry in the map. */
const RECORD_BYTES = 200;

export const ANSWERED_ENDS: EndedRule<AnsweredRecord> = {
  isEnded: ({ isAnswered }) => !isAnswered,
  bytesOf: () => RECORD_BYTES,
};
