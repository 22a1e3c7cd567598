// A call has separate records for its start and its outcome, because different replicas write them, in any order.
import * as z from 'zod/mini';
import { HOUR_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { CALL_OUTCOMES } from '../../contract/call-outcomes.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';

const lineSchema = z.object({
  /** See `Integration.phoneLine`. */
  line: z.string(),
  callId: z.string(),
  atMs: z.int(),
  /** How many calls directly before this one found the line busy. */
  busyCalls: z.int(),
});

/** The last call that the provider accepted for a phone. */
export type PhoneLine = Readonly<z.infer<typeof lineSchema>>;

export const PHONE_LINE_KIND = recordKind<PhoneLine>({
  name: 'phone-line',
  key: ({ line }) => line,
  versionNs: ({ atMs }) => msToNs(atMs),
  expiresAtNs: ({ atMs }) => msToNs(atMs + HOUR_MS),
  ...jsonCodec(lineSchema, { isCanonical: true }),
  durability: 'disk',
});

const reportSchema = z.object({
  /** A call ID for a status callback, or an answer ID for a key press. */
  id: z.string(),
  outcome: z.enum(CALL_OUTCOMES),
  atMs: z.int(),
  expiresAtMs: z.int(),
});

export type CallReport = Readonly<z.infer<typeof reportSchema>>;

export const CALL_REPORT_KIND = recordKind<CallReport>({
  name: 'call-report',
  key: ({ id }) => id,
  // Callbacks can repeat or arrive in any order, so the version is the outcome's rank. Spec: call-outcomes.spec.ts.
  versionNs: ({ outcome }) => BigInt(CALL_OUTCOMES.indexOf(outcome)),
  expiresAtNs: ({ expiresAtMs }) => msToNs(expiresAtMs),
  ...jsonCodec(reportSchema, { isCanonical: true }),
  durability: 'disk',
});
