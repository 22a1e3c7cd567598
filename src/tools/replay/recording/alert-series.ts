import { MINUTE_MS } from '../../../base/duration.ts';
import type { Labels } from '../../../contract/common.ts';
import {
  EvaluationIntervals,
  type IntervalLookup,
  MAX_INFERRED_INTERVAL_MS,
  roundSpacing,
  type StalenessProbe,
} from './evaluation-intervals.ts';
import { MAX_FIRINGS, tooLargeError } from '../limits.ts';
import { type Firing, labelsKey } from './recording.ts';

/** Samples that are more evaluation intervals apart belong to different firings. */
const MAX_SPACING = 1.5;
/** Prometheus's default `evaluation_interval`. */
const DEFAULT_INTERVAL_MS = MINUTE_MS;
/** So many evenly spaced samples are one firing, whatever the rule's interval was before and after. */
const STEADY_SAMPLES = 10;

export interface Series {
  readonly labels: Labels;
  /** Ascending. */
  readonly timesMs: readonly number[];
}

/** Evenly spaced samples with `alertstate="firing"`: part of one firing, or a firing each. */
interface Stretch {
  readonly firstMs: number;
  lastMs: number;
  samples: number;
  /** The first pending sample after the last one. */
  pendingAgainAtMs?: number | undefined;
}

interface AlertSamples {
  readonly labels: Labels;
  readonly stretches: Stretch[];
  /** The timestamp of the last sample, firing or pending. */
  lastMs: number;
  lastSpacingMs: number;
  /** How many spacings in a row were equal to the last one. */
  streak: number;
}

/** Turns samples of `ALERTS` into firings, without retaining the samples. */
export class AlertSeries {
  readonly #intervals: EvaluationIntervals;
  readonly #alerts = new Map<string, AlertSamples>();

  /** The current intervals, by alert name. */
  constructor(ruleIntervalsMs: ReadonlyMap<string, readonly number[]>) {
    this.#intervals = new EvaluationIntervals(ruleIntervalsMs);
  }

  /** Takes the series of one time window. Windows must ascend, and may overlap. */
  add(window: readonly Series[]): void {
    let newestMs = 0;
    for (const [key, states] of Map.groupBy(window, ({ labels }) =>
      labelsKey(alertLabels(labels)),
    )) {
      const alert = this.#alerts.get(key) ?? {
        labels: alertLabels(states[0]?.labels ?? {}),
        stretches: [],
        lastMs: -Infinity,
        lastSpacingMs: 0,
        streak: 0,
      };
      this.#alerts.set(key, alert);
      const samples = states
        .flatMap(({ labels, timesMs }) =>
          timesMs.map((atMs) => ({ atMs, isFiring: labels['alertstate'] === 'firing' })),
        )
        .sort((a, b) => a.atMs - b.atMs);
      for (const { atMs, isFiring } of samples)
        if (atMs > alert.lastMs) this.#addSample(alert, atMs, isFiring);
      newestMs = Math.max(newestMs, alert.lastMs);
    }

    let stretches = 0;
    for (const [key, alert] of this.#alerts) {
      // No limit counts the alerts that were only pending.
      if (alert.stretches.length === 0 && newestMs - alert.lastMs > MAX_INFERRED_INTERVAL_MS)
        this.#alerts.delete(key);
      stretches += alert.stretches.length;
    }
    // A firing can have more than one stretch.
    if (stretches > 3 * MAX_FIRINGS) throw tooLargeError(MAX_FIRINGS, 'firings');
  }

  /** A firing ends one evaluation after its last sample, unless that evaluation may be yet to come at `toMs`. */
  async firings(toMs: number, isStale: StalenessProbe): Promise<Firing[]> {
    const lookup = await this.#intervals.lookup(isStale);
    const firings: Firing[] = [];
    for (const alert of this.#alerts.values())
      for (const { firstMs, lastMs, intervalMs, pendingAgainAtMs } of runsOf(alert, lookup)) {
        if (firings.length === MAX_FIRINGS) throw tooLargeError(MAX_FIRINGS, 'firings');
        firings.push({
          labels: alert.labels,
          startsAtMs: firstMs,
          endsAtMs: toMs - lastMs > MAX_SPACING * intervalMs ? lastMs + intervalMs : undefined,
          evaluationIntervalMs: intervalMs,
          pendingAgainAtMs,
        });
      }
    return firings;
  }

  #addSample(alert: AlertSamples, atMs: number, isFiring: boolean): void {
    const spacingMs = roundSpacing(atMs - alert.lastMs);
    alert.streak = spacingMs === alert.lastSpacingMs ? alert.streak + 1 : 1;
    this.#intervals.observe(alert.labels, alert.lastMs, atMs, alert.streak);
    const last = alert.stretches.at(-1);
    if (!isFiring) {
      if (last !== undefined) last.pendingAgainAtMs ??= atMs;
    } else if (last?.lastMs === alert.lastMs && (last.samples === 1 || alert.streak > 1)) {
      last.lastMs = atMs;
      last.samples++;
    } else alert.stretches.push({ firstMs: atMs, lastMs: atMs, samples: 1 });
    alert.lastMs = atMs;
    alert.lastSpacingMs = spacingMs;
  }
}

/** Samples of consecutive evaluations. */
interface Run extends Omit<Stretch, 'samples'> {
  /** At the last sample. */
  readonly intervalMs: number;
}

function runsOf({ labels, stretches }: AlertSamples, lookup: IntervalLookup): readonly Run[] {
  const runs: Run[] = [];
  for (const stretch of stretches)
    for (const part of partsOf(stretch, labels['alertname'] ?? '', lookup)) {
      const last = runs.at(-1);
      const continues =
        last !== undefined &&
        last.pendingAgainAtMs === undefined &&
        part.firstMs - last.lastMs <= MAX_SPACING * Math.max(last.intervalMs, part.intervalMs);
      if (continues) runs[runs.length - 1] = { ...part, firstMs: last.firstMs };
      else runs.push(part);
    }
  return runs;
}

/** A steady stretch as a whole, or else each sample. */
function* partsOf(
  stretch: Stretch,
  name: string,
  { intervalAt, canBeInterval }: IntervalLookup,
): Iterable<Run> {
  const { firstMs, lastMs, samples, pendingAgainAtMs } = stretch;
  const spacingMs = (lastMs - firstMs) / Math.max(1, samples - 1);
  const roundedMs = roundSpacing(spacingMs);
  const commonMs = canBeInterval(name, roundedMs) ? roundedMs : undefined;
  if (samples >= STEADY_SAMPLES && commonMs !== undefined) {
    const intervalMs = intervalAt(name, lastMs) ?? 0;
    yield {
      ...stretch,
      intervalMs: roundSpacing(intervalMs) === commonMs ? intervalMs : commonMs,
    };
    return;
  }
  for (let i = 0; i < samples; i++) {
    const atMs = Math.round(firstMs + i * spacingMs);
    yield {
      firstMs: atMs,
      lastMs: atMs,
      intervalMs: intervalAt(name, atMs) ?? commonMs ?? DEFAULT_INTERVAL_MS,
      pendingAgainAtMs: i === samples - 1 ? pendingAgainAtMs : undefined,
    };
  }
}

function alertLabels(labels: Labels): Labels {
  return Object.fromEntries(
    Object.entries(labels).filter(([name]) => name !== '__name__' && name !== 'alertstate'),
  );
}
