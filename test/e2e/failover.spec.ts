import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it } from '@jest/globals';
import { type ParsedMail, simpleParser } from 'mailparser';
import { type SmtpServer, startSmtpServer } from '../../src/receivers/testing/smtp-server.ts';
import { InteropCluster } from '../interop/cluster.ts';
import { WAIT_MS } from '../interop/replica.ts';
import type { Replica } from '../support/replica.ts';
import { eventually } from '../support/eventually.ts';
import { getJson } from '../support/http.ts';
import { Prometheus, prometheusProgram } from './prometheus.ts';
import { describeWithProgram } from '../support/prerequisites.ts';

const GROUPS = 9;

/** Thirteen labels in all, with long names and Chinese text. */
const RULES = `
groups:
  - name: storage
    rules:
      - alert: KubePersistentVolumeFillingUpWithinTheNextFourHours
        # A scrape that times out on a busy host must not resolve the alert.
        expr: last_over_time(volume_full[10m]) == 1
        labels:
          severity: critical
          team: 数据库
          cluster: prod-cn-shanghai-01
          namespace: payments-settlement
          storageclass: alicloud-disk-essd-pl2
          region: cn-shanghai
          zone: cn-shanghai-b
          environment: production
          service: 结算服务
        annotations: { summary: '卷 {{ $labels.volume }} 即将写满' }
`;

function tocsinConfig(webhookUrl: string, smtpPort: number): string {
  return `
route: { receiver: team, group_by: [volume], group_wait: 1s, group_interval: 10s, repeat_interval: 1h }
receivers:
  - name: team
    webhook_configs: [{ url: '${webhookUrl}' }]
    email_configs:
      - to: team@example.org
        from: tocsin@example.org
        smarthost: 127.0.0.1:${smtpPort}
        require_tls: false
        send_resolved: true
        headers: { Subject: '{{ .Status }} {{ .GroupLabels.volume }}' }
`;
}

function prometheusConfig(exporter: Server, replicas: readonly Replica[]): string {
  const targets = replicas.map(({ server }) => new URL(server.url).host);
  return `
global: { scrape_interval: 1s, evaluation_interval: 1s }
rule_files: [rules.yml]
alerting: { alertmanagers: [{ static_configs: [{ targets: ${JSON.stringify(targets)} }] }] }
scrape_configs:
  - job_name: volumes
    static_configs: [{ targets: ['127.0.0.1:${(exporter.address() as AddressInfo).port}'] }]
`;
}

function startExporter(full: ReadonlySet<string>): Promise<Server> {
  const known = new Set<string>();
  const sampleOf = (volume: string): string =>
    `volume_full{volume="${volume}"} ${Number(full.has(volume))}\n`;
  const server = createServer((_, response) => {
    for (const volume of full) known.add(volume);
    response.writeHead(200, { 'Content-Type': 'text/plain; version=0.0.4' });
    response.end(Array.from(known, sampleOf).join(''));
  });
  return new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(server)));
}

/** Parsing every email at each poll would occupy a core. */
const parsedMails = new Map<string, Promise<ParsedMail>>();

function parseMail(data: string): Promise<ParsedMail> {
  const parsed = parsedMails.get(data) ?? simpleParser(data);
  parsedMails.set(data, parsed);
  return parsed;
}

/** For each channel and volume, the statuses that were delivered, without immediate repetitions. */
async function deliveries(
  cluster: InteropCluster,
  smtp: SmtpServer,
): Promise<Record<string, string>> {
  const emails = await Promise.all(smtp.mails.map(({ data }) => parseMail(data)));
  const all = [
    ...cluster.sink.deliveries.map(({ payload }) => [
      'webhook',
      payload.status,
      payload.groupLabels['volume'],
    ]),
    ...emails.map(({ subject = '' }) => ['email', ...subject.split(' ')]),
  ];
  const stories: Record<string, string> = {};
  for (const [channel = '', status = '', volume = ''] of all) {
    const story = stories[`${channel} ${volume}`] ?? '';
    if (!story.endsWith(status)) stories[`${channel} ${volume}`] = `${story} ${status}`.trim();
  }
  return stories;
}

const volumes = (prefix: string): string[] =>
  Array.from({ length: GROUPS }, (_, i) => `${prefix}-${i}`);
const keysOf = (names: readonly string[]): string[] =>
  names.flatMap((name) => [`webhook ${name}`, `email ${name}`]);

const command = prometheusProgram();

