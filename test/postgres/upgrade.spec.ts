import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import {
  flagsOf,
  RELEASES,
  sampleOf,
  SCENARIOS,
  unpack,
} from '../crash/previous-release/fixture.ts';
import { untilFlushedTwice } from '../crash/previous-release/groups.ts';
import { clockAt } from '../support/clock-at.ts';
import { postJson } from '../support/http.ts';
import { Postgres } from '../support/postgres.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { withPostgres } from '../support/with-postgres.ts';
import { withoutLateAnnouncement } from '../crash/previous-release/reassignment-scenario.ts';

withPostgres(() => {
  let postgres: Postgres;
  let databases = 0;
  beforeAll(async () => {
    postgres = await Postgres.start();
  }, 90_000);
  afterAll(() => postgres.stop());

  it.each(
    sampleOf(RELEASES).flatMap((release) =>
      ['its own', 'an empty'].map((disk) => [release, disk] as const),
    ),
  )(
    'opens a database of %s whole with %s disk',
    async (release, disk) => {
      await using cleanup = new AsyncDisposableStack();
      const sink = await WebhookSink.start();
      cleanup.defer(() => sink.close());
      const root = await mkdtemp(join(tmpdir(), 'tocsin-upgrade-'));
      cleanup.defer(() => rm(root, { recursive: true, force: true }));
      const database = `upgrade${++databases}`;
      const storageUrl = postgres.url(database);
      const scenario = SCENARIOS[release];
      const { snapshot, killedAtMs } = unpack(release, 'postgres', join(root, 'tocsin'));
      postgres.sql(readFileSync(join(root, 'tocsin', 'dump.sql'), 'utf8'), database);

      const server = await startServer({
        program: tocsinProgram(),
        config: scenario.config(sink.url('')),
        env: clockAt(killedAtMs),
        ...(disk === 'its own' && { storage: root }),
        flags: [
          ...flagsOf(scenario, sink.url(''), root),
          `--storage.url=${storageUrl}`,
          '--cluster.settle-timeout=0s',
        ],
      });
      cleanup.defer(() => server.stop());
      await postJson(`${server.url}/api/v2/alerts`, scenario.alerts);
      await untilFlushedTwice(server.url);

      // ac3e5e2 does not share escalation clocks, and the shared record of d24e23d1 expires after five days.
      const notShared = disk === 'an empty' &&
        ['ac3e5e2', 'd24e23d1'].includes(release) && { escalations: expect.anything() };
      expect(await scenario.snapshotOf(server.url)).toEqual({ ...snapshot, ...notShared });
      expect(withoutLateAnnouncement(sink.deliveries)).toEqual([]);
    },
    90_000,
  );
});
