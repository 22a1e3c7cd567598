import type { Clock } from '../../base/clock.ts';
import { refusal } from './http-error.ts';
import { OVERDUE } from './http-sender.ts';

/** Requests under way at first: enough to keep one core busy with a server that answers promptly. */
const FIRST_PLACES = 32;
/** How often it is looked at whether those that wait should have more. */
const LOOK_EVERY_MS = 1000;
/** When a look is so late the process stood still, and another replica may have sent what waits here. */
const OVERDUE_AFTER_MS = 3000;

/**
 * Keeps a burst of requests from opening a connection each. A slow server does not hold up what comes after: as long as
 * most requests have not ended between two looks, there are twice as many places after the next one. Those that still wait
 * when the process has stood still are given back.
 */
export class Places {
  readonly #clock: Clock;
  /** A set keeps the order of arrival and lets an abandoned one out of the middle. */
  readonly #waiting = new Set<(error?: Error) => void>();
  #places = FIRST_PLACES;
  #taken = 0;
  #endedSinceLook = 0;
  /** When the next look is due; undefined: none is. */
  #lookAtMs: number | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * Runs `request` in its turn; rejects with the reason of `signal` when that aborts before, and with the code `OVERDUE` when
   * the process has stood still before.
   */
  async run<T>(signal: AbortSignal, request: () => Promise<T>): Promise<T> {
    if (this.#taken < this.#places) this.#taken++;
    else await this.#place(signal);
    try {
      return await request();
    } finally {
      this.#taken--;
      this.#endedSinceLook++;
      this.#admit();
    }
  }

  #place(signal: AbortSignal): Promise<void> {
    if (this.#lookAtMs === undefined) this.#lookLater();
    return new Promise((resolve, reject) => {
      const enter = (error?: Error): void => {
        signal.removeEventListener('abort', abort);
        if (error === undefined) resolve();
        else reject(error);
      };
      const abort = (): void => {
        this.#waiting.delete(enter);
        reject(signal.reason as Error);
      };
      signal.addEventListener('abort', abort, { once: true });
      this.#waiting.add(enter);
    });
  }

  #admit(): void {
    this.#giveBack();
    for (const enter of this.#waiting) {
      if (this.#taken >= this.#places) return;
      this.#waiting.delete(enter);
      this.#taken++;
      enter();
    }
  }

  /** Those that wait, if the process has stood still. */
  #giveBack(): void {
    const nowMs = this.#clock.monotonic();
    if (this.#lookAtMs === undefined || nowMs - this.#lookAtMs <= OVERDUE_AFTER_MS) return;
    this.#lookAtMs = nowMs;
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const end of waiting)
      end(refusal(OVERDUE, 'the process stood still while the request was queued'));
  }

  #lookLater(): void {
    this.#lookAtMs = this.#clock.monotonic() + LOOK_EVERY_MS;
    this.#clock.after(LOOK_EVERY_MS, () => {
      this.#giveBack();
      this.#lookAtMs = undefined;
      if (this.#waiting.size === 0) this.#places = FIRST_PLACES;
      else {
        if (this.#endedSinceLook < this.#places) this.#places *= 2;
        this.#lookLater();
      }
      this.#endedSinceLook = 0;
      this.#admit();
    });
  }
}
