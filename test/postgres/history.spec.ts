import {
  afterAll,
  afterEach,
  beforeAll,
  beforeEach,
  describe,
  expect,
  it,
  jest,
} from '@jest/globals';
import { NodeClock } from '../../src/base/node/node-clock.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import type { EndedEvent, HistoryEvent } from '../../src/history/history-event.ts';
import type { HistoryLimits } from '../../src/history/history-store.ts';
import { DatabaseTables } from '../../src/history/postgres/database-tables.ts';
import { PostgresHistory } from '../../src/history/postgres/postgres-history.ts';
import { type Engine, openFile } from '../../src/history/testing/engines.ts';
import {
  did,
  ends,
  EVERY_AUDIT,
  EVERY_FIRING,
  EVERY_FLUSH,
  fires,
  flushed,
} from '../../src/history/testing/events.ts';
import { parseDatabaseUrl } from '../../src/state/postgres/database-url.ts';
import { copyContract } from '../support/history-copy-contract.ts';
import { historyContract } from '../support/history-contract.ts';
import { Bouncer } from '../support/pgbouncer.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

jest.setTimeout(60_000);

let postgres: Postgres;
let bouncer: Bouncer;
let databases = 0;
let processes = 0;

withPostgres(() => {
  beforeAll(async () => {
    postgres = await Postgres.start();
    bouncer = await Bouncer.start(postgres);
  });
  afterAll(async () => {
    await bouncer.stop();
    await postgres.stop();
  });

  const open = (url: string, limits: HistoryLimits): PostgresHistory =>
    new PostgresHistory(parseDatabaseUrl(url), {
      limits,
      clock: new NodeClock(),
      logger: new MemoryLogger(),
      process: `p${processes++}`,
    });
  const engine =
    (urlOf: (url: string) => string): Engine =>
    (limits) => {
      const name = `h${databases++}`;
      const url = urlOf(postgres.url(name));
      let store = open(url, limits);
      return Promise.resolve({
        store,
        reopen: async () => {
          await store.close();
          return (store = open(url, limits));
        },
        tables: () => new DatabaseTables(parseDatabaseUrl(url)),
        // Also ends the idle connections that PgBouncer keeps to each database, which would exceed max_connections.
        remove: () => postgres.sqlLater(`DROP DATABASE ${name} WITH (FORCE)`, 'postgres'),
      });
    };
  const database = engine((url) => url);
  historyContract('PostgreSQL', database);
  historyContract(
    'PostgreSQL behind PgBouncer',
    engine((url) => bouncer.through(url)),
  );

  copyContract('from SQLite to PostgreSQL', openFile, database);
  copyContract('from PostgreSQL to SQLite', database, openFile);

  describe('a history shared by several replicas', () => {
    const limits = { retentionMs: 30 * 86_400_000, maxBytes: 2 ** 30, maxFlushes: 1000 };
    const t = Date.now() - 86_400_000;
    let name: string;
    let replicas: PostgresHistory[];
    beforeEach(() => {
      name = `h${databases++}`;
      const url = postgres.url(name);
      replicas = [open(url, limits), open(url, limits), open(url, limits)];
    });
    afterEach(() => Promise.all(replicas.map((each) => each.close())));

    const note = async (replica: number, ...events: readonly HistoryEvent[]): Promise<boolean> =>
      (await replicas[replica]?.append([events]))?.isNew === true;
    const firings = async (): Promise<readonly unknown[]> => {
      const { rows } = (await replicas[0]?.firings(EVERY_FIRING)) ?? { rows: [] };
      return rows.map(({ startsMs, endsMs }) => [startsMs - t, endsMs && endsMs - t]);
    };
    const assumed = (alert: number, endsMs: number): EndedEvent => ({
      ...ends(alert, endsMs),
      isAssumed: true,
    });

    it('stores an alert once, despite concurrent writes and different start times', async () => {
      await Promise.all(replicas.map((_, i) => note(i, fires(1, t + 10 * i), fires(2, t))));
      expect(await firings()).toHaveLength(2);
      await note(1, ends(1, t + 50), ends(2, t + 50));
      await note(2, ends(1, t + 50), ends(2, t + 50));
      expect((await firings()).map((row) => (row as number[])[1])).toEqual([50, 50]);
      await note(2, fires(2, t + 60));
      expect((await firings())[0]).toEqual([60, undefined]);
    });

    it('prefers a replica that saw the resolution over one that did not', async () => {
      await note(0, fires(1, t));
      await note(1, fires(1, t), assumed(1, t + 300));
      await note(0, ends(1, t + 900));
      await note(2, assumed(1, t + 1200));
      expect(await firings()).toEqual([[0, 900]]);
    });

    it('tolerates delayed writes from a replica', async () => {
      await note(0, fires(1, t), ends(1, t + 10), fires(1, t + 20));
      await note(1, fires(1, t), ends(1, t + 10));
      expect(await firings()).toEqual([
        [20, undefined],
        [0, 10],
      ]);
    });

    it('stores a retried unconfirmed write only once', async () => {
      const quiet = flushed('b', t, [], { outcomes: [], alike: 'x' });
      const events = [flushed('a', t), quiet, { ...quiet, atMs: t + 1 }, did('ack', t)];
      await note(0, ...events);
      await note(1, flushed('a', t + 5));
      await note(0, ...events);
      const flushes = await replicas[0]?.flushes(EVERY_FLUSH);
      const audit = await replicas[0]?.audit(EVERY_AUDIT);
      expect(flushes?.rows.map(({ groupId, repeats }) => [groupId, repeats])).toEqual([
        ['a', 0],
        ['b', 1],
        ['a', 0],
      ]);
      expect(audit?.rows).toHaveLength(1);
    });

    it('tells each replica when the database has lost its writes', async () => {
      expect([await note(0, fires(1, t)), await note(1, fires(1, t))]).toEqual([true, false]);
      await note(1, fires(2, t));
      postgres.sql('DROP SCHEMA tocsin CASCADE', name);
      await expect(note(0, fires(1, t))).rejects.toThrow();
      expect([await note(0, fires(1, t)), await note(1, fires(2, t))]).toEqual([true, true]);
      expect(await note(1, fires(2, t))).toBe(false);
    });

    it('accepts strings that PostgreSQL would reject', async () => {
      const odd = 'a\0b\uD800';
      await note(0, { ...fires(1, t, { odd }), url: odd }, did('ack', t, { by: odd, target: odd }));
      await note(0, flushed('a', t, [1], { receiver: odd }));
      const { rows } = (await replicas[0]?.flushes({ ...EVERY_FLUSH, texts: ['\0b'] })) ?? {
        rows: [],
      };
      expect(rows).toHaveLength(1);
      expect((await replicas[0]?.audit(EVERY_AUDIT))?.rows[0]?.by).toBe('a\uFFFDb\uFFFD');
    });
  });
});
