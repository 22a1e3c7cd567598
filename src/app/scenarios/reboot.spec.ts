// The host of Prometheus and Tocsin reboots. Prometheus then needs each rule's `for` again before it resends an alert.
import { describe, expect, it } from '@jest/globals';
import { lastReceiptIfExpired } from '../../alerts/expiry.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Engine } from '../testing/engine.ts';

const MINUTE = 60_000;
const PROMETHEUS_URL = 'http://prometheus:9090/graph?g0.expr=up+%3D%3D+0&g0.tab=1';

interface Setup {
  readonly sendResolved?: boolean;
  readonly groupInterval?: string;
  readonly repeatInterval?: string;
  readonly muteAction?: string;
  /** The delay of the step that pages the phone. */
  readonly escalatesAfter?: string;
  readonly generatorUrl?: string;
}

class Host {
  engine: Engine;
  /** The start of each alert that the sender reports. */
  readonly #firing = new Map<string, number>();
  readonly #generatorUrl: string;

  private constructor(engine: Engine, generatorUrl: string) {
    this.engine = engine;
    this.#generatorUrl = generatorUrl;
  }

  static async start(setup: Setup = {}): Promise<Host> {
    const { sendResolved = true, groupInterval = '1m', repeatInterval = '4h' } = setup;
    const { muteAction = 'ignore', escalatesAfter } = setup;
    const hook = `webhook_configs: [{ url: 'http://hook/', send_resolved: ${sendResolved} }]`;
    const main = `
route:
  receiver: chat
  group_wait: 30s
  group_interval: ${groupInterval}
  repeat_interval: ${repeatInterval}
  routes: [{ matchers: [alertname = Minor], group_interval: 1m }]
receivers: [{ name: chat, ${hook} }, { name: phone, ${hook} }]
inhibit_rules: [{ source_matchers: [alertname = A], target_matchers: [alertname = Minor] }]`;
    const step = `{ unless: acknowledged, after: ${escalatesAfter}, receiver: phone }`;
    const followUps = escalatesAfter ? `follow_ups: [${step}]` : '';
    const extensions = `receivers: [{ name: chat, mute_action: ${muteAction}, ${followUps} }]`;
    const engine = await Engine.start({ main, extensions }, '2026-03-02T02:00:00Z');
    return new Host(engine, setup.generatorUrl ?? PROMETHEUS_URL);
  }

  fire(name: string): void {
    this.#firing.set(name, this.engine.clock.now());
    this.#post(name, 4 * MINUTE);
  }

  resolve(name: string): void {
    this.#post(name, 0);
    this.#firing.delete(name);
  }

  /** Advances to a minute after 02:00, and resends the firing alerts every minute. */
  async until(minute: number): Promise<void> {
    while (this.engine.clock.now() < Date.parse('2026-03-02T02:00:00Z') + minute * MINUTE) {
      await this.engine.clock.advance(MINUTE);
      for (const name of this.#firing.keys()) this.#post(name, 4 * MINUTE);
    }
  }

  /** Both programs stop at 02:05, and start at 02:06. The restored alerts expire at 02:10. */
  async reboot(): Promise<void> {
    await this.until(5);
    this.#firing.clear();
    this.engine = await this.engine.crash(MINUTE);
  }

  #post(alertname: string, lifetimeMs: number): void {
    const { app, clock, store } = this.engine;
    const alert = new AlertBuilder(clock.now(), app.get(LabelInterner)).alert({
      labels: { alertname },
      startsAtMs: this.#firing.get(alertname) ?? 0,
      endsAtMs: clock.now() + lifetimeMs,
      generatorUrl: this.#generatorUrl,
    });
    store.put([alert], clock.now());
  }
}

async function rebootDuringIncident(setup?: Setup, names = ['A']): Promise<Host> {
  const host = await Host.start(setup);
  for (const name of names) host.fire(name);
  await host.reboot();
  return host;
}

