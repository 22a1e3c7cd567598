import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from '@jest/globals';
import { getJson, postJson } from '../support/http.ts';
import { type ServerProgram, startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

/** The program in a separate mount namespace, in which a directory is mounted read-only. */
function withReadOnly(directory: string, { name, command, args }: ServerProgram): ServerProgram {
  const mount = 'mount --bind "$0" "$0" && mount -o remount,bind,ro "$0" && exec "$@"';
  return {
    name,
    command: 'unshare',
    args: ['--map-root-user', '--mount', 'sh', '-c', mount, directory, command, ...args],
  };
}

it('starts on a read-only disk, loads the silences and notifies', async () => {
  await using cleanup = new AsyncDisposableStack();
  const sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const storage = await mkdtemp(join(tmpdir(), 'tocsin-read-only-'));
  cleanup.defer(() => rm(storage, { recursive: true, force: true }));
  const config = `
route: {receiver: r, group_by: [alertname], group_wait: 1s}
receivers: [{name: r, webhook_configs: [{url: '${sink.url()}'}]}]
`;
  const before = await startServer({ program: tocsinProgram(), config, storage });
  const silence = {
    matchers: [{ name: 'alertname', value: 'silenced', isRegex: false }],
    startsAt: new Date().toISOString(),
    endsAt: new Date(Date.now() + 3_600_000).toISOString(),
    createdBy: 'me',
    comment: 'made before',
  };
  const { status } = await postJson(`${before.url}/api/v2/silences`, silence);
  await before.stop();
  expect(status).toBe(200);

  const program = withReadOnly(storage, tocsinProgram());
  const after = await startServer({ program, config, storage });
  cleanup.defer(() => after.stop());
  expect(await getJson(`${after.url}/api/v2/silences`)).toMatchObject([{ comment: 'made before' }]);
  const names = ['silenced', 'loud'];
  const alerts = names.map((alertname) => ({ labels: { alertname } }));
  await postJson(`${after.url}/api/v2/alerts`, alerts);
  const [first] = await sink.waitUntil(({ length }) => length > 0, 20_000);
  expect(first?.payload.groupLabels).toEqual({ alertname: 'loud' });
  expect(after.program.output).toContain('is mounted read-only');
}, 60_000);
