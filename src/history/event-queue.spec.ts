import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { HEAP_LIMIT_BYTES } from '../base/memory/heap-shares.ts';
import { QueueLimit } from '../base/memory/queue-limit.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { RejectedDataError } from '../state/write-errors.ts';
import { EventQueue } from './event-queue.ts';
import type { HistoryEvent } from './history-event.ts';
import { HistoryMetrics } from './history.metrics.ts';
import { did, fires } from './testing/events.ts';

describe('EventQueue', () => {
  let clock: ManualClock;
  let logger: MemoryLogger;
  let registry: Registry;
  let queue: EventQueue;
  let written: HistoryEvent[];
  let attempts: number;
  /** The number of events in each part of each attempt. */
  let partSizes: number[][];
  let failure: (batch: readonly HistoryEvent[]) => Error | undefined;

  beforeEach(() => {
    clock = new ManualClock();
    logger = new MemoryLogger();
    registry = new Registry();
    written = [];
    attempts = 0;
    partSizes = [];
    failure = () => undefined;
    const append = (parts: Iterable<readonly HistoryEvent[]>): Promise<{ isNew: boolean }> => {
      attempts++;
      const built = [...parts];
      partSizes.push(built.map((part) => part.length));
      const batch = built.flat();
      const error = failure(batch);
      if (error !== undefined) return Promise.reject(error);
      written.push(...batch);
      return Promise.resolve({ isNew: false });
    };
    const metrics = new HistoryMetrics(registry);
    const isIncomplete = (): void => undefined;
    queue = new EventQueue({
      store: { append },
      clock,
      logger,
      metrics,
      isIncomplete,
      limit: new QueueLimit(clock, 2000, Infinity),
      beforeWrite: () => undefined,
    });
  });

  const events = Array.from({ length: 1000 }, (_, i) => fires(i, i));
  const enqueue = (perEntry: number): void => {
    for (let from = 0; from < events.length; from += perEntry)
      queue.add(perEntry, perEntry, () => events.slice(from, from + perEntry));
  };
  const reject = (bad: readonly HistoryEvent[]): void => {
    failure = (batch) =>
      batch.some((event) => bad.includes(event)) ? new RejectedDataError('bad value') : undefined;
  };
  const lost = async (): Promise<number | undefined> =>
    (await registry.getSingleMetric('tocsin_history_events_lost_total')?.get())?.values[0]?.value;

  it.each([1, 100])('drops only rejected events (%i per entry)', async (perEntry) => {
    const bad = events.filter((_, i) => [0, 437, 438, 999].includes(i));
    reject(bad);
    enqueue(perEntry);
    await queue.flush();
    expect(written).toEqual(events.filter((event) => !bad.includes(event)));
    expect([await lost(), queue.size]).toEqual([4, 0]);
    expect(attempts).toBeLessThan(150);
    expect(logger.lines).toMatchObject([{ level: 'error', fields: { err: 'bad value' } }]);
  });

  it('drops an entry whose events cannot be built', async () => {
    queue.add(3, 3, () => {
      throw new RangeError('invalid string length');
    });
    enqueue(100);
    await queue.flush();
    expect(written).toEqual(events);
    expect(await lost()).toBe(3);
  });

  it('resolves an audit event only once it is written or dropped', async () => {
    const [good, bad] = [did('good', 1), did('bad', 2)];
    reject([bad, ...events.slice(0, 1)]);
    enqueue(100);
    await queue.addNow(good);
    expect(written).toContain(good);
    await queue.addNow(bad);
    await queue.flush();
    expect(await lost()).toBe(2);
  });

  it('stops only once the write in progress has ended', async () => {
    const write = Promise.withResolvers<{ isNew: boolean }>();
    const store = { append: () => write.promise };
    const metrics = new HistoryMetrics(new Registry());
    queue = new EventQueue({
      store,
      clock,
      logger,
      metrics,
      beforeWrite: () => undefined,
      isIncomplete: () => undefined,
    });
    enqueue(100);
    await clock.advance(1000);
    let hasStopped = false;
    const stopping = queue.stop().then(() => (hasStopped = true));
    await clock.advance(1000);
    expect([queue.size, hasStopped]).toEqual([0, false]);
    write.resolve({ isNew: false });
    await stopping;
  });

  it('writes nothing during a storm of flushes, until the queue is large', async () => {
    for (let second = 0; second < 5; second++) {
      enqueue(1);
      await clock.advance(1000);
    }
    expect(attempts).toBe(0);
    queue.add(1, 8 * 2 ** 20, () => events.slice(0, 1));
    await clock.advance(1);
    expect(written).toHaveLength(5001);
  });

  it('keeps all events through an outage', async () => {
    failure = () => new Error('connection refused');
    enqueue(100);
    await clock.advance(3_600_000);
    failure = () => undefined;
    await clock.advance(60_000);
    expect(written).toEqual(events);
    expect(await lost()).toBe(0);
  });

  it('drops repeated flushes first, then the oldest events, when an outage exceeds its share', async () => {
    failure = () => new Error('connection refused');
    const [oldest, repeat, newest] = [fires(1, 1), fires(2, 2), fires(3, 3)];
    queue.add(1, 1000, () => [oldest]);
    queue.defer(repeat, 1500);
    await clock.advance(65_000);
    queue.add(1, 500, () => [newest]);
    expect(await lost()).toBe(1);
    queue.add(1, 1000, () => [newest]);
    await clock.advance(65_000);
    queue.add(1, 1, () => [newest]);
    failure = () => undefined;
    await clock.advance(60_000);
    expect(written).toEqual([newest, newest, newest]);
    expect(logger.lines).toContainEqual(
      expect.objectContaining({ message: 'heap share full; dropping unwritten history events' }),
    );
  });

  it('returns to its share while a storm postpones new events', async () => {
    failure = () => new Error('connection refused');
    queue.add(1000, 50_000, () => events);
    await clock.advance(65_000);
    queue.expect();
    expect(await lost()).toBe(1000);
  });

  it('counts alerts in full once the alert store has released them', async () => {
    failure = () => new Error('connection refused');
    queue.add(1000, 1000, () => events, 50_000);
    await clock.advance(65_000);
    queue.reweigh();
    await clock.advance(65_000);
    queue.reweigh();
    expect([await lost(), queue.size]).toEqual([1000, 0]);
  });

  it('limits the parts and batches of large alerts to a share of the heap', async () => {
    const large = events.slice(0, 100);
    for (const event of large) queue.add(1, 1, () => [event], HEAP_LIMIT_BYTES / 1024);
    await queue.flush();
    expect(partSizes).toEqual([Array(32).fill(2), Array(18).fill(2)]);
    expect(written).toEqual(large);
  });

  it('shrinks a batch that is too large to write in time', async () => {
    failure = (batch) => (batch.length > 200 ? new Error('statement timeout') : undefined);
    enqueue(100);
    await clock.advance(60_000);
    expect(written).toEqual(events);
  });
});
