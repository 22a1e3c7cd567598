import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { toTimestamp } from '../../base/time-format.ts';
import type { Labels } from '../../contract/common.ts';
import type { ApiClient } from '../api-client.ts';
import { UsageError } from '../command.ts';
import { AlertSeries, MAX_INFERRED_INTERVAL_MS } from './alert-series.ts';
import { PrometheusApi } from './prometheus-api.ts';
import {
  normalizeFirings,
  type Period,
  type ProgressListener,
  type Recording,
} from './recording.ts';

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
    Math.max(MAX_INFERRED_INTERVAL_MS, ...new Set(intervalsMs.values())),
  );
  const windows = hourlyWindows({ ...period, fromMs: period.fromMs - leadMs });
  const coveredMs: number[] = [];
  for (const [index, window] of windows.entries()) {
    onProgress(index / windows.length);
    series.add(await api.rawSamples('ALERTS', window));
    const [coverage] = await api.queryRange(COVERAGE_QUERY, window, COVERAGE_STEP_MS);
    coveredMs.push(...(coverage?.timesMs ?? []));
  }

  const removed = Object.fromEntries(Object.entries(labels).filter(([, value]) => value === ''));
  const firings = series.firings(period.toMs).map((firing) => ({
    ...firing,
    labels: { ...config?.externalLabels, ...labels, ...firing.labels, ...removed },
  }));
  const warnings = [...gapWarnings(coveredMs, period), ...api.warnings];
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

/** Samples can resume at any time within the step before a covered one. */
function* gapWarnings(coveredMs: readonly number[], { fromMs, toMs }: Period): Iterable<string> {
  let lastMs = fromMs;
  for (const atMs of [...coveredMs, toMs]) {
    if (atMs - lastMs > 2 * COVERAGE_STEP_MS)
      yield `no samples of up or ALERTS from ${toTimestamp(lastMs)} to ${toTimestamp(atMs - COVERAGE_STEP_MS)}`;
    lastMs = Math.max(lastMs, atMs);
  }
}
