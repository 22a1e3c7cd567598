// Prometheus feeds three replicas through HAProxy, and they notify through Caddy and Exim, over TLS and by host name.
// Meanwhile a nameserver dies, connections are silently dropped, and certificates rotate.
//
//     npm test -- real-network                      # as root, on Linux; about 15 minutes
//     npm test -- real-network --minutes=2 --verbose tocsin /path/to/alertmanager
//
// The programs run concurrently, each in its own namespaces. Fails if Tocsin loses or invents a notification.
import { basename, join } from 'node:path';
import { parseArgs } from 'node:util';
import { runIsolated } from '../../support/namespaces.ts';
import { isAlertmanager } from '../inside.ts';
import { markdownTable } from '../table.ts';
import { FIGURES, type Figures, type Result } from './figures.ts';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    minutes: { type: 'string', default: '10' },
    verbose: { type: 'boolean', default: false },
  },
});
const durationMs = Number(options.minutes) * 60_000;
if (!(durationMs >= 60_000)) throw new Error('invalid --minutes: expected a number of at least 1');
const limitS = Math.ceil(durationMs / 500) + 600;

const columns = new Map<string, Figures>();
const names = positionals.length > 0 ? positionals : ['tocsin', 'alertmanager'];
const scenario = join(import.meta.dirname, 'scenario.ts');
const runs = await Promise.allSettled(
  names.map((name) => runIsolated(scenario, [name, String(durationMs), String(limitS)], limitS)),
);
const hasUniqueNames = new Set(names.map((name) => basename(name))).size === names.length;

for (const [i, run] of runs.entries()) {
  const name = names[i] ?? '';
  const title = hasUniqueNames ? basename(name) : name;
  const fail = (reason: string): void => {
    console.error(`${title}: ${reason}`);
    process.exitCode = 1;
  };
  if (run.status === 'rejected') {
    fail(String(run.reason));
    continue;
  }
  const { channels, unsentAlerts, details } = run.value as Result;
  if (options.verbose) console.log(`\n${title}\n${details}`);
  console.log(`${title}: Prometheus failed to send ${unsentAlerts} alerts`);
  for (const [channel, figures] of Object.entries(channels)) {
    columns.set(`${title}, ${channel}`, figures);
    if (!isAlertmanager(name) && figures.lost + figures.false > 0)
      fail(`lost or false ${channel} notifications`);
    // Neither program keeps idle SMTP connections, so there is rarely one to drop.
    if (channel === 'webhook' && figures.droppedConnections === 0)
      fail(`invalid run: no ${channel} connection was dropped`);
  }
}
console.log(`\n${markdownTable(FIGURES, columns)}`);
