import { describe, expect, it } from '@jest/globals';
import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { lastReceiptMs } from '../../alerts/expiry.ts';
import { SourceIntake } from '../../alerts/sources/source-intake.ts';
import { SOURCES_YAML, zabbix } from '../../alerts/sources/testing/messages.ts';
import { MINUTE_MS, SECOND_MS } from '../../base/duration.ts';
import { TRANSPORTS } from '../../cluster/link/testing/test-network.ts';
import { parseWorkingHours } from '../../contract/review-options.ts';
import { ExplainService } from '../../explain/explain.service.ts';
import { ReviewService } from '../../explain/review/review.service.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { Engine } from '../testing/engine.ts';
import { ALICE, ExampleTeam } from '../testing/example-team.ts';
import { type ClusterReplica, TestCluster } from '../testing/test-cluster.ts';

const KEEP_FIRING = `keep_firing: [{ matchers: ['alertname!="Other"'], for: 5m }]`;
const MAIN = `
route: { receiver: chat, group_by: [alertname], group_wait: 30s, group_interval: 1m }
receivers: [{ name: chat, webhook_configs: [{ url: http://chat }] }]`;
const generatorUrl = 'http://prometheus/graph?g0.expr=up';

const at = (time: string): number => Date.parse(`2026-03-02T${time}Z`);

describe('keep_firing on one server', () => {
  /** A fires at 02:00, and recovers at 02:02. */
  async function recovered(extensions = KEEP_FIRING): Promise<Engine> {
    const engine = await Engine.start({ main: MAIN, extensions }, '2026-03-02T02:00:00Z', {
      history: memoryHistory,
    });
    engine.fire('A');
    await engine.until('02:02');
    engine.resolve('A');
    return engine;
  }

  function stored(engine: Engine): Alert {
    const [alert] = engine.store.values();
    if (alert === undefined) throw new Error('no alert is stored');
    return alert;
  }

  const explain = (engine: Engine) =>
    engine.settle(engine.app.get(ExplainService).explain({ labels: { alertname: 'A' } }));

  it('resolves only a matching alert late', async () => {
    const engine = await recovered();
    engine.fire('Other');
    await engine.until('02:03');
    engine.resolve('Other');
    await engine.until('02:30');
    expect(engine.notified).toEqual([
      '02:00:30 chat A',
      '02:02:30 chat Other',
      '02:03:30 chat -Other',
      '02:07:30 chat -A',
    ]);
  });

  it('applies the longest of the matching rules', async () => {
    const rules = ['2m', '9m', '4m'].map((each) => `{ matchers: [alertname="A"], for: ${each} }`);
    const engine = await recovered(`keep_firing: [${rules.join()}]`);
    expect(stored(engine).endsAtMs).toBe(at('02:11:00'));
  });

  it.each([
    ['the same end, as Prometheus does', () => at('02:02:00')],
    ['a later end each time', (nowMs: number) => nowMs],
  ])('is not prolonged by a sender that repeats the recovery with %s', async (_, endOf) => {
    const engine = await recovered();
    for (let i = 0; i < 15; i++) {
      await engine.clock.advance(MINUTE_MS);
      engine.post('A', { startsAtMs: at('02:00:00'), endsAtMs: endOf(engine.clock.now()) });
    }
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:07:30 chat -A']);
  });

  it('continues the firing with a new start, and counts from the next recovery', async () => {
    const engine = await recovered();
    await engine.until('02:06');
    engine.fire('A');
    expect(stored(engine).startsAtMs).toBe(at('02:00:00'));
    expect((await explain(engine)).recovered).toBeUndefined();
    await engine.until('02:10');
    engine.resolve('A');
    await engine.until('02:30');
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:15:30 chat -A']);
  });

  it('keeps firing while one Prometheus resends an old recovery and the other fires', async () => {
    const engine = await recovered();
    for (let i = 0; i < 14; i++) {
      await engine.clock.advance(10 * SECOND_MS);
      engine.post('A', { startsAtMs: at('02:00:05'), endsAtMs: engine.clock.now() + 240_000 });
      await engine.clock.advance(10 * SECOND_MS);
      engine.post('A', { startsAtMs: at('02:00:00'), endsAtMs: at('02:02:00') });
      await engine.clock.advance(40 * SECOND_MS);
    }
    expect(engine.notified).toEqual(['02:00:30 chat A']);
  });

  it('never starts a firing with a recovery', async () => {
    const engine = await recovered();
    engine.post('B', { startsAtMs: at('02:01:00'), endsAtMs: at('02:02:00') });
    await engine.until('02:30');
    expect(engine.notified.join()).not.toContain('B');
  });

  it('closes a muted group, so that its next firing pages', async () => {
    const engine = await recovered();
    await engine.silence('alertname', 'A', 10 * MINUTE_MS);
    await engine.until('02:11');
    engine.fire('A');
    await engine.until('02:15');
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:07:30 chat -A', '02:12:30 chat A']);
  });

  it('closes a muted group after a restart without the rule', async () => {
    const first = await recovered();
    await first.silence('alertname', 'A', 10 * MINUTE_MS);
    await first.reload({ extensions: 'keep_firing: []' });
    await first.until('02:03');
    const engine = await first.crash();
    await engine.until('02:11');
    engine.fire('A');
    await engine.until('02:15');
    expect(engine.notified.slice(-2).map((line) => line.slice(9))).toEqual(['chat -A', 'chat A']);
  });

  it('says when the alert resolves, also after a restart, and then that it has resolved', async () => {
    const first = await recovered();
    await first.until('02:03');
    const engine = await first.crash();
    expect((await explain(engine)).recovered?.at).toBe('2026-03-02T02:02:00.000Z');
    await engine.until('02:10');
    const { fires, recovered: after, timeline } = await explain(engine);
    expect([fires, after, timeline?.expiry]).toEqual([false, undefined, undefined]);
    expect(timeline?.endsAt).toMatch(/T02:07:0/);
    expect(lastReceiptMs(stored(engine))).toBeUndefined();
  });

  it('does not page for a recovery that is resent after a long downtime', async () => {
    const first = await recovered();
    await first.until('02:03');
    const engine = await first.crash(6 * MINUTE_MS);
    engine.post('A', { startsAtMs: at('02:00:00'), endsAtMs: at('02:02:00') });
    expect(isResolvedAt(stored(engine), engine.clock.now())).toBe(true);
  });

  it('resolves by hand immediately, despite the resent recovery', async () => {
    const engine = await recovered();
    await engine.until('02:03');
    await engine.settle(engine.app.get(SourceIntake).resolve(stored(engine)));
    engine.post('A', { startsAtMs: at('02:00:00'), endsAtMs: at('02:02:00') });
    await engine.until('02:30');
    expect(engine.notified).toEqual(['02:00:30 chat A', '02:03:30 chat -A']);
  });

  it('does not count a resent recovery as a heartbeat, or delay the end of a missing one', async () => {
    const heartbeat = `expected_alerts: [{ name: a, matchers: [alertname="A"], for: 3m }]`;
    const engine = await recovered(`${KEEP_FIRING}\n${heartbeat}`);
    await engine.until('02:04');
    engine.fire('A');
    await engine.until('02:06');
    expect(engine.notified.filter((line) => line.includes('ExpectedAlertMissing'))).toEqual([
      expect.stringMatching(/^02:03:.. chat Exp/),
      expect.stringMatching(/^02:04:.. chat -Exp/),
    ]);
  });

  it.each([
    ['is suggested by the review', '', 4, { flaps: 3, keepFiringMs: 5 * MINUTE_MS }],
    ['makes the flaps one firing in the review', KEEP_FIRING, 1, undefined],
  ])('%s', async (_, extensions, firings, flapping) => {
    const engine = await recovered(extensions);
    for (let i = 0; i < 3; i++) {
      await engine.clock.advance(4 * MINUTE_MS);
      engine.fire('A');
      await engine.clock.advance(2 * MINUTE_MS);
      engine.resolve('A');
    }
    await engine.until('03:00');
    const workingHours = parseWorkingHours('mon-fri 09:00-18:00');
    if (workingHours === undefined) throw new Error('invalid working hours');
    const { rows } = await engine.settle(
      engine.app.get(ReviewService).review({
        fromMs: at('01:00:00'),
        toMs: at('03:00:00'),
        timeZone: 'UTC',
        workingHours,
        conditions: [],
        receiver: null,
        countBy: ['alertname'],
        sort: 'firings',
        limit: 10,
      }),
    );
    expect(rows.map((row) => [row.firings, row.flapping])).toEqual([[firings, flapping]]);
  });
});

