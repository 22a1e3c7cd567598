import { afterAll, afterEach, beforeAll, beforeEach, expect, it, jest } from '@jest/globals';
import pg from 'pg';
import { DAY_MS } from '../../src/base/duration.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import { routeMarker } from '../../src/history/markers.ts';
import { PostgresHistory } from '../../src/history/postgres/postgres-history.ts';
import { MIGRATIONS } from '../../src/history/postgres/schema.ts';
import { did, EVERY_AUDIT, EVERY_FIRING, fires, parts } from '../../src/history/testing/events.ts';
import { Connection } from '../../src/state/postgres/connection.ts';
import { parseDatabaseUrl } from '../../src/state/postgres/database-url.ts';
import { migrator } from '../../src/state/postgres/migrations.ts';
import { eventually } from '../support/eventually.ts';
import { Bouncer } from '../support/pgbouncer.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

jest.setTimeout(60_000);

const LIMITS = { retentionMs: DAY_MS, maxBytes: 2 ** 30, maxFlushes: 1000 };
/** The privileges that docs/reference/postgresql-parameters.md lists for a user who does not own the schema. */
const GRANTS = `GRANT USAGE ON SCHEMA tocsin TO app; GRANT UPDATE ON SEQUENCE tocsin.history_id TO app;
GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA tocsin TO app`;
const VALID_INDEXES = `SELECT count(*) FROM pg_index WHERE indisvalid
AND indexrelid::regclass::text ~ '^tocsin.(firing_(open|span)|marker_(route|other))'`;
const BUILDS = `FROM pg_stat_activity WHERE query LIKE 'CREATE INDEX%' AND wait_event_type = 'Lock'`;

withPostgres(() => {
  let postgres: Postgres;
  let cleanup: AsyncDisposableStack;
  let logger: MemoryLogger;
  let monotonicMs: number;
  let url: string;
  let databases = 0;

  const sql = (text: string): string => postgres.sql(text, `i${databases}`);
  const untilIndexed = (): Promise<unknown> =>
    eventually(() => sql(VALID_INDEXES) === '5', 'the indexes', 30_000);

  function open(address: string): PostgresHistory {
    const clock = { monotonic: () => monotonicMs };
    const options = { limits: LIMITS, clock, logger, process: 'a' };
    const store = new PostgresHistory(parseDatabaseUrl(address), options);
    cleanup.defer(() => store.close());
    return store;
  }

  async function expectWritesAndReads(store: PostgresHistory, alert: number): Promise<void> {
    const nowMs = Date.now();
    await store.append([[did(`${alert}`, nowMs), fires(alert, nowMs - 1)]]);
    expect((await store.audit(EVERY_AUDIT)).rows).toHaveLength(alert);
    expect((await store.firings({ ...EVERY_FIRING, fromMs: nowMs })).rows).toHaveLength(alert);
  }

  beforeAll(async () => {
    postgres = await Postgres.start();
    postgres.sql('CREATE ROLE app');
  });
  afterAll(() => postgres.stop());

  // The schema of release 0.7.0.
  beforeEach(async () => {
    [cleanup, logger, monotonicMs] = [new AsyncDisposableStack(), new MemoryLogger(), 0];
    url = postgres.url(`i${++databases}`);
    const migrate = migrator('history_step', MIGRATIONS.slice(0, 2));
    const connection = new Connection(parseDatabaseUrl(url), migrate);
    await connection.run('SELECT');
    await connection.close();
  });
  afterEach(() => cleanup.disposeAsync());

  it('works without the indexes for a user who does not own the tables, and logs why', async () => {
    sql(GRANTS);
    const store = open(`${url}?options=-crole%3Dapp`);
    await expectWritesAndReads(store, 1);
    await eventually(() => logger.lines.length > 0, 'a warning', 30_000);
    expect(logger.lines).toMatchObject([
      { level: 'warn', fields: { err: expect.stringContaining('must be owner') } },
    ]);

    // Seeking each of these routes in the table would exceed the statement timeout.
    const routes = Array.from({ length: 8000 }, (_, i) =>
      routeMarker({ id: `${i}`, key: `{}/{team="${i}"}`, groupBy: [] }, Date.now()),
    );
    await store.append(parts(routes));
    const query = { fromMs: 0, equalities: ['team="7"'], unmatched: [] };
    expect(await store.routes(query)).toHaveLength(1);
    // Otherwise release 0.8.0 would try to build them after a rollback.
    expect(sql('SELECT max(number) FROM tocsin.history_step')).toBe('3');
  });

  it('writes and reads during a build, and repeats one that was interrupted', async () => {
    const reader = new pg.Client(url);
    await reader.connect();
    cleanup.defer(() => reader.end());
    // A concurrent build waits for older snapshots, such as that of a backup.
    await reader.query('BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT FROM tocsin.audit');
    const [first, second] = [open(url), open(url)];
    await expectWritesAndReads(first, 1);
    // Longer than the timeouts of other statements.
    const longBuilds = `SELECT count(*) ${BUILDS} AND query_start < now() - interval '3.5 s'`;
    await expectWritesAndReads(second, 2);
    await eventually(() => sql(longBuilds) === '1', 'a long build', 30_000);
    await expectWritesAndReads(first, 3);
    expect(logger.lines).toEqual([]);

    sql(`SELECT pg_cancel_backend(pid) ${BUILDS}`);
    await eventually(() => logger.lines.length > 0, 'a warning', 30_000);
    await reader.query('COMMIT');
    monotonicMs += 600_000;
    await expectWritesAndReads(first, 4);
    await expectWritesAndReads(second, 5);
    await untilIndexed();
  });

  it('builds the indexes through PgBouncer', async () => {
    const bouncer = await Bouncer.start(postgres);
    cleanup.defer(() => bouncer.stop());
    const store = open(bouncer.through(url));
    await eventually(() => store.size().then(Boolean, () => false), 'PgBouncer');
    await expectWritesAndReads(store, 1);
    await untilIndexed();
  });

  it('creates the indexes together with new tables', async () => {
    sql('DROP SCHEMA tocsin CASCADE');
    await open(url).size();
    expect(sql(VALID_INDEXES)).toBe('5');
  });
});
