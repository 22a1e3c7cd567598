// A storm in a cluster whose replicas are short of CPU.
import { cpus } from 'node:os';
import { Ledger, type Notification } from '../network/ledger.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { Cgroup } from './cgroup.ts';
import { median, quantile } from './checks.ts';
import type { FastSink } from './fast-sink.ts';
import { type Episode, sendStorm, stormEpisodes } from './overload-workload.ts';
import { clusterTimings, meanCpuSeconds, untilJoined } from './replicas.ts';
import type { Row } from './rows.ts';
import { byRow, MIB, type Stage, type StageContext, withServers } from './stages.ts';

const REPLICAS = 3;
const GROUP_WAIT_SECONDS = 30;
const GROUP_INTERVAL_SECONDS = 60;
/** The default, because a shorter one would cause duplicates. */
const PEER_TIMEOUT_SECONDS = 15;
export const PEER_WAIT_SECONDS = (REPLICAS - 1) * PEER_TIMEOUT_SECONDS;
/** How long after its flush a page is still on time: the longest peer wait, and the contract's 5 seconds. */
const ALLOWANCE_SECONDS = PEER_WAIT_SECONDS + 5;
/** A cluster whose peer link has collapsed sends about one duplicate per group. */
const MAX_DUPLICATES_PER_GROUP = 0.1;

const TIMING: Timing = {
  groupWait: `${GROUP_WAIT_SECONDS}s`,
  groupInterval: `${GROUP_INTERVAL_SECONDS}s`,
  groupBy: ['alertname', 'volume'],
};

/** A container may run on any core, and the CPU limits can add up to more than one. */
export const ON_ALL_CORES = { cores: `0-${cpus().length - 1}`, readyPollMs: 500 };

const MEASURES = {
  median: { title: 'median first page', unit: 's' },
  slowest: { title: 'slowest first page', unit: 's' },
  late: { title: 'late pages', unit: '' },
  lost: { title: 'lost pages or resolutions', unit: '' },
  false: { title: 'false pages or resolutions', unit: '' },
  duplicates: { title: 'duplicates', unit: '' },
  dropped: { title: 'alerts in failed posts', unit: '' },
  cpu: { title: 'CPU of each replica', unit: 's' },
};

type Measure = keyof typeof MEASURES;

/** The size of a storm, and the limits of each replica. */
export interface Overload {
  readonly groups: number;
  readonly millicores: number;
  readonly memoryMib: number;
}

export function overloadRows(overload: Overload): Row[] {
  return Object.entries(MEASURES).map(([measure, { title, unit }]) => ({
    id: `${idOf(overload)}.${measure}`,
    stage: idOf(overload),
    title: `${overloadTitle(overload)}: ${title}`,
    unit,
    digits: unit === 's' ? 1 : 0,
  }));
}

export function overloadTitle({ groups, millicores, memoryMib }: Overload): string {
  return `In ${memoryMib} MiB and ${millicores}m, ${groups.toLocaleString('en-GB')} groups`;
}

export function overloadStage(overload: Overload): Stage {
  const { groups } = overload;
  const id = idOf(overload);
  const duplicates = Math.floor(groups * MAX_DUPLICATES_PER_GROUP);
  return {
    id,
    limits: byRow(id, { lost: 0, false: 0, dropped: 0, duplicates }),
    run: (context) =>
      withLimitedReplicas(context, overload, TIMING, async (servers) =>
        byRow(id, await measure(servers, context.sink, groups)),
      ),
  };
}

function idOf({ millicores, groups }: Overload): string {
  return `overload.${millicores}.${groups}`;
}

/** Runs `use` with a cluster whose replicas each have a cgroup. The CPU limit applies once the cluster has settled. */
export async function withLimitedReplicas<T>(
  context: StageContext,
  { millicores, memoryMib }: Overload,
  timing: Timing,
  use: (servers: readonly BenchServer[]) => Promise<T>,
): Promise<T> {
  using cleanup = new DisposableStack();
  const cgroups = Array.from({ length: REPLICAS }, () =>
    cleanup.use(new Cgroup('cpu', 'memory')).limitMemory(memoryMib * MIB),
  );
  const timings = await clusterTimings(
    cgroups.map(({ command }) => ({ ...ON_ALL_CORES, ...timing, wrapper: command })),
    PEER_TIMEOUT_SECONDS * 1000,
  );
  return await withServers(context, timings, async (servers) => {
    await untilJoined(servers);
    for (const cgroup of cgroups) cgroup.limitCpu(millicores);
    return use(servers);
  });
}

async function measure(
  servers: readonly BenchServer[],
  sink: FastSink,
  groups: number,
): Promise<Record<Measure, number>> {
  const episodes = stormEpisodes(groups);
  const ledger = new Ledger();
  const ports = servers.map(({ port }) => port);
  const cpuBefore = meanCpuSeconds(servers);
  const dropped = await sendStorm(episodes, ports, ledger);
  const cpu = meanCpuSeconds(servers) - cpuBefore;
  for (const { at, body } of sink.arrivals) {
    const payload = JSON.parse(body.toString()) as Notification['payload'];
    ledger.received({ atMs: performance.timeOrigin + at, headers: {}, payload });
  }
  return { ...notificationFigures(episodes, ledger), dropped, cpu };
}

function notificationFigures(
  episodes: readonly Episode[],
  ledger: Ledger,
): Record<Exclude<Measure, 'dropped' | 'cpu'>, number> {
  const outcomes = episodes.map((each) => ({
    ...each,
    ...ledger.outcomeOf(each.labels, each.number),
  }));
  const firstPages = outcomes.flatMap((each) => (each.startsGroup ? (each.pageSeconds ?? []) : []));
  const late = outcomes.filter(({ startsGroup, pageSeconds = 0 }) => {
    const flushSeconds = startsGroup ? GROUP_WAIT_SECONDS : GROUP_INTERVAL_SECONDS;
    return pageSeconds > flushSeconds + ALLOWANCE_SECONDS;
  });
  const lost = outcomes.filter(({ pageSeconds, notified, endSeconds, nextSeconds }) => {
    const endsResolved = endSeconds < Infinity && nextSeconds === Infinity;
    return pageSeconds === undefined || (endsResolved && notified !== 'resolved');
  });
  const { duplicates, falselyFiring, falselyResolved } = ledger.figures;
  return {
    median: median(firstPages),
    slowest: quantile(firstPages, 1),
    late: late.length,
    lost: lost.length,
    false: falselyFiring + falselyResolved,
    duplicates,
  };
}
