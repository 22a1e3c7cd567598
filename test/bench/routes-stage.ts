import { batches, benchAlerts } from './alerts.ts';
import type { BenchAlert } from './alerts.ts';
import { expectAlerts, expectEqual } from './checks.ts';
import type { Row } from './rows.ts';
import { post, pourInStep, QUIET, withServer } from './stages.ts';
import type { Stage, StageContext } from './stages.ts';

const WARM_UP = 10_000;
/** Enough alerts to take several seconds, so that the measurement includes the once-a-second writes. */
const MEASURED = 100_000;
const FEW = 200;
const MANY = 2_000;

/** The rows of the stage `routes`. */
export const ROUTES_ROWS: readonly Row[] = [
  {
    id: 'routedCpu',
    stage: 'routes',
    title: '100,000 new alerts, 200 regular expression routes: CPU',
    unit: 's',
    digits: 1,
  },
  {
    id: 'routesGrowth',
    stage: 'routes',
    title: 'CPU with 2,000 such routes, relative to 200',
    unit: '×',
    digits: 2,
  },
];

function service(n: number): string {
  return `app-${String(n).padStart(4, '0')}`;
}

/** Builds the given number of routes with typical regular expressions. */
function regexRoutes(count: number): string[] {
  return [
    '  routes:',
    ...Array.from(
      { length: count },
      (_, n) =>
        `    - matchers: ['service=~"${service(n)}(-canary|-blue)?"', 'severity=~"critical|warning"', 'environment!~"dev|test-.*"']`,
    ),
  ];
}

/** Alerts of as many services as there are routes at most, one in three of a canary. */
function ofServices(alerts: readonly BenchAlert[]): BenchAlert[] {
  return alerts.map((alert, n) => ({
    ...alert,
    labels: {
      ...alert.labels,
      service: `${service((n * 7) % FEW)}${n % 3 === 0 ? '-canary' : ''}`,
      environment: n % 5 === 0 ? 'test-1' : 'production',
    },
  }));
}

function cpuWith(context: StageContext, count: number): Promise<number> {
  return withServer(context, { ...QUIET, routes: regexRoutes(count) }, async (server) => {
    const alerts = ofServices(benchAlerts(0, WARM_UP + MEASURED));
    await pourInStep(context, server, batches(alerts.slice(0, WARM_UP)));
    const cpu = await post(context, server, alerts.slice(WARM_UP));
    await expectAlerts(server, alerts);
    expectEqual('notifications before group_wait', context.sink.arrivals.length, 0);
    return cpu;
  });
}

/** Measures the effect of regular expression routes on ingestion. */
export const routing: Stage = {
  id: 'routes',
  isSideBySide: true,
  run: async (context) => {
    const routedCpu = await cpuWith(context, FEW);
    // Alertmanager evaluates every route, so this would take minutes.
    if (context.program.name === 'alertmanager') return { routedCpu };
    return { routedCpu, routesGrowth: (await cpuWith(context, MANY)) / routedCpu };
  },
};
