import type { Clock, Timer } from '../base/clock.ts';
import { HOUR_MS } from '../base/duration.ts';
import type { Logger } from '../base/logger.ts';
import type { HistoryMetrics } from './history.metrics.ts';
import type { Deletion } from './history-store.ts';

const REMEDIES: Readonly<Record<Deletion['limit'], string>> = {
  size: 'raise --history.max-size',
  flushes: 'raise --history.max-flushes',
  volume: 'enlarge the volume of --storage.path, or free space on it',
};

/**
 * Counts and logs the entries that a limit deletes before their retention ends. A full history deletes on most writes,
 * so each kind and limit is logged immediately, and then as one sum per hour.
 */
export class DeletionLog {
  readonly #sums = new Map<string, { deletion: Deletion; readonly timer: Timer }>();
  readonly #metrics: HistoryMetrics;
  readonly #clock: Clock;
  readonly #logger: Logger;

  constructor(metrics: HistoryMetrics, clock: Clock, logger: Logger) {
    this.#metrics = metrics;
    this.#clock = clock;
    this.#logger = logger;
  }

  add(deletion: Deletion): void {
    this.#metrics.deleted(deletion);
    const sum = this.#sums.get(keyOf(deletion));
    if (sum === undefined) this.#logAndWait(deletion);
    else sum.deletion = { ...deletion, count: sum.deletion.count + deletion.count };
  }

  /** Logs the remaining sums. */
  stop(): void {
    for (const { deletion, timer } of this.#sums.values()) {
      timer.cancel();
      if (deletion.count > 0) this.#log(deletion);
    }
    this.#sums.clear();
  }

  #logAndWait(deletion: Deletion): void {
    this.#log(deletion);
    const key = keyOf(deletion);
    const timer = this.#clock.after(HOUR_MS, () => {
      this.#sums.delete(key);
      if (sum.deletion.count > 0) this.#logAndWait(sum.deletion);
    });
    const sum = { deletion: { ...deletion, count: 0 }, timer };
    this.#sums.set(key, sum);
  }

  #log(deletion: Deletion): void {
    this.#logger.warn('history full; deleted entries before the end of their retention', {
      ...deletion,
      remedy: REMEDIES[deletion.limit],
    });
  }
}

function keyOf({ kind, limit }: Deletion): string {
  return `${kind} ${limit}`;
}
