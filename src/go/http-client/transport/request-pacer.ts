import { BatchRunner } from '../../../base/batch-runner.ts';
import type { Clock } from '../../../base/clock.ts';
import { requestError } from '../http-error.ts';
import { OVERDUE } from '../http-sender.ts';

/** Requests started before yielding to the event loop. */
const BATCH_SIZE = 32;
/** A gap this long between batches means that the process was suspended. */
const SUSPENSION_MS = 3000;

/**
 * Starts a burst of requests in batches. Responses are read in between, so later requests reuse the connections of
 * earlier ones. A request never waits for another one to finish.
 */
export class RequestPacer {
  readonly #clock: Clock;
  readonly #batches: BatchRunner;
  #lastTurnMs = -Infinity;
  #resumedMs = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#batches = new BatchRunner(clock, BATCH_SIZE);
  }

  /** Rejects with the code `OVERDUE` if the process was suspended first: another replica may have sent the request. */
  run<T>(request: () => Promise<T>): Promise<T> {
    const queuedMs = this.#clock.monotonic();
    return new Promise((resolve, reject) => {
      this.#batches.run(() => {
        const nowMs = this.#clock.monotonic();
        if (nowMs - Math.max(queuedMs, this.#lastTurnMs) > SUSPENSION_MS) this.#resumedMs = nowMs;
        this.#lastTurnMs = nowMs;
        if (queuedMs >= this.#resumedMs) resolve(request());
        else reject(requestError(OVERDUE, 'process was suspended while the request was queued'));
      });
    });
  }
}
