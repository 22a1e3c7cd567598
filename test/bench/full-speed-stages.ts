// The CPU time of bulk work, until the deferred writes have ended.
import { batches, benchAlerts, PROMETHEUS_LIFETIME_MS } from './alerts.ts';
import type { BenchServer, Timing } from './bench-server.ts';
import { expectAlerts, expectNotifications } from './checks.ts';
import { ruleAlert, SENDERS } from './installation-workload.ts';
import type { Row } from './rows.ts';
import {
  cpuOf,
  post,
  pourInStep,
  QUIET,
  type Stage,
  type StageContext,
  withServer,
} from './stages.ts';

const RESENDS = 3;
const PAIR_ALERTS = 6000;
const UNCHANGED_ALERTS = 20_000;
const NEW_ALERTS = 50_000;
const STORM_GROUPS = 2000;
const STORM_LIMIT_MS = 120_000;

interface Work {
  readonly id: string;
  readonly title: string;
  readonly timing: Timing;
  /** Returns the CPU seconds. */
  readonly measure: (context: StageContext, server: BenchServer) => Promise<number>;
}

const WORKS: readonly Work[] = [
  {
    id: 'pair',
    title: 'Two senders resend 6,000 alerts three times, half with a new value',
    timing: QUIET,
    measure: resendFromTwoSenders,
  },
  {
    id: 'unchanged',
    title: 'One sender resends 20,000 unchanged alerts three times',
    timing: QUIET,
    measure: resendUnchanged,
  },
  { id: 'new', title: '50,000 new alerts', timing: QUIET, measure: ingest },
  {
    id: 'storm',
    title: '2,000 groups fire and resolve',
    timing: { groupWait: '0s', groupInterval: '10s', groupBy: ['series'] },
    measure: fireAndResolve,
  },
];

export const FULL_SPEED_ROWS: readonly Row[] = WORKS.map(({ id, title }) => ({
  id: `full-speed.${id}`,
  stage: `full-speed.${id}`,
  title: `${title}: CPU`,
  unit: 's',
  digits: 2,
}));

export const FULL_SPEED_STAGES: readonly Stage[] = WORKS.map(({ id, timing, measure }) => ({
  id: `full-speed.${id}`,
  isSideBySide: true,
  run: (context) =>
    withServer(context, timing, async (server) => ({
      [`full-speed.${id}`]: await measure(context, server),
    })),
}));

/** The first resend is not measured: it is not typical of an alert that is resent every minute. */
async function resendCpu(
  context: StageContext,
  server: BenchServer,
  requestsOf: (evaluation: number) => readonly Buffer[],
): Promise<number> {
  for (const evaluation of [0, 1]) await pourInStep(context, server, requestsOf(evaluation));
  return cpuOf(context, server, async () => {
    for (let i = 0; i < RESENDS; i++) await pourInStep(context, server, requestsOf(2 + i));
  });
}

function resendFromTwoSenders(context: StageContext, server: BenchServer): Promise<number> {
  const startMs = Date.now();
  return resendCpu(context, server, (evaluation) =>
    SENDERS.flatMap((sender) => {
      const sending = { sender, evaluation, startMs, endMs: Date.now() + PROMETHEUS_LIFETIME_MS };
      return batches(Array.from({ length: PAIR_ALERTS }, (_, n) => ruleAlert(n, sending)));
    }),
  );
}

async function resendUnchanged(context: StageContext, server: BenchServer): Promise<number> {
  const alerts = benchAlerts(0, UNCHANGED_ALERTS, PROMETHEUS_LIFETIME_MS);
  const cpu = await resendCpu(context, server, () => {
    const endsAt = new Date(Date.now() + PROMETHEUS_LIFETIME_MS).toISOString();
    return batches(alerts.map((alert) => ({ ...alert, endsAt })));
  });
  await expectAlerts(server, alerts);
  return cpu;
}

async function ingest(context: StageContext, server: BenchServer): Promise<number> {
  const alerts = benchAlerts(0, NEW_ALERTS);
  const cpu = await post(context, server, alerts);
  await expectAlerts(server, alerts);
  return cpu;
}

async function fireAndResolve(context: StageContext, server: BenchServer): Promise<number> {
  const { sink } = context;
  const alerts = benchAlerts(0, STORM_GROUPS);
  const cpu = await cpuOf(context, server, async () => {
    await pourInStep(context, server, batches(alerts));
    await sink.until(STORM_GROUPS, STORM_LIMIT_MS);
    const endsAt = new Date().toISOString();
    await pourInStep(context, server, batches(alerts.map((alert) => ({ ...alert, endsAt }))));
    await sink.until(2 * STORM_GROUPS, STORM_LIMIT_MS);
  });
  expectNotifications(sink.arrivals.slice(STORM_GROUPS), alerts, STORM_GROUPS, 'resolved');
  return cpu;
}
