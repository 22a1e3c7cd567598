// Runs Prometheus and a post-once source against three replicas behind HAProxy, and counts wrong notifications.
//
//     npm test -- load-balancer             # as root, on Linux; four minutes for each of 25 cases
//     npm test -- load-balancer --cluster=gossip --fault=rollout --verbose
//     npm test -- load-balancer --fault=upgrade [--from=/path/to/dist/tocsin]
//
// `upgrade` replaces the previous release with this build and rolls back, while incidents escalate and the receivers
// fail twice. Without --from, it builds that release from Git history.
// Alertmanager does not support a load balancer, so there the senders post to every replica.
// Needs half a core. With less, posts and health checks time out, HAProxy removes every replica, and Prometheus drops its alerts.
// Fails if Tocsin is late with an alert, loses one, a page or an acknowledgement, or sends any wrong notification with a fault in `HARMLESS_FAULTS`.
import { randomUUID } from 'node:crypto';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { buildPreviousRelease } from '../crash/previous-release/build.ts';
import { Postgres } from '../support/postgres.ts';
import type { ServerProgram } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import {
  ACKNOWLEDGED_RECEIVER,
  ACKNOWLEDGED_ROUTE,
  AcknowledgedAlerts,
} from './acknowledged-alerts.ts';
import { startLoadBalancer } from './haproxy.ts';
import {
  INCIDENT_FIGURES,
  INCIDENT_RECEIVER,
  INCIDENT_ROUTE,
  incidentExtensions,
  Incidents,
} from './incidents.ts';
import { insideNetwork, programNamed } from './inside.ts';
import { CUT, NetworkLab, NO_FAULT } from './lab.ts';
import { Ledger, LEDGER_FIGURES } from './ledger.ts';
import { LabCluster } from './replicas.ts';
import { markdownTable } from './table.ts';
import { EXTENSIONS, FIRING_MS, Workload } from './workload.ts';

/** Covers `group_interval` and the last replica's wait of twice `--cluster.peer-timeout`. */
const DRAIN_MS = 80_000;
/** How long an alert that has missed the drain is still awaited, to tell a late notification from a lost one. */
const OVERTIME_MS = 180_000;
/** Faults begin once the first groups are being notified. */
const FAULT_DELAY_MS = 15_000;
const DOWNTIME_MS = 20_000;
const PAUSE_MS = 30_000;
const DATABASE_DOWNTIME_MS = 60_000;
/** The age of the backup that the database is restored from. */
const BACKUP_AGE_MS = 10_000;
/** Longer than `group_interval`, so that a flush times out and the next one takes over its notification. */
const RECEIVER_DOWNTIME_MS = 35_000;
const MAX_TIMELINES = 12;
/** These faults excuse no duplicate or false notification. */
const HARMLESS_FAULTS = ['none', 'rollout', 'receiver-outage'];

const FIGURES = {
  ...LEDGER_FIGURES,
  late: 'Alerts that were notified only after the deadline',
  lostAcknowledgements: 'Acknowledged alerts that a replica lacks, or shows as unacknowledged',
  dropped: 'Alerts that Prometheus failed to send',
  retried: 'Requests that the source had to retry',
  rejected: 'Requests that the receivers rejected',
} as const;
type Figures = Record<keyof typeof FIGURES | keyof typeof INCIDENT_FIGURES, number>;

const { values: options } = parseArgs({
  options: {
    cluster: { type: 'string', multiple: true, default: ['gossip', 'postgres', 'alertmanager'] },
    fault: {
      type: 'string',
      multiple: true,
      default: [
        'none',
        'rollout',
        'edited-rollout',
        'kill',
        'pause',
        'partition',
        'receiver-outage',
        'rollout-during-receiver-outage',
        'database-outage',
        'database-restore',
      ],
    },
    groups: { type: 'string', default: '2000' },
    from: { type: 'string' },
    verbose: { type: 'boolean', default: false },
  },
});

interface Testbed {
  readonly lab: NetworkLab;
  readonly replicas: LabCluster;
  readonly program: ServerProgram;
  readonly sink: WebhookSink;
  readonly postgres: Postgres | undefined;
  readonly acknowledged: AcknowledgedAlerts;
}

type Fault = (testbed: Testbed) => Promise<unknown>;

