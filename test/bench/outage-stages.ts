// A receiver's outage during a storm, in a cluster whose replicas are short of CPU.
import { setTimeout as wait } from 'node:timers/promises';
import { benchAlerts, PROMETHEUS_LIFETIME_MS } from './alerts.ts';
import type { BenchServer } from './bench-server.ts';
import { median, quantile, seriesOf } from './checks.ts';
import type { FastSink } from './fast-sink.ts';
import {
  type Overload,
  overloadTitle,
  PEER_WAIT_SECONDS,
  withLimitedReplicas,
} from './overload-stages.ts';
import { SendQueue } from './overload-workload.ts';
import { meanCpuSeconds } from './replicas.ts';
import type { Row } from './rows.ts';
import { byRow, type Stage } from './stages.ts';

const TIMING = { groupWait: '5s', groupInterval: '5m', groupBy: ['series'] };
/** The groups begin to fire in this many waves, one per second. */
const WAVES = 10;
/** Long enough for every replica's peer wait to end. */
const OUTAGE_SECONDS = 50;
/** A page that has not arrived this long after the recovery counts as lost. */
const MAX_RECOVERY_SECONDS = 100;
const MAX_DUPLICATES_PER_GROUP = 0.01;

const MEASURES = {
  median: { title: 'median page after the recovery', unit: 's' },
  slowest: { title: 'slowest page after the recovery', unit: 's' },
  lost: { title: 'lost pages', unit: '' },
  duplicates: { title: 'duplicates', unit: '' },
  rejected: { title: 'failed requests', unit: '' },
  dropped: { title: 'alerts in failed posts', unit: '' },
  cpu: { title: 'CPU of each replica', unit: 's' },
};

type Measure = keyof typeof MEASURES;

export function outageRows(overload: Overload): Row[] {
  return Object.entries(MEASURES).map(([measure, { title, unit }]) => ({
    id: `${idOf(overload)}.${measure}`,
    stage: idOf(overload),
    title: `${overloadTitle(overload)}, receiver outage: ${title}`,
    unit,
    digits: unit === 's' ? 1 : 0,
  }));
}

export function outageStage(overload: Overload): Stage {
  const { groups } = overload;
  const id = idOf(overload);
  const duplicates = Math.floor(groups * MAX_DUPLICATES_PER_GROUP);
  return {
    id,
    limits: byRow(id, { lost: 0, dropped: 0, duplicates }),
    run: (context) =>
      withLimitedReplicas(context, overload, TIMING, async (servers) =>
        byRow(id, await measure(servers, context.sink, groups)),
      ),
  };
}

function idOf({ millicores, groups }: Overload): string {
  return `overload.outage.${millicores}.${groups}`;
}

async function measure(
  servers: readonly BenchServer[],
  sink: FastSink,
  groups: number,
): Promise<Record<Measure, number>> {
  const queues = servers.map(({ port }) => new SendQueue(port));
  const cpuBefore = meanCpuSeconds(servers);
  const recoveryMs = performance.now() + OUTAGE_SECONDS * 1000;
  sink.failUntil(recoveryMs);
  const firstOf = (wave: number): number => Math.floor((wave * groups) / WAVES);
  for (let wave = 0; wave < WAVES; wave++) {
    const alerts = benchAlerts(firstOf(wave), firstOf(wave + 1), PROMETHEUS_LIFETIME_MS);
    for (const queue of queues) queue.add(alerts);
    await wait(1000);
  }

  const firstPages = () =>
    new Map(sink.arrivals.toReversed().map((each) => [seriesOf(each), each]));
  const endMs = recoveryMs + MAX_RECOVERY_SECONDS * 1000;
  while (firstPages().size < groups && performance.now() < endMs) await wait(1000);
  const delays = [...firstPages().values()].map(({ at }) => (at - recoveryMs) / 1000);
  // A follower's duplicate can be a peer wait later.
  await wait(PEER_WAIT_SECONDS * 1000);
  const dropped = await Promise.all(queues.map((each) => each.close()));
  return {
    median: median(delays),
    slowest: quantile(delays, 1),
    lost: groups - delays.length,
    duplicates: sink.arrivals.length - firstPages().size,
    rejected: sink.rejected,
    dropped: dropped.reduce((sum, count) => sum + count, 0),
    cpu: meanCpuSeconds(servers) - cpuBefore,
  };
}
