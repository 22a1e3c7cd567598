import { describe, expect, it } from '@jest/globals';
import { HOUR_MS } from '../../base/duration.ts';
import { Engine } from '../../app/testing/engine.ts';

const DAY_ROUTE = '{ receiver: chat, active_time_intervals: [daytime], continue: true }';
const NIGHT_ROUTE = '{ receiver: night, mute_time_intervals: [daytime] }';
const RECEIVERS = ['chat', 'night', 'phone', 'lead'].map(
  (name) => `{ name: ${name}, webhook_configs: [{ url: 'http://hook/' }] }`,
);

/** `chat` escalates to `phone` after 5 minutes, and to `lead` after another 10. Daytime is from 08:00 to 21:00. */
async function firingAt(time: string, routes = [DAY_ROUTE]): Promise<Engine> {
  const main = `
route: { receiver: chat, group_wait: 0s, group_interval: 1m, repeat_interval: 10h, routes: [${routes.join()}] }
receivers: [${RECEIVERS.join()}]
time_intervals: [{ name: daytime, time_intervals: [{ times: [{ start_time: '08:00', end_time: '21:00' }] }] }]`;
  const extensions = `
receivers:
  - { name: chat, follow_ups: [&phone { unless: acknowledged, after: 5m, receiver: phone, repeat_interval: 30m }] }
  - { name: night, follow_ups: [*phone] }
  - { name: phone, follow_ups: [{ unless: acknowledged, after: 10m, receiver: lead }] }`;
  const engine = await Engine.start({ main, extensions }, `2026-03-02T${time}:00Z`);
  engine.fire('A');
  return engine;
}

describe("a route's time intervals", () => {
  it('mute the repeats of later steps, and pause their timers', async () => {
    const engine = await firingAt('20:50');
    await engine.until('08:10');
    expect(engine.notified).toEqual([
      '20:50:00 chat A',
      '20:55:00 phone A',
      '08:00:00 chat A',
      '08:00:00 phone A',
      '08:05:00 lead A',
    ]);
  });

  it('keep the timers paused when a silence ends', async () => {
    const engine = await firingAt('20:00');
    await engine.until('20:06:30');
    await engine.silence('alertname', 'A', 3 * HOUR_MS);
    await engine.until('08:10');
    expect(engine.notified.filter((line) => line.includes('lead'))).toEqual(['08:08:00 lead A']);
  });

  it('leave a shared step to the route that is active', async () => {
    const engine = await firingAt('20:50', [DAY_ROUTE, NIGHT_ROUTE]);
    await engine.until('22:00');
    expect(engine.notified.filter((line) => line.includes('phone'))).toEqual([
      '20:55:00 phone A',
      '21:26:00 phone A',
      '21:57:00 phone A',
    ]);
  });
});
