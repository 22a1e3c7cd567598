// Alerts that end while their receiver is down have a share of the heap.
import { afterEach, describe, expect, it, jest } from '@jest/globals';
import { Logger } from '../../base/logger.ts';
import { HeapLimitCollector } from '../../generation/heap-limit-collector.ts';
import { Engine } from '../testing/engine.ts';

const HOOK = "webhook_configs: [{ url: 'http://hooks.test/' }]";
const SLACK = "slack_configs: [{ api_url: 'http://slack.test/' }]";
const EMAIL = "email_configs: [{ to: a@example.com, from: b@example.com, smarthost: 'mail:25' }]";
/** Each alert takes about 11 kB, so three fit into the share, also after it is trimmed. */
const LARGE = { text: 'x'.repeat(10_000) };
const SHARE_BYTES = 41_000;

/** Integrations are named like `team/webhook`. */
async function start(team: string): Promise<Engine> {
  const main = `
route:
  receiver: team
  group_wait: 10s
  group_interval: 1m
  routes: [{ matchers: ['alertname="Other"'], receiver: other }]
receivers: [{ name: team, ${team} }, { name: other, ${HOOK} }]`;
  const engine = await Engine.start({ main, extensions: '' }, '2026-03-02T02:00:00Z', {
    nameOf: ({ receiver, type }) => `${receiver}/${type}`,
  });
  Object.assign(engine.app.get(HeapLimitCollector), { shareBytes: SHARE_BYTES });
  return engine;
}

/** Each alert fires for two minutes, one after the other. */
async function flap(engine: Engine, names: string): Promise<void> {
  for (const name of names.split(' ')) {
    engine.fire(name, LARGE);
    await engine.clock.advance(120_000);
    engine.resolve(name, LARGE);
  }
  await engine.clock.advance(240_000);
}

/** The notifications that the integration receives after it recovers. */
async function recover(engine: Engine, name: string): Promise<string[]> {
  const before = engine.notified.length;
  engine.cut(name, false);
  await engine.clock.advance(300_000);
  return engine.notified.slice(before).map((line) => line.slice('02:00:00 '.length));
}

async function droppedCount({ registry }: Engine): Promise<number | undefined> {
  const metric = await registry.getSingleMetric('tocsin_undelivered_alerts_dropped_total')?.get();
  return metric?.values[0]?.value;
}

afterEach(() => {
  jest.restoreAllMocks();
});

describe.each([
  ['webhook', HOOK],
  ['slack', SLACK],
])('a %s that is down', (type, config) => {
  const name = `team/${type}`;

  it('gets the newest ended alerts, and the others are freed, counted and logged', async () => {
    const engine = await start(config);
    const warn = jest.spyOn(engine.app.get(Logger), 'warn');
    engine.cut(name);
    await flap(engine, 'A B C D E');
    engine.router.collectAlerts(engine.clock.now());
    expect([...engine.store.values()]).toHaveLength(3);
    expect(await droppedCount(engine)).toBe(2);
    const logged = warn.mock.calls.filter(([message]) => message.startsWith('heap share full'));
    expect(logged).toEqual([[expect.any(String), expect.objectContaining({ receiver: 'team' })]]);
    expect(await recover(engine, name)).toEqual([`${name} -C -D -E`]);
  });

  it('does not get the dropped alerts after a restart', async () => {
    const engine = await start(config);
    engine.cut(name);
    await flap(engine, 'A B C D E');
    expect(await recover(await engine.crash(), name)).toEqual([`${name} -C -D -E`]);
  });
});

describe('beyond the share', () => {
  it('firing alerts and the resolutions of paged ones are kept', async () => {
    const engine = await start(HOOK);
    engine.fire('P Q R S', LARGE);
    await engine.until('02:00:30');
    engine.cut('team/webhook');
    engine.fire('F', LARGE);
    engine.resolve('P Q R S', LARGE);
    await flap(engine, 'A B C D');
    expect(await recover(engine, 'team/webhook')).toEqual(['team/webhook -B -C -D F -P -Q -R -S']);
  });

  it('a working integration of the receiver still gets every resolution', async () => {
    const engine = await start(`${HOOK}, ${SLACK}`);
    engine.cut('team/slack');
    engine.fire('A B C D E', LARGE);
    await engine.until('02:01:20');
    engine.resolve('A B C D E', LARGE);
    await engine.until('02:06:00');
    expect(engine.notified.slice(1)).toEqual(['02:02:10 team/webhook -A -B -C -D -E']);
    expect(await droppedCount(engine)).toBe(2);
  });

  it('alerts that no flush has seen ended are kept for a working integration', async () => {
    const engine = await start(`${HOOK}, ${SLACK}`);
    engine.cut('team/slack');
    engine.fire('F');
    await engine.until('02:01:20');
    engine.fire('A B C D E', LARGE);
    await engine.until('02:01:25');
    engine.resolve('A B C D E', LARGE);
    await engine.until('02:02:20');
    expect(engine.notified.slice(1)).toEqual(['02:02:10 team/webhook F -A -B -C -D -E']);
  });

  it("another receiver's older alert is kept", async () => {
    const engine = await start(HOOK);
    engine.cut('team/webhook');
    engine.cut('other/webhook');
    await flap(engine, 'Other A B C D E');
    expect(await recover(engine, 'other/webhook')).toEqual(['other/webhook -Other']);
  });

  it('alerts stay while a slow email pages for them, so that they page again later', async () => {
    const engine = await start(EMAIL);
    engine.slowDown('team/email', 280_000);
    engine.fire('A B C D E', LARGE);
    await engine.until('02:00:30');
    engine.slowDown('team/email', 0);
    engine.resolve('A B C D E', LARGE);
    await engine.until('02:10:00');
    expect(await droppedCount(engine)).toBe(0);
    engine.fire('A', LARGE);
    await engine.until('02:11:00');
    expect(engine.notified.at(-1)).toBe('02:10:10 team/email A');
  });
});
