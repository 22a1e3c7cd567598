import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { NodeClock } from '../../src/base/node/node-clock.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import { PostgresHistory } from '../../src/history/postgres/postgres-history.ts';
import { createHistory } from '../../src/history/testing/create-history.ts';
import { did, EVERY_AUDIT } from '../../src/history/testing/events.ts';
import { Connection } from '../../src/state/postgres/connection.ts';
import { parseDatabaseUrl } from '../../src/state/postgres/database-url.ts';
import { PostgresDatabase } from '../../src/state/postgres/postgres-database.ts';
import { countedDatabase } from '../../src/state/shared/counted-database.ts';
import type { SharedDatabase } from '../../src/state/shared/shared-database.ts';
import type { SharedChange } from '../../src/state/shared/shared-change.ts';
import { sharedSilence } from '../../src/state/shared/testing/shared-store.ts';
import { SharedState } from '../../src/state/shared/shared-state.ts';
import { aSilence } from '../../src/state/testing/changes.ts';
import { eventually } from '../support/eventually.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

withPostgres(() => {
  const clock = new NodeClock();
  let postgres: Postgres;
  beforeAll(async () => {
    postgres = await Postgres.start();
  });
  afterAll(() => postgres.stop());

  const expectEventually = (sql: string, expected: string): Promise<void> =>
    eventually(() => postgres.sql(sql) === expected, `"${expected}" from ${sql}`);
  const backends = (database: string): string =>
    `SELECT count(*) FROM pg_stat_activity WHERE datname = '${database}' AND application_name = 'tocsin'`;
  const open = (url: string): PostgresDatabase => new PostgresDatabase(parseDatabaseUrl(url));
  const stateOn = (database: SharedDatabase): SharedState =>
    new SharedState({
      database,
      replica: { name: 'a', address: 'http://a/' },
      clock,
      chance: () => 0,
      logger: new MemoryLogger(),
    });
  const put = (id: string, over = {}): SharedChange => ({
    kind: 'put',
    record: { ...sharedSilence(aSilence(id)), ...over },
  });
  const SILENCE_IDS = `SELECT string_agg(id, ',' ORDER BY id) FROM tocsin.record`;

  it('closes the connection when the schema cannot be created', async () => {
    postgres.sql('CREATE USER limited');
    const database = open(`${postgres.url('denied')}?user=limited`);
    for (let i = 0; i < 5; i++) await expect(database.key()).rejects.toThrow('permission denied');
    await expectEventually(backends('denied'), '0');
    await database.close();
  });

  it('leaves no backend waiting for the migration lock', async () => {
    const url = postgres.url('locked');
    const holder = new Connection(parseDatabaseUrl(`${url}?application_name=holder`));
    await holder.run('SELECT pg_advisory_lock(7276240093)');
    const database = open(url);
    await expect(database.key()).rejects.toThrow('timeout');
    await expectEventually(backends('locked'), '0');
    await holder.close();
    expect(await database.key()).toHaveLength(32);
    await database.close();
  });

  it('skips and counts a shared record that PostgreSQL rejects', async () => {
    const registry = new Registry();
    const state = stateOn(countedDatabase(open(postgres.url('rejected')), registry));
    await state.load();
    state.writeBehind([put('a'), put('bad', { expires: 2n ** 70n }), put('c')]);
    await state.stop();
    expect(postgres.sql(SILENCE_IDS, 'rejected')).toBe('a,c');
    expect(await registry.metrics()).toContain('tocsin_database_records_rejected_total 1\n');
  });

  it('drops only the history events that a LATIN1 database cannot encode', async () => {
    postgres.sql("CREATE DATABASE latin ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0");
    const address = parseDatabaseUrl(`${postgres.url()}?dbname=latin`);
    const limits = { retentionMs: 86_400_000, maxBytes: 2 ** 30, maxFlushes: 1000 };
    const registry = new Registry();
    const history = createHistory(
      new PostgresHistory(address, { limits, clock, logger: new MemoryLogger(), process: 'a' }),
      limits,
      clock,
      registry,
    );
    const users = ['Zoë', '🔴', 'Ann', '李', 'Bo'];
    await Promise.all(users.map((by) => history.audited(did('ack', clock.now(), { by }))));
    // Isolating the two events takes many transactions, and the callers wait for only two seconds.
    const isWritten = async (): Promise<boolean> =>
      (await history.audit(EVERY_AUDIT)).rows.length >= 3;
    await eventually(isWritten, 'the other events');
    expect((await history.audit(EVERY_AUDIT)).rows.map(({ by }) => by)).toEqual([
      'Bo',
      'Ann',
      'Zoë',
    ]);
    expect((await history.audit({ ...EVERY_AUDIT, by: '李' })).rows).toEqual([]);
    expect(await registry.metrics()).toContain('tocsin_history_events_lost_total 2\n');
    await history.stop();
  });

  it('writes unconfirmed changes again after a synchronous standby returns', async () => {
    const setStandby = async (name: string): Promise<void> => {
      postgres.sql(`ALTER SYSTEM SET synchronous_standby_names = '${name}'`);
      postgres.sql('SELECT pg_reload_conf()');
      await expectEventually('SHOW synchronous_standby_names', name);
      // Commits follow the setting only once the checkpointer has reloaded it.
      postgres.sql('CHECKPOINT');
    };
    const state = stateOn(open(postgres.url('standby')));
    await state.load();
    await setStandby('missing');
    try {
      expect(await state.write([put('first')])).toBe(false);
      expect(await state.write([put('second')])).toBe(false);
      await eventually(() => state.status.kind !== 'ready', 'the timeout of the commit');
      expect(state.status).toMatchObject({ reason: expect.stringContaining('not confirmed') });
      await state.poll();
      // The unconfirmed commit and the reading connection.
      await expectEventually(backends('standby'), '2');
    } finally {
      await setStandby('');
    }
    // A poll starts no write while the previous one is still timing out. A started state polls every second.
    const isWritten = async (): Promise<boolean> => {
      await state.poll();
      return postgres.sql(SILENCE_IDS, 'standby') === 'first,second';
    };
    await eventually(isWritten, 'both silences');
    await state.stop();
  });
});
