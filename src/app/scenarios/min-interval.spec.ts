import { describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { sleep } from '../../base/clock.ts';
import { HOUR_MS, MINUTE_MS } from '../../base/duration.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import type { Notifier } from '../../notify/notifier.ts';
import { failing, SENT } from '../../notify/testing/pipeline-lab.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const STORM = Array.from({ length: 12 }, (_, i) => `Storm${i}`);

interface LabOptions {
  readonly intervalS?: number;
  readonly groupInterval?: string;
  /** `chat` escalates to the phone after 5 seconds. */
  readonly receiver?: 'chat' | 'phone';
  /** The delay after which an undelivered notification of the phone goes to `backup`. */
  readonly fallbackAfter?: string;
  /** A template with `.Speech` makes the request a call. */
  readonly text?: string;
}

/** Replicas that call one phone. A call is accepted after 3 seconds. */
class PhoneLab {
  readonly cluster: TestCluster;
  readonly replicas = new Map<string, ClusterReplica>();
  /** What happens to the calls of a replica, by its name. */
  readonly faults = new Map<string, 'fails' | 'hangs'>();
  /** When `backup` was notified, in seconds since the first alert. */
  readonly fallbacks: number[] = [];
  readonly #calls: { readonly atMs: number; readonly alerts: number }[] = [];
  readonly #intervalMs: number;
  #firstAlertMs: number | undefined;

  constructor(transport: (typeof TRANSPORTS)[number], options: LabOptions = {}) {
    const { intervalS = 30, groupInterval = '5m', receiver = 'phone', fallbackAfter } = options;
    const { text = 'hi' } = options;
    const fallback =
      fallbackAfter && `{ unless: delivered, after: ${fallbackAfter}, receiver: backup }`;
    this.#intervalMs = intervalS * 1000;
    this.cluster = new TestCluster(transport, {
      main: `
route: { receiver: ${receiver}, group_by: [alertname], group_wait: 0s, group_interval: ${groupInterval} }
receivers:
  - { name: chat, webhook_configs: [{ url: http://chat }] }
  - { name: backup, webhook_configs: [{ url: http://backup }] }
  - { name: phone }`,
      extensions: `
receivers:
  - { name: chat, follow_ups: [{ unless: acknowledged, after: 5s, receiver: phone }] }
  - name: phone
    follow_ups: [${fallback ?? ''}]
    http_configs: [{ url: http://phone, send_resolved: false, min_interval: ${intervalS}s, form: { say: '${text}' } }]`,
    });
  }

  /** The accepted calls: seconds since the first alert, and the number of alerts. */
  get calls(): readonly (readonly [second: number, alerts: number])[] {
    return this.#calls.map(({ atMs, alerts }) => [this.#secondOf(atMs), alerts]);
  }

  async start(...names: string[]): Promise<this> {
    for (const name of names)
      this.replicas.set(name, await this.cluster.start(name, { notifier: this.#notifier(name) }));
    await this.cluster.advance(MINUTE_MS);
    return this;
  }

  async kill(name: string): Promise<void> {
    await Promise.all([this.replicas.get(name)?.kill(), this.cluster.advance(0)]);
    this.replicas.delete(name);
  }

  /** A lifetime of 0 resolves the alerts. */
  post(names: readonly string[], lifetimeMs = HOUR_MS): void {
    const { nowMs } = this.cluster;
    const times = { startsAtMs: (this.#firstAlertMs ??= nowMs), endsAtMs: nowMs + lifetimeMs };
    for (const replica of this.replicas.values())
      for (const alertname of names) replica.post({ labels: { alertname }, ...times });
  }

  /** The names of the failure metrics that are above 0 on any replica. */
  async failureMetrics(): Promise<readonly string[]> {
    const scrapes = [...this.replicas.values()].map(({ parts }) =>
      parts.app.get(Registry).metrics(),
    );
    const [texts] = await Promise.all([Promise.all(scrapes), this.cluster.advance(0)]);
    const pattern = /^\w+_(?:notifications_failed_total|undelivered_alerts)(?=\{.*\} [1-9])/gm;
    return [...new Set(texts.join('\n').match(pattern))].sort();
  }

  #secondOf(atMs: number): number {
    return Math.round((atMs - (this.#firstAlertMs ?? 0)) / 1000);
  }

  #notifier(replica: string): Notifier {
    const { clock } = this.cluster.network;
    const rateLimit = { burst: 1, everyMs: this.#intervalMs };
    return {
      destinationOf: ({ receiver: key }) => ({
        key,
        readBy: 'people',
        ...(key === 'phone' && { rateLimit }),
      }),
      notify: async ({ receiver, alerts }, signal) => {
        if (receiver === 'backup') this.fallbacks.push(this.#secondOf(this.cluster.nowMs));
        if (receiver !== 'phone') return SENT;
        if (this.faults.get(replica) === 'hangs') await sleep(clock, HOUR_MS, signal);
        if (alerts[0]?.alert.labels.get('alertname') === 'Rejected') return failing(false);
        if (this.faults.has(replica)) return failing(true);
        this.#calls.push({ atMs: this.cluster.nowMs, alerts: alerts.length });
        await sleep(clock, 3000, signal);
        return SENT;
      },
    };
  }
}

describe.each(TRANSPORTS)('min_interval over %s', (transport) => {
  const start = (options?: LabOptions): Promise<PhoneLab> =>
    new PhoneLab(transport, options).start('a', 'b', 'c');

  it('places the same calls as a single server', async () => {
    const lab = await start();
    lab.post(STORM);
    await lab.cluster.advance(35_000);
    lab.post(['Next']);
    await lab.cluster.advance(3 * MINUTE_MS);
    expect(lab.calls).toEqual([
      [0, 1],
      [30, 11],
      [60, 1],
    ]);
  });

  it('still holds after the calling replica is killed', async () => {
    const lab = await start({ intervalS: 60 });
    lab.post(STORM);
    await lab.cluster.advance(5000);
    await lab.kill('a');
    await lab.cluster.advance(3 * MINUTE_MS);
    expect(lab.calls).toEqual([
      [0, 1],
      [60, 11],
    ]);
  });

  it('holds while the first replica waits for a peer that does not respond', async () => {
    const lab = await start();
    lab.post(STORM);
    await lab.cluster.advance(29_000);
    lab.cluster.network.fault = (from, to) => (from === 'c' && to === 'a' ? 'lose-batch' : 'none');
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.calls).toEqual([
      [0, 1],
      [33, 11],
    ]);
  });

  it('applies to a replica that joins during the interval', async () => {
    const lab = await new PhoneLab(transport, { intervalS: 120 }).start('b', 'c');
    lab.post(['First']);
    await lab.cluster.advance(5000);
    await lab.start('a');
    lab.post(['Second']);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.calls).toEqual([
      [0, 1],
      [120, 1],
    ]);
  });

  it.each([
    ['fails', 5, 16],
    ['fails', 600, 16],
    ['hangs', 600, 31],
  ] as const)(
    'lets a peer call if the first replica %s, with an interval of %i s',
    async (fault, intervalS, withinS) => {
      const lab = await start({ intervalS });
      lab.faults.set('a', fault);
      lab.post(['First']);
      await lab.cluster.advance(withinS * 1000);
      expect(lab.calls).toHaveLength(1);
    },
  );

  it('leaves the last replica time to call if group_interval is shorter than its peer wait', async () => {
    const lab = await start({ groupInterval: '10s' });
    lab.faults.set('a', 'fails').set('b', 'fails');
    lab.post(STORM);
    await lab.cluster.advance(10 * MINUTE_MS);
    expect(lab.calls.reduce((sum, [, alerts]) => sum + alerts, 0)).toBe(STORM.length);
  });

  it('drops a waiting escalation whose alert resolves', async () => {
    const lab = await start({ receiver: 'chat' });
    lab.post(['First']);
    await lab.cluster.advance(20_000);
    lab.post(['Second']);
    await lab.cluster.advance(10_000);
    lab.post(['Second'], 0);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.calls).toEqual([[5, 1]]);
  });
});

const DEPLOYMENTS = [
  ['one replica', ['a']],
  ['three replicas', ['a', 'b', 'c']],
] as const;

describe.each(DEPLOYMENTS)('a fallback with %s', (_deployment, names) => {
  const start = (fallbackAfter = '45s'): Promise<PhoneLab> =>
    new PhoneLab('gossip', { intervalS: 120, fallbackAfter }).start(...names);

  it('is not paged while a notification waits for min_interval', async () => {
    const lab = await start();
    lab.post(['First', 'Second']);
    await lab.cluster.advance(4 * MINUTE_MS);
    expect(lab.calls.map(([second]) => second)).toEqual([0, 120]);
    expect(lab.fallbacks).toEqual([]);
  });

  it('is paged if the request after the wait fails', async () => {
    const lab = await start();
    lab.post(['First', 'Second']);
    await lab.cluster.advance(MINUTE_MS);
    for (const name of names) lab.faults.set(name, 'fails');
    await lab.cluster.advance(3 * MINUTE_MS);
    expect(lab.fallbacks).toEqual([130]);
  });

  it('does not wait for a call, which is dropped if its alert resolves', async () => {
    const options = { intervalS: 120, fallbackAfter: '45s', text: '{{ .Speech }}' };
    const lab = await new PhoneLab('gossip', options).start(...names);
    lab.post(['First', 'Second']);
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.fallbacks).toEqual([45]);
  });

  it('does not wait for the intervals of other groups after a rejection', async () => {
    const lab = await new PhoneLab('gossip', { fallbackAfter: '45s' }).start(...names);
    lab.post(['Rejected']);
    await lab.cluster.advance(41_000);
    lab.post(['Other']);
    await lab.cluster.advance(MINUTE_MS);
    expect(lab.fallbacks).toEqual([45]);
  });

  it('does not wait for the interval of a failed request', async () => {
    const lab = await start('5s');
    for (const name of names) lab.faults.set(name, 'fails');
    lab.post(['First']);
    await lab.cluster.advance(3 * MINUTE_MS);
    expect(lab.fallbacks).toEqual([5]);
  });
});

describe.each(DEPLOYMENTS)(
  'an alert that resolves while it waits, with %s',
  (_deployment, names) => {
    async function start(): Promise<PhoneLab> {
      const lab = await new PhoneLab('gossip', { intervalS: 200, groupInterval: '1m' }).start(
        ...names,
      );
      lab.post(['First', 'Short']);
      await lab.cluster.advance(20_000);
      lab.post(['Short'], 0);
      return lab;
    }

    it('is sent once without send_resolved, and again for its next firing', async () => {
      const lab = await start();
      await lab.cluster.advance(580_000);
      lab.post(['Short']);
      await lab.cluster.advance(MINUTE_MS);
      expect(lab.calls.map(([second]) => second)).toEqual([0, 200, 600]);
    });

    it.each([
      ['is retried after a failed request', 4, 2],
      ['is not sent after a long outage', 10, 1],
    ])('%s', async (_title, outageMinutes, calls) => {
      const lab = await start();
      for (const name of names) lab.faults.set(name, 'fails');
      await lab.cluster.advance(outageMinutes * MINUTE_MS);
      lab.faults.clear();
      await lab.cluster.advance(10 * MINUTE_MS);
      expect(lab.calls).toHaveLength(calls);
    });
  },
);

describe('a wait for min_interval that outlasts its flush', () => {
  it('is not reported as a failure', async () => {
    const lab = await new PhoneLab('gossip', { intervalS: 540 }).start('a');
    lab.post(['First', 'Second']);
    await lab.cluster.advance(8 * MINUTE_MS);
    expect(await lab.failureMetrics()).toEqual([]);
    await lab.cluster.advance(2 * MINUTE_MS);
    expect(lab.calls).toEqual([
      [0, 1],
      [540, 1],
    ]);
  });

  it.each(['fails', 'hangs'] as const)(
    'does not hide an earlier request that %s',
    async (fault) => {
      const lab = await new PhoneLab('gossip', { intervalS: 540, groupInterval: '1m' }).start('a');
      lab.faults.set('a', fault);
      lab.post(['First']);
      await lab.cluster.advance(8 * MINUTE_MS);
      expect(await lab.failureMetrics()).toEqual([
        'alertmanager_notifications_failed_total',
        'tocsin_integration_undelivered_alerts',
      ]);
    },
  );
});

it('combines groups that have already waited for 30 seconds, however few', async () => {
  const lab = await new PhoneLab('gossip').start('a');
  lab.post(STORM.slice(0, 3));
  await lab.cluster.advance(2 * MINUTE_MS);
  expect(lab.calls).toEqual([
    [0, 1],
    [30, 2],
  ]);
});
