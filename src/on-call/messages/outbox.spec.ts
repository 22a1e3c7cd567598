import { describe, expect, it } from '@jest/globals';
import type { SendResult } from '../../notify/notifier.ts';
import { Outbox, OUTBOX_INTERVAL_MS, type OutboxMessage, type OutboxPolicy } from './outbox.ts';

const SENT: SendResult = { kind: 'sent' };
const TEMPORARY = { kind: 'failed', retry: true, reason: 'serverError', message: '503' } as const;
const PERMANENT: SendResult = { ...TEMPORARY, retry: false };
const UNKNOWN: SendResult = { ...TEMPORARY, isOutcomeUnknown: true };

class Lab {
  /** Such as `60 a final`, with the time in seconds. */
  readonly results: string[] = [];
  readonly #outbox: Outbox;
  #nowMs = 0;

  constructor(policy: Partial<OutboxPolicy> = {}) {
    this.#outbox = new Outbox(
      { maxUnknownOutcomes: 2, cooldownMs: Infinity, ...policy },
      { monotonic: () => this.#nowMs },
    );
  }

  /** Attempts have `results` in turn, and then succeed. */
  message(key: string, ...results: SendResult[]): OutboxMessage {
    return {
      key,
      start: () => Promise.resolve(results.shift() ?? SENT),
      onResult: (_result, isFinal) =>
        this.results.push(`${this.#nowMs / 1000} ${key} ${isFinal ? 'final' : 'retry'}`),
    };
  }

  async deliverUntil(seconds: number, ...messages: readonly OutboxMessage[]): Promise<void> {
    for (; this.#nowMs < seconds * 1000; this.#nowMs += OUTBOX_INTERVAL_MS) {
      void this.#outbox.deliver(messages);
      await new Promise((resolve) => setImmediate(resolve));
    }
  }
}

describe('Outbox', () => {
  it.each([
    [
      'a temporary failure every minute',
      [TEMPORARY, TEMPORARY],
      ['0 a retry', '60 a retry', '120 a final'],
    ],
    ['no permanent failure', [PERMANENT], ['0 a final']],
    ['unknown outcomes up to the limit', [UNKNOWN, UNKNOWN], ['0 a retry', '60 a final']],
  ])('retries %s', async (_title, results, expected) => {
    const lab = new Lab();
    await lab.deliverUntil(300, lab.message('a', ...results));
    expect(lab.results).toEqual(expected);
  });

  it('retries an attempt that rejects', async () => {
    const lab = new Lab();
    const start = (): Promise<never> => Promise.reject(new Error('secret file not found'));
    await lab.deliverUntil(65, { ...lab.message('a'), start });
    expect(lab.results).toEqual(['0 a retry', '60 a retry']);
  });

  it('leaves a new message to earlier replicas', async () => {
    const lab = new Lab();
    await lab.deliverUntil(60, { ...lab.message('a'), waitMs: 15_000 });
    expect(lab.results).toEqual(['15 a final']);
  });

  it('applies the cooldown to the next message with the key, but not the unknown outcomes', async () => {
    const lab = new Lab({ maxUnknownOutcomes: 1, cooldownMs: 30_000 });
    await lab.deliverUntil(5, lab.message('a', UNKNOWN));
    await lab.deliverUntil(10);
    await lab.deliverUntil(95, lab.message('a', TEMPORARY));
    expect(lab.results).toEqual(['0 a final', '30 a retry', '90 a final']);
  });

  it('starts no attempt while one with the same key is in flight', async () => {
    const lab = new Lab();
    await lab.deliverUntil(5, { ...lab.message('a'), start: () => new Promise(() => undefined) });
    await lab.deliverUntil(10);
    await lab.deliverUntil(120, lab.message('a'));
    expect(lab.results).toEqual([]);
  });

  it.each([
    ['do not count', undefined, '0 idle final'],
    [
      'take turns with the others if an attempt finds them',
      Promise.resolve(undefined),
      '5 idle final',
    ],
  ])(
    'starts ten attempts per interval, and busy destinations %s',
    async (_title, attempt, expected) => {
      const lab = new Lab();
      const busy = Array.from({ length: 10 }, (_, i) => ({
        ...lab.message(`busy${i}`),
        start: () => attempt,
      }));
      await lab.deliverUntil(5, ...busy, lab.message('idle'));
      await lab.deliverUntil(10, lab.message('idle'), ...busy);
      expect(lab.results).toEqual([expected]);
    },
  );
});
