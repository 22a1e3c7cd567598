import { type Clock, sleep } from '../../../base/clock.ts';
import type { Destination, Notification, Notifier, SendResult } from '../../notifier.ts';

/** A token bucket rate limit. */
export interface Limits {
  /** The bucket size. One token is added every `everyMs`. */
  readonly burst: number;
  readonly everyMs: number;
  /** Response latency. */
  readonly responseMs: number;
  readonly destination: Destination;
  /** Whether a rejection includes a retry delay, in whole seconds like `Retry-After`. */
  readonly sendsRetryAfter: boolean;
}

/** A fake service that rejects requests above its rate limit. */
export class LimitedService implements Notifier {
  readonly taken: { readonly notification: Notification; readonly atMs: number }[] = [];
  rejected = 0;
  readonly #clock: Clock;
  readonly #limits: Limits;
  #left: number;
  #seenMs: number;

  constructor(clock: Clock, limits: Limits) {
    this.#clock = clock;
    this.#limits = limits;
    this.#left = limits.burst;
    this.#seenMs = clock.monotonic();
  }

  destinationOf(): Destination {
    return this.#limits.destination;
  }

  async notify(notification: Notification, signal: AbortSignal): Promise<SendResult> {
    const { responseMs } = this.#limits;
    await sleep(this.#clock, responseMs / 2, signal);
    const result = this.#take(notification);
    await sleep(this.#clock, responseMs / 2, signal);
    return result;
  }

  #take(notification: Notification): SendResult {
    const { burst, everyMs, sendsRetryAfter } = this.#limits;
    const atMs = this.#clock.monotonic();
    this.#left = Math.min(burst, this.#left + (atMs - this.#seenMs) / everyMs);
    this.#seenMs = atMs;
    if (this.#left >= 1) {
      this.#left--;
      this.taken.push({ notification, atMs });
      return { kind: 'sent' };
    }
    this.rejected++;
    const pauseMs = Math.ceil(((1 - this.#left) * everyMs) / 1000) * 1000;
    return {
      kind: 'failed',
      retry: !sendsRetryAfter,
      reason: 'rateLimited',
      message: 'unexpected status code 429',
      ...(sendsRetryAfter ? { pauseMs } : {}),
    };
  }
}
