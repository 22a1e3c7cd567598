import type { Clock } from './clock.ts';

/** Time budget per batch, regardless of its size: some jobs take milliseconds each. */
const MAX_BATCH_MS = 10;

/**
 * Runs bursts of jobs in batches and yields to the event loop between them. When 2,000 timers each
 * start a request, the first responses need not wait until the last request is sent.
 */
export class BatchRunner {
  readonly #clock: Clock;
  readonly #batchSize: number;
  readonly #waiting: (() => void)[] = [];
  #remaining: number;
  #deadlineMs = 0;
  #batchStarted = false;

  constructor(clock: Clock, batchSize: number) {
    this.#clock = clock;
    this.#batchSize = batchSize;
    this.#remaining = batchSize;
  }

  /**
   * Runs `job` immediately if the current batch has capacity, otherwise in a later batch. Jobs run
   * in order.
   */
  run(job: () => void): void {
    this.#waiting.push(job);
    if (this.#waiting.length === 1) this.#drain();
  }

  #drain(): void {
    for (let job = this.#waiting[0]; job !== undefined; job = this.#waiting[0]) {
      if (!this.#batchStarted) this.#startBatch();
      else if (this.#remaining === 0 || this.#clock.monotonic() >= this.#deadlineMs) return;
      this.#remaining--;
      this.#waiting.shift();
      job();
    }
  }

  #startBatch(): void {
    this.#batchStarted = true;
    this.#deadlineMs = this.#clock.monotonic() + MAX_BATCH_MS;
    this.#clock.after(0, () => {
      this.#batchStarted = false;
      this.#remaining = this.#batchSize;
      this.#drain();
    });
  }
}
