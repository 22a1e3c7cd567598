// A storm on one server with the least memory that the manual allows. The stage fails if the kernel kills the server.
import { MINUTE_MS } from '../../src/base/duration.ts';
import { batches, type BenchAlert, benchAlerts } from './alerts.ts';
import type { BenchServer } from './bench-server.ts';
import { Cgroup } from './cgroup.ts';
import { expectNotifications } from './checks.ts';
import type { FastSink } from './fast-sink.ts';
import { ON_ALL_CORES } from './overload-stages.ts';
import type { Row } from './rows.ts';
import { MIB, settled, type Stage, withServer } from './stages.ts';
import { pour } from './wire.ts';

const ID = 'overload.memory';
const LIMIT_MIB = 128;
const GROUPS = 1500;
/** Memory use depends on when V8 compiles and collects, so one server can survive by chance. */
const SERVERS = 3;
const TIMING = { ...ON_ALL_CORES, groupWait: '3s', groupInterval: '8s', groupBy: ['series'] };

export const MEMORY_LIMIT_ROWS: readonly Row[] = [
  {
    id: `${ID}.cpu`,
    stage: ID,
    title: `In ${LIMIT_MIB} MiB: CPU to notify and resolve ${GROUPS.toLocaleString('en-GB')} groups`,
    unit: 's',
    digits: 1,
  },
];

export const memoryLimit: Stage = {
  id: ID,
  run: async (context) => {
    let cpuSeconds = 0;
    for (let i = 0; i < SERVERS; i++) {
      using cgroup = new Cgroup('memory').limitMemory(LIMIT_MIB * MIB);
      const timing = { ...TIMING, wrapper: cgroup.command };
      cpuSeconds += await withServer(context, timing, (server) => storm(server, context.sink));
    }
    return { [`${ID}.cpu`]: cpuSeconds / SERVERS };
  },
};

/** Resolves with the CPU time in seconds. */
async function storm(server: BenchServer, sink: FastSink): Promise<number> {
  const notify = async (alerts: BenchAlert[], status: 'firing' | 'resolved'): Promise<void> => {
    sink.clear();
    await pour(server.port, batches(alerts), 1);
    await sink.until(GROUPS, MINUTE_MS);
    expectNotifications(sink.arrivals, alerts, GROUPS, status);
  };
  const cpuBefore = server.cpuSeconds();
  const alerts = benchAlerts(0, GROUPS);
  await notify(alerts, 'firing');
  const endsAt = new Date().toISOString();
  await notify(
    alerts.map((each) => ({ ...each, endsAt })),
    'resolved',
  );
  await settled(server);
  return server.cpuSeconds() - cpuBefore;
}
