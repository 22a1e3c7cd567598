// What the stores have in common when they enforce their limits.
import type { PruneCause } from '../contract/history.ts';
import { type MarkerEvent, PRUNED_KEY } from './history-event.ts';
import type { Deletion, Marker, Pruned } from './history-store.ts';

/** Rows deleted per table and write, in addition to the number of new events, so that pruning keeps up. */
export const PRUNE_BATCH_ROWS = 200;
/** Firing periods outlive the flushes that refer to them by this long. */
export const FIRING_GRACE_MS = 3_600_000;
/** A limit on the history's size deletes no audit entry while the audit log takes at most this part of it. */
export const AUDIT_SHARE = 3 / 4;

/** Merges the deletions of the same kind and limit. */
export function sumDeletions(deletions: readonly Deletion[]): Deletion[] {
  const groups = Map.groupBy(deletions, ({ kind, limit }) => `${kind} ${limit}`);
  return [...groups.values()].map((group) =>
    group.reduce((sum, { count }) => ({ ...sum, count: sum.count + count })),
  );
}

/** `atMs` is the time of the newest deleted flush. */
export function prunedMarker(atMs: number, cause: PruneCause): MarkerEvent {
  return { kind: 'marker', key: PRUNED_KEY, atMs, detail: JSON.stringify({ cause }) };
}

/** Releases up to 0.7.0 recorded no cause. */
export function prunedOf({ atMs, detail }: Omit<Marker, 'key'>): Pruned {
  return { atMs, cause: (JSON.parse(detail) as Partial<Pruned>).cause };
}
