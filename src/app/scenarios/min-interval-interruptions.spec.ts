// A reload, crash or handover ends the flush of an alert that has resolved while it waits for `min_interval`.
import { describe, expect, it } from '@jest/globals';
import { MINUTE_MS } from '../../base/duration.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const sms = (interval: string, sendResolved = false): string =>
  `{ url: 'http://sms/\${person.name}', send_resolved: ${sendResolved}, min_interval: ${interval} }`;
const PUSH = "{ url: 'http://push/${person.name}' }";

/** Two groups fire, two minutes before Bob takes over from Alice. The second has to wait for an SMS. */
class Lab {
  readonly cluster: TestCluster;
  readonly replicas = new Map<string, ClusterReplica>();
  /** The accepted requests, such as `60s sms/alice`. */
  readonly requests: string[] = [];
  failing: string | undefined;
  #startsAtMs = 0;
  readonly #httpSender: HttpSender = {
    redact: (text) => text,
    close: () => Promise.resolve(),
    send: ({ url }) => {
      const target = url.replace('http://', '');
      const isFailing = target === this.failing;
      const second = Math.round((this.cluster.nowMs - this.#startsAtMs) / 1000);
      if (!isFailing) this.requests.push(`${second}s ${target}`);
      return Promise.resolve({ status: isFailing ? 503 : 200, headers: {}, body: '' });
    },
  };

  constructor(integrations: readonly string[], groupInterval = '5m') {
    this.cluster = new TestCluster('gossip', {
      main: `
route: { receiver: team, group_by: [alertname], group_wait: 0s, group_interval: ${groupInterval} }
receivers: [{ name: team }]`,
      extensions: `
people: [{ name: alice }, { name: bob }]
contact_methods: [{ name: phone, http_configs: [${integrations.join()}] }]
schedules:
  - { name: ops, location: UTC, rotations: [{ start: '2025-12-25T00:03', every: 1w, members: [alice, bob] }] }
receivers: [{ name: team, http_configs: [{ url: http://team }], escalation: { schedule: ops, steps: [{ by: phone }] } }]`,
    });
  }

  async start(names: readonly string[] = ['a'], lifetimeMs?: number): Promise<this> {
    for (const name of names)
      this.replicas.set(name, await this.cluster.start(name, { httpSender: this.#httpSender }));
    await this.cluster.advance(MINUTE_MS);
    this.#startsAtMs = this.cluster.nowMs;
    return this.fire(lifetimeMs);
  }

  fire(lifetimeMs = 20_000): this {
    const startsAtMs = this.cluster.nowMs;
    for (const replica of this.replicas.values())
      for (const alertname of ['First', 'Second'])
        replica.post({ labels: { alertname }, startsAtMs, endsAtMs: startsAtMs + lifetimeMs });
    return this;
  }

  async until(second: number): Promise<readonly string[]> {
    await this.cluster.advance(this.#startsAtMs + second * 1000 - this.cluster.nowMs);
    return this.requests;
  }

  async reload(): Promise<void> {
    for (const { parts } of this.replicas.values())
      await Promise.all([parts.app.get(ConfigReloader).reload(), this.cluster.advance(0)]);
  }

  async crash(downtimeMs: number): Promise<void> {
    for (const [name, replica] of this.replicas) {
      await Promise.all([replica.kill(), this.cluster.advance(downtimeMs)]);
      const options = { httpSender: this.#httpSender, disk: replica.parts.disk };
      this.replicas.set(name, await this.cluster.start(name, options));
    }
  }
}

describe.each([
  ['one replica', ['a']],
  ['three replicas', ['a', 'b', 'c']],
])('with %s, the alert', (_deployment, names) => {
  it('is sent after a reload', async () => {
    const lab = await new Lab([sms('1m')]).start(names);
    await lab.until(40);
    await lab.reload();
    expect(await lab.until(600)).toEqual(['0s sms/alice', '60s sms/alice']);
  });

  it.each([false, true])(
    'is sent again for its next firing, with another reload: %s',
    async (reloads) => {
      const lab = await new Lab([sms('160s')]).start(names);
      await lab.until(600);
      lab.fire();
      await lab.until(640);
      if (reloads) await lab.reload();
      expect((await lab.until(1200)).slice(1)).toEqual([
        '120s sms/bob',
        '600s sms/bob',
        '760s sms/bob',
      ]);
    },
  );

  it.each(['1m', '5m'])(
    'is sent to the next person, with a group_interval of %s',
    async (interval) => {
      const lab = await new Lab([sms('160s')], interval).start(names);
      expect(await lab.until(600)).toEqual(['0s sms/alice', '120s sms/bob']);
    },
  );

  it.each(['1m', '5m'])(
    'is not sent to the next person after a push, with a group_interval of %s',
    async (interval) => {
      const lab = await new Lab([sms('160s'), PUSH], interval).start(names);
      const requests = await lab.until(600);
      expect(requests).toContain('0s sms/alice');
      expect(requests.filter((each) => each.endsWith('bob'))).toEqual([]);
    },
  );
});

describe('after a crash of a single server, the alert', () => {
  it.each([false, true])('is sent, with send_resolved: %s', async (sendResolved) => {
    const lab = await new Lab([sms('30s', sendResolved)]).start();
    await lab.until(25);
    await lab.crash(MINUTE_MS);
    expect(await lab.until(110)).toEqual(['0s sms/alice', '95s sms/alice']);
  });

  it('is not repeated if it was sent while another integration kept the flush open', async () => {
    const lab = new Lab([sms('30s'), PUSH]);
    lab.failing = 'push/alice';
    await lab.start();
    await lab.until(35);
    await lab.crash(0);
    expect(await lab.until(110)).toEqual(['0s sms/alice', '30s sms/alice']);
  });

  it('is not sent as firing after a long downtime', async () => {
    const lab = await new Lab([sms('30s')]).start();
    await lab.until(25);
    await lab.crash(10 * MINUTE_MS);
    expect(await lab.until(1200)).toEqual(['0s sms/alice']);
  });
});

it('falls back on time if a push fails beside a waiting SMS', async () => {
  const lab = new Lab([sms('160s'), PUSH], '1m');
  lab.failing = 'push/alice';
  await lab.start(['a'], 50_000);
  const requests = await lab.until(600);
  expect(requests.filter((each) => each.startsWith('45s team'))).toHaveLength(2);
});
