// Markers describe the history itself: which routes it covers, and which periods it lacks.
import { hash } from 'node:crypto';
import type { LabelSet } from '../labels/label-set.ts';
import { Pairs } from '../labels/pairs.ts';
import { groupId } from '../routing/tree/group-id.ts';
import { groupKeyOf, type Route } from '../routing/tree/route.ts';
import { type MarkerEvent, PRUNED_KEY, ROUTE_KEY_PREFIX } from './history-event.ts';
import type { Marker } from './history-store.ts';

export const GAP_REASONS = ['crash', 'lost', 'new', 'pruned', 'limit', 'unavailable'] as const;

/** A period whose flushes may be missing. */
export interface HistoryGap {
  /**
   * - `crash`: a process ended or became unreachable before it had written its last flushes.
   * - `lost`: the store was recreated, or events were dropped while it was failing.
   * - `new`: the replica started with an empty disk, perhaps in place of another one.
   * - `pruned`: a retention limit applied.
   * - `limit`: the flushes exist, but are too many or too large for a timeline.
   * - `unavailable`: the store cannot be read at the moment.
   */
  readonly reason: (typeof GAP_REASONS)[number];
  /** Absent if the gap covers everything before `toMs`. */
  readonly fromMs?: number;
  readonly toMs: number;
}

/** Enough of a route to compute the ID of an alert's group, even after the route has changed. */
export interface RouteShape {
  readonly id: string;
  readonly key: string;
  readonly groupBy: readonly string[] | '...';
}

export function shapeOf({ id, key, options }: Route): RouteShape {
  return { id, key, groupBy: options.groupByAll ? '...' : [...options.groupBy] };
}

export function groupIdOf({ id, key, groupBy }: RouteShape, labels: LabelSet): string {
  const groupLabels =
    groupBy === '...'
      ? labels
      : Pairs.of(
          Object.fromEntries([...labels.entries()].filter(([name]) => groupBy.includes(name))),
        );
  return groupId(id, groupKeyOf(key, groupLabels));
}

export function gapMarker(gap: HistoryGap): MarkerEvent {
  const key = `gap ${gap.reason} ${gap.toMs}`;
  return { kind: 'marker', key, atMs: gap.toMs, detail: JSON.stringify(gap) };
}

/** `untilMs` is the latest time at which the route may flush without a new marker. See also `INDEXED_PART`. */
export function routeMarker(shape: RouteShape, untilMs: number): MarkerEvent {
  const detail = JSON.stringify(shape);
  return { kind: 'marker', key: ROUTE_KEY_PREFIX + hash('sha1', detail), atMs: untilMs, detail };
}

export function gapsOf(markers: readonly Marker[]): readonly HistoryGap[] {
  const gaps = markers.flatMap(({ key, atMs, detail }): HistoryGap[] => {
    if (key === PRUNED_KEY) return [{ reason: 'pruned', toMs: atMs }];
    return key.startsWith('gap ') ? [JSON.parse(detail) as HistoryGap] : [];
  });
  const crashes = gaps.filter(({ reason }) => reason === 'crash');
  return [...gaps.filter(({ reason }) => reason !== 'crash'), ...mergeOverlapping(crashes)];
}

/** With a shared store, every replica records the same crash. */
function mergeOverlapping(gaps: readonly HistoryGap[]): HistoryGap[] {
  const merged: HistoryGap[] = [];
  for (const gap of gaps.toSorted((a, b) => (a.fromMs ?? 0) - (b.fromMs ?? 0))) {
    const last = merged.at(-1);
    if (last === undefined || last.toMs < (gap.fromMs ?? 0)) merged.push(gap);
    else merged.splice(-1, 1, { ...last, toMs: Math.max(last.toMs, gap.toMs) });
  }
  return merged;
}

export function routeShapeOf({ detail }: Marker): RouteShape {
  return JSON.parse(detail) as RouteShape;
}
