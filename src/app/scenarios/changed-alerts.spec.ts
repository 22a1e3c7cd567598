import { describe, expect, it } from '@jest/globals';
import { realTemplating } from '../../receivers/testing/templating.ts';
import { Engine } from '../testing/engine.ts';

const FILES = {
  main: `
route: { receiver: chat, group_by: [team], group_wait: 30s, group_interval: 5m, repeat_interval: 30m }
receivers:
  - { name: chat, webhook_configs: [{ url: http://chat }] }
  - { name: phone, webhook_configs: [{ url: http://phone, send_resolved: false }] }
`,
  extensions: '',
};

const TEMPLATE = [
  '{{ range .Alerts.Changed.Firing }} {{ .Labels.alertname }}{{ end }}',
  '{{ range .Alerts.Changed.Resolved }} -{{ .Labels.alertname }}{{ end }}',
].join('');

const templating = realTemplating();

/** The changed alerts of the receiver's last notification, such as `A -B`. A hyphen marks a resolved alert. */
function lastChanged(engine: Engine, receiver = 'chat'): string | undefined {
  const last = engine.notifications.findLast((each) => each.receiver === receiver);
  return last && templating.renderOne(last, TEMPLATE).trim();
}

/** Notifies A and B at 02:00:30. The group then flushes every five minutes. */
async function start(files = FILES): Promise<Engine> {
  const engine = await Engine.start(files, '2026-03-02T02:00:00Z');
  engine.fire('A B');
  await engine.until('02:01:00');
  return engine;
}

describe('.Alerts.Changed', () => {
  it('has all alerts at first, then the new and the resolved ones, and all again in a repeat', async () => {
    const engine = await start();
    expect(lastChanged(engine)).toBe('A B');
    engine.fire('C');
    engine.resolve('B');
    await engine.until('02:06:00');
    expect(lastChanged(engine)).toBe('C -B');
    await engine.until('02:41:00');
    expect(lastChanged(engine)).toBe('A C');
  });

  it('omits a resolution that Prometheus resends', async () => {
    const engine = await start();
    engine.resolve('B');
    await engine.until('02:06:00');
    engine.resolve('B');
    engine.fire('C');
    await engine.until('02:11:00');
    expect(engine.notified.at(-1)).toBe('02:10:30 chat A -B C');
    expect(lastChanged(engine)).toBe('C');
  });

  it.each(['cut', 'rejectNotifications', 'loseResponses'] as const)(
    'keeps the changes of a failed notification (%s)',
    async (fail) => {
      const engine = await start();
      engine[fail]('chat');
      engine.fire('C');
      engine.resolve('B');
      await engine.until('02:10:29');
      engine.fire('D');
      await engine.until('02:15:29');
      engine.acceptNotifications('chat');
      await engine.until('02:16:00');
      expect(lastChanged(engine)).toBe('C D -B');
    },
  );

  it('omits the alerts that were notified before a crash', async () => {
    const engine = await (await start()).crash();
    engine.fire('C');
    await engine.until('02:06:00');
    expect(lastChanged(engine)).toBe('C');
  });

  it('has an alert that has fired again without send_resolved, which alone sends nothing', async () => {
    const engine = await start({
      ...FILES,
      main: FILES.main.replace('receiver: chat', 'receiver: phone'),
    });
    engine.resolve('B');
    await engine.until('02:06:00');
    engine.fire('B');
    await engine.until('02:11:00');
    expect(engine.notified).toHaveLength(1);
    engine.fire('C');
    await engine.until('02:16:00');
    expect(lastChanged(engine, 'phone')).toBe('B C');
    engine.fire('D');
    await engine.until('02:21:00');
    expect(lastChanged(engine, 'phone')).toBe('D');
  });

  it('has an alert that pages an escalation step again, although its resolution was not sent', async () => {
    const engine = await start({
      ...FILES,
      extensions: `receivers: [{ name: chat, follow_ups: [{ unless: acknowledged, after: 1m, receiver: phone }] }]`,
    });
    await engine.until('02:02:00');
    engine.resolve('B');
    await engine.until('02:12:00');
    engine.fire('B C');
    await engine.until('02:25:00');
    expect(lastChanged(engine, 'phone')).toBe('B C');
  });
});
