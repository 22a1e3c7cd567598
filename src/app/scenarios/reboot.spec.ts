// The host of Prometheus and Tocsin reboots. Prometheus then needs each rule's `for` again before it resends an alert.
import { describe, expect, it } from '@jest/globals';
import type { Alert } from '../../alerts/alert.ts';
import { isExpired, lastReceiptIfExpired } from '../../alerts/expiry.ts';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Engine } from '../testing/engine.ts';

const MINUTE = 60_000;
const PROMETHEUS_URL = 'http://prometheus:9090/graph?g0.expr=up+%3D%3D+0&g0.tab=1';
const CONFIG = `
route: { receiver: chat, group_wait: 30s, group_interval: 1m }
receivers: [{ name: chat, webhook_configs: [{ url: 'http://hook/' }] }]`;

type Sender = Partial<Pick<Alert, 'generatorUrl' | 'timeout'>>;

class Host {
  engine: Engine;
  /** The start of each alert that the sender reports. */
  readonly #firing = new Map<string, number>();
  readonly #sender: Sender;

  constructor(engine: Engine, sender: Sender) {
    this.engine = engine;
    this.#sender = sender;
  }

  fire(name: string): void {
    this.#firing.set(name, this.engine.clock.now());
    this.#post(name);
  }

  /** Advances to a minute after 02:00, and resends the firing alerts every minute. */
  async until(minute: number): Promise<void> {
    while (this.engine.clock.now() < Date.parse('2026-03-02T02:00:00Z') + minute * MINUTE) {
      await this.engine.clock.advance(MINUTE);
      for (const name of this.#firing.keys()) this.#post(name);
    }
  }

  /** Both programs stop at 02:05, and start at 02:06. The restored alerts expire at 02:10. */
  async reboot(): Promise<void> {
    await this.until(5);
    this.#firing.clear();
    this.engine = await this.engine.crash(MINUTE);
  }

  #post(alertname: string): void {
    const { app, clock, store } = this.engine;
    const alert = new AlertBuilder(clock.now(), app.get(LabelInterner)).alert({
      labels: { alertname },
      startsAtMs: this.#firing.get(alertname) ?? 0,
      endsAtMs: clock.now() + 4 * MINUTE,
      ...this.#sender,
    });
    store.put([alert], clock.now());
  }
}

async function rebootDuringIncident(
  sender: Sender = { generatorUrl: PROMETHEUS_URL },
): Promise<Host> {
  const engine = await Engine.start({ main: CONFIG, extensions: '' }, '2026-03-02T02:00:00Z');
  const host = new Host(engine, sender);
  host.fire('A');
  await host.reboot();
  return host;
}

describe('after a reboot', () => {
  it('an alert that is resent within its lifetime is neither resolved nor paged again', async () => {
    const host = await rebootDuringIncident();
    await host.until(9);
    host.fire('A');
    await host.until(40);
    expect(host.engine.notified).toEqual(['02:00:30 chat A']);
  });

  it('an alert that is never resent is no longer reported when it expires', async () => {
    const host = await rebootDuringIncident();
    await host.until(40);
    const { notified, notifications } = host.engine;
    expect(notified).toEqual(['02:00:30 chat A', expect.stringMatching(/^02:10:.. chat -A$/)]);
    const [receiptMs] = notifications.at(-1)?.alerts.map(lastReceiptIfExpired) ?? [];
    expect(receiptMs).toBeGreaterThanOrEqual(Date.parse('2026-03-02T02:04:00Z'));
    expect(receiptMs).toBeLessThanOrEqual(Date.parse('2026-03-02T02:05:00Z'));
  });

  it.each([
    ['vmalert', 'no longer reported', { generatorUrl: 'http://vmalert/vmalert/alert?group_id=1' }],
    ['a script', 'resolved', { generatorUrl: '' }],
    [
      'a webhook',
      'resolved',
      { generatorUrl: 'http://grafana/alerting/grafana/a/view', timeout: true },
    ],
  ])('an expired alert from %s is %s', async (_, shownAs, sender) => {
    const host = await rebootDuringIncident(sender);
    await host.until(12);
    const alerts = host.engine.notifications[1]?.alerts;
    expect(alerts?.map(isExpired)).toEqual([shownAs !== 'resolved']);
  });

  it.each(['A', 'B'])('alert %s opens a new incident after that expiry', async (name) => {
    const host = await rebootDuringIncident();
    await host.until(12);
    host.fire(name);
    await host.until(40);
    expect(host.engine.notified.slice(1)).toEqual([
      expect.stringMatching(/^02:10:.. chat -A$/),
      `02:12:30 chat ${name}`,
    ]);
  });
});