const FAULTS: Readonly<Record<string, Fault>> = {
  none: () => Promise.resolve(),
  rollout: whileFiringAndResolving(rollOut),
  'edited-rollout': whileFiringAndResolving(rollOutEditedReceiver),
  kill: whileFiringAndResolving(async ({ replicas, program, sink }) => {
    // Strikes in the middle of a burst of notifications.
    const count = sink.deliveries.length + 50;
    await sink.waitUntil((deliveries) => deliveries.length >= count, FIRING_MS);
    await replicas.kill(replicas.on(1));
    await wait(DOWNTIME_MS);
    await replicas.startOn(1, program);
  }),
  pause: whileFiringAndResolving(({ replicas }) => replicas.pause(2, PAUSE_MS)),
  // The isolated replica still reaches the senders, the receiver and the database.
  partition: async ({ lab }) => {
    await lab.isolate(3, CUT);
    await wait(FIRING_MS);
    await lab.isolate(3, NO_FAULT);
  },
  'receiver-outage': whileFiringAndResolving(failReceivers),
  // The replacements have empty disks, so only their peers know which notifications are unsent.
  'rollout-during-receiver-outage': whileFiringAndResolving((testbed) =>
    Promise.all([failReceivers(testbed), rollOut(testbed)]),
  ),
  'database-outage': whileFiringAndResolving(async ({ postgres }) => {
    await postgres?.kill();
    await wait(DATABASE_DOWNTIME_MS);
    await postgres?.resume();
  }),
  'database-restore': whileFiringAndResolving(async ({ postgres }) => {
    await postgres?.kill();
    await postgres?.save();
    await postgres?.resume();
    await wait(BACKUP_AGE_MS);
    await postgres?.kill();
    await postgres?.restore();
    await postgres?.resume();
  }),
  upgrade: async (testbed) => {
    for (const program of [testbed.program, previousRelease()])
      await Promise.all([failReceivers(testbed), replaceWith(program, testbed)]);
  },
};

async function rollOut({ lab, replicas, program }: Testbed): Promise<void> {
  for (const host of lab.hosts()) {
    await replicas.stop(replicas.on(host));
    replicas.eraseDisk(host);
    await replicas.startOn(host, program);
  }
}

/** Like `rollOut`, but the replacements have another password for the webhook, and the last old replica is killed. */
async function rollOutEditedReceiver(testbed: Testbed): Promise<void> {
  const { lab, replicas, program, sink, acknowledged } = testbed;
  const urls = lab.hosts().map((host) => replicas.url(host));
  replicas.config = config(sink.url(), randomUUID());
  for (const host of lab.hosts()) {
    await acknowledged.add(urls);
    const old = replicas.on(host);
    await (host === lab.count ? replicas.kill(old) : replicas.stop(old));
    replicas.eraseDisk(host);
    await replicas.startOn(host, program);
  }
}

async function failReceivers({ sink }: Testbed): Promise<void> {
  sink.respond = () => 503;
  await wait(RECEIVER_DOWNTIME_MS);
  sink.respond = () => 200;
}

function previousRelease(): ServerProgram {
  return { name: 'previous release', command: resolve(options.from ?? ''), args: [] };
}

/** Follows docs/upgrading.md, and takes as long as the alerts fire. */
async function replaceWith(program: ServerProgram, { lab, replicas }: Testbed): Promise<void> {
  for (const host of lab.hosts()) {
    const turn = wait(FIRING_MS / lab.count);
    await replicas.stop(replicas.on(host));
    await replicas.startOn(host, program);
    await Promise.all([replicas.together(), turn]);
  }
}

function whileFiringAndResolving(fault: Fault): Fault {
  return async (testbed) => {
    await Promise.all([fault(testbed), wait(FIRING_MS)]);
    await fault(testbed);
  };
}

function config(webhookUrl: string, password = 'initial'): string {
  return `
route:
  receiver: sink
  group_by: [volume]
  group_wait: 10s
  group_interval: 30s
  repeat_interval: 12h
  routes: [${INCIDENT_ROUTE}, ${ACKNOWLEDGED_ROUTE}]
receivers:
  - name: sink
    webhook_configs: [{ url: "${webhookUrl}", http_config: { basic_auth: { username: tocsin, password: "${password}" } } }]
  - { name: ${INCIDENT_RECEIVER}, webhook_configs: [{ url: "${webhookUrl}fallback" }] }
  - { name: ${ACKNOWLEDGED_RECEIVER} }
`;
}

