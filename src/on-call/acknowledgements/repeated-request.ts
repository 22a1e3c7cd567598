// Repeating a request extends its acknowledgement instead of creating another one.
import { type Acknowledgement, expiryMs, withExpiry } from './acknowledgement.ts';
import { includeAlike } from './inclusion.ts';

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
