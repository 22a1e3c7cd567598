import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { ConnectionSemaphore, LOW_PRIORITY, type Release } from './connection-semaphore.ts';

const HANGS = Infinity;

let clock: ManualClock;
let semaphore: ConnectionSemaphore;
let started: string[];

beforeEach(() => {
  clock = new ManualClock();
  semaphore = new ConnectionSemaphore(clock);
  started = [];
});

function send(
  key: string,
  durationMs: number,
  count = 1,
  outcome: Parameters<Release>[0] = 'accepted',
): void {
  for (let i = 0; i < count; i++) {
    void semaphore.acquire(key, new AbortController().signal).then((release) => {
      started.push(key);
      if (durationMs !== HANGS) clock.after(durationMs, () => release(outcome));
    });
  }
}

describe('ConnectionSemaphore', () => {
  it('drains a burst through six connections if the server is fast', async () => {
    send('storm', 20, 30);
    await clock.advance(0);
    for (let round = 1; round <= 5; round++) {
      expect(started).toHaveLength(6 * round);
      await clock.advance(20);
    }
  });

  it.each([90, 500, HANGS])('admits a burst of %d ms sends within half a second', async (ms) => {
    send('storm', ms, 500);
    await clock.advance(500);
    expect(started).toHaveLength(500);
  });

  it('grows by one for each email that the server accepts during a backlog', async () => {
    send('storm', 110, 100);
    await clock.advance(110);
    expect(semaphore.active).toBe(12);
    await clock.advance(110);
    expect(semaphore.active).toBe(24);
  });

  it('serves low-priority waiters only when no others wait', async () => {
    semaphore = new ConnectionSemaphore(clock, 1);
    send(LOW_PRIORITY, 1000, 3);
    send('a', 1000, 2);
    send('b', 1000);
    await clock.advance(6000);
    expect(started).toEqual([LOW_PRIORITY, 'a', 'b', 'a', LOW_PRIORITY, LOW_PRIORITY]);
  });

  it('does not grow for emails that fail', async () => {
    send('storm', 110, 100, 'failed');
    await clock.advance(440);
    expect(semaphore.active).toBe(6);
  });

  it('admits each send after its own wait, and no later send with it', async () => {
    send('early', HANGS, 20);
    await clock.advance(400);
    send('late', HANGS, 20);
    await clock.advance(100);
    expect(started).toEqual(Array<string>(20).fill('early'));
    await clock.advance(400);
    expect(started).toHaveLength(40);
  });

  it('does not count a blocked event loop as waiting for the server', async () => {
    const after = clock.after.bind(clock);
    const blockedUntilMs = clock.monotonic() + 1000;
    clock.after = (delayMs, run) =>
      after(Math.max(delayMs, blockedUntilMs - clock.monotonic()), run);
    send('storm', HANGS, 50);
    await clock.advance(1400);
    expect(started).toHaveLength(6);
    await clock.advance(100);
    expect(started).toHaveLength(50);
  });

  it('restores the soft limit after a burst', async () => {
    send('storm', 1000, 50);
    await clock.advance(2500);
    send('storm', 1000, 50);
    await clock.advance(0);
    expect(semaphore.active).toBe(6);
  });

  it('enforces a documented limit, round-robin by key', async () => {
    semaphore = new ConnectionSemaphore(clock, 3);
    send('storm', 1500, 200);
    send('healthy', 1500);
    await clock.advance(1500);
    expect(started).toHaveLength(6);
    expect(started).toContain('healthy');
  });

  it('does not count stalled sends against a strict limit', async () => {
    semaphore = new ConnectionSemaphore(clock, 3);
    send('hanging', HANGS, 3);
    send('healthy', 100);
    await clock.advance(5000);
    expect(started).toContain('healthy');
  });

  it('enforces a learned limit, doubles it every two seconds and forgets it after 20', async () => {
    send('storm', 1000, 3);
    await clock.advance(0);
    expect(semaphore.learnLimit()).toBe(true);
    send('storm', 1000, 200);
    await clock.advance(1500);
    expect(semaphore.active).toBe(2);
    await clock.advance(2000);
    expect(semaphore.active).toBe(4);
    await clock.advance(16_500);
    send('storm', HANGS, 5000);
    await clock.advance(500);
    expect(semaphore.active).toBe(5000);
  });

  it('counts stalled sends again when the server rejects a connection', async () => {
    send('hanging', HANGS, 2);
    await clock.advance(5000);
    const release = await semaphore.acquire('rejected', new AbortController().signal);
    semaphore.learnLimit();
    release('failed');
    send('rejected', 100);
    await clock.advance(4000);
    expect(started).not.toContain('rejected');
  });

  it('learns no limit from the only send in progress', async () => {
    send('a', 100);
    await clock.advance(0);
    expect(semaphore.learnLimit()).toBe(false);
  });

  it('grants no permit to an aborted waiter', async () => {
    send('a', 100, 6);
    const controller = new AbortController();
    const waiting = semaphore.acquire('b', controller.signal);
    controller.abort(new Error('cancelled'));
    await expect(waiting).rejects.toThrow('cancelled');
    await clock.advance(100);
    expect(semaphore.active).toBe(0);
  });
});
