import * as z from 'zod/mini';
import { DAY_MS } from '../../base/duration.ts';
import { jsonCodec } from '../../base/encoding/json-codec.ts';
import { recordKind } from '../../state/records/record-kind.ts';
import { msToNs } from '../../state/records/records.ts';
import { requestSchema } from './request-kind.ts';

/** An alert that is still firing after this time belongs to its own chain again. */
const RETENTION_MS = 31 * DAY_MS;

const reassignmentSchema = z.extend(z.omit(requestSchema, { step: true }), {
  /** See `targetId`. */
  target: z.string(),
  note: z.string(),
  /** Whether the target is the alert's own team. The record then begins as returned. */
  isHome: z.boolean(),
  /** Whether the alert is back with its own chain. */
  hasReturned: z.boolean(),
  /** When it was reassigned or returned, by the clock `clockId`. `atMs` only orders the alert's records. */
  changedAtMs: z.number(),
  clockId: z.optional(z.string()),
});

/**
 * A request to escalate that names a target instead of a step. It is a kind of its own, because a peer drops the fields
 * of an `EscalationRequest` that it does not know, and its version can win.
 */
export type Reassignment = Readonly<z.infer<typeof reassignmentSchema>>;

export const REASSIGNMENT_KIND = recordKind<Reassignment>({
  name: 'reassignment',
  key: reassignmentKey,
  // A return supersedes its reassignment, but never the next one.
  versionNs: ({ atMs, hasReturned }) => msToNs(atMs) + (hasReturned ? 1n : 0n),
  expiresAtNs: ({ atMs }) => msToNs(atMs + RETENTION_MS),
  ...jsonCodec(reassignmentSchema, { isCanonical: true }),
  // Reassigning must work during a database outage.
  durability: 'disk',
});

export function reassignmentKey({ fingerprint, target }: Reassignment): string {
  return `${fingerprint}/${target}`;
}
