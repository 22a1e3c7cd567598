import * as z from 'zod/mini';
import { DAY_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';

const RETENTION_MS = 5 * DAY_MS;

export const requestSchema = z.object({
  fingerprint: z.string(),
  /** The step ID, or the receiver of a follow-up. */
  step: z.string(),
  /** Applies to the firing that had begun by then. */
  firedBeforeMs: z.number(),
  /** The IDs of the firing's acknowledgements at the time. Any other acknowledgement cancels the request. */
  acknowledgements: z.array(z.string()),
  /** Identifies the preview that the user confirmed, to recognize a retry. */
  digest: z.string(),
  by: z.string(),
  atMs: z.int(),
});

/** Makes one escalation step of one alert due. It names the step, so concurrent requests cannot advance two. */
export type EscalationRequest = Readonly<z.infer<typeof requestSchema>>;

export const ESCALATION_REQUEST_KIND = recordKind<EscalationRequest>({
  name: 'escalation-request',
  key: ({ fingerprint, step }) => requestKey(fingerprint, step),
  versionNs: ({ atMs }) => msToNs(atMs),
  expiresAtNs: ({ atMs }) => msToNs(atMs + RETENTION_MS),
  ...jsonCodec(requestSchema, { isCanonical: true }),
  // Escalating must work during a database outage.
  durability: 'disk',
});

export function requestKey(fingerprint: string, step: string): string {
  return `${fingerprint}/${step}`;
}
