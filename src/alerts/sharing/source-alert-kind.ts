import * as z from 'zod/mini';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';
import { copySchema } from './protocol.ts';

const recordSchema = z.extend(copySchema, {
  /** Set on an end that leaves no alert of this identity firing, under any labels. */
  endedIdentity: z.optional(z.string()),
  expiresAtMs: z.int(),
  /** See `PeerClocks`. Set only while the clocks are skewed, because earlier releases drop it and then differ. */
  clockId: z.optional(z.string()),
});

/** The durable state of a source's alert. Only firing alerts have a body. */
export type SourceAlertRecord = z.output<typeof recordSchema>;

export const SOURCE_ALERT_KIND = recordKind<SourceAlertRecord>({
  name: 'source-alert',
  key: ({ summary }) => String(summary.key),
  versionNs: ({ summary }) => msToNs(Math.floor(summary.version)),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(recordSchema, { name: 'shared alert data', isCanonical: true }),
  durability: 'database',
});
