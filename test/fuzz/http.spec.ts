import { Agent } from 'node:http';
import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { fc } from '../../src/base/testing/properties.ts';
import { cpuSeconds } from '../bench/proc.ts';
import { httpRequest, getJson, postJson } from '../support/http.ts';
import { startServer, subjectProgram } from '../support/servers.ts';
import type { Server } from '../support/servers.ts';
import { WebhookSink } from '../support/webhook-sink.ts';
import { fuzzPlan } from './plan.ts';
import { extGet, extPost } from './ext-requests.ts';
import { alertsPost, otherRequest } from './requests.ts';
import type { FuzzRequest } from './requests.ts';
import { silencesPost } from './silence-requests.ts';

const { seed, bodies, requests } = fuzzPlan(process.env);
/** The server's CPU time during one request, or until one notification. */
const CPU_LIMIT_MS = 5_000;
/** Only for a server that hangs. */
const TIMEOUT_MS = 60_000;

jest.setTimeout(600_000);

const cleanup = new AsyncDisposableStack();
const agent = new Agent({ keepAlive: true, maxSockets: 4 });
let sink: WebhookSink;
let server: Server;

// Notifications are sent continuously, so that accepted input is also rendered.
beforeAll(async () => {
  cleanup.defer(() => agent.destroy());
  sink = await WebhookSink.start();
  cleanup.defer(() => sink.close());
  const config = [
    'route:',
    '  receiver: default',
    '  group_by: [alertname]',
    '  group_wait: 100ms',
    '  group_interval: 500ms',
    'receivers:',
    '  - name: default',
    `    webhook_configs: [{url: "${sink.url('/')}"}]`,
    '',
  ].join('\n');
  server = await startServer({ program: subjectProgram(), config });
  cleanup.defer(() => server.stop());
});

afterAll(() => cleanup.disposeAsync());

/** Falls back to elapsed time on systems without /proc. */
function serverCpuMs(): number {
  return process.platform === 'linux' ? 1000 * cpuSeconds(server.program.pid) : performance.now();
}

/** Sends a request and asserts that it stays within the CPU limit and causes no server error. */
async function answered({ path, options }: FuzzRequest): Promise<number> {
  const url = new URL(server.url);
  const startMs = serverCpuMs();
  const { status, text } = await httpRequest(`${url.origin}${path}`, {
    ...options,
    agent,
    timeoutMs: TIMEOUT_MS,
  });
  expect(serverCpuMs() - startMs).toBeLessThan(CPU_LIMIT_MS);
  expect({ status: status >= 500 ? `${status} ${text}` : 'fine' }).toEqual({ status: 'fine' });
  return status;
}

it(`responds to arbitrary alert bodies, ${bodies} bodies (seed ${seed})`, async () => {
  const seen = new Map<number, number>();
  const property = fc.property(alertsPost, async (request) => {
    const status = await answered(request);
    seen.set(status, (seen.get(status) ?? 0) + 1);
    expect([200, 400, 413, 415, 422]).toContain(status);
  });
  await fc.assert(property, { numRuns: bodies, seed });
  for (const status of [200, 400, 422]) expect(seen.get(status)).toBeGreaterThan(bodies / 200);
});

it(`responds to arbitrary silence bodies, ${bodies / 2} bodies (seed ${seed})`, async () => {
  const seen = new Map<number, number>();
  const property = fc.property(silencesPost, async (request) => {
    const status = await answered(request);
    seen.set(status, (seen.get(status) ?? 0) + 1);
    expect([200, 400, 404, 413, 415, 422]).toContain(status);
  });
  await fc.assert(property, { numRuns: bodies / 2, seed });
  for (const status of [200, 400, 422]) expect(seen.get(status)).toBeGreaterThan(bodies / 400);
});

it(`responds to arbitrary other requests, ${requests} requests (seed ${seed})`, async () => {
  const seen = new Map<number, number>();
  const property = fc.property(otherRequest, async (request) => {
    const status = await answered(request);
    seen.set(status, (seen.get(status) ?? 0) + 1);
  });
  await fc.assert(property, { numRuns: requests, seed });
  for (const status of [200, 400, 404]) expect(seen.get(status)).toBeGreaterThan(requests / 200);
});

it(`responds to arbitrary extension API requests, ${requests} requests (seed ${seed})`, async () => {
  const seen = new Map<number, number>();
  const property = fc.property(fc.oneof(extGet, extPost), async (request) => {
    const status = await answered(request);
    seen.set(status, (seen.get(status) ?? 0) + 1);
    expect([200, 400, 404, 413, 415]).toContain(status);
  });
  await fc.assert(property, { numRuns: requests, seed });
  for (const status of [200, 400, 404]) expect(seen.get(status)).toBeGreaterThan(requests / 200);
});

it('afterwards the same process still serves, and its state and notifications are valid', async () => {
  expect(server.program.running).toBe(true);
  for (const path of ['alerts', 'alerts/groups']) {
    const held = (await getJson(`${server.url}/api/v2/${path}`)) as readonly unknown[];
    expect(held.length).toBeGreaterThan(bodies / 20);
  }
  await endSilences();
  const startMs = serverCpuMs();
  await postJson(`${server.url}/api/v2/alerts`, [{ labels: { alertname: 'the last one' } }]);
  await sink.waitUntil(
    (all) => all.some(({ payload }) => payload.groupLabels['alertname'] === 'the last one'),
    TIMEOUT_MS,
  );
  expect(serverCpuMs() - startMs).toBeLessThan(CPU_LIMIT_MS);
  for (const { payload } of sink.deliveries) {
    expect(payload.version).toBe('4');
    expect(payload.alerts.length).toBeGreaterThan(0);
  }
  // Rejected requests are logged as errors. No other error is allowed.
  const errors = server.program.output
    .split('\n')
    .filter((line) => /level=error|unhandled|uncaught|TypeError|RangeError/i.test(line))
    .filter((line) => !/msg="Failed to (parse|validate|get|create|expire)/.test(line));
  expect(errors).toEqual([]);
});

/** Silenced alerts would never be notified. */
async function endSilences(): Promise<void> {
  const silences = `${server.url}/api/v2/silences?expired=false`;
  const held = (await getJson(silences)) as readonly { readonly id: string }[];
  expect(held.length).toBeGreaterThan(bodies / 40);
  for (const { id } of held) {
    const { status } = await httpRequest(`${server.url}/api/v2/silence/${id}`, {
      method: 'DELETE',
      agent,
    });
    expect(status).toBe(200);
  }
  expect(await getJson(silences)).toEqual([]);
}
