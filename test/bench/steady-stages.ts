// What a server costs while its alerts do not change.
import { setTimeout as wait } from 'node:timers/promises';
import { MINUTE_MS } from '../../src/base/duration.ts';
import { batches, type BenchAlert, benchAlert, PROMETHEUS_LIFETIME_MS } from './alerts.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { expectAlerts, expectEqual } from './checks.ts';
import { writtenBytes } from './proc.ts';
import { withReplicas } from './replicas.ts';
import type { Row } from './rows.ts';
import { MIB, settled, type Stage, type StageContext, withServer } from './stages.ts';
import { pour } from './wire.ts';

const ALERTS_PER_GROUP = 10;
const SENDERS = 2;
const GROUPS_PER_REQUEST = 5;
const SCRAPE_INTERVAL_MS = 15_000;

const STEADY_GROUPS = 500;
const IDLE_MS = 30_000;
const REPLICAS = 3;

const QUIET_GROUPS = [0, 30, 500];
const GROUP_INTERVAL_MS = 5 * MINUTE_MS;
const QUIET_WARM_UP_MS = GROUP_INTERVAL_MS + MINUTE_MS;
const QUIET_MEASURE_MS = 2 * GROUP_INTERVAL_MS;
const DEFAULT_TIMERS: Timing = {
  groupWait: '30s',
  groupInterval: `${GROUP_INTERVAL_MS}ms`,
  groupBy: ['alertname'],
};

export const STEADY_ROWS: readonly Row[] = [
  {
    id: 'idleCpu',
    stage: 'steady',
    title: '3 replicas, no alerts: CPU of each',
    unit: '%',
    digits: 1,
  },
  {
    id: 'steadyCpu',
    stage: 'steady',
    title: '3 replicas, 5,000 alerts: CPU of each',
    unit: '%',
    digits: 1,
  },
  {
    id: 'steadyRss',
    stage: 'steady',
    title: '3 replicas, 5,000 alerts: largest RSS',
    unit: 'MiB',
    digits: 0,
  },
  ...QUIET_GROUPS.map((groups) => ({
    id: `quietWrites.${groups}`,
    stage: 'quiet',
    title: `Disk writes with ${groups} unchanged groups`,
    unit: 'KiB/s',
    digits: 2,
  })),
];

/** The alerts of the groups in the range [`from`, `to`), grouped by `alertname`, as Prometheus would send them now. */
export function groupAlerts(from: number, to: number, startMs: number): BenchAlert[] {
  return Array.from({ length: (to - from) * ALERTS_PER_GROUP }, (_, i) => {
    const n = from * ALERTS_PER_GROUP + i;
    const alert = benchAlert(n, startMs, Date.now() + PROMETHEUS_LIFETIME_MS);
    const alertname = `Problem${Math.floor(n / ALERTS_PER_GROUP)}`;
    return { ...alert, labels: { ...alert.labels, alertname } };
  });
}

/** For one minute, two senders each post `alerts` to every server, evenly spread, and the servers are scraped. */
export async function resendForAMinute(
  servers: readonly BenchServer[],
  alerts: readonly BenchAlert[],
): Promise<void> {
  const requests = batches(alerts, GROUPS_PER_REQUEST * ALERTS_PER_GROUP);
  const send = ({ port }: BenchServer): Promise<number>[] =>
    Array.from({ length: SENDERS }, () => pour(port, requests, 1, MINUTE_MS / requests.length));
  const scrape = async (server: BenchServer): Promise<void> => {
    for (let atMs = 0; atMs < MINUTE_MS; atMs += SCRAPE_INTERVAL_MS)
      await Promise.all([server.get('/metrics'), wait(SCRAPE_INTERVAL_MS)]);
  };
  await Promise.all([...servers.flatMap(send), ...servers.map(scrape)]);
}

/** The mean share of a core that each server uses during `work`. */
async function cpuPercent(
  servers: readonly BenchServer[],
  work: () => Promise<void>,
): Promise<number> {
  const cpuMs = (): number => servers.reduce((sum, each) => sum + each.cpuSeconds() * 1000, 0);
  const beforeMs = cpuMs();
  const startMs = performance.now();
  await work();
  return (100 * (cpuMs() - beforeMs)) / (performance.now() - startMs) / servers.length;
}

export const steady: Stage = {
  id: 'steady',
  run: (context) => {
    const timing = { ...DEFAULT_TIMERS, groupWait: '5s', groupInterval: '1m' };
    return withReplicas(context, Array<Timing>(REPLICAS).fill(timing), async (servers) => {
      await Promise.all(servers.map(settled));
      const idleCpu = await cpuPercent(servers, () => wait(IDLE_MS));
      const startMs = Date.now();
      const alerts = (): BenchAlert[] => groupAlerts(0, STEADY_GROUPS, startMs);
      // The first minute creates the groups, and the second has their first repeated flush.
      await resendForAMinute(servers, alerts());
      await resendForAMinute(servers, alerts());
      const steadyCpu = await cpuPercent(servers, () => resendForAMinute(servers, alerts()));
      const steadyRss = Math.max(...servers.map((each) => each.residentBytes())) / MIB;
      for (const server of servers) await expectAlerts(server, alerts());
      const notified = context.sink.arrivals.map(
        ({ body }) => /Problem\d+/.exec(body.toString())?.[0],
      );
      expectEqual('notified groups', new Set(notified).size, STEADY_GROUPS);
      return { idleCpu, steadyCpu, steadyRss };
    });
  },
};

/** KiB per second over two group intervals, once every group has been notified. */
function quietWrites(context: StageContext, groups: number): Promise<number> {
  return withServer(context, DEFAULT_TIMERS, async (server) => {
    const startMs = Date.now();
    const endMs = startMs + QUIET_WARM_UP_MS + QUIET_MEASURE_MS;
    const send = async (group: number): Promise<void> => {
      // Groups start throughout one group interval, so that their flushes are spread as in a long-running server.
      const firstMs = startMs + (group * GROUP_INTERVAL_MS) / groups;
      for (let atMs = firstMs; atMs < endMs; atMs += MINUTE_MS) {
        await wait(Math.max(0, atMs - Date.now()));
        await pour(server.port, batches(groupAlerts(group, group + 1, firstMs)), 1);
      }
    };
    const measure = async (): Promise<number> => {
      await wait(QUIET_WARM_UP_MS);
      const before = writtenBytes(server.pid);
      if (before === 0 && context.program.name === 'tocsin')
        throw new Error('no disk writes were counted: set TMPDIR to a directory on a disk');
      await wait(QUIET_MEASURE_MS);
      return (writtenBytes(server.pid) - before) / 1024 / (QUIET_MEASURE_MS / 1000);
    };
    const senders = Array.from({ length: groups }, (_, group) => send(group));
    const [kibPerSecond] = await Promise.all([measure(), ...senders]);
    return kibPerSecond;
  });
}

/** The servers run concurrently, because bytes do not depend on the machine's load. */
export const quiet: Stage = {
  id: 'quiet',
  run: async (context) => {
    const figures = await Promise.all(
      QUIET_GROUPS.map(
        async (groups) => [`quietWrites.${groups}`, await quietWrites(context, groups)] as const,
      ),
    );
    const groups = QUIET_GROUPS.reduce((sum, each) => sum + each);
    expectEqual('notifications', context.sink.arrivals.length, groups);
    return Object.fromEntries(figures);
  },
};
