import { readFileSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { RECEIVER_KINDS } from '../../src/receivers/kinds.ts';
import { httpRequest, postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';
import type { Server } from '../support/servers.ts';

const PATH = fileURLToPath(new URL('../../docs/reference/metrics.md', import.meta.url));

/** Metrics of features that this server does not use. */
const NOT_ENABLED = /^(alertmanager_(event|tls_transport_)|tocsin_database_)/;

const CONFIG = `
route: { receiver: nobody }
receivers: [{ name: nobody }]
`;

/** The rows of the generated tables, by metric name. Omits labels that need a feature flag. */
function documentedMetrics(): Map<string, { type: string; labels: string[] }> {
  const rows = readFileSync(PATH, 'utf8').matchAll(/^\| `(\w+)` \| (\w+) \| ([^|]*)\|/gm);
  return new Map(
    Array.from(rows, ([, name = '', type = '', cell = '']) => [
      name,
      { type, labels: Array.from(cell.matchAll(/(?<!\[)`(\w+)`/g), ([, label = '']) => label) },
    ]),
  );
}

/** Undefined if the metric has no series. */
function labelsOf(name: string, exposition: string): string[] | undefined {
  const series = new RegExp(`^${name}(?:_sum|_count)?(?:\\{(.*)\\})? `, 'm').exec(exposition);
  if (series === null) return undefined;
  const pairs = (series[1] ?? '').matchAll(/(\w+)="(?:[^"\\]|\\.)*"/g);
  return Array.from(pairs, ([, label = '']) => label).sort();
}

async function clusterAddress(): Promise<string> {
  return `127.0.0.1:${await freePort()}`;
}

/** Polls `/metrics` until `series` appears. */
async function metricsWith({ url }: Server, series: string): Promise<string> {
  const deadline = Date.now() + 5000;
  for (;;) {
    const { text } = await httpRequest(`${url}/metrics`);
    if (text.includes(series) || Date.now() > deadline) return text;
    await wait(50);
  }
}

describe('docs/reference/metrics.md', () => {
  let server: Server | undefined;
  let peer: Server | undefined;
  beforeAll(async () => {
    const addresses = await Promise.all([clusterAddress(), clusterAddress()]);
    const start = (listen: string, join: readonly string[]): Promise<Server> =>
      startServer({
        program: tocsinProgram(),
        config: CONFIG,
        flags: [
          `--cluster.listen-address=${listen}`,
          '--cluster.probe-interval=100ms',
          ...join.map((address) => `--cluster.peer=${address}`),
        ],
      });
    peer = await start(addresses[0], []);
    server = await start(addresses[1], [addresses[0]]);
  }, 60_000);
  afterAll(async () => {
    await server?.stop();
    await peer?.stop();
  }, 60_000);

  // `npm run docs` reads the declarations; this compares the result with a running server.
  it('lists the metrics that the server has, and no others', async () => {
    if (server === undefined) throw new Error('server not started');
    await postJson(`${server.url}/api/v2/alerts`, [{ labels: { alertname: 'a' } }]);
    await httpRequest(`${server.url}/api/v2/status`);
    await httpRequest(`${server.url}/metrics`);
    const text = await metricsWith(server, 'alertmanager_cluster_pings_seconds_count{');
    const documented = documentedMetrics();
    const types = [...text.matchAll(/^# TYPE ((?:alertmanager|tocsin)_\S+) (\S+)$/gm)];
    for (const [, name = '', type] of types) {
      const row = documented.get(name);
      expect({ name, ...row }).toEqual({ name, type, labels: labelsOf(name, text) ?? row?.labels });
    }
    const exposed = new Set(types.map(([, name]) => name));
    const absent = [...documented.keys()].filter((name) => !exposed.has(name));
    expect(absent.filter((name) => !NOT_ENABLED.test(name))).toEqual([]);
  });

  it('has counters that start at 0 for every kind of receiver, so that a first failure shows', async () => {
    if (server === undefined) throw new Error('server not started');
    const lines = (await httpRequest(`${server.url}/metrics`)).text.split('\n');
    for (const kind of RECEIVER_KINDS) {
      expect(lines).toContain(`alertmanager_notifications_total{integration="${kind}"} 0`);
      expect(lines).toContain(
        `alertmanager_notifications_failed_total{integration="${kind}",reason="other"} 0`,
      );
    }
  });
});
