import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import type { Labels } from '../../contract/common.ts';
import { MAX_FIRINGS, tooLargeError } from './limits.ts';
import { type Firing, labelsKey } from './recording.ts';

/** Samples that are more evaluation intervals apart belong to different firings. */
const MAX_SPACING = 1.5;
/** Prometheus's default `evaluation_interval`. */
const DEFAULT_INTERVAL_MS = MINUTE_MS;
/** A longer spacing is more likely the pause between two firings than an evaluation interval, unless it is regular. */
export const MAX_COMMON_INTERVAL_MS = 5 * MINUTE_MS;
const MAX_INFERRED_INTERVAL_MS = HOUR_MS;
/** How much the spacing of evaluations can vary. */
const JITTER_MS = 1000;

export interface Series {
  readonly labels: Labels;
  /** Ascending. */
  readonly timesMs: readonly number[];
}

/** Consecutive samples with `alertstate="firing"`. */
interface Run {
  readonly labels: Labels;
  readonly firstMs: number;
  lastMs: number;
  intervalMs: number;
  pendingAgainAtMs?: number;
}

/** Turns samples of `ALERTS` into firings, without retaining the samples. */
export class AlertSeries {
  readonly #ruleIntervalsMs: ReadonlyMap<string, number>;
  readonly #inferredIntervalsMs = new Map<string, number>();
  /** By alert name, the samples that do not show an interval yet. They are sparse, so few. */
  readonly #undecided = new Map<string, readonly Series[]>();
  readonly #runs: Run[] = [];
  readonly #lastRuns = new Map<string, Run>();

  /** By alert name. The interval of a deleted or unlisted rule is inferred from its samples. */
  constructor(ruleIntervalsMs: ReadonlyMap<string, number>) {
    this.#ruleIntervalsMs = ruleIntervalsMs;
  }

  /** Takes the series of one time window. Windows must ascend, and may overlap. */
  add(window: readonly Series[]): void {
    for (const [name, ofRule] of Map.groupBy(window, ({ labels }) => labels['alertname'] ?? '')) {
      const series = joinSeries([...(this.#undecided.get(name) ?? []), ...ofRule]);
      const intervalMs = this.#ruleIntervalsMs.get(name) ?? this.#inferInterval(name, series);
      if (intervalMs === undefined) this.#undecided.set(name, series);
      else this.#addRule(name, series, intervalMs);
    }
    const undecided = [...this.#undecided.values()].flat().flatMap(({ timesMs }) => timesMs);
    if (this.#runs.length + undecided.length > MAX_FIRINGS)
      throw tooLargeError(MAX_FIRINGS, 'firings');
  }

  /** A firing ends one evaluation after its last sample, unless that evaluation may be yet to come at `toMs`. */
  firings(toMs: number): Firing[] {
    for (const [name, series] of this.#undecided) this.#addRule(name, series, DEFAULT_INTERVAL_MS);
    return this.#runs.map(({ labels, firstMs, lastMs, intervalMs, pendingAgainAtMs }) => ({
      labels,
      startsAtMs: firstMs,
      endsAtMs: toMs - lastMs > MAX_SPACING * intervalMs ? lastMs + intervalMs : undefined,
      evaluationIntervalMs: intervalMs,
      pendingAgainAtMs,
    }));
  }

  #addRule(name: string, series: readonly Series[], intervalMs: number): void {
    this.#undecided.delete(name);
    const alerts = Map.groupBy(series, ({ labels }) => labelsKey(alertLabels(labels)));
    for (const [key, states] of alerts) this.#addAlert(key, states, intervalMs);
  }

  #addAlert(key: string, states: readonly Series[], intervalMs: number): void {
    const samples = states
      .flatMap(({ labels, timesMs }) => timesMs.map((atMs) => ({ labels, atMs })))
      .sort((a, b) => a.atMs - b.atMs);
    let run = this.#lastRuns.get(key);
    for (const { labels, atMs } of samples) {
      if (run !== undefined && atMs <= run.lastMs) continue;
      if (labels['alertstate'] !== 'firing') {
        if (run !== undefined) run.pendingAgainAtMs ??= atMs;
      } else if (run !== undefined && atMs - run.lastMs <= MAX_SPACING * intervalMs) {
        run.lastMs = atMs;
        run.intervalMs = intervalMs;
      } else {
        run = { labels: alertLabels(labels), firstMs: atMs, lastMs: atMs, intervalMs };
        this.#runs.push(run);
        this.#lastRuns.set(key, run);
      }
    }
  }

  /** The median spacing in this window, or else in the last one that had consecutive samples. */
  #inferInterval(name: string, series: readonly Series[]): number | undefined {
    const spacingsMs = series
      .flatMap(({ timesMs }) => timesMs.map((atMs, i) => atMs - (timesMs[i - 1] ?? atMs)))
      .filter((ms) => ms > 0)
      .sort((a, b) => a - b);
    const shortMs = spacingsMs.filter((ms) => ms <= MAX_COMMON_INTERVAL_MS);
    const intervalMs =
      shortMs[(shortMs.length - 1) >> 1] ??
      this.#inferredIntervalsMs.get(name) ??
      regularSpacing(spacingsMs);
    if (intervalMs !== undefined) this.#inferredIntervalsMs.set(name, intervalMs);
    return intervalMs;
  }
}

/** The shortest of the ascending spacings, if it occurs three times. */
function regularSpacing([shortestMs = Infinity, , thirdMs = Infinity]: readonly number[]):
  number | undefined {
  const isRegular =
    thirdMs - shortestMs <= JITTER_MS && shortestMs <= MAX_INFERRED_INTERVAL_MS + JITTER_MS;
  return isRegular ? shortestMs : undefined;
}

/** Joins the parts of each series, which ascend and may overlap. */
function joinSeries(parts: readonly Series[]): readonly Series[] {
  return [...Map.groupBy(parts, ({ labels }) => labelsKey(labels)).values()].map((group) => ({
    labels: group[0]?.labels ?? {},
    timesMs: [...new Set(group.flatMap(({ timesMs }) => timesMs))],
  }));
}

function alertLabels(labels: Labels): Labels {
  return Object.fromEntries(
    Object.entries(labels).filter(([name]) => name !== '__name__' && name !== 'alertstate'),
  );
}
