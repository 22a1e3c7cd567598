import * as z from 'zod/mini';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';
import { labelsKey } from './expected-alert.ts';

const senderSchema = z.looseObject({
  /** The name of the `expected_alerts` item. */
  expected: z.string(),
  labels: z.record(z.string(), z.string()),
  /** Whether a user has stopped monitoring it. */
  isDeleted: z.boolean(),
  changedAtMs: z.int(),
  /** Extending it is not a new version, so an extension never undoes a deletion. */
  expiresAtMs: z.int(),
  /** The last heartbeat that a replica received before it shut down. Later ones may exist. */
  heartbeatAtMs: z.optional(z.int()),
});

/** A sender that has sent a heartbeat. Further heartbeats cause no writes. */
export type SenderRecord = Readonly<z.infer<typeof senderSchema>>;

export function senderKey({ expected, labels }: Pick<SenderRecord, 'expected' | 'labels'>): string {
  return `${expected} ${labelsKey(labels)}`;
}

export const SENDER_KIND = recordKind<SenderRecord>({
  name: 'heartbeat-sender',
  key: senderKey,
  versionNs: ({ changedAtMs }) => msToNs(changedAtMs),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(senderSchema),
  durability: 'disk',
});
