import { expect, it } from '@jest/globals';
import { AccessFiles, clientOf } from '../support/access.ts';
import { Cluster } from '../support/cluster.ts';
import { eventually } from '../support/eventually.ts';
import { Postgres } from '../support/postgres.ts';
import type { Replica } from '../support/replica.ts';
import { tocsinProgram } from '../support/servers.ts';
import { expectSignOutOnEveryReplica, SESSION_EXTENSIONS, signIn } from '../support/sessions.ts';
import { withPostgres } from '../support/with-postgres.ts';

withPostgres(() => {
  it('a sign-out applies to every replica immediately, and after a crash of all', async () => {
    const postgres = await Postgres.start();
    try {
      await expectSignOutOnEveryReplica([`--storage.url=${postgres.url()}`]);
    } finally {
      await postgres.stop();
    }
  }, 180_000);

  it('a sign-in and a sign-out during an outage reach the other replica, and later the database', async () => {
    await using cleanup = new AsyncDisposableStack();
    const postgres = cleanup.adopt(await Postgres.start(), (each) => each.stop());
    const files = cleanup.adopt(new AccessFiles(SESSION_EXTENSIONS), (each) => each.remove());
    const flags = [...files.flags, `--storage.url=${postgres.url()}`];
    await using cluster = new Cluster('route: { receiver: r }\nreceivers: [{ name: r }]', flags);
    const [a, b] = [await cluster.start(tocsinProgram()), await cluster.start(tocsinProgram())];
    await cluster.together();
    await postgres.kill();

    const session = await signIn(a.server.url);
    const untilStatus = ({ server }: Replica, expected: number): Promise<void> =>
      eventually(
        async () =>
          (await clientOf(server.url, session)('POST', '/api/v2/alerts', [])).status === expected,
        `status ${expected} from ${server.url}`,
        60_000,
      );
    await untilStatus(b, 200);
    expect((await clientOf(b.server.url, session)('POST', '/-/logout')).status).toBe(204);
    await untilStatus(a, 401);

    await postgres.resume();
    const kinds = "SELECT count(DISTINCT kind) FROM tocsin.record WHERE kind LIKE 'session-%'";
    await eventually(() => postgres.sql(kinds) === '2', 'the key and the revocation', 90_000);
  }, 300_000);
});
