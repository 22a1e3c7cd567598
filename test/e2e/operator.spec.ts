import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, jest } from '@jest/globals';
import { parse } from 'yaml';
import type { ExplainResponse } from '../../src/contract/explain.ts';
import { AccessFiles, bearer, clientOf } from '../support/access.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram, untilReady } from '../support/process.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';

jest.setTimeout(180_000);

const LIMIT_MS = 60_000;
/** Shorter than the default of 15 s, because the test waits for the last replica's turn twice. */
const PEER_TIMEOUT = '5s';

/** The values in the guide that mount the extensions file. */
interface ExtensionValues {
  readonly alertmanager: {
    readonly alertmanagerSpec: {
      readonly configMaps: readonly string[];
      readonly additionalArgs: readonly { readonly name: string; readonly value: string }[];
    };
  };
}

interface Pod {
  readonly name: string;
  readonly webPort: number;
  readonly gossipPort: number;
}

const read = (path: string): string =>
  readFileSync(join(import.meta.dirname, '../..', path), 'utf8');
const EXTENSIONS = read('deploy/kube-prometheus-stack/extensions.yml');
const GUIDE = read('docs/getting-started/kube-prometheus-stack.md');
const { alertmanagerSpec } = (
  parse(/```yaml\n([^`]*configMaps:[^`]*)```/.exec(GUIDE)?.[1] ?? '') as ExtensionValues
).alertmanager;
/** Where the operator mounts the ConfigMap. */
const MOUNT = `/etc/alertmanager/configmaps/${alertmanagerSpec.configMaps[0]}`;

let cleanup: AsyncDisposableStack;
let root: string;
beforeEach(() => {
  cleanup = new AsyncDisposableStack();
  root = mkdtempSync(join(tmpdir(), 'tocsin-operator-'));
  cleanup.defer(() => rmSync(root, { recursive: true }));
});
afterEach(() => cleanup.disposeAsync());

/**
 * The arguments that Prometheus Operator 0.93 generates after the migration, except the start delay. Only the
 * directories and addresses differ.
 */
function operatorArgs({ name, webPort, gossipPort }: Pod, pods: readonly Pod[]): string[] {
  return [
    `--config.file=${root}/alertmanager.env.yaml`,
    `--storage.path=${root}/${name}`,
    '--data.retention=120h',
    `--web.listen-address=127.0.0.1:${webPort}`,
    '--web.route-prefix=/',
    '--web.external-url=http://main-alertmanager.monitoring:9093',
    `--web.config.file=${root}/web-config.yaml`,
    `--cluster.listen-address=[127.0.0.1]:${gossipPort}`,
    ...pods.map((peer) => `--cluster.peer=127.0.0.1:${peer.gossipPort}`),
    `--cluster.peer-name=${name}`,
    '--cluster.label=monitoring/main',
    '--cluster.reconnect-timeout=5m',
    ...alertmanagerSpec.additionalArgs.map(
      (arg) => `--${arg.name}=${arg.value.replace(MOUNT, root)}`,
    ),
  ];
}

