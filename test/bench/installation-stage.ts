// What a server costs at the pace of a real installation.
import { setTimeout as wait } from 'node:timers/promises';
import { MINUTE_MS } from '../../src/base/duration.ts';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import { batches } from './alerts.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { expectEqual } from './checks.ts';
import { FastSink } from './fast-sink.ts';
import { alertsOfMinute, FIRING_ALERTS, RULES, SENDERS } from './installation-workload.ts';
import { MailSink } from './mail-sink.ts';
import { writtenBytes } from './proc.ts';
import { withReplicas } from './replicas.ts';
import type { Row } from './rows.ts';
import { byRow, type Figures, MIB, type Stage, type StageContext } from './stages.ts';
import { getRequest, pour } from './wire.ts';

const WARM_UP_MINUTES = 2;
/** The default `group_interval`, so that each group flushes once. */
const MEASURED_MINUTES = 5;
const SCRAPES_PER_MINUTE = 4;

const LIST =
  'state=active&sort=severity&group_by=alertname&group_by=cluster&group_by=team&group_by=severity';
/** What the Alerts page requests every ten seconds while alerts change. */
const TOCSIN_REFRESH = [
  'changes',
  `alerts?${LIST}&limit=40&offset=0&alerts=1`,
  `alerts?${LIST}&limit=0`,
  `labels/values?${LIST}&name=severity&limit=5`,
  'receivers/health',
  'reload-failures',
].map((path) => `/api/ext/v1/${path}`);
/** Alertmanager's page does not refresh itself, so its user reloads it once a minute. */
const ALERTMANAGER_REFRESH = ['/api/v2/alerts/groups?silenced=false&inhibited=false&active=true'];

interface Installation {
  readonly id: string;
  readonly title: string;
  readonly replicas: number;
  /** Whether it also sends email, and someone has the web UI open. */
  readonly isComplete: boolean;
}

const INSTALLATIONS: readonly Installation[] = [
  { id: 'single', title: 'Real installation, one server', replicas: 1, isComplete: true },
  { id: 'cluster', title: 'Real installation, three replicas', replicas: 3, isComplete: true },
  { id: 'webhook', title: 'One server, without email and web UI', replicas: 1, isComplete: false },
];

const MEASURES = {
  cpu: { title: 'CPU per minute', unit: 'ms', digits: 0 },
  rss: { title: 'RSS', unit: 'MiB', digits: 0 },
  writes: { title: 'disk writes', unit: 'KiB/s', digits: 1 },
};

export const INSTALLATION_ROWS: readonly Row[] = INSTALLATIONS.flatMap((installation) =>
  Object.entries(MEASURES).map(([measure, { title, unit, digits }]) => ({
    id: `installation.${installation.id}.${measure}`,
    stage: 'installation',
    title: `${installation.title}: ${title}${installation.replicas > 1 ? ', mean' : ''}`,
    unit,
    digits,
  })),
);

/** The installations run concurrently, because together they leave the core mostly idle. */
export const installation: Stage = {
  id: 'installation',
  isSideBySide: true,
  run: async (context) => {
    const figures = await Promise.all(INSTALLATIONS.map((each) => run(context, each)));
    return Object.fromEntries(figures.flatMap((each) => Object.entries(each)));
  },
};

async function run(
  context: StageContext,
  { id, replicas, isComplete }: Installation,
): Promise<Figures> {
  const [sink, mail] = await Promise.all([FastSink.start(), MailSink.start()]);
  const email = `    email_configs: [{to: team@example.com, from: bench@example.com, smarthost: 'localhost:${mail.port}'}]`;
  const timing: Timing = {
    groupWait: '30s',
    groupInterval: '5m',
    groupBy: ['alertname'],
    integration: [
      `    webhook_configs: [{url: 'http://127.0.0.1:${sink.port}/'}]`,
      ...(isComplete ? [email] : []),
    ],
    environment: { SSL_CERT_FILE: fixturePath('ca') },
    readyPollMs: 100,
  };
  const timings = Array<Timing>(replicas).fill(timing);
  try {
    const figures = await withReplicas({ ...context, sink }, timings, (servers) =>
      measure(servers, isComplete ? refreshesOf(context) : []),
    );
    const notified = sink.arrivals.map(({ body }) => /High\d+/.exec(body.toString())?.[0]);
    expectEqual('notified groups', new Set(notified).size, RULES);
    expectEqual('an email for each group', mail.arrivals.length >= RULES, isComplete);
    return byRow(`installation.${id}`, figures);
  } finally {
    sink.close();
    mail.close();
  }
}

/** The paths of each refresh of the web UI during a minute. */
function refreshesOf({ program }: StageContext): (readonly string[])[] {
  return program.name === 'tocsin'
    ? Array<readonly string[]>(6).fill(TOCSIN_REFRESH)
    : [ALERTMANAGER_REFRESH];
}

async function measure(
  servers: readonly BenchServer[],
  refreshes: readonly (readonly string[])[],
): Promise<Record<keyof typeof MEASURES, number>> {
  const mean = (of: (server: BenchServer) => number): number =>
    servers.reduce((sum, each) => sum + of(each), 0) / servers.length;
  const startMs = Date.now();
  let minute = 0;
  const runUntil = async (end: number): Promise<{ cpuMs: number; bytes: number }> => {
    for (; minute < end; minute++)
      await Promise.all([
        ...SENDERS.map((sender) => send(servers, sender, minute, startMs)),
        ...servers.map(scrape),
        browse(servers, refreshes),
        wait(Math.max(0, startMs + (minute + 1) * MINUTE_MS - Date.now())),
      ]);
    return {
      cpuMs: mean((each) => each.cpuSeconds() * 1000),
      bytes: mean(({ pid }) => writtenBytes(pid)),
    };
  };
  const before = await runUntil(WARM_UP_MINUTES);
  const after = await runUntil(WARM_UP_MINUTES + MEASURED_MINUTES);
  const rss = mean((each) => each.residentBytes()) / MIB;
  for (const server of servers) {
    const { body } = await server.get('/api/v2/alerts');
    expectEqual('firing alerts', (JSON.parse(body.toString()) as unknown[]).length, FIRING_ALERTS);
  }
  return {
    cpu: (after.cpuMs - before.cpuMs) / MEASURED_MINUTES,
    rss,
    writes: (after.bytes - before.bytes) / 1024 / (MEASURED_MINUTES * 60),
  };
}

/** Posts the alerts of one minute to every server, evenly spread. The senders take turns. */
async function send(
  servers: readonly BenchServer[],
  sender: number,
  minute: number,
  startMs: number,
): Promise<void> {
  const requests = batches(alertsOfMinute(sender, minute, startMs));
  const intervalMs = MINUTE_MS / requests.length;
  await wait((sender * intervalMs) / SENDERS.length);
  await Promise.all(servers.map(({ port }) => pour(port, requests, 1, intervalMs)));
}

function scrape({ port }: BenchServer): Promise<number> {
  const requests = Array<Buffer>(SCRAPES_PER_MINUTE).fill(getRequest('/metrics'));
  return pour(port, requests, 1, MINUTE_MS / SCRAPES_PER_MINUTE);
}

/** The browser stays with one server. */
async function browse(
  [server]: readonly BenchServer[],
  refreshes: readonly (readonly string[])[],
): Promise<void> {
  if (server === undefined) return;
  for (const paths of refreshes)
    await Promise.all([
      pour(server.port, paths.map(getRequest), 3),
      wait(MINUTE_MS / refreshes.length),
    ]);
}