describe.each([true, false])('after a reboot, with send_resolved: %s', (sendResolved) => {
  it('an alert that is pending for ten minutes is neither resolved nor paged again', async () => {
    const host = await rebootDuringIncident({ sendResolved, escalatesAfter: '2m' });
    await host.until(17);
    host.fire('A');
    await host.until(40);
    expect(host.engine.notified).toEqual(['02:00:30 chat A', '02:02:30 phone A']);
  });

  it('a new alert gets group_wait, and its own escalation timer', async () => {
    const host = await rebootDuringIncident({ sendResolved, escalatesAfter: '12m' });
    await host.until(14);
    host.fire('B');
    await host.until(28);
    expect(host.engine.notified).toContain(`02:14:30 chat ${sendResolved ? 'A B' : 'B'}`);
    expect(host.engine.notified.filter((line) => line.includes('phone'))).toEqual([
      '02:26:30 phone B',
    ]);
  });

  it('an alert that has resolved beside a cured one pages when it fires again', async () => {
    const host = await rebootDuringIncident({ sendResolved }, ['A', 'B']);
    host.fire('B');
    await host.until(7);
    host.resolve('B');
    await host.until(13);
    host.fire('B');
    await host.until(14);
    expect(host.engine.notified.at(-1)).toMatch(/^02:13:30 chat (A )?B$/);
  });

  it('a silence that begins during the hold does not swallow the next page', async () => {
    const host = await rebootDuringIncident({ sendResolved });
    await host.until(12);
    await host.engine.silence('alertname', 'A', 30 * MINUTE);
    await host.until(60);
    host.fire('A');
    await host.until(61);
    expect(host.engine.notified.slice(1)).toEqual([
      ...(sendResolved ? ['02:13:00 chat -A'] : []),
      '03:00:30 chat A',
    ]);
  });

  it('a cured alert pages when it fires again beside one that began during the hold', async () => {
    const host = await rebootDuringIncident({ sendResolved });
    await host.until(13);
    host.fire('B');
    await host.until(60);
    const count = host.engine.notified.length;
    host.fire('A');
    await host.until(61);
    expect(host.engine.notified.slice(count)).toEqual([expect.stringMatching(/ chat A B$/)]);
  });

  it('a silence of the whole group neither resolves nor repeats the alert that still fires', async () => {
    const host = await rebootDuringIncident({ sendResolved }, ['A', 'B']);
    host.fire('B');
    await host.until(12);
    for (const name of ['A', 'B']) await host.engine.silence('alertname', name, 20 * MINUTE);
    await host.until(40);
    expect(host.engine.notified.slice(1)).toEqual(sendResolved ? ['02:13:00 chat -A B'] : []);
  });

  it('a cured alert pages when it fires after the hold', async () => {
    const host = await rebootDuringIncident({ sendResolved });
    await host.until(22);
    host.fire('A');
    await host.until(23);
    expect(host.engine.notified.at(-1)).toBe('02:22:30 chat A');
  });
});

