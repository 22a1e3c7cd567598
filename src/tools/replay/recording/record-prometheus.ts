import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../base/duration.ts';
import { messageOf } from '../../../base/errors.ts';
import { toTimestamp } from '../../../base/time/time-format.ts';
import type { Labels } from '../../../contract/common.ts';
import type { ApiClient } from '../../../cli/api-client.ts';
import { UsageError } from '../../../cli/command.ts';
import { AlertSeries, type Series } from './alert-series.ts';
import { MAX_COMMON_INTERVAL_MS } from './evaluation-intervals.ts';
import { PrometheusApi } from './prometheus-api.ts';
import {
  type Firing,
  GAP_SEARCH_FAILED,
  labelsKey,
  normalizeFirings,
  type Period,
  type ProgressListener,
  type Recording,
} from './recording.ts';
import { isQueryTooLarge } from './retries.ts';

/** `ALERTS` alone cannot distinguish a quiet period from an outage. The lookback hides outages of up to five minutes. */
const COVERAGE_QUERY = 'count(up) or count(ALERTS)';
const COVERAGE_STEP_MS = MINUTE_MS;

interface PrometheusOptions {
  /** Override the external labels. An empty value removes the label from every alert. */
  readonly labels: Labels;
  readonly ignoreRelabeling: boolean;
  readonly onProgress: ProgressListener;
}

/** Reads raw samples of `ALERTS`, because a stepped range query would miss short firings. */
export async function recordPrometheus(
  client: ApiClient,
  period: Period,
  { labels, ignoreRelabeling, onProgress }: PrometheusOptions,
): Promise<Recording> {
  const api = new PrometheusApi(client);
  const config = await api.config();
  if (config?.hasRelabeling === true && !ignoreRelabeling)
    throw new UsageError(
      'Prometheus has alert_relabel_configs, which replay does not apply: if they do not affect routing, set --ignore-relabeling (with kube-prometheus-stack, also --label=prometheus_replica=)',
    );
  const intervalsMs = await api.ruleIntervalsMs();
  const series = new AlertSeries(intervalsMs);
  // One evaluation before the period shows which alerts were already firing.
  const leadMs = Math.min(
    DAY_MS,
    Math.max(MAX_COMMON_INTERVAL_MS, ...new Set([...intervalsMs.values()].flat())),
  );
  const windows = hourlyWindows({ ...period, fromMs: period.fromMs - leadMs });
  for (const [index, window] of windows.entries()) {
    onProgress(index / windows.length / 2);
    series.add(await inParts(window, (part) => api.rawSamples('ALERTS', part)));
  }
  const gaps = await findGaps(api, windows, period, (share) => onProgress((1 + share) / 2));

  const removed = Object.fromEntries(Object.entries(labels).filter(([, value]) => value === ''));
  const recorded = await series.firings(period.toMs, (...alert) => api.isStale(...alert));
  const firings = recorded.map((firing) => ({
    ...firing,
    labels: { ...config?.externalLabels, ...labels, ...firing.labels, ...removed },
  }));
  const warnings = [...gaps, ...replicaWarnings(firings), ...api.warnings];
  if (config === undefined && Object.values(labels).every((value) => value === ''))
    warnings.unshift(
      'external labels may be missing, because /api/v1/status/config is unavailable; set them with --label',
    );
  return {
    source: 'prometheus',
    ...period,
    warnings,
    ignoresRelabeling: config?.hasRelabeling ?? true,
    firings: normalizeFirings(firings, period),
  };
}

function hourlyWindows({ fromMs, toMs }: Period): Period[] {
  return Array.from({ length: Math.ceil((toMs - fromMs) / HOUR_MS) }, (_, i) => ({
    fromMs: fromMs + i * HOUR_MS,
    toMs: Math.min(toMs, fromMs + (i + 1) * HOUR_MS),
  }));
}

/** Halves a window that exceeds a limit of the store, down to one step. Results are in the order of time. */
async function inParts(
  window: Period,
  query: (part: Period) => Promise<Series[]>,
): Promise<Series[]> {
  const { fromMs, toMs } = window;
  try {
    return await query(window);
  } catch (error) {
    if (!isQueryTooLarge(error)) throw error;
    const steps = Math.ceil((toMs - fromMs) / COVERAGE_STEP_MS);
    if (steps <= 1)
      throw new Error(
        `${messageOf(error)}; even the minute from ${toTimestamp(fromMs)} is too large: raise the store's limit, or record another period`,
        { cause: error },
      );
    const middleMs = fromMs + Math.floor(steps / 2) * COVERAGE_STEP_MS;
    const first = await inParts({ fromMs, toMs: middleMs }, query);
    return first.concat(await inParts({ fromMs: middleMs, toMs }, query));
  }
}

/** A store keeps the replica label that each Prometheus of a pair drops from its alerts. */
function* replicaWarnings(firings: readonly Firing[]): Iterable<string> {
  const alerts = [...new Map(firings.map(({ labels }) => [labelsKey(labels), labels])).values()];
  for (const name of new Set(alerts.flatMap((labels) => Object.keys(labels)))) {
    if (!/replica_*$/i.test(name)) continue;
    const copies = Map.groupBy(alerts, (labels) => labelsKey({ ...labels, [name]: '' }));
    // A few alerts with such a label are about the replicas of a database instead.
    if ([...copies.values()].filter(({ length }) => length > 1).length > copies.size / 2)
      yield `most alerts are recorded once per value of the label ${name}, as from an HA pair; merge them with --label=${name}=`;
  }
}

/** Returns warnings, also if a query fails: `up` alone can exceed a store's series limit, and the firings are complete without it. */
async function findGaps(
  api: PrometheusApi,
  windows: readonly Period[],
  period: Period,
  onProgress: ProgressListener,
): Promise<readonly string[]> {
  const coveredMs: number[] = [];
  for (const [index, window] of windows.entries()) {
    onProgress(index / windows.length);
    try {
      const coverage = await inParts(window, (part) =>
        api.queryRange(COVERAGE_QUERY, part, COVERAGE_STEP_MS),
      );
      coveredMs.push(...coverage.flatMap(({ timesMs }) => timesMs));
    } catch (error) {
      const gaps = gapWarnings(coveredMs, { ...period, toMs: window.fromMs });
      return [...gaps, `${GAP_SEARCH_FAILED}: ${messageOf(error)}`];
    }
  }
  return [...gapWarnings(coveredMs, period)];
}

/** Samples can resume at any time within the step before a covered one. */
function* gapWarnings(coveredMs: readonly number[], { fromMs, toMs }: Period): Iterable<string> {
  let lastMs = fromMs;
  for (const atMs of [...coveredMs, toMs]) {
    if (atMs - lastMs > 2 * COVERAGE_STEP_MS)
      yield `no samples of up or ALERTS from ${toTimestamp(lastMs)} to ${toTimestamp(atMs - COVERAGE_STEP_MS)}`;
    lastMs = Math.max(lastMs, atMs);
  }
}