it("the values replace none of the user's lists, and do not depend on the chart's Secret", () => {
  const values: unknown = parse(read('deploy/kube-prometheus-stack/values.yaml'));
  expect(JSON.stringify(values)).not.toMatch(/":\[|templateFiles/);
  expect(values).toMatchObject({ alertmanager: { alertmanagerSpec: { image: { sha: '' } } } });
});

it("three replicas with the operator's arguments form a cluster, notify once and reload", async () => {
  const sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const config = `
route: { receiver: team, group_by: [alertname], group_wait: 0s, group_interval: 1s }
receivers: [{ name: team, webhook_configs: [{ url: '${sink.url()}' }] }]`;
  const files = {
    'alertmanager.env.yaml': config,
    'web-config.yaml': '',
    'extensions.yml': EXTENSIONS,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text);
  const pods: Pod[] = [];
  for (const index of [0, 1, 2]) {
    const name = `alertmanager-main-${index}`;
    pods.push({ name, webPort: await freePort(), gossipPort: await freePort() });
  }
  const tocsin = tocsinProgram();
  const urls = await Promise.all(
    pods.map(async (pod) => {
      const args = [
        ...tocsin.args,
        ...operatorArgs(pod, pods),
        `--cluster.peer-timeout=${PEER_TIMEOUT}`,
      ];
      const program = new ChildProgram({ ...tocsin, args });
      cleanup.defer(async () => {
        await program.stop();
      });
      const url = `http://127.0.0.1:${pod.webPort}`;
      await untilReady(program, `${url}/-/ready`, LIMIT_MS);
      return url;
    }),
  );
  for (const url of urls) await eventually(() => hasSettled(url), `${url} settles`, LIMIT_MS);

  const post = (alert: object): Promise<unknown> =>
    Promise.all(urls.map((url) => postJson(`${url}/api/v2/alerts`, [alert])));
  const labels = { alertname: '磁盘已满', namespace: 'shop' };
  await post({ labels });
  await sink.waitUntil(({ length }) => length >= 1, LIMIT_MS);
  // Each replica must have had its turn, or a duplicate could still follow.
  for (const url of urls) await eventually(() => hasFlushed(url), `${url} flushes`, LIMIT_MS);
  for (const url of urls)
    expect((await httpRequest(`${url}/-/reload`, { method: 'POST' })).status).toBe(200);
  await post({ labels, endsAt: new Date().toISOString() });
  await sink.waitUntil((all) => all.some(({ payload }) => payload.status === 'resolved'), LIMIT_MS);
  for (const url of urls)
    await eventually(() => hasNoGroups(url), `${url} deletes the group`, LIMIT_MS);
  expect(sink.deliveries.map(({ payload }) => payload.status)).toEqual(['firing', 'resolved']);
});

it("the extensions file's access section lets the sidecar reload, but not send alerts", async () => {
  const files = new AccessFiles(
    EXTENSIONS.replaceAll(/^# /gm, '').replace(
      '/etc/alertmanager/secrets/tocsin-tokens/prometheus',
      'prometheus.key',
    ),
  );
  cleanup.defer(() => files.remove());
  const server = await startServer({
    program: tocsinProgram(),
    config: 'route: { receiver: team }\nreceivers: [{ name: team }]',
    flags: files.flags,
  });
  cleanup.defer(async () => {
    await server.stop();
  });
  const sidecar = clientOf(server.url, {});
  const proxied = clientOf(server.url, { 'x-forwarded-for': '192.0.2.1' });
  const responses = [
    await sidecar('POST', '/-/reload'),
    await sidecar('POST', '/api/v2/alerts', []),
    await proxied('POST', '/-/reload'),
    await clientOf(server.url, bearer('prometheus'))('POST', '/api/v2/alerts', []),
  ];
  expect(responses.map(({ status }) => status)).toEqual([200, 401, 401, 200]);
});

async function hasSettled(url: string): Promise<boolean> {
  const { cluster } = (await getJson(`${url}/api/v2/status`)) as {
    readonly cluster: { readonly status: string; readonly peers: readonly unknown[] };
  };
  return cluster.status === 'ready' && cluster.peers.length === 3;
}

async function hasFlushed(url: string): Promise<boolean> {
  const query = new URLSearchParams([
    ['label', 'alertname=磁盘已满'],
    ['label', 'namespace=shop'],
  ]);
  const { routes } = (await getJson(
    `${url}/api/ext/v1/explain?${query.toString()}`,
  )) as ExplainResponse;
  return routes[0]?.group?.integrations[0]?.lastOutcome !== undefined;
}

/** A group is deleted once the flush of its last resolved alert has ended. */
async function hasNoGroups(url: string): Promise<boolean> {
  return /^alertmanager_dispatcher_aggregation_groups 0$/m.test(
    (await httpRequest(`${url}/metrics`)).text,
  );
}
