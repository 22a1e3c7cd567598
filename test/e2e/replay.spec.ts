// Set TOCSIN_SUBJECT to the path of an Alertmanager binary to check the prediction against it.
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it, jest } from '@jest/globals';
import { eventually } from '../support/eventually.ts';
import { getJson } from '../support/http.ts';
import { reportMissingProgram } from '../support/prerequisites.ts';
import { type Server, startServer, subjectProgram, tocsinProgram } from '../support/servers.ts';
import { type WebhookAlert, WebhookSink } from '../support/webhook-sink.ts';
import { Prometheus, prometheusProgram } from './prometheus.ts';

jest.setTimeout(240_000);

const LIMIT_MS = 60_000;
const EVALUATION_MS = 500;

// The test advances the phase. `max_over_time` keeps a failed scrape from resolving the alerts.
const RULES = `
groups:
  - name: replay
    rules:
      - { record: phase, expr: 'max_over_time(scraped_phase[1h])' }
      - { alert: NodeDown, expr: phase >= 1 <= 3, labels: { node: n1, severity: critical } }
      - { alert: Disk, expr: phase >= 1 <= 4, for: 1s, labels: { node: n2, team: db } }
      - { alert: Pending, expr: phase >= 1, for: 1h, labels: { node: n2 } }
      - { alert: Errors, expr: phase == 2 or phase == 4, labels: { node: n1, severity: critical } }
      - { alert: Errors, expr: phase == 2 or phase == 4, labels: { node: n2, severity: critical, team: db } }
`;

/** The new notifications of each phase, as receiver, alert, node and status. */
const PHASES = [
  ['pager NodeDown n1 firing', 'chat NodeDown n1 firing', 'db Disk n2 firing'],
  ['pager Errors n2 firing', 'db Errors n2 firing'],
  ['pager Errors n2 resolved', 'db Errors n2 resolved'],
  [
    'pager Errors n1 firing',
    'chat Errors n1 firing',
    'pager Errors n2 firing',
    'db Errors n2 firing',
  ],
  // Otherwise, replay would spend an hour of these short intervals on the alerts that still fire.
  ['chat Errors n1 resolved', 'db Errors n2 resolved', 'db Disk n2 resolved'],
];

function serverConfig(sink: WebhookSink): string {
  return `
route:
  receiver: chat
  group_by: [alertname]
  group_wait: 113ms
  group_interval: 310ms
  routes:
    - { receiver: pager, matchers: [severity=critical, site=lab], continue: true }
    - { receiver: db, matchers: [team=db] }
    - { receiver: chat }
inhibit_rules:
  - { source_matchers: [alertname=NodeDown], target_matchers: [alertname=Errors], equal: [node] }
receivers:
${['chat', 'pager', 'db'].map((name) => `  - { name: ${name}, webhook_configs: [{ url: '${sink.url()}' }] }`).join('\n')}
`;
}

function prometheusConfig(targetPort: number, server: Server): string {
  return `
global: { scrape_interval: 500ms, evaluation_interval: ${EVALUATION_MS}ms, external_labels: { site: lab } }
rule_files: [rules.yml]
alerting: { alertmanagers: [{ static_configs: [{ targets: ['${new URL(server.url).host}'] }] }] }
scrape_configs: [{ job_name: target, static_configs: [{ targets: ['127.0.0.1:${targetPort}'] }] }]
`;
}

type Reached = Pick<WebhookAlert, 'labels' | 'startsAt'> & { readonly receiver: string };

function nameOf({ receiver, labels }: Reached): string {
  return [receiver, labels['alertname'], labels['node']].join(' ');
}

/** Waits for three consecutive evaluations in this phase, which span several flushes. Returns the time of the last. */
async function untilEvaluated(prometheus: Prometheus, phase: number): Promise<number> {
  let timesMs: number[] = [];
  const isEvaluated = async (): Promise<boolean> => {
    const samples = await prometheus.samples('phase[10m]');
    timesMs = samples
      .filter(([, value]) => value === `${phase}`)
      .map(([seconds]) => seconds * 1000);
    return timesMs.some((ms, i) => ms - (timesMs[i - 2] ?? 0) < 2.5 * EVALUATION_MS);
  };
  await eventually(isEvaluated, `evaluations of phase ${phase}`, LIMIT_MS);
  return Math.max(...timesMs);
}

