// Ingestion and a cluster join under the memory limit of a small container, which changes how Tocsin collects garbage.
import { setTimeout as wait } from 'node:timers/promises';
import {
  batches,
  type BenchAlert,
  benchAlert,
  benchAlerts,
  PROMETHEUS_LIFETIME_MS,
} from './alerts.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { Cgroup } from './cgroup.ts';
import { expectAlerts } from './checks.ts';
import { residentBytes } from './proc.ts';
import { clusterTimings, meanCpuSeconds, untilJoined } from './replicas.ts';
import type { Row } from './rows.ts';
import {
  byRow,
  MIB,
  post,
  QUIET,
  resend,
  settled,
  type Stage,
  withServer,
  withServers,
} from './stages.ts';
import { pour } from './wire.ts';

const LIMIT_MIB = 256;
/** What the manual promises for this limit. */
const ALERTS = 20_000;
const REPLICAS = 3;
const RESENDS = 3;
/** The new replica gets each resend this long after its peers, as a throttled one does. */
const LAG_MS = 3000;
/** Outlasts a replica's wait for the sender, so that postponed fetches are counted. */
const TAIL_MS = 35_000;
/** Frequent probes would add to the CPU time of a replica that is catching up. */
const READY_POLL_MS = 500;

export const CONTAINER_ROWS: readonly Row[] = [
  row('ingest', 'newCpu', 'CPU per 20,000 new alerts', 's', 2),
  row('ingest', 'resentCpu', 'CPU per 20,000 resent alerts', 's', 2),
  row('join', 'cpu', 'join and three resends, CPU of the new replica', 's', 1),
  row('join', 'peerCpu', 'join and three resends, CPU of each peer', 's', 1),
  row('join', 'rss', 'join and three resends, peak RSS of the new replica', 'MiB', 0),
];

function row(name: string, measure: string, title: string, unit: string, digits: number): Row {
  const stage = `container.${name}`;
  return { id: `${stage}.${measure}`, stage, title: `In ${LIMIT_MIB} MiB: ${title}`, unit, digits };
}

export const containerIngest: Stage = {
  id: 'container.ingest',
  isSideBySide: true,
  run: async (context) => {
    using cleanup = new DisposableStack();
    return await withServer(context, inContainer(cleanup), async (server) => {
      const alerts = benchAlerts(0, ALERTS);
      const newCpu = await post(context, server, alerts);
      const resentCpu = await resend(context, server, ALERTS);
      await expectAlertsInParts(server, alerts);
      return byRow('container.ingest', { newCpu, resentCpu });
    });
  },
};

export const containerJoin: Stage = {
  id: 'container.join',
  run: async (context) => {
    using cleanup = new DisposableStack();
    const [newTiming = QUIET, ...peerTimings] = await clusterTimings(
      Array.from({ length: REPLICAS }, () => inContainer(cleanup)),
    );
    return await withServers(context, peerTimings, async (peers) => {
      await untilJoined(peers);
      const startMs = Date.now();
      await send(peers, batches(evaluate(startMs)));
      await Promise.all(peers.map(settled));
      const peerCpuBefore = meanCpuSeconds(peers);
      return withServer(context, newTiming, async (replica) => {
        await settled(replica);
        for (let i = 0; i < RESENDS; i++) {
          const requests = batches(evaluate(startMs));
          await Promise.all([
            send(peers, requests),
            wait(LAG_MS).then(() => send([replica], requests)),
          ]);
        }
        await wait(TAIL_MS);
        const figures = {
          'container.join.cpu': replica.cpuSeconds(),
          'container.join.peerCpu': meanCpuSeconds(peers) - peerCpuBefore,
          'container.join.rss': residentBytes(replica.pid, 'VmHWM') / MIB,
        };
        await untilJoined([...peers, replica]);
        await expectAlertsInParts(replica, evaluate(startMs));
        return figures;
      });
    });
  },
};

/** The settings of a server in a new cgroup, which `cleanup` removes. */
function inContainer(cleanup: DisposableStack): Timing {
  const cgroup = cleanup.use(new Cgroup('memory')).limitMemory(LIMIT_MIB * MIB);
  return { ...QUIET, wrapper: cgroup.command, readyPollMs: READY_POLL_MS };
}

/** The alerts as Prometheus would send them now. */
function evaluate(startMs: number): BenchAlert[] {
  const endMs = Date.now() + PROMETHEUS_LIFETIME_MS;
  return Array.from({ length: ALERTS }, (_, n) => benchAlert(n, startMs, endMs));
}

async function send(servers: readonly BenchServer[], requests: readonly Buffer[]): Promise<void> {
  await Promise.all(servers.map(({ port }) => pour(port, requests, 1)));
}

/** Lists the alerts by their `cluster` label, so that the check itself needs little of the server's memory. */
async function expectAlertsInParts(
  server: BenchServer,
  alerts: readonly BenchAlert[],
): Promise<void> {
  for (const [cluster, part] of Map.groupBy(alerts, ({ labels }) => labels['cluster']))
    await expectAlerts(server, part, `?filter=${encodeURIComponent(`cluster="${cluster}"`)}`);
}
