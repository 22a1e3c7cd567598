import * as z from 'zod/mini';
import { DAY_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';

const markSchema = z.looseObject({ atMs: z.int(), expiresAtMs: z.int() });

/**
 * Records that the overrides stored at `atMs` are kept for the whole retention period. There is one mark per day. Before the
 * oldest, overrides may be missing: version 0.5 deleted them after five days, or the retention period was shorter.
 */
export type RetentionMark = Readonly<z.infer<typeof markSchema>>;

export function markKey({ atMs }: Pick<RetentionMark, 'atMs'>): string {
  return String(Math.floor(atMs / DAY_MS));
}

export const RETENTION_KIND = recordKind<RetentionMark>({
  name: 'override-retention',
  key: markKey,
  // The first mark of a day wins.
  versionNs: ({ atMs }) => 2n ** 50n - BigInt(atMs),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(markSchema),
  durability: 'disk',
});
