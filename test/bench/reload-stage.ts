import { setTimeout as wait } from 'node:timers/promises';
import { batches, benchAlerts } from './alerts.ts';
import { expectAlerts, expectEqual } from './checks.ts';
import { longestWait } from './readers-stage.ts';
import { regexRoutes } from './routes-stage.ts';
import type { Row } from './rows.ts';
import { CONNECTIONS, QUIET, settled, withServer } from './stages.ts';
import type { Stage } from './stages.ts';
import { Connection, getRequest, postRequest, pour } from './wire.ts';

const ALERTS = 50_000;
const ROUTES = 300;
const RELOADS = 3;
const HEALTHY = getRequest('/-/healthy');

/** The rows of the stage `reload`. */
export const RELOAD_ROWS: readonly Row[] = [
  {
    id: 'reloadWait',
    stage: 'reload',
    title: 'Max latency of /-/healthy, reloads with 50,000 alerts, 300 routes',
    unit: 'ms',
    digits: 0,
  },
];

/** Measures latency while a reload regroups all alerts. */
export const reload: Stage = {
  id: 'reload',
  run: (context) =>
    withServer(context, { ...QUIET, routes: regexRoutes(ROUTES) }, async (server) => {
      const alerts = benchAlerts(0, ALERTS);
      await pour(server.port, batches(alerts), CONNECTIONS);
      await settled(server);
      let isOver = false;
      const reloading = async (): Promise<void> => {
        const connection = await Connection.open(server.port);
        for (let n = 0; n < RELOADS; n++) {
          const { status } = await connection.exchange(postRequest('/-/reload', ''));
          expectEqual('status of a reload', status, 200);
          await wait(100);
        }
        connection.close();
      };
      const [reloadWait] = await Promise.all([
        longestWait(
          server.port,
          () => HEALTHY,
          () => isOver,
        ),
        reloading().finally(() => (isOver = true)),
      ]);
      await expectAlerts(server, alerts);
      return { reloadWait };
    }),
};
