import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../../base/duration.ts';
import type { Labels } from '../../../contract/common.ts';

/** A longer spacing is more likely the pause between two firings than an evaluation interval. */
export const MAX_COMMON_INTERVAL_MS = 5 * MINUTE_MS;
export const MAX_INFERRED_INTERVAL_MS = HOUR_MS;

/** A time between consecutive samples of an alert, and when a rule showed it. */
interface Spacing {
  readonly ms: number;
  firstAtMs: number;
  lastAtMs: number;
  /** The most times in a row. */
  streak: number;
  /** An alert, and a time between two samples of its longest streak. */
  example: readonly [labels: Labels, atMs: number];
}

/** Whether the store has a staleness marker for the alert between its last sample and this time. */
export type StalenessProbe = (labels: Labels, atMs: number) => Promise<boolean>;

export interface IntervalLookup {
  /** Undefined if neither the rules API nor the samples show it. */
  readonly intervalAt: (name: string, atMs: number) => number | undefined;
  /** Whether samples with this rounded spacing can be of consecutive evaluations. */
  readonly canBeInterval: (name: string, spacingMs: number) => boolean;
}

/** Evaluations can be slightly late. */
export function roundSpacing(ms: number): number {
  const unitMs = ms < 2 * SECOND_MS ? 100 : SECOND_MS;
  return Math.round(ms / unitMs) * unitMs;
}

/** Infers past evaluation intervals from the spacing of samples, because the rules API has only the current ones. */
export class EvaluationIntervals {
  readonly #currentMs: ReadonlyMap<string, readonly number[]>;
  /** By alert name and rounded length. */
  readonly #spacings = new Map<string, Map<number, Spacing>>();

  /** By alert name. Lacks deleted rules, and all rules of a store without the rules API. */
  constructor(currentMs: ReadonlyMap<string, readonly number[]>) {
    this.#currentMs = currentMs;
  }

  /** `streak` counts this spacing and the equal ones directly before it. */
  observe(labels: Labels, fromMs: number, toMs: number, streak: number): void {
    const ms = roundSpacing(toMs - fromMs);
    if (ms === 0 || ms > MAX_INFERRED_INTERVAL_MS) return;
    const name = labels['alertname'] ?? '';
    // A skipped sample would be in the first half.
    const example = [labels, Math.round(toMs - ms / 4)] as const;
    const spacings = this.#spacings.get(name) ?? new Map<number, Spacing>();
    const spacing = spacings.get(ms) ?? { ms, firstAtMs: fromMs, lastAtMs: toMs, streak, example };
    spacing.firstAtMs = Math.min(spacing.firstAtMs, fromMs);
    spacing.lastAtMs = Math.max(spacing.lastAtMs, toMs);
    if (streak > spacing.streak) Object.assign(spacing, { streak, example });
    this.#spacings.set(name, spacings.set(ms, spacing));
  }

  /** Call it after the last sample. */
  async lookup(isStale: StalenessProbe): Promise<IntervalLookup> {
    const pauses = await this.#findPauses(isStale);
    const canBeInterval = (name: string, ms: number): boolean =>
      ms > 0 && ms <= MAX_COMMON_INTERVAL_MS && !pauses.has(this.#spacings.get(name)?.get(ms));
    const byName = new Map(
      Array.from(this.#spacings.keys(), (name) => [name, this.#intervalsOf(name, pauses)]),
    );
    const byCurrent = new Map(
      Array.from(
        Map.groupBy(byName, ([name]) => this.#currentOf(name)),
        ([currentMs, rules]) => [currentMs, rules.flatMap(([, intervals]) => intervals)],
      ),
    );
    const intervalAt: IntervalLookup['intervalAt'] = (name, atMs) => {
      const currentMs = this.#currentOf(name);
      const own = byName.get(name) ?? [];
      // Rules that have the same interval now most likely had the same one then.
      const related = currentMs === undefined ? own : (byCurrent.get(currentMs) ?? []);
      const intervalMs =
        shortestOf(
          own.filter(({ firstAtMs, lastAtMs }) => firstAtMs <= atMs && atMs <= lastAtMs),
        ) ?? intervalAround(atMs, related, currentMs);
      // Samples do not tell rules with the same name apart, so the longest interval applies, which splits no firing.
      const isAmbiguous = (this.#currentMs.get(name)?.length ?? 0) > 1;
      return isAmbiguous ? Math.max(intervalMs ?? 0, currentMs ?? 0) : intervalMs;
    };
    return { intervalAt, canBeInterval };
  }

  /** An alert that fires at every other evaluation has the same samples as one of a slower rule, but goes stale between them. */
  async #findPauses(isStale: StalenessProbe): Promise<ReadonlySet<Spacing | undefined>> {
    const pauses = new Set<Spacing>();
    for (const [name, spacings] of this.#spacings)
      for (const spacing of spacings.values()) {
        const { ms, streak, example } = spacing;
        const isCurrent = ms === roundSpacing(this.#currentOf(name) ?? 0);
        if (isCurrent || streak < 2 || ms > MAX_COMMON_INTERVAL_MS) continue;
        if (await isStale(...example)) pauses.add(spacing);
      }
    return pauses;
  }

  #currentOf(name: string): number | undefined {
    const intervalsMs = this.#currentMs.get(name);
    return intervalsMs && Math.max(...intervalsMs);
  }

  /** The spacings of a rule that are evaluation intervals. */
  #intervalsOf(name: string, pauses: ReadonlySet<Spacing | undefined>): readonly Spacing[] {
    const currentMs = this.#currentOf(name);
    const all = [...(this.#spacings.get(name)?.values() ?? [])];
    return all.flatMap((spacing) => {
      const { ms, firstAtMs, streak } = spacing;
      if (currentMs !== undefined && ms === roundSpacing(currentMs))
        return { ...spacing, ms: currentMs };
      // A reload can cause a single spacing of any length.
      if (streak < 2 || pauses.has(spacing)) return [];
      if (ms <= (currentMs ?? MAX_COMMON_INTERVAL_MS)) return spacing;
      // Backfilled data has no staleness markers, and a flapping alert can pause regularly by chance.
      const shorter = all.filter((each) => each.ms < ms);
      const isInterval =
        currentMs === undefined
          ? streak > 2 && shorter.length === 0
          : ms <= MAX_COMMON_INTERVAL_MS && shorter.every((each) => each.firstAtMs > firstAtMs);
      return isInterval ? spacing : [];
    });
  }
}

/** The shortest interval before the time or the shortest one after it, whichever is longer. The current one comes last. */
function intervalAround(
  atMs: number,
  intervals: readonly Spacing[],
  currentMs: number | undefined,
): number | undefined {
  const beforeMs = shortestOf(intervals.filter(({ firstAtMs }) => firstAtMs <= atMs));
  const afterMs = shortestOf(intervals.filter(({ lastAtMs }) => lastAtMs >= atMs));
  const firstMs = beforeMs ?? afterMs ?? currentMs;
  return firstMs && Math.max(firstMs, Math.min(afterMs ?? currentMs ?? 0, currentMs ?? Infinity));
}

function shortestOf(spacings: readonly Spacing[]): number | undefined {
  return spacings.length > 0
    ? spacings.reduce((least, { ms }) => Math.min(least, ms), Infinity)
    : undefined;
}
