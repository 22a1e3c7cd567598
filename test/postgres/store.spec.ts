import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import pg from 'pg';
import { NodeClock } from '../../src/base/node/node-clock.ts';
import { MemoryLogger } from '../../src/base/testing/memory-logger.ts';
import { ACKNOWLEDGEMENT_KIND } from '../../src/on-call/acknowledgements/acknowledgement-kind.ts';
import { encodeRecord } from '../../src/state/records/record-changes.ts';
import { parseDatabaseUrl } from '../../src/state/postgres/database-url.ts';
import { PostgresDatabase } from '../../src/state/postgres/postgres-database.ts';
import {
  sharedNotification,
  sharedSilence,
  storedOf,
  SharedStore,
} from '../../src/state/shared/testing/shared-store.ts';
import { SharedState } from '../../src/state/shared/shared-state.ts';
import { aNotification, aSilence } from '../../src/state/testing/changes.ts';
import { storeContract } from '../../src/state/testing/store-contract.ts';
import { Bouncer } from '../support/pgbouncer.ts';
import { Postgres } from '../support/postgres.ts';
import { withPostgres } from '../support/with-postgres.ts';

let postgres: Postgres;
let bouncer: Bouncer;
let databases = 0;

withPostgres(() => {
  beforeAll(async () => {
    postgres = await Postgres.start();
    bouncer = await Bouncer.start(postgres);
  });
  afterAll(async () => {
    await bouncer.stop();
    await postgres.stop();
  });

  const newDatabase = (): string => `d${databases++}`;
  const replica = (name: string): { name: string; address: string } => ({
    name,
    address: `http://${name}/`,
  });

  const contract = (name: string, urlOf: (url: string) => string): void =>
    storeContract(name, () => {
      const url = urlOf(postgres.url(newDatabase()));
      let replicas = 0;
      return Promise.resolve({
        open: async () => {
          const state = new SharedState({
            database: new PostgresDatabase(parseDatabaseUrl(url)),
            replica: replica(`r${replicas++}`),
            clock: new NodeClock(),
            chance: () => 0,
            logger: new MemoryLogger(),
          });
          return { kept: storedOf(await state.load()), store: new SharedStore(state) };
        },
        drop: () => Promise.resolve(),
      });
    });
  contract('PostgreSQL', (url) => url);
  contract('PostgreSQL behind PgBouncer', (url) => bouncer.through(url));

  describe('a shared database', () => {
    const open = (url: string): PostgresDatabase => new PostgresDatabase(parseDatabaseUrl(url));
    const nothing = { records: [], gone: [] };

    it('creates its tables once, even if replicas start concurrently', async () => {
      const url = postgres.url(newDatabase());
      const all = Array.from({ length: 6 }, () => open(url));
      const keys = await Promise.all(all.map((each) => each.key()));
      expect(new Set(keys.map((key) => Buffer.from(key).toString('hex'))).size).toBe(1);
      expect(keys[0]).toHaveLength(32);
      await Promise.all(all.map((each) => each.close()));
    });

    it('misses no transaction when commits are out of order', async () => {
      const url = postgres.url(newDatabase());
      const database = open(url);
      const write = { replica: replica('a'), beat: 1, ...nothing };
      await database.write(write);
      const { mark } = await database.read(undefined, undefined);
      const slow = new pg.Client(url);
      await slow.connect();
      await slow.query('BEGIN; SELECT pg_current_xact_id()');
      await database.write({ ...write, beat: 2, records: [sharedSilence(aSilence('quick'))] });
      const first = await database.read(mark, undefined);
      expect(first.records.map(({ id }) => id)).toEqual(['quick']);
      await slow.query(
        `INSERT INTO tocsin.record(kind, id, version, expires, body) VALUES ('silence', 'slow', 1, 1, ''); COMMIT`,
      );
      await slow.end();
      const second = await database.read(first.mark, undefined);
      expect(second.records.map(({ id }) => id)).toEqual(['quick', 'slow']);
      await database.close();
    });

    it('is read in full after a move to another server, then incrementally', async () => {
      const name = newDatabase();
      const database = open(postgres.url(name));
      const write = { replica: replica('a'), gone: [] };
      await database.write({ ...write, beat: 1, records: [sharedSilence(aSilence('old'))] });
      // As in a dump from a server with higher transaction IDs.
      postgres.sql(`UPDATE tocsin.record SET changed = '9000000000'`, name);
      const first = await database.read('9000000001', undefined);
      expect(first.records.map(({ id }) => id)).toEqual(['old']);
      await database.write({ ...write, beat: 2, records: [sharedSilence(aSilence('new'))] });
      const second = await database.read(first.mark, undefined);
      expect(second.records.map(({ id }) => id)).toEqual(['new']);
      await database.close();
    });

    it('resolves equal versions as the in-memory merge does, in either order', async () => {
      const database = open(postgres.url(newDatabase()));
      const late = { expiresAtNs: 9_000_000_000_000_000_000n };
      const words = [
        [sharedSilence(aSilence('s')), sharedSilence(aSilence('s', late))],
        [sharedNotification(aNotification('g', late)), sharedNotification(aNotification('g'))],
      ] as const;
      for (const [stands, other] of words) {
        for (const record of [other, stands, other])
          await database.write({ replica: replica('a'), beat: 1, records: [record], gone: [] });
        expect((await database.read(undefined, undefined)).records).toContainEqual(stands);
        await database.write({ replica: replica('a'), beat: 1, records: [], gone: [other] });
        expect((await database.read(undefined, undefined)).records).toContainEqual(stands);
      }
      await database.close();
    });

    it('reads large records in pages of limited size', async () => {
      const database = open(postgres.url(newDatabase()));
      const body = Buffer.alloc(3 * 1024 * 1024);
      for (const id of ['a', 'b', 'c']) {
        const records = [{ ...sharedSilence(aSilence(id)), body }];
        await database.write({ replica: replica('a'), beat: 1, records, gone: [] });
      }
      const first = await database.read(undefined, undefined);
      const second = await database.read(undefined, first.records.at(-1));
      expect([first.records.map(({ id }) => id), first.isLast]).toEqual([['a', 'b'], false]);
      expect([second.records.map(({ id }) => id), second.isLast]).toEqual([['c'], true]);
      await database.close();
    });

    it('stores an acknowledgement that lasts beyond the year 2262', async () => {
      const database = open(postgres.url(newDatabase()));
      const record = encodeRecord(ACKNOWLEDGEMENT_KIND, {
        id: 'long',
        alerts: [],
        by: 'Li',
        comment: '',
        via: 'api',
        atMs: 1,
        changedAtMs: 1,
        firedBeforeMs: 1,
        untilMs: Date.UTC(2300, 0),
      });
      await database.write({ replica: replica('a'), beat: 1, records: [record], gone: [] });
      expect((await database.read(undefined, undefined)).records).toHaveLength(1);
      await database.close();
    });

    it('reports the previous state of a replica and the remaining lease times', async () => {
      const database = open(postgres.url(newDatabase()));
      expect(await database.write({ replica: replica('a'), beat: 3, ...nothing })).toBe(0);
      expect(await database.write({ replica: replica('a'), beat: 4, ...nothing })).toBe(3);
      const [row] = await database.replicas();
      expect(row).toMatchObject(replica('a'));
      expect(row?.leaseMs).toBeGreaterThan(10_000);
      await database.sweep();
      await database.leave('a');
      expect(await database.replicas()).toEqual([]);
      await database.close();
    });

    it('reconnects after an outage and reports its cause', async () => {
      const own = await Postgres.start();
      const database = open(own.url());
      await database.replicas();
      await own.kill();
      await expect(database.replicas()).rejects.toThrow();
      await expect(database.replicas()).rejects.toThrow(
        `127.0.0.1:${own.port}: connect ECONNREFUSED`,
      );
      await own.resume();
      expect(await database.replicas()).toEqual([]);
      await database.close();
      await own.stop();
    });

    it('connects to the first host that accepts writes', async () => {
      const name = newDatabase();
      const { host } = new URL(postgres.url(name));
      const standby = await Postgres.start();
      standby.sql('ALTER SYSTEM SET default_transaction_read_only = on');
      standby.sql('SELECT pg_reload_conf()');
      const hosts = `127.0.0.1:1,127.0.0.1:${standby.port},${host}`;
      const database = open(`postgres://postgres@${hosts}/${name}`);
      await database.write({ replica: replica('a'), beat: 1, ...nothing });
      expect(postgres.sql('SELECT count(*) FROM tocsin.replica', name)).toBe('1');
      const none = open(`postgres://postgres@127.0.0.1:${standby.port}/postgres`);
      await expect(none.replicas()).rejects.toThrow('server is read-only');
      await Promise.all([database.close(), none.close(), standby.stop()]);
    });
  });
});
