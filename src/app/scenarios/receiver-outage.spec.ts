import { describe, expect, it } from '@jest/globals';
import { Engine } from '../testing/engine.ts';

const HOUR = 3_600_000;

const main = (sendResolved: boolean): string => `
route:
  group_by: [team]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 4h
  receiver: chat
receivers: [{ name: chat, webhook_configs: [{ url: http://chat, send_resolved: ${String(sendResolved)} }] }]
`;

/** A fires at 02:00 and resolves at 02:07. The receiver is still down at 02:21. */
async function missAlert(sendResolved = true): Promise<Engine> {
  const files = { main: main(sendResolved), extensions: '' };
  const engine = await Engine.start(files, '2026-03-02T02:00:00Z');
  engine.cut('chat');
  engine.fire('A');
  await engine.until('02:07:00');
  engine.resolve('A');
  await engine.until('02:21:00');
  return engine;
}

async function recover(engine: Engine): Promise<readonly string[]> {
  engine.cut('chat', false);
  await engine.clock.advance(HOUR);
  return engine.notified.map((line) => line.slice('02:00:00 '.length));
}

describe('an alert that fires and resolves while its receiver is down', () => {
  it('is sent once, as resolved, and then leaves its group', async () => {
    const engine = await missAlert();
    expect(await recover(engine)).toEqual(['chat -A']);
    expect(engine.notifications[0]?.isOnlyMissed).toBe(true);
    expect([...engine.router.generation.dispatcher.groups()]).toEqual([]);
  });

  it('is sent as resolved by a retry of the flush that saw it firing', async () => {
    const engine = await Engine.start({ main: main(true), extensions: '' }, '2026-03-02T02:00:00Z');
    engine.cut('chat');
    engine.fire('A');
    await engine.until('02:01:00');
    engine.resolve('A');
    await engine.until('02:02:00');
    expect(await recover(engine)).toEqual(['chat -A']);
  });

  it.each(['02:12:00', '02:17:00'])(
    'is sent if it fired during the slow resolution of its previous firing, and resolved at %s',
    async (resolvedAt) => {
      const files = { main: main(true), extensions: '' };
      const engine = await Engine.start(files, '2026-03-02T02:00:00Z');
      engine.slowDown('chat', 20_000);
      engine.fire('A');
      await engine.until('02:01:00');
      engine.resolve('A');
      await engine.until('02:05:40');
      engine.fire('A');
      engine.cut('chat');
      await engine.until(resolvedAt);
      engine.resolve('A');
      await engine.until('02:26:00');
      expect(await recover(engine)).toEqual(['chat A', 'chat -A', 'chat -A']);
    },
  );

  it('is not sent without send_resolved', async () => {
    expect(await recover(await missAlert(false))).toEqual([]);
  });

  it('stays in the store until then, where a starting peer can fetch it', async () => {
    const engine = await missAlert();
    engine.router.collectAlerts(engine.clock.now());
    expect(engine.store.size).toBe(1);
    await recover(engine);
    engine.router.collectAlerts(engine.clock.now());
    expect(engine.store.size).toBe(0);
  });

  it('is still sent after a reload', async () => {
    const engine = await missAlert();
    await engine.reload({});
    expect(await recover(engine)).toEqual(['chat -A']);
  });

  it('is still sent after a crash', async () => {
    const engine = await (await missAlert()).crash(10_000);
    expect(await recover(engine)).toEqual(['chat -A']);
  });

  it('is given up after 24 hours', async () => {
    const engine = await missAlert();
    await engine.clock.advance(24 * HOUR);
    expect([...engine.router.generation.dispatcher.groups()]).toEqual([]);
    expect(await recover(engine)).toEqual([]);
  });

  it('is given up when the receiver rejects it, so that it cannot block the group', async () => {
    const engine = await missAlert();
    engine.rejectNotifications('chat');
    await engine.until('02:31:00');
    expect(await recover(engine)).toEqual([]);
  });

  it('does not make a new alert of its group wait for group_interval', async () => {
    const engine = await missAlert();
    engine.fire('B');
    await engine.until('02:21:29');
    engine.cut('chat', false);
    await engine.clock.advance(HOUR);
    expect(engine.notified).toEqual(['02:21:30 chat -A B']);
  });

  it('closes an open incident before a new alert pages', async () => {
    const engine = await Engine.start({ main: main(true), extensions: '' }, '2026-03-02T02:00:00Z');
    engine.fire('A');
    await engine.until('02:01:00');
    engine.cut('chat');
    engine.fire('B');
    await engine.until('02:07:00');
    engine.resolve('A B');
    await engine.until('02:15:40');
    engine.fire('C');
    await engine.until('02:16:20');
    expect(await recover(engine)).toEqual(['chat A', 'chat -A -B', 'chat -A -B C']);
    expect(engine.notifications.filter(({ isOnlyMissed }) => isOnlyMissed)).toEqual([]);
  });

  it('is not sent if it resolved within group_wait', async () => {
    const engine = await Engine.start({ main: main(true), extensions: '' }, '2026-03-02T02:00:00Z');
    engine.cut('chat');
    engine.fire('A');
    await engine.until('02:00:10');
    engine.resolve('A');
    await engine.until('02:21:00');
    expect(await recover(engine)).toEqual([]);
  });
});

describe('an integration whose send_resolved is false by default', () => {
  const slack = (settings = ''): Promise<Engine> => {
    const receivers = `[{ name: chat, slack_configs: [{ api_url: http://chat, ${settings} }] }]`;
    const files = { main: `route: { receiver: chat }\nreceivers: ${receivers}`, extensions: '' };
    return Engine.start(files, '2026-03-02T02:00:00Z');
  };

  /** From 02:01, `name` fires for ten minutes while the receiver is down. */
  async function miss(engine: Engine, name: string): Promise<Engine> {
    await engine.until('02:01:00');
    engine.cut('chat');
    engine.fire(name);
    await engine.until('02:11:00');
    engine.resolve(name);
    await engine.until('02:21:00');
    return engine;
  }

  it('gets a missed alert once, and its next firing', async () => {
    const engine = await miss(await slack(), 'A');
    expect(await recover(engine)).toEqual(['chat -A']);
    expect(engine.notifications[0]?.missed?.size).toBe(1);
    engine.fire('A');
    expect(await recover(engine)).toEqual(['chat -A', 'chat A']);
  });

  it('gets it after a crash', async () => {
    const engine = await (await miss(await slack(), 'A')).crash(10_000);
    expect(await recover(engine)).toEqual(['chat -A']);
  });

  it('gets nothing with an explicit send_resolved: false', async () => {
    expect(await recover(await miss(await slack('send_resolved: false'), 'A'))).toEqual([]);
  });

  it('gets it beside the firing alerts, but not the resolution of a delivered one', async () => {
    const engine = await slack();
    engine.fire('B C');
    await miss(engine, 'A');
    engine.resolve('C');
    await engine.until('02:26:00');
    expect(await recover(engine)).toEqual(['chat B C', 'chat -A B']);
  });

  it('is paged for an alert that fires again while the missed one is retried', async () => {
    const engine = await slack();
    engine.fire('B');
    await miss(engine, 'A');
    engine.resolve('B');
    await engine.until('02:32:00');
    await engine.silence('alertname', 'A', HOUR);
    engine.fire('B');
    await engine.until('02:33:00');
    expect(await recover(engine)).toEqual(['chat B', 'chat B']);
  });
});
