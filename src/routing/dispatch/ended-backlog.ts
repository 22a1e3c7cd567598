// A group keeps its ended alerts until a flush succeeds, so a dead receiver would fill the heap with them.
import { type Alert, isResolvedAt, resolvedSinceOf } from '../../alerts/alert.ts';
import { textBytes, TRIMMED_SHARE } from '../../base/memory/heap-shares.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import { isOwed, owedFor } from '../../notify/obligations.ts';
import type { AggregationGroup } from './aggregation-group.ts';
import type { DispatchContext } from './dispatch-context.ts';
import type { RunningGroup } from './running-group.ts';

/** Estimated heap space of an alert without its texts, and of a group with a flush in progress. */
const ALERT_BYTES = 900;
const GROUP_BYTES = 4000;

interface EndedAlert {
  readonly running: RunningGroup;
  readonly alert: Alert;
  readonly endedAtMs: number;
  readonly bytes: number;
}

/** A restored report has lost its failure, but not its obligations. */
export function hasBacklog({ lastReport }: AggregationGroup): boolean {
  if (lastReport === undefined) return false;
  return !lastReport.success || owedFor('undelivered', lastReport.obligations).length > 0;
}

/**
 * Fits the ended alerts of failing groups into `shareBytes`. It drops the oldest of the receivers that have the most, so that
 * one dead receiver does not cost the others their reports. `isActive` turns false when a reload takes the groups.
 */
export function* trimBacklog(
  context: DispatchContext,
  shareBytes: number,
  isActive: () => boolean,
): Steps<void> {
  const { options, registry } = context;
  const failing = [...registry.index.values()].filter(({ group }) => hasBacklog(group));
  const byReceiver = new Map<string, EndedAlert[]>();
  for (const running of failing) {
    const { receiver } = running.group.route.options;
    const ended = byReceiver.get(receiver) ?? [];
    byReceiver.set(receiver, ended);
    const isDroppable = droppablePredicate(context, running.group);
    const groupBytes = running.group.isLingering ? GROUP_BYTES / running.group.size : 0;
    yield* forEachInSteps([...running.group.alerts()], (alert) => {
      if (!isDroppable(alert)) return;
      const bytes = bytesOf(alert) + groupBytes;
      ended.push({ running, alert, endedAtMs: resolvedSinceOf(alert), bytes });
    });
    yield;
  }
  const sizes = Array.from(byReceiver.values(), totalBytes);
  if (sizes.reduce((sum, bytes) => sum + bytes, 0) <= shareBytes) return;

  const limitBytes = fairLimit(sizes, shareBytes * TRIMMED_SHARE);
  for (const [receiver, ended] of byReceiver) {
    const excess = Map.groupBy(oldestBeyond(ended, limitBytes), ({ running }) => running);
    for (const [running, alerts] of excess) {
      yield;
      if (!isActive()) return;
      const count = drop(context, running, alerts);
      if (count > 0) options.onBacklogDropped?.(receiver, count);
    }
  }
}

/**
 * An alert may be dropped once a flush has offered its end to every integration, unless one was paged for it. Alertmanager
 * keeps such a resolution too, and without it the next page would join an open incident, or count as already sent.
 */
function droppablePredicate(
  { options }: DispatchContext,
  { route, key, lastReport }: AggregationGroup,
): (alert: Alert) => boolean {
  const flushedAtMs = lastReport?.nowMs ?? -Infinity;
  const awaited = lastReport?.obligations?.filter(({ cause }) => cause !== 'undelivered');
  let isPaged: ReturnType<NonNullable<typeof options.pagedPredicate>> | undefined;
  return (alert) => {
    if (!isResolvedAt(alert, flushedAtMs) || resolvedSinceOf(alert) >= flushedAtMs) return false;
    isPaged ??= options.pagedPredicate?.(route.options.receiver, key);
    return !isOwed(alert.labels, awaited) && isPaged?.(alert.labels) !== true;
  };
}

/** Checks each alert again, because it may have fired since it was selected. */
function drop(
  context: DispatchContext,
  running: RunningGroup,
  selected: readonly EndedAlert[],
): number {
  const { group } = running;
  if (running.ended) return 0;
  const dropped = selected
    .flatMap(({ alert }) => group.get(alert.labels) ?? [])
    .filter(droppablePredicate(context, group));
  if (dropped.length === 0) return 0;
  const labels = new Set(dropped.map((alert) => alert.labels));
  group.retain((each) => !labels.has(each));
  for (const alert of dropped) context.options.endFiring(alert);
  context.registry.release(running, dropped);
  context.options.journal?.changed(running);
  return dropped.length;
}

/** The greatest limit on each of `sizes` with which they add up to `total`. */
function fairLimit(sizes: readonly number[], total: number): number {
  let left = total;
  for (const [i, size] of sizes.toSorted((a, b) => a - b).entries()) {
    const limit = left / (sizes.length - i);
    if (size > limit) return limit;
    left -= size;
  }
  return Infinity;
}

function oldestBeyond(ended: readonly EndedAlert[], limitBytes: number): readonly EndedAlert[] {
  let bytes = 0;
  return ended
    .toSorted((a, b) => b.endedAtMs - a.endedAtMs)
    .filter((each) => (bytes += each.bytes) > limitBytes);
}

function totalBytes(ended: readonly EndedAlert[]): number {
  return ended.reduce((sum, { bytes }) => sum + bytes, 0);
}

function bytesOf({ labels, annotations, generatorUrl }: Alert): number {
  const texts = [...labels.values, ...annotations.values, generatorUrl];
  return texts.reduce((sum, text) => sum + textBytes(text), ALERT_BYTES);
}