/** Compared with a configuration that notifies nobody, every delivery is a finding. */
async function predict({ configFile }: Server, urlFlag: string): Promise<readonly Reached[]> {
  const cwd = dirname(configFile);
  const { command, args } = tocsinProgram();
  const replay = async (...flags: string[]): Promise<string> =>
    (await promisify(execFile)(command, [...args, 'replay', ...flags], { cwd })).stdout;
  await writeFile(join(cwd, 'alerts.jsonl'), await replay('record', urlFlag, '--from=10m'));
  await writeFile(
    join(cwd, 'none.yml'),
    '{ route: { receiver: none }, receivers: [{ name: none }] }',
  );
  const report = await replay(
    'compare',
    'alerts.jsonl',
    '--old=none.yml',
    `--new=${configFile}`,
    '--format=json',
  );
  return (JSON.parse(report) as { readonly findings: readonly Reached[] }).findings;
}

const command = prometheusProgram();
if (command === undefined) {
  reportMissingProgram('replay of alerts from Prometheus', 'prometheus');
} else {
  it('predicts every firing that reached each receiver, and no other', async () => {
    await using cleanup = new AsyncDisposableStack();
    let phase = 0;
    const target = createServer((_, response) => {
      response.writeHead(200, { 'Content-Type': 'text/plain' }).end(`scraped_phase ${phase}\n`);
    });
    await once(cleanup.use(target).listen(0, '127.0.0.1'), 'listening');
    const sink = cleanup.adopt(await WebhookSink.start(), (each) => each.close());
    const program = subjectProgram();
    const server = await startServer({ program, config: serverConfig(sink) });
    cleanup.defer(() => server.stop());
    const config = prometheusConfig((target.address() as AddressInfo).port, server);
    const prometheus = await Prometheus.start(command, config, RULES, '1m');
    cleanup.defer(() => prometheus.stop());
    const isDiscovered = async (): Promise<boolean> =>
      JSON.stringify(await getJson(`${prometheus.url}/api/v1/alertmanagers`)).includes(server.url);
    await eventually(isDiscovered, 'discovery of the server', LIMIT_MS);

    const received: (Reached & WebhookAlert)[] = [];
    sink.onDelivery = ({ payload: { receiver, alerts } }) =>
      void received.push(...alerts.map((alert) => ({ ...alert, receiver })));
    const evaluatedAtMs: number[] = [];
    for (const expected of PHASES) {
      phase++;
      const { length } = received;
      const hasArrived = (text: string): boolean =>
        received.slice(length).some((each) => `${nameOf(each)} ${each.status}` === text);
      await eventually(
        () => expected.every(hasArrived),
        `notifications of phase ${phase}`,
        LIMIT_MS,
      );
      evaluatedAtMs.push(await untilEvaluated(prometheus, phase));
    }

    // A skipped evaluation splits a recorded firing, so firings are told apart by phase instead of by start.
    const isSecond = ({ labels, startsAt }: Reached): boolean =>
      labels['alertname'] === 'Errors' && Date.parse(startsAt) > (evaluatedAtMs[2] ?? NaN);
    const firingsOf = (reached: readonly Reached[]): ReadonlySet<string> =>
      new Set(reached.map((each) => `${nameOf(each)} ${isSecond(each) ? 'second' : 'first'}`));
    const actual = firingsOf(received.filter(({ status }) => status === 'firing'));
    expect(actual.size).toBe(9);
    expect(firingsOf(await predict(server, `--prometheus.url=${prometheus.url}`))).toEqual(actual);
    if (program.name === 'tocsin')
      expect(firingsOf(await predict(server, `--alertmanager.url=${server.url}`))).toEqual(actual);
  });
}
