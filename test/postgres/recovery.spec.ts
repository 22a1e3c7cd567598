import { execFile } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, afterEach, beforeAll, beforeEach, expect, it, jest } from '@jest/globals';
import { messageOf } from '../../src/base/errors.ts';
import { Connection } from '../../src/state/postgres/connection.ts';
import { parseDatabaseUrl } from '../../src/state/postgres/database-url.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, postJson } from '../support/http.ts';
import { BIN, Postgres } from '../support/postgres.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { untilSaved } from '../support/storage.ts';
import { withPostgres } from '../support/with-postgres.ts';

jest.setTimeout(120_000);

const CONFIG = 'route: { receiver: team }\nreceivers: [{ name: team }]';
const WAIT_MS = 60_000;

withPostgres(() => {
  let postgres: Postgres;
  let cleanup: AsyncDisposableStack;
  beforeAll(async () => {
    postgres = await Postgres.start();
  });
  afterAll(() => postgres.stop());
  beforeEach(() => {
    cleanup = new AsyncDisposableStack();
  });
  afterEach(() => cleanup.disposeAsync());

  /** Starts a replica with an empty disk. */
  async function start(url: string): Promise<Server> {
    const flags = [`--storage.url=${url}`, '--cluster.settle-timeout=1s'];
    const server = await startServer({ program: tocsinProgram(), config: CONFIG, flags });
    cleanup.defer(() => server.stop());
    return server;
  }

  async function silence({ url }: Server, comment: string): Promise<void> {
    await postJson(`${url}/api/v2/silences`, {
      matchers: [{ name: 'alertname', value: comment, isRegex: false }],
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + 3_600_000).toISOString(),
      createdBy: 'ann',
      comment,
    });
    await untilSaved(url);
  }

  const countOf = (table: string, database: string): string =>
    postgres.sql(`SELECT count(*) FROM tocsin.${table}`, database);

  it('an open connection moves to the new primary after a switchover', async () => {
    const next = await Postgres.start();
    cleanup.defer(() => next.stop());
    const hosts = `127.0.0.1:${postgres.port},127.0.0.1:${next.port}`;
    const connection = new Connection(parseDatabaseUrl(`postgres://postgres@${hosts}/postgres`));
    cleanup.defer(() => connection.close());
    const port = async (): Promise<unknown> =>
      (await connection.run('SELECT inet_server_port() AS port'))[0]?.['port'];
    expect(await port()).toBe(postgres.port);
    cleanup.defer(() => {
      postgres.sql('ALTER SYSTEM RESET default_transaction_read_only');
      postgres.sql('SELECT pg_reload_conf()');
    });
    postgres.sql('ALTER SYSTEM SET default_transaction_read_only = on');
    postgres.sql('SELECT pg_reload_conf()');
    await eventually(async () => (await port()) === next.port, 'the new primary', WAIT_MS);
  });

  it('a replica with an empty disk loads the silences from a read-only database', async () => {
    const url = postgres.url('frozen');
    const first = await start(url);
    await silence(first, 'stored');
    await first.stop();
    postgres.sql('ALTER DATABASE frozen SET default_transaction_read_only = on');
    const second = await start(url);
    expect(await getJson(`${second.url}/api/v2/silences`)).toMatchObject([{ comment: 'stored' }]);
  });

  it('the commands of the manual restore a recreated database while a replica runs', async () => {
    const manual = await readFile(
      new URL('../../docs/operations/backup.md', import.meta.url),
      'utf8',
    );
    const cwd = await mkdtemp(join(tmpdir(), 'tocsin-dump-'));
    cleanup.defer(() => rm(cwd, { recursive: true }));
    const url = postgres.url('restored');
    const run = async (program: string): Promise<void> => {
      const args = new RegExp(`${program} (--[^\`\\n]+)`).exec(manual)?.[1] ?? '';
      await promisify(execFile)(join(BIN ?? '', program), args.replace('URL', url).split(' '), {
        cwd,
      });
    };
    const server = await start(url);
    await silence(server, 'before');
    await run('pg_dump');
    await silence(server, 'after');

    postgres.sql('DROP DATABASE restored WITH (FORCE)');
    postgres.url('restored');
    const hasTables = "SELECT to_regclass('tocsin.record') IS NOT NULL";
    await eventually(async () => postgres.sql(hasTables, 'restored') === 't', 'tables', WAIT_MS);
    // The manual says to repeat it after a deadlock. It locks the tables in another order than a replica does, and
    // PostgreSQL may abort either of the two.
    const restore = (): Promise<boolean> =>
      run('pg_restore').then(
        () => true,
        (error: unknown) => {
          if (messageOf(error).includes('deadlock detected')) return false;
          throw error;
        },
      );
    await eventually(restore, 'the restore', WAIT_MS);
    await eventually(async () => countOf('record', 'restored') === '2', 'both silences', WAIT_MS);
    await silence(server, 'later');
    const audited = async (): Promise<string> =>
      (await fetch(`${server.url}/api/ext/v1/audit`)).text();
    await eventually(
      async () => /"later".*"before"/.test(await audited()),
      'the audit log',
      WAIT_MS,
    );
  });

  it('the privileges of the manual suffice for a user that owns nothing', async () => {
    const url = postgres.url('granted');
    const owner = await start(url);
    await silence(owner, 'first');
    await owner.stop();
    postgres.sql(
      `CREATE USER app; GRANT USAGE ON SCHEMA tocsin TO app; GRANT UPDATE ON SEQUENCE tocsin.history_id TO app;
       GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA tocsin TO app`,
      'granted',
    );
    await silence(await start(`${url}?user=app`), 'second');
    const isSaved = async (): Promise<boolean> =>
      countOf('record', 'granted') === '2' && countOf('audit', 'granted') === '2';
    await eventually(isSaved, 'the silence and its audit entry', WAIT_MS);
  });
});
