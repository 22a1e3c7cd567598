// An outage that follows another must wake someone, whatever happened to the first one's resolution.
import { describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../base/duration.ts';
import { Engine } from '../testing/engine.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const configOf = (sendResolved: boolean) => ({
  main: `
route: { receiver: team, group_wait: 10s, group_interval: 1m }
receivers: [{ name: team, webhook_configs: [{ url: http://hook, send_resolved: ${sendResolved} }] }]`,
  extensions: '',
});

describe('while the receiver fails', () => {
  async function paged(): Promise<Engine> {
    const engine = await Engine.start(configOf(true), '2026-03-02T02:00:00Z');
    const nowMs = engine.clock.now();
    engine.post('A', { startsAtMs: nowMs, endsAtMs: nowMs + MINUTE_MS });
    await engine.until('02:00:30');
    engine.cut('team');
    return engine;
  }

  async function afterRecovery(engine: Engine): Promise<readonly string[]> {
    engine.cut('team', false);
    await engine.until('02:10');
    return engine.notified.map((line) => line.replace(/^\S+ team /, ''));
  }

  it('an alert that has expired and fires again gets its resolution first', async () => {
    const engine = await paged();
    await engine.until('02:01:20');
    engine.fire('A');
    expect(await afterRecovery(engine)).toEqual(['A', '-A', 'A']);
  });

  it('a new alert does not cancel a resolution in its second flush', async () => {
    const engine = await paged();
    engine.resolve('A');
    engine.fire('B');
    await engine.until('02:01:20');
    engine.resolve('B');
    await engine.until('02:02:20');
    engine.fire('C');
    expect(await afterRecovery(engine)).toEqual(['A', '-A -B', 'C']);
  });
});

it('a restarted server without send_resolved notifies an alert that fires again', async () => {
  const cluster = new TestCluster('gossip', configOf(false));
  let server = await cluster.start('a');
  const post = async (alertname: string, lifetimeMs: number): Promise<void> => {
    const { nowMs } = cluster;
    server.post({ labels: { alertname }, startsAtMs: nowMs, endsAtMs: nowMs + lifetimeMs });
    await cluster.advance(70_000);
  };
  await cluster.advance(15_000);
  for (const name of ['A', 'B']) await post(name, 60 * MINUTE_MS);
  await post('A', 0);
  await cluster.advance(40 * MINUTE_MS);
  await server.kill();
  server = await cluster.start('a', { disk: server.parts.disk });
  await cluster.advance(15_000);
  await post('B', 0);
  cluster.notified.length = 0;
  await post('B', 60 * MINUTE_MS);
  expect(cluster.notified).toEqual(['B firing']);
});
