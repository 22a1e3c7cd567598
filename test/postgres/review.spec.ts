import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { FILES, rowsByLabels, SimulatedWeek } from '../../src/app/testing/simulated-week.ts';
import { configOf, createTestApp } from '../../src/app/testing/test-app.ts';
import { NodeClock } from '../../src/base/node/node-clock.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import { WatchedClock } from '../../src/base/time/watched-clock.ts';
import { ReviewService } from '../../src/explain/review/review.service.ts';
import { History } from '../../src/history/history.ts';
import { PostgresHistory } from '../../src/history/postgres/postgres-history.ts';
import { parseDatabaseUrl } from '../../src/state/postgres/database-url.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

jest.setTimeout(120_000);

const LIMITS = { retentionMs: 1e13, maxBytes: 2 ** 30, maxFlushes: 1e6 };

withPostgres(() => {
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await Postgres.start();
  });
  afterAll(() => postgres.stop());

  it('reviews a simulated week of three replicas as their receivers saw it', async () => {
    const week = await SimulatedWeek.run();
    const address = parseDatabaseUrl(postgres.url('review'));
    const clock = new NodeClock();
    const open = (process: string): PostgresHistory =>
      new PostgresHistory(address, { limits: LIMITS, clock, logger: new MemoryLogger(), process });
    // A database cannot run on virtual time, so the writes of the replicas are replayed.
    const stores = new Map(['a', 'b', 'c'].map((replica) => [replica, open(replica)]));
    for (const { replica, events } of week.writes) await stores.get(replica)?.append([events]);
    await Promise.all([...stores.values()].map((store) => store.close()));

    const app = await createTestApp({
      clock: new WatchedClock(clock),
      history: open('reader'),
      config: { load: () => Promise.resolve(configOf(clock, FILES.main)) },
      notifiers: { notifierOf: () => ({ notify: () => Promise.resolve({ kind: 'sent' }) }) },
    });
    try {
      for (const query of week.queries) {
        const review = await app.get(ReviewService).review(query);
        expect(rowsByLabels(review)).toEqual(week.expected(query, review));
      }
    } finally {
      await app.get(History).stop();
    }
  });
});
