import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, jest } from '@jest/globals';
import type { AlertsResponse } from '../../src/contract/alerts.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { Postgres } from '../support/postgres.ts';
import { isFullRun } from '../support/seeded.ts';
import { type Server, startServer, tocsinProgram } from '../support/servers.ts';
import { type Delivery, WebhookSink } from '../support/webhook-sink.ts';
import { withPostgres } from '../support/with-postgres.ts';

const FIGURES = process.env['FIGURES'] === '1';
const RESENT_ALERTS = FIGURES || isFullRun(process.env) ? 50_000 : 5000;
// The last replica finishes a flush only after two peer timeouts, 30 seconds.
jest.setTimeout(FIGURES ? 600_000 : 480_000);

const SECOND = 1000;
const WAIT_MS = 60 * SECOND;

withPostgres(() => {
  let postgres: Postgres;
  let sink: WebhookSink;
  let servers: Server[] = [];

  const start = (storage?: string, flags = [`--storage.url=${postgres.url()}`]): Promise<Server> =>
    startServer({
      program: tocsinProgram(),
      config: `
# Otherwise the alerts of earlier tests could expire, and notify, while a later test counts writes.
global: { resolve_timeout: 1h }
route:
  receiver: team
  group_by: [alertname]
  group_wait: 1s
  group_interval: 2s
  routes:
    # group_wait outlasts a large request. Otherwise a group may flush before the rest of its alerts are stored.
    - { matchers: ['alertname=~"many.+"'], group_wait: 15s, group_interval: 5m }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url()}' }] }]
`,
      flags,
      ...(storage !== undefined && { storage }),
    });
  const silence = (url: string, name: string): ReturnType<typeof postJson> =>
    postJson(`${url}/api/v2/silences`, {
      matchers: [{ name: 'alertname', value: name, isRegex: false, isEqual: true }],
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + 3600 * SECOND).toISOString(),
      createdBy: 'me',
      comment: name,
    });
  const silencesAt = async (url: string): Promise<string[]> => {
    const all = (await getJson(`${url}/api/v2/silences`)) as { comment: string }[];
    return all.map(({ comment }) => comment).sort();
  };
  const fire = async (name: string): Promise<void> => {
    await Promise.all(
      servers.map(({ url }) => postJson(`${url}/api/v2/alerts`, [{ labels: { alertname: name } }])),
    );
  };
  const notifiedOf = (name: string): number =>
    sink.deliveries.filter(({ payload }) => payload.groupLabels['alertname'] === name).length;
  const first = (): string => servers[0]?.url ?? '';
  const last = (): string => servers.at(-1)?.url ?? '';
  /** Waits until every replica has finished a flush, including its peer wait, of `count` matching groups. */
  const untilFlushed = async (alertname: string, count: number): Promise<void> => {
    const query = new URLSearchParams({ filter: `alertname=~"${alertname}"`, limit: `${count}` });
    for (const { url } of servers) {
      const hasFlushed = async (): Promise<boolean> => {
        const { page } = (await getJson(
          `${url}/api/ext/v1/alerts?${query.toString()}`,
        )) as AlertsResponse;
        return page.filter(({ notified }) => notified?.lastFlush !== undefined).length === count;
      };
      await eventually(hasFlushed, `flushes of ${alertname}`, 90 * SECOND);
    }
  };
  /** Waits until every replica has renewed its lease `count` times. An idle one does so every five seconds. */
  const untilRenewed = async (count: number): Promise<void> => {
    const beats = postgres.sql('SELECT json_object_agg(name, beat) FROM tocsin.replica');
    const renewed = `SELECT bool_and(beat >= ('${beats}'::json ->> name)::bigint + ${count}) FROM tocsin.replica`;
    await eventually(() => postgres.sql(renewed) === 't', 'lease renewals', count * WAIT_MS);
  };

  beforeAll(async () => {
    [postgres, sink] = await Promise.all([Postgres.start(), WebhookSink.start()]);
    servers = await Promise.all([start(), start(), start()]);
    await eventually(
      async () => {
        const { cluster } = (await getJson(`${first()}/api/v2/status`)) as {
          cluster: { status: string; peers: unknown[] };
        };
        return cluster.status === 'ready' && cluster.peers.length === 3;
      },
      'the replicas find each other',
      WAIT_MS,
    );
  });
  beforeEach(() => void sink.deliveries.splice(0));
  afterAll(async () => {
    await Promise.all(servers.map((each) => each.stop()));
    await Promise.all([postgres.stop(), sink.close()]);
  });

  describe('three replicas with --storage.url', () => {
    it('notify once and share silences', async () => {
      expect((await silence(first(), 'quiet')).status).toBe(200);
      for (const { url } of servers)
        await eventually(
          async () => (await silencesAt(url)).includes('quiet'),
          'the silence',
          WAIT_MS,
        );
      await fire('quiet');
      await fire('loud');
      await sink.waitUntil(() => notifiedOf('loud') > 0, WAIT_MS);
      await untilFlushed('loud|quiet', 2);
      expect([notifiedOf('loud'), notifiedOf('quiet')]).toEqual([1, 0]);
    });

    it('get the silences of a server that moves to the database', async () => {
      await using disk = await mkdtempDisposable(join(tmpdir(), 'tocsin-moved-'));
      const alone = await start(disk.path, []);
      await silence(alone.url, 'moved').finally(() => alone.stop());
      const moved = await start(disk.path);
      const isShared = async (): Promise<boolean> => (await silencesAt(last())).includes('moved');
      await eventually(isShared, 'the silence', WAIT_MS).finally(() => moved.stop());
      const rows = `SELECT count(*) FROM tocsin.record WHERE position('moved' IN body) > 0`;
      expect(postgres.sql(rows)).toBe('1');
    });

    it('share one history, also with a newly started replica', async () => {
      await fire('noted');
      await sink.waitUntil(() => notifiedOf('noted') > 0, WAIT_MS);
      const ends = { labels: { alertname: 'noted' }, endsAt: new Date().toISOString() };
      await Promise.all(servers.map(({ url }) => postJson(`${url}/api/v2/alerts`, [ends])));
      await sink.waitUntil(() => notifiedOf('noted') > 1, WAIT_MS);
      await silence(first(), 'audited');
      const newcomer = await start();
      try {
        const historyAt = async (url: string): Promise<string[]> => {
          const { flushes } = (await getJson(
            `${url}/api/ext/v1/history?alertname=noted&outcome=sent`,
          )) as { flushes: { replica: string; integrations: { reason: string }[] }[] };
          return flushes.map(
            ({ replica, integrations }) => `${integrations[0]?.reason} ${replica}`,
          );
        };
        await eventually(
          async () => (await historyAt(newcomer.url)).length === 2,
          'the notifications',
          WAIT_MS,
        );
        const known = await historyAt(newcomer.url);
        expect(known.join()).toMatch(/^all alerts resolved \w{26},first notification \w{26}$/);
        expect(await historyAt(first())).toEqual(known);
        expect(
          await getJson(`${newcomer.url}/api/ext/v1/history/alerts?alertname=noted`),
        ).toMatchObject({ alerts: [{ endsAt: expect.any(String) }] });
        // A follower's flush, which sends nothing, may be listed too.
        const sent = ['all alerts resolved', 'first notification'].map((reason) =>
          expect.objectContaining({
            integrations: [expect.objectContaining({ kind: 'sent', reason })],
          }),
        );
        expect(
          await getJson(`${newcomer.url}/api/ext/v1/explain?label=alertname%3Dnoted`),
        ).toMatchObject({ fires: false, routes: [{ flushes: expect.arrayContaining(sent) }] });
        expect(await getJson(`${newcomer.url}/api/ext/v1/audit?limit=1`)).toMatchObject({
          entries: [{ by: 'me', action: 'silence created', after: { comment: 'audited' } }],
        });
      } finally {
        await newcomer.stop();
      }
    });

    it('report their status immediately, even while the history is locked', async () => {
      const locked = postgres
        .sqlLater(`BEGIN; LOCK TABLE tocsin.history; SELECT pg_sleep(600)`, 'postgres')
        .catch(() => undefined);
      const holder = `FROM pg_stat_activity WHERE wait_event = 'PgSleep'`;
      await eventually(
        () => postgres.sql(`SELECT count(*) ${holder}`) === '1',
        'the lock',
        WAIT_MS,
      );
      try {
        // A response that waited for the statement timeout or the read timeout has a different error.
        expect(await getJson(`${first()}/api/ext/v1/status`)).toMatchObject({
          history: { flushes: 0, error: 'history query timed out' },
        });
      } finally {
        postgres.sql(`SELECT pg_cancel_backend(pid) ${holder}`);
        await locked;
      }
    });

    it(`write nothing when ${RESENT_ALERTS} alerts are resent`, async () => {
      const alerts = Array.from({ length: RESENT_ALERTS }, (_, i) => ({
        labels: {
          alertname: `many${Math.floor((i * 500) / RESENT_ALERTS)}`,
          instance: `i${i}`,
          job: 'node',
          severity: 'info',
        },
        annotations: { summary: `instance ${i} is not well` },
      }));
      const send = async (): Promise<void> => {
        for (let at = 0; at < alerts.length; at += 5000) {
          const { status } = await postJson(
            `${first()}/api/v2/alerts`,
            alerts.slice(at, at + 5000),
          );
          expect(status).toBe(200);
        }
      };
      const walBytes = (): number =>
        Number(postgres.sql(`SELECT pg_current_wal_lsn() - '0/0'::pg_lsn`));
      const records = async (): Promise<string | undefined> =>
        /^tocsin_database_records_written_total .*$/m.exec(
          (await httpRequest(`${first()}/metrics`)).text,
        )?.[0];
      await send();
      // A peer may flush a group before it has all of its alerts; the rest follows in a second notification.
      const notified = (all: readonly Delivery[]): number =>
        new Set(
          all.flatMap(({ payload }) =>
            payload.alerts
              .filter(({ labels }) => labels['job'] === 'node')
              .map(({ labels }) => labels['instance']),
          ),
        ).size;
      await sink.waitUntil(
        (all) => all.length >= 500 && notified(all) === alerts.length,
        60 * SECOND,
      );
      const logged = `SELECT count(*) FROM tocsin.record WHERE kind = 'notification' AND position('many' IN body) > 0`;
      await eventually(() => postgres.sql(logged) === '500', 'the notification log', WAIT_MS);
      await untilFlushed('many.+', 500);
      for (const { url } of servers) {
        const isWritten = async (): Promise<boolean> =>
          (await httpRequest(`${url}/metrics`)).text.includes(
            '\ntocsin_history_events_waiting 0\n',
          );
        await eventually(isWritten, 'an empty history queue', 60 * SECOND);
      }
      await untilRenewed(1);
      // Runs now the maintenance that the database would otherwise start later.
      postgres.sql('VACUUM ANALYZE');
      const before = { records: await records(), bytes: walBytes(), atMs: Date.now() };
      await send();
      // With all flushes of five minutes for the docs.
      await untilRenewed(FIGURES ? 60 : 3);
      expect(await records()).toBe(before.records);
      const bytesAMinute = ((walBytes() - before.bytes) * 60_000) / (Date.now() - before.atMs);
      // Allows for the lease renewals of three replicas, and for flushes that sent nothing.
      expect(bytesAMinute).toBeLessThan(200_000);
      if (FIGURES) console.log(`WAL: ${bytesAMinute} bytes a minute`);
    });

    it('continue during a database outage, report it, and resynchronize', async () => {
      const stored = (): number =>
        Number(postgres.sql(`SELECT count(*) FROM tocsin.record WHERE kind = 'notification'`));
      const before = stored();
      await silence(first(), 'saved');
      const expected = [...(await silencesAt(first())), 'unsaved', 'again'].sort();
      await postgres.kill();
      await fire('away');
      await sink.waitUntil(() => notifiedOf('away') > 0, WAIT_MS);
      expect(await silence(first(), 'unsaved')).toMatchObject({ status: 200 });
      expect(await httpRequest(`${first()}/-/ready`)).toMatchObject({
        status: 200,
        text: expect.stringContaining('the database has been unreachable since'),
      });
      expect(await getJson(`${first()}/api/ext/v1/status`)).toMatchObject({
        database: { status: 'away', error: expect.stringContaining('ECONNREFUSED') },
      });
      expect((await httpRequest(`${first()}/metrics`)).text).toContain('\ntocsin_database_up 0\n');
      // A replica that starts now gets the state from its peers.
      servers.push(await start());
      await postgres.resume();
      await eventually(
        async () => (await httpRequest(`${last()}/-/ready`)).text === 'OK',
        'it is back',
        WAIT_MS,
      );
      await eventually(
        async () => (await silence(last(), 'again')).status === 200,
        'a silence',
        WAIT_MS,
      );
      await eventually(
        async () => (await silencesAt(last())).join() === expected.join(),
        'all silences',
        WAIT_MS,
      );
      await eventually(
        () => Promise.resolve(stored() > before),
        'the database has what was sent meanwhile',
        WAIT_MS,
      );
      expect(notifiedOf('away')).toBe(1);
    });
  });
});
