import type { Clock } from '../../base/clock.ts';
import type { Logger } from '../../base/logger.ts';

/** Minimum time between log lines per output. Metrics count every failure. */
const QUIET_MS = 60_000;

/** Rate-limited logging of output errors, so that an event storm does not flood the log. */
export class OutputProblems {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #quietUntilMs = new Map<string, number>();

  constructor(clock: Clock, logger: Logger) {
    this.#clock = clock;
    this.#logger = logger;
  }

  /** `problem` must not contain secrets. */
  note(output: string, problem: string, stack?: string): void {
    const nowMs = this.#clock.monotonic();
    if (nowMs < (this.#quietUntilMs.get(output) ?? 0)) return;
    this.#quietUntilMs.set(output, nowMs + QUIET_MS);
    this.#logger.error('Failed to write events', { output, err: problem, stack });
  }
}
