import type { Labels } from '../../../contract/common.ts';
import { Pairs } from '../../../labels/pairs.ts';

/** One period during which an alert fired. */
export interface Firing {
  readonly labels: Labels;
  /** Can precede the recorded period. */
  readonly startsAtMs: number;
  /** Undefined if the alert was still firing at the end of the recorded period. */
  readonly endsAtMs?: number | undefined;
  /** Of the alerting rule. Decides how often Prometheus resends the resolution. */
  readonly evaluationIntervalMs?: number | undefined;
  /** Prometheus stops resending the resolution at this time. */
  readonly pendingAgainAtMs?: number | undefined;
}

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}

export interface Recording extends Period {
  readonly source: 'prometheus' | 'tocsin';
  /** Why firings or labels may be missing. */
  readonly warnings: readonly string[];
  /** Whether the sender has or may have `alert_relabel_configs`, which the labels do not reflect. */
  readonly ignoresRelabeling: boolean;
  /** See `normalizeFirings`. */
  readonly firings: readonly Firing[];
}

/** Starts the only warning that does not fail `--strict`: no firing is known to be missing, and recording again would not help. */
export const GAP_SEARCH_FAILED = 'failed to search for gaps, so outages are not reported';

/** Receives the completed share of the work, from 0 to 1. */
export type ProgressListener = (share: number) => void;

export function labelsKey(labels: Labels): string {
  const { names, values } = Pairs.of(labels);
  return JSON.stringify([names, values]);
}

/**
 * Keeps the firings that overlap the period, sorted by start and without empty labels. Merges overlapping firings with
 * equal labels, as a Prometheus pair reports them.
 */
export function normalizeFirings(firings: readonly Firing[], { fromMs, toMs }: Period): Firing[] {
  const merged: Firing[] = [];
  const lastIndexes = new Map<string, number>();
  for (const given of firings.toSorted((a, b) => a.startsAtMs - b.startsAtMs)) {
    if (given.startsAtMs > toMs || endOf(given) <= fromMs) continue;
    const labels = Object.fromEntries(
      Object.entries(given.labels).filter(([, value]) => value !== ''),
    );
    const firing = { ...given, labels, endsAtMs: endOf(given) > toMs ? undefined : given.endsAtMs };
    const key = labelsKey(labels);
    const index = lastIndexes.get(key) ?? merged.length;
    const last = merged[index];
    if (last === undefined || endOf(last) < firing.startsAtMs)
      lastIndexes.set(key, merged.push(firing) - 1);
    else if (endOf(firing) > endOf(last))
      merged[index] = { ...firing, startsAtMs: last.startsAtMs };
  }
  return merged;
}

function endOf({ endsAtMs = Infinity }: Firing): number {
  return endsAtMs;
}
