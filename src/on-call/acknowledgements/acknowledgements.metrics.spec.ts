import { expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { NodeClock } from '../../base/node/node-clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { AcknowledgementsMetrics } from './acknowledgements.metrics.ts';
import { UnacknowledgedMetrics } from '../wiring/unacknowledged.metrics.ts';
import { Engine } from '../../app/testing/engine.ts';

/** Every alert is routed to two receivers. */
const MAIN = `
route: { receiver: chat, group_wait: 30s, routes: [{ receiver: chat, continue: true }, { receiver: phone }] }
receivers: [{ name: chat, webhook_configs: [{ url: http://a }] }, { name: phone, webhook_configs: [{ url: http://b }] }]
`;

it('reports the count and age of unacknowledged alerts, split by critical severity', async () => {
  const engine = await Engine.start({ main: MAIN, extensions: '' }, '2026-03-02T02:00:00Z');
  const { router, clock } = engine;
  const registry = new Registry();
  const slices = new TimeSlices(new NodeClock());
  new UnacknowledgedMetrics(router, router.generation.acknowledgements, registry, slices, clock);
  const values = async (): Promise<readonly string[]> =>
    (await registry.metrics()).split('\n').filter((line) => /^tocsin.*[1-9]\d*$/.test(line));
  engine.fire('A', { severity: 'critical' });
  engine.fire('B C D', { team: 'db' });
  await engine.silence('team', 'web', 3_600_000);
  expect(await values()).toEqual([]);
  await engine.until('02:10:00');
  await engine.acknowledge('A B');
  expect(await values()).toEqual([
    'tocsin_acknowledgements 1',
    'tocsin_alerts_unacknowledged{critical="false"} 2',
    'tocsin_oldest_unacknowledged_alert_seconds{critical="false"} 600',
  ]);
  await engine.silence('team', 'db', 3_600_000);
  await engine.until('02:20:00');
  expect(await values()).toEqual(['tocsin_acknowledgements 1']);
});

it('counts acknowledgements by channel, starting at 0', async () => {
  const registry = new Registry();
  new AcknowledgementsMetrics(registry).acknowledged('link');
  const text = await registry.metrics();
  expect(text).toContain('tocsin_acknowledgements_total{via="link"} 1');
  expect(text).toContain('tocsin_acknowledgements_total{via="page"} 0');
});
