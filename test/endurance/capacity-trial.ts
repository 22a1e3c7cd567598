// Counts the alerts that fit into a server, in separate namespaces. run.ts starts it for an empty and for a full server.
import { HOUR_MS } from '../../src/base/duration.ts';
import type { AcceleratedServer, Configuration } from './accelerated-server.ts';
import type { Pager } from './pager.ts';
import type { Stores } from './stores.ts';
import { runTrial } from './trial.ts';
import { configuration, runSilenceScript, stormAlerts, Workload } from './workload.ts';

const [dist = '', state] = process.argv.slice(2);
const BATCH = 500;
/** More than any release accepts with this heap. */
const MAX_ITEMS = 100_000;
const STEP_MS = 20 * 60_000;

/** Nothing listens on the event recorder's port, and notification log entries last for two days. */
function withFailingRecorder(receiverUrl: string): Configuration {
  const { main, extensions } = configuration(receiverUrl);
  const output = { url: 'http://127.0.0.1:1', max_retries: 1000 };
  const route = { ...main.route, repeat_interval: '24h' };
  return { main: { ...main, route, event_recorder: { webhook_outputs: [output] } }, extensions };
}

const flags = ['--enable-feature=event-recorder'];
const configure = ({ url }: Pager): Configuration =>
  state === 'full' ? withFailingRecorder(url) : configuration(url);
await runTrial({ dist, flags, hasDatabase: false, configure }, async (server, stores) => {
  if (state === 'full') await fillShares(server, stores);
  console.log(`${state} server: heap ${((await server.liveHeapBytes()) / 2 ** 20).toFixed(1)} MiB`);
  await storm(server);
  const metrics = await server.get('/metrics');
  // An alert is unprocessed until its group's next flush.
  const counts = metrics.matchAll(/^alertmanager_alerts\{state="\w+"\} (\d+)/gm);
  return [...counts].reduce((sum, [, count]) => sum + Number(count), 0);
});

async function fillShares(server: AcceleratedServer, stores: Stores): Promise<void> {
  const workload = new Workload(server, 1);
  await workload.silence();
  // Waits until the history has created its tables.
  await server.get('/api/ext/v1/audit');
  await stores.setHistoryWritable(false);
  for (let elapsedMs = 0; elapsedMs < 6 * HOUR_MS; elapsedMs += STEP_MS) {
    await workload.churn(2 * STEP_MS);
    await server.advance(STEP_MS);
  }
  const silences = await runSilenceScript(server, MAX_ITEMS);
  if (silences < 10_000) throw new Error(`only ${silences} silences fit`);
  const [{ fingerprint = '' } = {}] = JSON.parse(await server.get('/api/v2/alerts')) as {
    fingerprint?: string;
  }[];
  // Each ends before the previous one, so none is covered by a newer one.
  for (let minutes = 5000; minutes > 1000; minutes--) {
    const comment = `${minutes}`.padEnd(1000, '维');
    const body = { by: 'script', alerts: [fingerprint], comment, forMs: minutes * 60_000 };
    if ((await server.post('/api/ext/v1/acknowledgements', body)).status >= 300) break;
  }
}

/** Sends new alerts until they are still rejected when the queues have shrunk to their shares. */
async function storm(server: AcceleratedServer): Promise<void> {
  for (let serial = 0, rejections = 0; rejections < 4 && serial < MAX_ITEMS; serial += BATCH) {
    const alerts = stormAlerts(server, serial, BATCH);
    if ((await server.post('/api/v2/alerts', alerts)).status === 200) continue;
    rejections++;
    await server.advance(90_000);
  }
}
