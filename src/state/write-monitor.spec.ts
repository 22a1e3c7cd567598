import { beforeEach, describe, expect, it } from '@jest/globals';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { WriteMonitor } from './write-monitor.ts';

let clock: ManualClock;
let logger: MemoryLogger;
let monitor: WriteMonitor;
beforeEach(() => {
  clock = new ManualClock();
  logger = new MemoryLogger();
  monitor = new WriteMonitor({ failing: 'failing', recovered: 'recovered' }, clock, logger);
});

/** Starts a write that ends after `ms`. */
function write(ms: number, outcome: Error | 'complete' | 'partial' = 'complete'): void {
  const run = async (): Promise<boolean> => {
    await new Promise<void>((resolve) => clock.after(ms, resolve));
    if (outcome instanceof Error) throw outcome;
    return outcome === 'complete';
  };
  monitor.write(run).catch(() => undefined);
}

/** Filled in when the wait ends. */
function wait(): { isDurable?: boolean; afterMs?: number } {
  const startMs = clock.monotonic();
  const result = {};
  void monitor
    .wait()
    .then((isDurable) =>
      Object.assign(result, { isDurable, afterMs: clock.monotonic() - startMs }),
    );
  return result;
}

const logged = (): string[] => logger.lines.map(({ level, message }) => `${level}: ${message}`);

describe('a wait for a store', () => {
  it('ends with the first write that starts after it', async () => {
    write(100);
    const waited = wait();
    await clock.advance(100);
    write(100, 'partial');
    await clock.advance(100);
    write(100);
    await clock.advance(100);
    expect(waited).toEqual({ isDurable: true, afterMs: 300 });
    expect([monitor.problem, logged(), clock.pendingCount]).toEqual([undefined, [], 0]);
  });

  it('ends after two seconds if the write hangs, and later callers do not wait', async () => {
    const first = wait();
    write(60_000);
    await clock.advance(1500);
    const second = wait();
    await clock.advance(500);
    const third = wait();
    await clock.advance(0);
    expect([first, second, third]).toEqual(
      [2000, 500, 0].map((afterMs) => ({ isDurable: false, afterMs })),
    );
    expect(monitor.problem).toMatchObject({ kind: 'overdue', sinceMs: clock.now() });
  });

  it('ends after two seconds behind writes that are each in time', async () => {
    write(1500);
    const waited = wait();
    await clock.advance(1500);
    write(1500);
    await clock.advance(1000);
    expect([waited, monitor.problem?.kind]).toEqual([
      { isDurable: false, afterMs: 2000 },
      'overdue',
    ]);
    await clock.advance(500);
    expect(monitor.problem).toBeUndefined();
  });
});

describe('the problem of a store', () => {
  it('is reported for a hung write that no caller waits for', async () => {
    write(60_000);
    await clock.advance(2000);
    expect(monitor.problem?.reason).toBe('write not completed within 2s');
  });

  it('is logged once, keeps its error, and ends only with a write that is in time', async () => {
    for (const ms of [10, 10]) {
      write(ms, new Error('disk full'));
      await clock.advance(ms);
    }
    write(5000);
    await clock.advance(5000);
    expect(monitor.problem).toMatchObject({ kind: 'failed', reason: 'disk full' });
    write(10);
    await clock.advance(10);
    expect([monitor.problem, logged()]).toEqual([undefined, ['error: failing', 'info: recovered']]);
  });

  it('lasts until the changes made during the recovering write are durable', async () => {
    monitor.failed(new Error('disk full'));
    write(10);
    const skipped = wait();
    await clock.advance(10);
    expect([skipped.isDurable, monitor.problem?.kind]).toEqual([false, 'failed']);
    const waited = wait();
    write(10);
    await clock.advance(10);
    expect([waited.isDurable, monitor.problem]).toEqual([true, undefined]);
  });
});
