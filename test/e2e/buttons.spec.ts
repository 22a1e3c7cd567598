// Three replicas and a real ntfy server with access control. The phone talks only to ntfy.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, jest } from '@jest/globals';
import type { StatusResponse } from '../../src/contract/status.ts';
import { Cluster } from '../support/cluster.ts';
import { eventually } from '../support/eventually.ts';
import { getJson, httpRequest } from '../support/http.ts';
import { NTFY, NTFY_TOKEN, PASSWORD_HASH, startNtfy } from '../support/ntfy.ts';
import { Postgres } from '../support/postgres.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import type { Replica } from '../support/replica.ts';
import { tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { withPostgres } from '../support/with-postgres.ts';

interface Message {
  readonly title?: string;
  readonly message: string;
  readonly actions?: readonly { action: string; url: string; body: string }[];
}

const TIMEOUT_MS = 90_000;
const ALICE_TOKEN = `tk_${'1'.repeat(29)}`;
const ALICE = { authorization: `Bearer ${ALICE_TOKEN}` };

jest.setTimeout(8 * TIMEOUT_MS);

const until = (check: () => boolean | Promise<boolean>, description: string): Promise<void> =>
  eventually(check, description, TIMEOUT_MS);

const startReplica = (cluster: Cluster): Promise<Replica> =>
  cluster.start(tocsinProgram(), { readyMs: TIMEOUT_MS });

/** Pages alice through ntfy, and a second later a webhook, which repeats every second until she acknowledges. */
async function startTrial(cleanup: AsyncDisposableStack, flags: readonly string[]) {
  const route = {
    receiver: 'ops',
    group_by: ['alertname'],
    group_wait: '0s',
    group_interval: '1s',
  };
  const sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const receivers = [{ name: 'ops' }, { name: 'backup', webhook_configs: [{ url: sink.url() }] }];
  const cluster = cleanup.use(new Cluster(JSON.stringify({ route, receivers })));
  const { directory } = cluster;
  const url = await startNtfy(directory, cleanup, {
    'auth-file': join(directory, 'users.db'),
    'cache-file': join(directory, 'cache.db'),
    // Otherwise ntfy rejects a request that coincides with a write to its databases.
    'auth-startup-queries': 'pragma journal_mode = WAL',
    'cache-startup-queries': 'pragma journal_mode = WAL',
    'auth-default-access': 'deny-all',
    'auth-users': [`tocsin:${PASSWORD_HASH}:user`, `alice:${PASSWORD_HASH}:user`],
    'auth-tokens': [`tocsin:${NTFY_TOKEN}`, `alice:${ALICE_TOKEN}`],
    'auth-access': [
      '*:answers:write',
      'tocsin:answers:read',
      'tocsin:alice:write',
      'alice:alice:read',
    ],
    'visitor-request-limit-exempt-hosts': '127.0.0.1',
  });
  const extensions = {
    acknowledge: {
      link_key_file: 'link.key',
      ntfy: { url, topic: 'answers', token_file: 'ntfy.token' },
    },
    people: [{ name: 'alice' }],
    contact_methods: [
      {
        name: 'push',
        buttons: true,
        ntfy_configs: [{ url, topic: '${person.name}', token: NTFY_TOKEN }],
      },
    ],
    receivers: [
      {
        name: 'ops',
        escalation: {
          steps: [
            { by: 'push', to: 'alice' },
            { after: '1s', receiver: 'backup', repeat_interval: '1s' },
          ],
        },
      },
    ],
  };
  await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
  await writeFile(join(directory, 'ntfy.token'), `${NTFY_TOKEN}\n`);
  await writeFile(join(directory, 'extensions.yml'), JSON.stringify(extensions));
  cluster.flags = [
    `--config.extensions=${join(directory, 'extensions.yml')}`,
    '--web.external-url=http://tocsin.invalid',
    ...flags,
  ];
  for (let i = 0; i < 3; i++) await startReplica(cluster);
  await cluster.together();
  return { cluster, sink, url };
}

async function runTrial(flags: readonly string[]): Promise<void> {
  await using cleanup = new AsyncDisposableStack();
  const { cluster, sink, url } = await startTrial(cleanup, flags);

  const inbox = async (): Promise<readonly Message[]> => {
    const { status, text } = await httpRequest(`${url}/alice/json?poll=1`, { headers: ALICE });
    const lines = status === 200 ? text.split('\n').filter(Boolean) : [];
    return lines.map((line) => JSON.parse(line) as Message);
  };
  const confirmationsOf = async (name: string): Promise<readonly Message[]> =>
    (await inbox()).filter(
      ({ message }) => message === `alice acknowledged 1 alert (${name}) for 12h.`,
    );
  const escalationsOf = (name: string): number =>
    sink.deliveries.filter(({ payload }) => payload.groupLabels['alertname'] === name).length;

  /** Fires an alert, and returns a function that presses its button as the apps do. */
  const page = async (name: string): Promise<() => Promise<void>> => {
    await cluster.postAlerts([{ labels: { alertname: name } }]);
    const find = async () =>
      (await inbox()).find(({ title }) => title?.includes(name))?.actions?.[0];
    await until(async () => (await find()) !== undefined, `the page of ${name}`);
    const { action, url: target = '', body = '' } = (await find()) ?? {};
    expect([action, target]).toEqual(['http', `${url}/answers`]);
    return async () =>
      expect((await httpRequest(target, { method: 'POST', body })).status).toBe(200);
  };
  const untilConfirmed = (name: string): Promise<void> =>
    until(async () => (await confirmationsOf(name)).length > 0, `the confirmation of ${name}`);
  const authorsOn = async ({ server }: Replica): Promise<readonly string[]> => {
    const list = await getJson(`${server.url}/api/ext/v1/acknowledgements`);
    return (list as { acknowledgements: { by: string }[] }).acknowledgements.map(({ by }) => by);
  };
  const untilReplicated = (count: number): Promise<void> =>
    until(async () => {
      const all = await Promise.all(cluster.replicas.map(authorsOn));
      return all.every(({ length }) => length >= count);
    }, `${count} acknowledgements on every replica`);
  const findListener = async (): Promise<Replica> => {
    let listener: Replica | undefined;
    await until(async () => {
      for (const replica of cluster.replicas) {
        const status = (await getJson(`${replica.server.url}/api/ext/v1/status`)) as StatusResponse;
        const [only, ...others] = status.buttons ?? [];
        if (only?.connected && only.replica === status.cluster.name && others.length === 0)
          listener = replica;
      }
      return listener !== undefined;
    }, 'one listener');
    return listener as Replica;
  };

  expect((await httpRequest(`${url}/answers/json?poll=1`)).status).toBe(403);
  const names = ['Steady', 'Restart1', 'Restart2', 'Restart3', 'Killed'];
  const presses = new Map<string, () => Promise<void>>();
  for (const name of names) presses.set(name, await page(name));
  await until(() => names.every((name) => escalationsOf(name) > 0), 'the escalations');

  await presses.get('Steady')?.();
  await untilConfirmed('Steady');

  // Each replacement has an empty disk.
  for (const [i, replica] of [...cluster.replicas].entries()) {
    await Promise.all([cluster.stop(replica), presses.get(`Restart${i + 1}`)?.()]);
    await startReplica(cluster);
  }
  await untilReplicated(4);
  // The listener confirms a press after it has replicated it, and the kill would lose that confirmation.
  for (const name of ['Restart1', 'Restart2', 'Restart3']) await untilConfirmed(name);

  await cluster.kill(await findListener());
  await presses.get('Killed')?.();
  await untilConfirmed('Killed');
  await untilReplicated(5);

  // An unacknowledged alert is the clock: while it repeats twice, the others must not.
  await page('Control');
  await until(() => escalationsOf('Control') >= 1, 'the escalation of the control alert');
  const before = names.map(escalationsOf);
  const repeats = escalationsOf('Control') + 2;
  await until(() => escalationsOf('Control') >= repeats, 'repeats of the control alert');
  expect(names.map(escalationsOf)).toEqual(before);
  for (const name of names) expect(await confirmationsOf(name)).toHaveLength(1);
  for (const replica of cluster.replicas)
    expect(await authorsOn(replica)).toEqual(names.map(() => 'alice (ntfy)'));
}

describeWithProgram('buttons with a real ntfy server', 'ntfy', NTFY, () => {
  const title =
    'stop the escalation, and count once in a rolling restart or if the listener is killed';

  it.concurrent(`${title}, with gossip`, () => runTrial([]));

  withPostgres(() => {
    it.concurrent(`${title}, with PostgreSQL`, async () => {
      const postgres = await Postgres.start();
      await runTrial([`--storage.url=${postgres.url()}`]).finally(() => postgres.stop());
    });
  });
});
