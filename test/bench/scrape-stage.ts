import { setTimeout as wait } from 'node:timers/promises';
import { batches, benchAlerts } from './alerts.ts';
import type { BenchServer } from './bench-server.ts';
import { expectEqual } from './checks.ts';
import { silenceRequest } from './muting-stages.ts';
import { settled, withServer } from './stages.ts';
import type { Stage } from './stages.ts';
import { pour } from './wire.ts';

const ALERTS = 100_000;
const GROUPS = 100;
const SILENCED_GROUPS = 10;
const GROUP_WAIT_MS = 2_000;
const SCRAPES = 20;

/** The value of `alertmanager_alerts` for a state. */
async function alertsIn(server: BenchServer, state: string): Promise<number> {
  const { body } = await server.get('/metrics');
  const line = new RegExp(`^alertmanager_alerts\\{state="${state}"\\} (.*)$`, 'm');
  return Number(line.exec(body.toString('utf8'))?.[1]);
}

/** Measures scrapes once every alert has been through a flush, and a tenth of them is silenced. */
export const scrape: Stage = {
  id: 'scrape',
  run: (context) =>
    withServer(
      context,
      // Without an integration, a flush only evaluates silences, which keeps the setup short.
      { groupWait: `${GROUP_WAIT_MS}ms`, groupBy: ['alertname'], integration: [] },
      async (server) => {
        const silenced = { name: 'cluster', value: 'production-eu-0', isRegex: false };
        await pour(server.port, [silenceRequest(silenced)], 1);
        // One request per group, so that each is complete before its only flush.
        const alerts = Map.groupBy(benchAlerts(0, ALERTS), ({ labels }) => labels['alertname']);
        for (const group of alerts.values()) {
          const startsAt = new Date().toISOString();
          const starting = group.map((alert) => ({ ...alert, startsAt }));
          await pour(server.port, batches(starting, starting.length), 1);
        }
        await wait(GROUP_WAIT_MS);
        await settled(server);
        const suppressed = (ALERTS / GROUPS) * SILENCED_GROUPS;
        expectEqual('suppressed alerts', await alertsIn(server, 'suppressed'), suppressed);
        expectEqual('active alerts', await alertsIn(server, 'active'), ALERTS - suppressed);
        const before = server.cpuSeconds();
        for (let n = 0; n < SCRAPES; n++) await server.get('/metrics');
        return { scrapeCpu: ((server.cpuSeconds() - before) / SCRAPES) * 1000 };
      },
    ),
};
