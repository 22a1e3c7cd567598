import { readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { expect, it } from '@jest/globals';
import {
  ALERTS,
  configOf,
  ESCALATING_GROUP,
  flagsOf,
  RELEASES,
  snapshotOf,
  unpack,
} from '../crash/previous-release.ts';
import { getJson, postJson } from '../support/http.ts';
import { Postgres } from '../support/postgres.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { withPostgres } from '../support/with-postgres.ts';

withPostgres(() => {
  it.each(
    RELEASES.flatMap((release) => ['its own', 'an empty'].map((disk) => [release, disk] as const)),
  )(
    'opens a database of %s whole with %s disk',
    async (release, disk) => {
      await using cleanup = new AsyncDisposableStack();
      const sink = await WebhookSink.start();
      cleanup.defer(() => sink.close());
      const root = await mkdtemp(join(tmpdir(), 'tocsin-upgrade-'));
      cleanup.defer(() => rm(root, { recursive: true, force: true }));
      const postgres = await Postgres.start();
      cleanup.defer(() => postgres.stop());
      const snapshot = unpack(release, 'postgres', join(root, 'tocsin'));
      postgres.sql(readFileSync(join(root, 'tocsin', 'dump.sql'), 'utf8'));

      const server = await startServer({
        program: tocsinProgram(),
        config: configOf(sink.url()),
        ...(disk === 'its own' && { storage: root }),
        flags: [...flagsOf(root), `--storage.url=${postgres.url()}`, '--cluster.settle-timeout=0s'],
      });
      cleanup.defer(() => server.stop());
      await postJson(`${server.url}/api/v2/alerts`, ALERTS);
      // Wait until the first flush, which consults the notification log, has been followed by another.
      const nextFlushMs = async (): Promise<number> => {
        const group = await getJson(`${server.url}/api/ext/v1/groups/${ESCALATING_GROUP}`);
        return Date.parse((group as { readonly nextFlushAt: string }).nextFlushAt);
      };
      const firstMs = await nextFlushMs();
      while ((await nextFlushMs()) < firstMs + 3000) await wait(100);

      // ac3e5e2 does not share escalation clocks, and the shared record of d24e23d1 expires after five days.
      const notShared = disk === 'an empty' && { escalations: expect.anything() };
      expect(await snapshotOf(server.url)).toEqual({ ...snapshot, ...notShared });
      expect(sink.deliveries).toEqual([]);
    },
    90_000,
  );
});