describe.each(TRANSPORTS)('keep_firing in a cluster with %s', (transport) => {
  async function start(): Promise<readonly [TestCluster, ClusterReplica, ClusterReplica]> {
    const extensions = `${SOURCES_YAML}\n${KEEP_FIRING}`;
    const cluster = new TestCluster(transport, { main: MAIN, extensions });
    const replicas = [await cluster.start('a'), await cluster.start('b')] as const;
    await cluster.advance(MINUTE_MS);
    return [cluster, ...replicas];
  }

  async function post(cluster: TestCluster, replica: ClusterReplica, body: unknown): Promise<void> {
    await Promise.all([replica.postToSource('zabbix', body), cluster.advance(MINUTE_MS)]);
  }

  const problem = (id: string) => zabbix({ event_id: id });
  const recovery = (id: string) => zabbix({ event_id: id, event_value: '0' });
  const statuses = ({ notified }: TestCluster) => notified.map((each) => each.split(' ').at(-1));

  it('shares a recovery that one replica received, and keeps it from an empty replica', async () => {
    const [cluster, a, b] = await start();
    const firing = { generatorUrl, startsAtMs: cluster.nowMs, endsAtMs: cluster.nowMs + 240_000 };
    for (const replica of [a, b]) replica.post(firing);
    await cluster.advance(MINUTE_MS);
    const resolved = { ...firing, endsAtMs: cluster.nowMs };
    a.post(resolved);
    await cluster.advance(MINUTE_MS);
    cluster.network.isolated.add('c');
    const c = await cluster.start('c');
    c.post(resolved);
    cluster.network.isolated.delete('c');
    await cluster.advance(3 * MINUTE_MS);
    for (const { firing } of [a, b, c])
      expect(firing.map(({ recoveredAtMs, endsAtMs }) => [recoveredAtMs, endsAtMs])).toEqual([
        [resolved.endsAtMs, resolved.endsAtMs + 5 * MINUTE_MS],
      ]);
    await cluster.advance(5 * MINUTE_MS);
    expect(statuses(cluster)).toEqual(['firing', 'resolved']);
  });

  it.each([
    ['during an earlier recovery', 1],
    ['after an earlier resolution', 7],
  ])('is not cut short by a replica that was killed %s', async (_, killedAfterMinutes) => {
    const [cluster, a, b] = await start();
    const flap = async (...replicas: ClusterReplica[]) => {
      const firing = { generatorUrl, startsAtMs: cluster.nowMs, endsAtMs: cluster.nowMs + 360_000 };
      for (const replica of replicas) replica.post(firing);
      await cluster.advance(5 * MINUTE_MS);
      const resolved = { ...firing, endsAtMs: cluster.nowMs };
      for (const replica of replicas) replica.post(resolved);
      return resolved;
    };
    const first = await flap(a, b);
    for (let i = 0; i < killedAfterMinutes; i++) {
      await cluster.advance(MINUTE_MS);
      for (const replica of [a, b]) replica.post(first);
    }
    await cluster.advance(10 * SECOND_MS);
    await b.kill();
    const second = await flap(a);
    await cluster.advance(MINUTE_MS);
    const before = statuses(cluster);
    // Prometheus reaches it before its peer does.
    cluster.network.isolated.add('b');
    const restarted = await cluster.start('b', { disk: b.parts.disk });
    restarted.post(second);
    cluster.network.isolated.delete('b');
    await cluster.advance(3 * MINUTE_MS);
    expect([a.firing.length, restarted.firing.length, statuses(cluster)]).toEqual([1, 1, before]);
    await cluster.advance(5 * MINUTE_MS);
    expect(statuses(cluster)).toEqual([...before, 'resolved']);
  });

  it("continues a source's alert under a new ID, on another replica", async () => {
    const [cluster, a, b] = await start();
    await post(cluster, a, problem('1'));
    await post(cluster, b, recovery('1'));
    await post(cluster, a, problem('2'));
    await cluster.advance(10 * MINUTE_MS);
    await post(cluster, b, recovery('2'));
    await cluster.advance(3 * MINUTE_MS);
    expect(statuses(cluster)).toEqual(['firing']);
    await cluster.advance(3 * MINUTE_MS);
    expect(statuses(cluster)).toEqual(['firing', 'resolved']);
  });

  it('does not end a firing that only the other side of a partition received', async () => {
    const [cluster, a, b] = await start();
    await post(cluster, a, problem('1'));
    await post(cluster, a, recovery('1'));
    cluster.network.isolated.add('b');
    await post(cluster, a, problem('1'));
    await cluster.advance(6 * MINUTE_MS);
    cluster.network.isolated.delete('b');
    await cluster.advance(5 * MINUTE_MS);
    expect([a.firing.length, b.firing.length]).toEqual([1, 1]);
    expect(statuses(cluster).at(-1)).toBe('firing');
  });

  describe('and the on-call example', () => {
    const faults: Record<string, (team: ExampleTeam) => Promise<void>> = {
      'no fault': () => Promise.resolve(),
      'the death of the first replica': (team) => team.kill('a'),
      'a restart of every replica': async (team) => {
        const disks = [...team.replicas].map(([name, { parts }]) => [name, parts.disk] as const);
        for (const [name] of disks) await team.kill(name);
        for (const [name, disk] of disks) await team.startReplica(name, disk);
      },
    };

    it.each(Object.entries(faults))('calls the backup on time after %s', async (_, fault) => {
      const team = await ExampleTeam.start({ transport, keepsFiring: true });
      const { cluster } = team;
      team.twilio.behaviors.set(ALICE, 'hang up');
      const beganMs = cluster.nowMs;
      const labels = { alertname: 'Down', severity: 'critical' };
      // Each Prometheus fires for six minutes of every nine, and posts once a minute. The second is 20 seconds behind.
      for (let second = 0; second < 12 * 60; second += 20) {
        if (second === 7 * 60 + 40) await fault(team);
        const startsAtMs = beganMs + (Math.floor(second / 540) * 540 + (second % 60)) * SECOND_MS;
        const endsAtMs =
          second % 540 < 360 ? cluster.nowMs + 4 * MINUTE_MS : startsAtMs + 6 * MINUTE_MS;
        if (second % 60 < 40)
          for (const replica of team.replicas.values())
            replica.post({ labels, generatorUrl, startsAtMs, endsAtMs });
        await cluster.advance(beganMs + (second + 20) * SECOND_MS - cluster.nowMs);
      }
      expect(team.calls.find((call) => call.includes('bob'))).toMatch(/^60\ds bob/);
    });
  });
});