interface Deployment {
  readonly cluster: InteropCluster;
  readonly prometheus: Prometheus;
  /** The volumes that the exporter reports as full. */
  readonly full: Set<string>;
  /** In the order in which they first started. */
  readonly replicas: readonly [Replica, Replica, Replica];
  /** Starts a replica that has stopped, at the same addresses. */
  readonly restart: (replica: Replica, disk: 'kept' | 'empty') => Promise<Replica>;
  readonly notified: (status: string, names: readonly string[]) => Promise<void>;
  /** Expects both channels to have got exactly these volumes, each as firing and then as resolved. */
  readonly expectComplete: (names: readonly string[]) => Promise<void>;
}

function withDeployment(use: (deployment: Deployment) => Promise<void>): Promise<void> {
  return InteropCluster.with(async (cluster) => {
    await using cleanup = new AsyncDisposableStack();
    const full = new Set<string>();
    const smtp = cleanup.adopt(await startSmtpServer(), (server) => server.close());
    const exporter = cleanup.use(await startExporter(full));
    const config = tocsinConfig(cluster.sink.url(), smtp.port);
    const start = (index: number): Promise<Replica> =>
      cluster.start('tocsin', { config, storage: cluster.storage(`${index}`) });
    const replicas = [await start(0), await start(1), await start(2)] as const;
    await cluster.together();
    const prometheus = cleanup.adopt(
      await Prometheus.start(command ?? '', prometheusConfig(exporter, replicas), RULES, '1m'),
      (program) => program.stop(),
    );
    await use({
      cluster,
      prometheus,
      full,
      replicas,
      restart: async (replica, disk) => {
        const index = replicas.indexOf(replica);
        const returned = await cluster.start('tocsin', {
          config,
          storage: cluster.storage(disk === 'kept' ? `${index}` : `${index}-empty`),
          gossip: replica.gossip,
          port: Number(new URL(replica.server.url).port),
        });
        await cluster.together();
        return returned;
      },
      notified: (status, names) =>
        eventually(
          async () => {
            const stories = await deliveries(cluster, smtp);
            return keysOf(names).every((key) => stories[key]?.includes(status));
          },
          `${status}: ${names.join(', ')}`,
          WAIT_MS,
        ),
      expectComplete: async (names) => {
        const expected = keysOf(names).map((key) => [key, 'firing resolved']);
        expect(await deliveries(cluster, smtp)).toEqual(Object.fromEntries(expected));
      },
    });
  });
}

describeWithProgram('three replicas fed by a real Prometheus', 'prometheus', command, () => {
  it(
    'lose no notification in a rolling restart, with and without disks',
    () =>
      withDeployment(async ({ cluster, full, replicas, restart, notified, expectComplete }) => {
        const all: string[] = [];
        // While each replica restarts, some alerts start firing and the previous ones resolve.
        for (const [index, replica] of replicas.entries()) {
          const firing = volumes(`step${index}`);
          all.push(...firing);
          full.clear();
          firing.forEach((name) => full.add(name));
          await cluster.stop(replica);
          await restart(replica, index === 1 ? 'kept' : 'empty');
          await notified('firing', firing);
        }
        full.clear();
        await notified('resolved', all);
        await expectComplete(all);
      }),
    240_000,
  );

  it(
    'notify every alert as firing and as resolved while one is killed and restarted',
    () =>
      withDeployment(async (deployment) => {
        const { cluster, prometheus, full, restart, notified, expectComplete } = deployment;
        const [victim, survivor] = deployment.replicas;
        const [before, brief, after] = [volumes('before'), volumes('brief'), volumes('after')];

        before.forEach((name) => full.add(name));
        await notified('firing', before);

        // These alerts are due while the dead replica still has its place in the sending order.
        brief.forEach((name) => full.add(name));
        await eventually(
          async () => (await prometheus.alerts()).length === full.size,
          'the brief alerts',
          WAIT_MS,
        );
        await cluster.kill(victim);
        await eventually(
          async () => briefGroupsFlushed(survivor) === GROUPS,
          'their first flush',
          WAIT_MS,
        );
        full.clear();
        await notified('resolved', [...before, ...brief]);

        // Its disk still has the alerts as firing, and Prometheus resends resolved alerts only once a minute.
        const returned = await restart(victim, 'kept');
        after.forEach((name) => full.add(name));
        await notified('firing', after);
        full.clear();
        await notified('resolved', after);

        await expectComplete([...before, ...brief, ...after]);
        // Another replica may have notified before this one has received the resolutions.
        const hasNoAlerts = async (): Promise<boolean> =>
          ((await getJson(`${returned.server.url}/api/v2/alerts`)) as unknown[]).length === 0;
        await eventually(hasNoAlerts, 'no alerts on the restarted replica', WAIT_MS);
      }),
    240_000,
  );
});

/** How many groups of brief alerts a replica has begun to flush, by its debug log. */
function briefGroupsFlushed({ server }: Replica): number {
  const groups = server.program.output.match(/(?<=msg=flushing.*)brief-\d+/g);
  return new Set(groups).size;
}