describe('after a reboot', () => {
  it('a cured alert is no longer reported, ten minutes after it has expired', async () => {
    const host = await rebootDuringIncident();
    await host.until(40);
    const { notified, notifications } = host.engine;
    expect(notified).toEqual(['02:00:30 chat A', expect.stringMatching(/^02:20:.. chat -A$/)]);
    const [receiptMs] = notifications.at(-1)?.alerts.map(lastReceiptIfExpired) ?? [];
    expect(receiptMs).toBeGreaterThanOrEqual(Date.parse('2026-03-02T02:04:00Z'));
    expect(receiptMs).toBeLessThanOrEqual(Date.parse('2026-03-02T02:05:00Z'));
  });

  it('an expired alert starts no repeat, and its log entry outlasts the hold', async () => {
    const host = await rebootDuringIncident({ repeatInterval: '2m' });
    await host.until(10);
    const count = host.engine.notified.length;
    await host.until(40);
    expect(host.engine.notified.slice(count)).toEqual([
      expect.stringMatching(/^02:20:.. chat -A$/),
    ]);
  });

  it('an expired alert starts no step until it is resent', async () => {
    const host = await rebootDuringIncident({ escalatesAfter: '12m' });
    await host.until(15);
    host.fire('A');
    await host.until(20);
    expect(host.engine.notified).toEqual(['02:00:30 chat A', '02:15:00 phone A']);
  });

  it('an expired alert inhibits nothing', async () => {
    const host = await rebootDuringIncident();
    await host.until(11);
    host.fire('Minor');
    await host.until(12);
    expect(host.engine.notified.at(-1)).toBe('02:11:30 chat Minor');
  });

  it('an acknowledgement still covers an alert that is resent during the hold', async () => {
    const host = await Host.start({ escalatesAfter: '5m' });
    host.fire('A');
    await host.until(1);
    await host.engine.acknowledge('A');
    await host.reboot();
    await host.until(15);
    host.fire('A');
    await host.until(40);
    expect(host.engine.notified).toEqual(['02:00:30 chat A']);
  });

  it('the resolution of another alert is sent on time, and does not list the expired one as resolved', async () => {
    const host = await rebootDuringIncident({}, ['A', 'B']);
    host.fire('B');
    await host.until(12);
    host.resolve('B');
    await host.until(13);
    expect(host.engine.notified.slice(1)).toEqual(['02:13:00 chat A -B']);
  });

  it('an alert that was silenced before the reboot sends nothing', async () => {
    const host = await Host.start();
    host.fire('A');
    await host.until(1);
    await host.engine.silence('alertname', 'A', 60 * MINUTE);
    await host.reboot();
    await host.until(40);
    expect(host.engine.notified).toEqual(['02:00:30 chat A']);
  });

  it('an alert that expires under a silence is not reported when the silence ends', async () => {
    const host = await Host.start();
    await host.engine.silence('alertname', 'A', 12 * MINUTE);
    host.fire('A');
    await host.reboot();
    host.fire('B');
    await host.until(40);
    expect(host.engine.notified).toEqual([expect.stringMatching(/ chat B$/)]);
  });

  it('the hold ends on time between two flushes', async () => {
    const host = await rebootDuringIncident({ groupInterval: '7m' });
    await host.until(21);
    host.fire('A');
    await host.until(22);
    expect(host.engine.notified.slice(1)).toEqual(['02:20:00 chat -A', '02:21:30 chat A']);
  });

  it('a resolution that a silence has released is retried by the next flush', async () => {
    const host = await rebootDuringIncident();
    await host.until(12);
    await host.engine.silence('alertname', 'A', 30 * MINUTE);
    host.engine.rejectNotifications('chat');
    await host.until(14);
    host.engine.acceptNotifications('chat');
    await host.until(16);
    expect(host.engine.notified.slice(1)).toEqual(['02:15:00 chat -A']);
  });

  it('a hold that ends during a notification is followed by its resolution', async () => {
    const host = await rebootDuringIncident();
    await host.until(19);
    host.engine.slowDown('chat', 40_000);
    host.fire('B');
    await host.until(22);
    expect(host.engine.notified.slice(1)).toEqual([
      expect.stringMatching(/ chat A B$/),
      expect.stringMatching(/ chat -A B$/),
    ]);
  });

  it('the hold ends on time beside a firing alert', async () => {
    const host = await rebootDuringIncident({ groupInterval: '7m' }, ['A', 'B']);
    host.fire('B');
    await host.until(21);
    expect(host.engine.notified.slice(1)).toEqual(['02:20:00 chat -A B']);
  });

  it('a muted alert that has expired does not withhold the resolution of another', async () => {
    const host = await rebootDuringIncident({ muteAction: 'send_resolved_when_muted' }, ['A', 'B']);
    await host.engine.silence('alertname', 'A', 60 * MINUTE);
    host.fire('B');
    await host.until(12);
    host.resolve('B');
    await host.until(14);
    expect(host.engine.notified.slice(1)).toEqual(['02:13:00 chat -A -B']);
  });

  it('an alert from another sender resolves when it expires', async () => {
    const host = await rebootDuringIncident({ generatorUrl: '' });
    await host.until(12);
    expect(host.engine.notified.at(-1)).toMatch(/^02:10:.. chat -A$/);
  });

  it('Explain names the hold and its end', async () => {
    const host = await rebootDuringIncident();
    await host.until(12);
    const { engine } = host;
    const explained = engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    const { hold, routes } = await engine.settle(explained);
    expect(hold).toEqual({
      delays: 'resolution',
      cause: 'restart',
      until: '2026-03-02T02:20:00.000Z',
    });
    expect(routes[0]?.group?.integrations[0]?.next).toBe('held');
  });

  it('Explain names no hold once the resolution is sent', async () => {
    const host = await rebootDuringIncident();
    await host.until(11);
    const { engine } = host;
    await engine.silence('alertname', 'A', 30 * MINUTE);
    await host.until(13);
    const explained = engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } });
    expect((await engine.settle(explained)).hold).toBeUndefined();
  });

  it('Explain does not start the escalation timer of a new alert during the hold', async () => {
    const host = await rebootDuringIncident({ escalatesAfter: '12m' });
    await host.until(14);
    host.fire('B');
    const { engine } = host;
    await engine.clock.advance(5000);
    await engine.settle(engine.app.get(ExplainService).explain({ labels: { alertname: 'B' } }));
    await host.until(28);
    expect(engine.notified.filter((line) => line.includes('phone'))).toEqual(['02:26:30 phone B']);
  });
});
