import { describe, expect, it } from '@jest/globals';
import { ConfigReloader } from '../../config/reloader.ts';
import { Router } from '../../generation/router.ts';
import { stopApplication } from '../lifecycle.ts';
import { Engine } from '../testing/engine.ts';
import { TestCluster } from '../testing/test-cluster.ts';

const SECOND = 1000;
const MAIN = `
route: { receiver: chat, group_wait: 30s }
receivers: [{ name: chat, webhook_configs: [{ url: http://chat }] }]
`;

/** Stops just after a request was sent. */
async function stopDuringSend(latencyMs: number): Promise<{ tookMs: number; recorded: number }> {
  const engine = await Engine.start({ main: MAIN, extensions: '' }, '2026-03-02T02:00:00Z');
  const { clock } = engine;
  engine.slowDown('chat', latencyMs);
  engine.fire('A');
  await engine.until('02:00:30');
  const signaledAtMs = clock.monotonic();
  const stopped = stopApplication(engine.app).then(() => clock.monotonic() - signaledAtMs);
  await clock.advance(60 * SECOND);
  return { tookMs: await stopped, recorded: engine.log.size };
}

describe('a shutdown during a send', () => {
  it('waits for a slow response and records the notification', async () => {
    expect(await stopDuringSend(15 * SECOND)).toEqual({ tookMs: 15 * SECOND, recorded: 1 });
  });

  it('aborts the send after 20 seconds', async () => {
    expect(await stopDuringSend(40 * SECOND)).toEqual({ tookMs: 20 * SECOND, recorded: 0 });
  });
});

describe('a shutdown', () => {
  it('does not wait for the peers after a route change', async () => {
    const main = (receiver: string): string => `
route: { receiver: ${receiver}, group_wait: 1s }
receivers: [{ name: ${receiver}, webhook_configs: [{ url: http://chat }] }]`;
    const files = { main: main('before'), extensions: '' };
    const cluster = new TestCluster('gossip', files);
    const replicas = [await cluster.start('a'), await cluster.start('b'), await cluster.start('c')];
    await cluster.advance(60 * SECOND);
    for (const replica of replicas) replica.post({ labels: { alertname: 'A' } });
    await cluster.advance(2 * SECOND);
    files.main = main('after');
    for (const { parts } of replicas) void parts.app.get(ConfigReloader).reload();
    await cluster.advance(2 * SECOND);

    let stopped = 0;
    for (const { parts } of replicas)
      void parts.app
        .get(Router)
        .stop(20 * SECOND)
        .then(() => stopped++);
    await cluster.advance(SECOND);

    expect(stopped).toBe(3);
  });

  it('starts no send while the HTTP listeners are closing', async () => {
    const engine = await Engine.start({ main: MAIN, extensions: '' }, '2026-03-02T02:00:00Z');
    const { clock } = engine;
    engine.fire('A');
    await engine.until('02:00:29');

    const close = (): Promise<void> => new Promise((resolve) => clock.after(3 * SECOND, resolve));
    await Promise.all([stopApplication(engine.app, close), clock.advance(60 * SECOND)]);

    expect(engine.log.size).toBe(0);
  });
});
