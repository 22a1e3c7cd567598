// A group that ends while it is muted, without a `mute_action`.
import { describe, expect, it } from '@jest/globals';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { Engine } from '../testing/engine.ts';

const PAGERDUTY = 'pagerduty_configs: [{ routing_key: key }]';
const WEBHOOK = 'webhook_configs: [{ url: http://hook }]';
const FIRING_ONLY = 'webhook_configs: [{ url: http://hook, send_resolved: false }]';

/** The route is muted from 03:00 to 20:00, which outlasts a log entry. */
async function notified(integration: string, alerts = 'A', extensions = ''): Promise<Engine> {
  const main = `
route:
  receiver: team
  routes: [{ matchers: ['alertname="Source"'], receiver: nobody }, { mute_time_intervals: [quiet] }]
time_intervals: [{ name: quiet, time_intervals: [{ times: [{ start_time: '03:00', end_time: '20:00' }] }] }]
inhibit_rules: [{ source_matchers: ['alertname="Source"'], target_matchers: ['alertname="A"'] }]
receivers: [{ name: team, ${integration} }, { name: nobody }]`;
  const engine = await Engine.start({ main, extensions }, '2026-03-02T02:00:00Z');
  engine.fire(alerts);
  await engine.until('02:01');
  return engine;
}

const later = (engine: Engine): readonly string[] => engine.notified.slice(1);

describe('a group that ends under a silence', () => {
  async function nextOutage(engine: Engine): Promise<readonly string[]> {
    await engine.silence('alertname', 'A', 10 * MINUTE_MS);
    engine.resolve('A');
    await engine.until('02:20');
    engine.fire('A');
    await engine.until('02:30');
    return later(engine);
  }

  it.each([PAGERDUTY, WEBHOOK])('is resolved and paged again with %s', async (integration) => {
    expect(await nextOutage(await notified(integration))).toEqual([
      '02:05:30 team -A',
      '02:20:30 team A',
    ]);
  });

  it('is paged again without send_resolved', async () => {
    expect(await nextOutage(await notified(FIRING_ONLY))).toEqual(['02:20:30 team A']);
  });

  it('stays open with mute_action: ignore', async () => {
    const extensions = 'receivers: [{ name: team, mute_action: ignore }]';
    expect(await nextOutage(await notified(WEBHOOK, 'A', extensions))).toEqual([]);
  });

  it('sends nothing if it was never notified', async () => {
    const engine = await notified(WEBHOOK);
    engine.resolve('A');
    await engine.silence('alertname', 'B', HOUR_MS);
    await engine.until('02:10');
    engine.fire('B');
    await engine.until('02:20');
    engine.resolve('B');
    await engine.until('02:30');
    expect(later(engine)).toEqual(['02:05:30 team -A']);
  });

  it('lists its muted and unmuted alerts in one resolution', async () => {
    const engine = await notified(WEBHOOK, 'A B');
    await engine.silence('alertname', 'A', HOUR_MS);
    engine.resolve('A B');
    await engine.until('02:30');
    expect(later(engine)).toEqual(['02:05:30 team -A -B']);
  });

  it('is resolved when its last alert ends, although that was never notified', async () => {
    const engine = await notified(WEBHOOK);
    for (const name of ['A', 'B']) await engine.silence('alertname', name, HOUR_MS);
    engine.fire('B');
    engine.resolve('A');
    await engine.until('02:20');
    engine.resolve('B');
    await engine.until('02:30');
    expect(later(engine)).toEqual(['02:20:30 team -A']);
  });
});

describe('a group whose sender stops under a silence', () => {
  /** Resends A each minute, with a lifetime of four, as Prometheus does. */
  async function evaluate(engine: Engine, startsAtMs: number, minutes: number): Promise<void> {
    for (let i = 0; i < minutes; i++) {
      engine.post('A', { startsAtMs, endsAtMs: engine.clock.now() + 4 * MINUTE_MS });
      await engine.clock.advance(MINUTE_MS);
    }
  }

  /** The silence ends at 02:33. */
  async function stopped(): Promise<Engine> {
    const main = `{ route: { receiver: team }, receivers: [{ name: team, ${PAGERDUTY} }] }`;
    const engine = await Engine.start({ main, extensions: '' }, '2026-03-02T02:00:00Z');
    await evaluate(engine, engine.clock.now(), 3);
    await engine.silence('alertname', 'A', 30 * MINUTE_MS);
    await engine.until('02:25');
    return engine;
  }

  it('is neither closed nor paged again if the sender returns in time', async () => {
    const engine = await stopped();
    await evaluate(engine, engine.clock.now(), 30);
    expect(engine.notified).toEqual(['02:00:30 team A']);
  });

  it('stays open if the server restarts too', async () => {
    const engine = await (await stopped()).crash(10_000);
    await engine.until('02:31');
    await evaluate(engine, engine.clock.now(), 30);
    expect(engine.notified).toEqual(['02:00:30 team A']);
  });

  it('is resolved when the silence ends if its alerts do not return', async () => {
    const engine = await stopped();
    await engine.until('02:50');
    expect(later(engine)).toEqual(['02:35:30 team -A']);
  });
});

describe('a group that keeps firing', () => {
  it('gets no message for an alert that resolves under a silence', async () => {
    const engine = await notified(WEBHOOK, 'A B');
    await engine.silence('alertname', 'A', 10 * MINUTE_MS);
    engine.resolve('A');
    await engine.until('02:50');
    expect(later(engine)).toEqual([]);
  });

  it('does not keep a resolved alert for an integration without send_resolved', async () => {
    const both = 'webhook_configs: [{ url: http://a }, { url: http://b, send_resolved: false }]';
    const engine = await notified(both, 'A B');
    engine.resolve('A');
    await engine.until('02:07');
    engine.fire('C');
    await engine.until('02:12');
    expect(engine.notified.slice(-2)).toEqual(['02:10:30 team B C', '02:10:30 team B C']);
  });
});

describe('a group that ends under a time interval', () => {
  async function endsAt(time: string, engine: Engine): Promise<readonly string[]> {
    await engine.until(time);
    engine.resolve('A');
    await engine.until('21:00');
    return later(engine);
  }

  it.each(['04:00', '19:00'])('is resolved at %s in a paging service', async (time) => {
    expect(await endsAt(time, await notified(PAGERDUTY))).toEqual([`${time}:30 team -A`]);
  });

  it('is resolved elsewhere when the interval ends, also after a restart', async () => {
    const engine = await notified(WEBHOOK);
    await engine.until('04:00');
    engine.resolve('A');
    await engine.until('05:00');
    const next = await engine.crash();
    await next.until('21:00');
    expect(later(next)).toEqual(['20:00:30 team -A']);
  });

  it('stays quiet if it is also inhibited', async () => {
    const engine = await notified(WEBHOOK);
    engine.fire('Source');
    await engine.until('04:00');
    engine.resolve('A');
    await engine.until('19:00');
    expect(later(engine)).toEqual([]);
  });

  it('is resolved immediately with an explicit mute_action', async () => {
    const extensions = 'receivers: [{ name: team, mute_action: send_resolved_when_muted }]';
    expect(await endsAt('04:00', await notified(WEBHOOK, 'A', extensions))).toEqual([
      '04:00:30 team -A',
    ]);
  });
});
