// A request that is repeated with its idempotency key has no effect. Without one, it extends its acknowledgement.
import { hash } from 'node:crypto';
import { type Acknowledgement, expiryMs, withExpiry } from './acknowledgement.ts';
import { includeAlike } from './inclusion.ts';

/** Equal on every replica for the same key and content, and formatted as a UUID. A changed request is a new one. */
export function requestIdOf(keyAndContent: readonly unknown[]): string {
  const hex = hash('sha256', JSON.stringify(keyAndContent)).slice(0, 32);
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
}

/** Whether they differ only in their IDs and times. */
export function isSameRequest(a: Acknowledgement, b: Acknowledgement): boolean {
  return (
    a.by === b.by &&
    a.via === b.via &&
    a.comment === b.comment &&
    a.alerts.length === b.alerts.length &&
    a.alerts.every((fingerprint, i) => fingerprint === b.alerts[i]) &&
    includeAlike(a, b)
  );
}

/** A new version under the same ID, which replicas of any release merge. */
export function extendedRecord(
  existing: Acknowledgement,
  requested: Acknowledgement,
  nowMs: number,
): Acknowledgement {
  const { id, atMs, inclusions } = existing;
  const changedAtMs = Math.max(nowMs, existing.changedAtMs + 1);
  const extended = {
    ...existing,
    ...requested,
    id,
    atMs,
    changedAtMs,
    ...(inclusions && { inclusions }),
  };
  return withExpiry(extended, expiryMs(requested));
}
