import type { Clock } from '../../base/clock.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { summarizeError } from '../../base/errors.ts';
import type { SendResult } from '../../notify/notifier.ts';
import { isRetryable } from '../../notify/attempts/retry-rules.ts';

/** How often an owner calls `deliver` while it has unsent messages. */
export const OUTBOX_INTERVAL_MS = 5000;
const MAX_ATTEMPTS_PER_INTERVAL = 10;
const RETRY_INTERVAL_MS = MINUTE_MS;

export interface OutboxMessage {
  /** Messages with one key share their attempts and cooldown. */
  readonly key: string;
  /** How long a new message is left to earlier replicas. */
  readonly waitMs?: number;
  /**
   * Starts an attempt, or returns undefined if the destination is busy. The attempt resolves to undefined if it made no
   * request. In both cases, the message is due again at the next interval.
   */
  start(): Promise<SendResult | undefined> | undefined;
  /** `isFinal` is false if the message will be retried. */
  onResult(result: SendResult, isFinal: boolean): void;
}

export interface OutboxPolicy {
  /** How many attempts may end without a response. Each of them may have been delivered. */
  readonly maxUnknownOutcomes: number;
  /** From a final result to the next message with the same key. Infinity if a key identifies one message. */
  readonly cooldownMs: number;
}

interface Attempts {
  /** Monotonic. */
  nextAtMs: number;
  isInFlight: boolean;
  unknownOutcomes: number;
}

/**
 * Rate limits and retries messages other than pages. It stores no messages: its owner lists them again until they are
 * sent or obsolete, so each attempt has the current content and configuration.
 */
export class Outbox {
  readonly #attempts = new Map<string, Attempts>();
  readonly #policy: OutboxPolicy;
  readonly #clock: Pick<Clock, 'monotonic'>;

  constructor(policy: OutboxPolicy, clock: Pick<Clock, 'monotonic'>) {
    this.#policy = policy;
    this.#clock = clock;
  }

  /** Starts the attempts that are due, and resolves when they have ended. `unsent` must be complete. */
  async deliver(unsent: readonly OutboxMessage[]): Promise<void> {
    const nowMs = this.#clock.monotonic();
    this.#prune(new Set(unsent.map(({ key }) => key)), nowMs);
    // Longest wait first, so that a busy destination cannot starve the others.
    const queue = unsent
      .map((message) => ({ message, attempts: this.#attemptsOf(message, nowMs) }))
      .sort((a, b) => a.attempts.nextAtMs - b.attempts.nextAtMs);
    const started: Promise<void>[] = [];
    for (const { message, attempts } of queue) {
      if (started.length === MAX_ATTEMPTS_PER_INTERVAL) break;
      if (attempts.isInFlight || attempts.nextAtMs > nowMs) continue;
      const attempt = message.start();
      if (attempt !== undefined) started.push(this.#await(attempt, message, attempts));
    }
    await Promise.all(started);
  }

  /** An attempt in flight and a finite wait outlast their message, because they apply to the next one with that key. */
  #prune(unsentKeys: ReadonlySet<string>, nowMs: number): void {
    for (const [key, { isInFlight, nextAtMs }] of this.#attempts) {
      const isWaiting = nowMs < nextAtMs && nextAtMs < Infinity;
      if (!unsentKeys.has(key) && !isInFlight && !isWaiting) this.#attempts.delete(key);
    }
  }

  #attemptsOf({ key, waitMs = 0 }: OutboxMessage, nowMs: number): Attempts {
    const first = { nextAtMs: nowMs + waitMs, isInFlight: false, unknownOutcomes: 0 };
    const attempts = this.#attempts.get(key) ?? first;
    this.#attempts.set(key, attempts);
    return attempts;
  }

  async #await(
    attempt: Promise<SendResult | undefined>,
    message: OutboxMessage,
    attempts: Attempts,
  ): Promise<void> {
    attempts.isInFlight = true;
    const result = await attempt.catch(failureOf);
    attempts.isInFlight = false;
    attempts.nextAtMs = this.#clock.monotonic();
    if (result === undefined) return;
    const { maxUnknownOutcomes, cooldownMs } = this.#policy;
    if (result.kind === 'failed' && result.isOutcomeUnknown) attempts.unknownOutcomes++;
    const isFinal =
      result.kind === 'sent' ||
      !isRetryable(result) ||
      attempts.unknownOutcomes >= maxUnknownOutcomes;
    attempts.nextAtMs += isFinal ? cooldownMs : RETRY_INTERVAL_MS;
    if (isFinal) attempts.unknownOutcomes = 0;
    message.onResult(result, isFinal);
  }
}

function failureOf(error: unknown): SendResult {
  return { kind: 'failed', retry: true, reason: 'other', ...summarizeError(error) };
}
