import { expect } from '@jest/globals';
import { AccessFiles, clientOf } from './access.ts';
import { Cluster } from './cluster.ts';
import type { Replica } from './replica.ts';
import { tocsinProgram } from './servers.ts';

/** `Cluster` reads the status without credentials. */
export const SESSION_EXTENSIONS = `
access:
  grants: [{ to: [anyone], role: viewer }, { to: ['basic:emergency'], role: admin }]
`;

/** Returns the `Cookie` header of a client that keeps only the session cookie. */
export async function signIn(url: string): Promise<{ cookie: string }> {
  const login = { user: 'emergency', password: 'secret' };
  const { status, headers } = await clientOf(url, {})('POST', '/-/login', login);
  expect(status).toBe(204);
  return { cookie: headers['set-cookie']?.[0]?.split(';')[0] ?? '' };
}

/** Starts three replicas with `flags`. No request waits for replication, as none does behind a load balancer. */
export async function expectSignOutOnEveryReplica(flags: readonly string[]): Promise<void> {
  const files = new AccessFiles(SESSION_EXTENSIONS);
  using cleanup = new DisposableStack();
  cleanup.defer(() => files.remove());
  await using cluster = new Cluster('route: { receiver: r }\nreceivers: [{ name: r }]', [
    ...files.flags,
    ...flags,
  ]);
  const start = (name: string): Promise<Replica> =>
    cluster.start(tocsinProgram(), { storage: cluster.storage(name) });
  const statuses = (session: { cookie: string }): Promise<number[]> =>
    Promise.all(
      cluster.replicas.map(
        async ({ server }) =>
          (await clientOf(server.url, session)('POST', '/api/v2/alerts', [])).status,
      ),
    );
  const [a, b] = [await start('a'), await start('b'), await start('c')];
  await cluster.together();

  const ended = await signIn(a.server.url);
  expect(await statuses(ended)).toEqual([200, 200, 200]);
  const kept = await signIn(b.server.url);
  expect((await clientOf(b.server.url, ended)('POST', '/-/logout')).status).toBe(204);
  expect(await statuses(ended)).toEqual([401, 401, 401]);

  for (const replica of [...cluster.replicas]) await cluster.kill(replica);
  await start('b');
  await start('empty disk');
  await cluster.together();
  expect([await statuses(ended), await statuses(kept)]).toEqual([
    [401, 401],
    [200, 200],
  ]);
}