async function measure(cluster: string, faultName: string): Promise<Figures> {
  const fault = FAULTS[faultName];
  if (fault === undefined)
    throw new Error(`invalid --fault: expected one of ${Object.keys(FAULTS).join(', ')}`);
  const isTocsin = cluster !== 'alertmanager';
  const isUpgrade = faultName === 'upgrade';
  await using cleanup = new AsyncDisposableStack();

  const lab = cleanup.adopt(new NetworkLab(3), (each) => each.close());
  const ledger = new Ledger();
  const sink = cleanup.adopt(await WebhookSink.start(0, lab.runner), (each) => each.close());

  const postgres = cluster === 'postgres' ? await Postgres.start() : undefined;
  cleanup.defer(() => postgres?.stop());
  const replicas = cleanup.use(new LabCluster(lab, config(sink.url())));
  const extensions = join(replicas.directory, 'extensions.yml');
  writeFileSync(extensions, EXTENSIONS + incidentExtensions(sink.url()));
  replicas.flags = [
    ...(isTocsin ? [`--config.extensions=${extensions}`] : []),
    ...(postgres === undefined ? [] : [`--storage.url=${postgres.socketUrl}`]),
  ];
  const program = programNamed(isTocsin ? 'tocsin' : 'alertmanager');
  await replicas.startAll(isUpgrade ? previousRelease() : program);

  const replicaUrls = lab.hosts().map((host) => replicas.url(host));
  let urls = replicaUrls;
  if (isTocsin) {
    const haproxy = await startLoadBalancer(urls);
    cleanup.defer(async () => {
      await haproxy.program.stop();
    });
    urls = [haproxy.url];
  }
  const sourceApi = isTocsin ? 'source' : 'v2';
  const workload = new Workload({ groups: Number(options.groups), urls, sourceApi, ledger });
  cleanup.defer(() => workload.stop());
  await workload.start();
  const acknowledged = new AcknowledgedAlerts();
  const incidents = new Incidents(urls[0] ?? '');
  sink.onDelivery = (delivery) => {
    if (delivery.status === 200) (delivery.path === '/' ? ledger : incidents).received(delivery);
  };

  await Promise.all([
    workload.run(),
    isUpgrade && incidents.run(FAULT_DELAY_MS + 2 * FIRING_MS),
    wait(FAULT_DELAY_MS).then(() =>
      fault({ lab, replicas, program, sink, postgres, acknowledged }),
    ),
  ]);
  await wait(DRAIN_MS);
  const overdue = ledger.figures.lost;
  const overtime = AbortSignal.timeout(OVERTIME_MS);
  while (ledger.figures.lost > 0 && !overtime.aborted) await wait(1000);
  for (const page of incidents.lost) console.log(`Lost: ${page}`);
  if (options.verbose)
    console.log(
      [...ledger.faultyTimelines().slice(0, MAX_TIMELINES), replicas.logs()].join('\n\n'),
    );
  return {
    ...ledger.figures,
    ...incidents.figures,
    late: Math.max(0, overdue - ledger.figures.lost),
    lostAcknowledgements: isTocsin ? await acknowledged.countLost(replicaUrls) : 0,
    dropped: await workload.droppedAlerts(),
    retried: workload.failedSourceRequests,
    rejected: sink.deliveries.filter(({ status }) => status !== 200).length,
  };
}

function isAcceptable(fault: string, figures: Figures): boolean {
  const wrong = figures.duplicates + figures.falselyResolved + figures.falselyFiring;
  const lost = figures.lost + figures.late + figures.lostPages + figures.lostAcknowledgements;
  return lost === 0 && (wrong === 0 || !HARMLESS_FAULTS.includes(fault));
}

const hasUpgrade = options.fault.includes('upgrade');
using cleanup = new DisposableStack();
// Before entering the network namespace, where npm could not reach its registry.
if (hasUpgrade && options.from === undefined) {
  const { path } = cleanup.use(mkdtempDisposableSync(join(tmpdir(), 'tocsin-previous-')));
  process.argv.push(`--from=${buildPreviousRelease(path)}`);
}

await insideNetwork(async () => {
  const rows = hasUpgrade ? { ...FIGURES, ...INCIDENT_FIGURES } : FIGURES;
  const columns = new Map<string, Figures>();
  let exitCode = 0;
  for (const cluster of options.cluster)
    for (const fault of options.fault) {
      if (fault.startsWith('database-') && cluster !== 'postgres') continue;
      if (['upgrade', 'edited-rollout'].includes(fault) && cluster === 'alertmanager') continue;
      const figures = await measure(cluster, fault);
      columns.set(`${cluster}, ${fault}`, figures);
      console.log(`\n${markdownTable<string>(rows, columns)}`);
      if (cluster !== 'alertmanager' && !isAcceptable(fault, figures)) exitCode = 1;
    }
  return exitCode;
});
