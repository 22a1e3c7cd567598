import { describe, expect, it } from '@jest/globals';
import type { FlushReport } from '../../notify/flush.ts';
import { stopApplication } from '../lifecycle.ts';
import { Engine } from '../testing/engine.ts';

const SECOND = 1000;
const EMAIL = 'email_configs: [{ to: ops@example.org, send_resolved: true }]';
const TELEGRAM = 'telegram_configs: [{ bot_token: "1:x", chat_id: 1 }]';

const main = (integration: string): string => `
global: { smtp_smarthost: 'mail:25', smtp_from: alerts@example.org }
route: { receiver: team, group_wait: 5s, group_interval: 10s }
receivers: [{ name: team, ${integration} }]
`;

/** The first attempt for A starts at 02:00:05. */
async function start(latencyMs: number, integration = EMAIL, hasPeers = false): Promise<Engine> {
  const files = { main: main(integration), extensions: '' };
  const engine = await Engine.start(files, '2026-03-02T02:00:00Z', { hasPeers });
  engine.slowDown('team', latencyMs);
  engine.fire('A');
  return engine;
}

function reportsOf(engine: Engine): readonly FlushReport[] {
  const reports: FlushReport[] = [];
  engine.router.onFlush((_, report) => void reports.push(report));
  return reports;
}

const kindsOf = (reports: readonly FlushReport[]): string[] =>
  reports.flatMap(({ integrations }) => integrations.map(({ kind }) => kind));

describe.each([
  ['one server', false],
  ['a replica', true],
])('on %s, a response that takes longer than group_interval', (_, hasPeers) => {
  it.each([EMAIL, TELEGRAM])('causes no duplicate and no failure (%s)', async (integration) => {
    const engine = await start(25 * SECOND, integration, hasPeers);
    const reports = reportsOf(engine);
    await engine.until('02:00:40');
    expect(kindsOf(reports)).toEqual(['skipped', 'skipped', 'sent', 'skipped']);
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:05 team A']);
    expect(await engine.settle(engine.registry.metrics())).not.toMatch(/_failed_total\{.*\} [1-9]/);
  });

  it('is followed by one notification of all alerts that have joined meanwhile', async () => {
    const engine = await start(25 * SECOND, EMAIL, hasPeers);
    await engine.until('02:00:10');
    engine.fire('B');
    await engine.until('02:00:28');
    engine.fire('C');
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:05 team A', '02:00:30 team A B C']);
  });

  it('is followed by the resolution of an alert that has resolved meanwhile', async () => {
    const engine = await start(45 * SECOND, EMAIL, hasPeers);
    await engine.until('02:00:10');
    engine.resolve('A');
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:05 team A', '02:00:50 team -A']);
    expect([...engine.router.generation.dispatcher.groups()]).toEqual([]);
  });

  it('does not suppress the next firing without send_resolved', async () => {
    const engine = await start(45 * SECOND, EMAIL.replace('true', 'false'), hasPeers);
    await engine.until('02:00:10');
    engine.resolve('A');
    await engine.until('02:02:00');
    engine.fire('A');
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:05 team A', '02:02:05 team A']);
  });

  it('to a resolution does not suppress an alert that fires again meanwhile', async () => {
    const engine = await start(25 * SECOND, EMAIL, hasPeers);
    await engine.until('02:01:00');
    engine.resolve('A');
    await engine.until('02:01:10');
    engine.fire('A');
    await engine.until('02:10:00');
    expect(engine.notified.map((line) => line.split(' ').at(-1))).toEqual(['A', '-A', 'A']);
  });
});

describe('an attempt that has outlived its flush', () => {
  it('is awaited after a reload', async () => {
    const engine = await start(40 * SECOND);
    await engine.until('02:00:20');
    await engine.reload({});
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:05 team A']);
  });

  it('delays the configuration that replaces its server by at most 30 seconds', async () => {
    const engine = await start(300 * SECOND);
    await engine.until('02:00:21');
    engine.slowDown('team', 0);
    await engine.reload({ main: main(EMAIL).replace('mail:25', 'other:25') });
    await engine.until('02:10:00');
    expect(engine.notified).toEqual(['02:00:05 team A', '02:00:51 team A']);
  });

  it.each([
    [25, { tookMs: 10 * SECOND, recorded: 1 }],
    [300, { tookMs: 20 * SECOND, recorded: 0 }],
  ])('gets the grace period of a shutdown (response after %i s)', async (seconds, expected) => {
    const engine = await start(seconds * SECOND);
    const { clock } = engine;
    await engine.until('02:00:20');
    const signaledAtMs = clock.monotonic();
    const stopped = stopApplication(engine.app).then(() => clock.monotonic() - signaledAtMs);
    await clock.advance(400 * SECOND);
    expect({ tookMs: await stopped, recorded: engine.log.size }).toEqual(expected);
  });

  it('fails the waiting flushes after a minute without a response', async () => {
    const engine = await start(300 * SECOND);
    const reports = reportsOf(engine);
    await engine.until('02:01:20');
    expect(kindsOf(reports)).toEqual([...Array<string>(5).fill('skipped'), 'failed', 'failed']);
    expect(engine.notified).toHaveLength(1);
  });
});

it('a webhook request is aborted when its flush times out, as in Alertmanager', async () => {
  const engine = await start(25 * SECOND, 'webhook_configs: [{ url: http://team }]');
  await engine.until('02:00:20');
  expect(engine.notified).toEqual(['02:00:05 team A', '02:00:15 team A']);
});
