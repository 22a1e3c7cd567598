import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { Scheduler } from '../../base/scheduler.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { recordsWith } from '../../cluster/testing/stub-records.ts';
import { isResolvedAt } from '../alert.ts';
import { AlertsMetrics } from '../alerts.metrics.ts';
import { AlertStore } from '../alert-store.ts';
import type { StateCompleteness } from '../completeness/state-completeness.ts';
import { AlertBuilder } from '../testing/builders.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { RecordCollection } from '../../cluster/records/record-collection.ts';
import { loadConfig } from '../../config/load.ts';
import { ExpectedAlerts } from './expected-alerts.ts';
import { ExpectedMetrics } from './expected.metrics.ts';
import { type Expectation, MAX_SENDERS } from './schema.ts';
import { decodeHeartbeat, encodeHeartbeat, type Heartbeat } from './heartbeat-message.ts';
import { type SenderRecord, SENDER_KIND } from './sender-kind.ts';

const MINUTE = 60_000;

function expectations(more = ''): readonly Expectation[] {
  const item = `{ name: prom, matchers: [alertname="Watchdog"], group_by: [cluster], labels: { severity: critical }${more} }`;
  const { config } = loadConfig({
    text: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    file: 'a.yml',
    mode: 'utf8',
    extensions: { file: 'b.yml', text: `expected_alerts: [${item}]` },
  });
  return config.extensions?.expectedAlerts ?? [];
}

/** A replica with its alerts. */
class Replica {
  readonly clock: ManualClock;
  readonly registry = new Registry();
  readonly logger = new MemoryLogger();
  readonly store: AlertStore;
  readonly expected: ExpectedAlerts;
  readonly sent: Heartbeat[] = [];
  readonly published: SenderRecord[] = [];
  readonly senders = new RecordCollection(
    SENDER_KIND,
    { keep: () => undefined, save: () => Promise.resolve(true), remove: () => undefined },
    (sender) => this.published.push(sender),
  );
  readonly completeness = { defersToOwner: false, reachesNoPeer: false };
  readonly builder: AlertBuilder;

  constructor(clock: ManualClock, held = new AlertBuilder(clock.now())) {
    this.clock = clock;
    this.builder = held;
    const { registry } = this;
    const metrics = new AlertsMetrics(registry, testFlags());
    this.store = new AlertStore(metrics, testFlags(), new MemoryLogger());
    this.expected = new ExpectedAlerts(
      this.store,
      recordsWith(this.senders),
      new ClusterConnection(),
      stub<StateCompleteness>(this.completeness),
      held.interner,
      new ExpectedMetrics(registry),
      stub<Scheduler>({ every: () => undefined }),
      clock,
      this.logger,
    );
    this.expected.onHeartbeat((each) => this.sent.push(decodeHeartbeat(encodeHeartbeat(each))));
  }

  /** The scraped value of a gauge. */
  async gauge(name: string): Promise<readonly string[]> {
    const text = await this.registry.getSingleMetricAsString(`tocsin_expected_alert${name}`);
    return text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  }

  /** Like Prometheus, sends a firing alert with an end four minutes ahead. */
  watchdog(cluster: string, endsInMs = 4 * MINUTE): void {
    const nowMs = this.clock.now();
    const alert = this.builder.alert({ labels: { alertname: 'Watchdog', cluster } });
    this.store.put([{ ...alert, endsAtMs: nowMs + endsInMs, updatedAtMs: nowMs }], nowMs);
  }

  async minutes(count: number, each: () => void = () => undefined): Promise<void> {
    for (let minute = 0; minute < count; minute++) {
      each();
      for (let look = 0; look < 4; look++) {
        await this.clock.advance(MINUTE / 4);
        this.expected.check();
      }
    }
  }

  /** The clusters whose alert is missing. */
  get missing(): readonly string[] {
    return Array.from(this.store.values())
      .filter((alert) => alert.labels.get('alertname') === 'ExpectedAlertMissing')
      .filter((alert) => !isResolvedAt(alert, this.clock.now()))
      .map((alert) => alert.labels.get('cluster'));
  }
}

let replica: Replica;

beforeEach(() => {
  replica = new Replica(new ManualClock(Date.parse('2026-03-01T00:00:00Z')));
  replica.expected.replace(expectations());
});

describe('an expected alert', () => {
  it('states that the replica reaches no peer, for as long as that is true', async () => {
    const summaries = (): string[] =>
      Array.from(replica.store.values(), ({ annotations }) => annotations.get('summary'));
    const missing = 'Heartbeat prom from cluster="eu" missing for 5m. The sender may be down';
    replica.watchdog('eu');
    replica.completeness.reachesNoPeer = true;
    await replica.minutes(6);
    expect(summaries()).toContain(
      `${missing}, or this Tocsin replica may be cut off: it reaches no peer.`,
    );
    replica.completeness.reachesNoPeer = false;
    await replica.minutes(1);
    expect(summaries()).toContain(`${missing}.`);
  });

  it('fires with the sender labels when missing, and resolves when it returns', async () => {
    await replica.minutes(10, () => ['eu', 'us'].forEach((cluster) => replica.watchdog(cluster)));
    expect(replica.missing).toEqual([]);
    await replica.minutes(3, () => replica.watchdog('us'));
    expect(replica.missing).toEqual([]);
    await replica.minutes(60, () => replica.watchdog('us'));
    expect(replica.missing).toEqual(['eu']);
    const [alert] = Array.from(replica.store.values()).filter(
      ({ labels }) => labels.get('expected') !== '',
    );
    expect(alert?.labels.get('severity')).toBe('critical');
    replica.watchdog('eu');
    expect(replica.missing).toEqual([]);
  });

  it('waits for `for` after a longer pause of the process', async () => {
    await replica.minutes(6, () => ['eu', 'us'].forEach((cluster) => replica.watchdog(cluster)));
    await replica.clock.advance(10 * MINUTE);
    replica.expected.check();
    await replica.minutes(4, () => replica.watchdog('us'));
    expect(replica.missing).toEqual([]);
    await replica.minutes(1, () => replica.watchdog('us'));
    expect(replica.missing).toEqual(['eu']);
  });

  it('is missing although the process keeps pausing', async () => {
    await replica.minutes(6, () => replica.watchdog('eu'));
    for (let pause = 0; pause < 6; pause++) {
      await replica.clock.advance(MINUTE);
      replica.expected.check();
    }
    expect(replica.missing).toEqual(['eu']);
  });

  it('is missing while only its resolution is resent', async () => {
    await replica.minutes(1, () => replica.watchdog('eu'));
    await replica.minutes(6, () => ['eu', 'us'].forEach((each) => replica.watchdog(each, -1)));
    expect(replica.missing).toEqual(['eu']);
  });

  it('logs once and counts the senders beyond the limit', async () => {
    for (let i = 0; i < MAX_SENDERS + 2; i++) replica.watchdog(`cluster-${i}`);
    replica.watchdog('cluster-0');
    expect(await replica.gauge('s_ignored_total')).toEqual([
      'tocsin_expected_alerts_ignored_total{expected="prom"} 2',
    ]);
    expect(replica.logger.lines).toMatchObject([{ level: 'warn', fields: { expected: 'prom' } }]);
  });

  it('is reported missing for a known sender that never sent it', async () => {
    replica.expected.replace(expectations(', known: [{ cluster: eu }]'));
    await replica.minutes(4);
    expect(replica.missing).toEqual([]);
    await replica.minutes(2);
    expect(replica.missing).toEqual(['eu']);
  });

  it('stays missing across a restart or reload until it returns', async () => {
    await replica.minutes(2, () => replica.watchdog('eu'));
    await replica.minutes(10);
    replica.expected.replace(expectations());
    await replica.minutes(1);
    expect(replica.missing).toEqual(['eu']);
    const next = new Replica(replica.clock);
    next.store.restore(replica.store.values(), replica.clock.now());
    next.expected.replace(expectations(', for: 20m'));
    await next.minutes(15);
    expect(next.missing).toEqual(['eu']);
    next.watchdog('eu');
    next.expected.check();
    expect(next.missing).toEqual([]);
  });

  it('is not reported missing after a restart if it had recovered', async () => {
    await replica.minutes(2, () => replica.watchdog('eu'));
    await replica.minutes(10);
    await replica.minutes(1, () => replica.watchdog('eu'));
    const next = new Replica(replica.clock);
    next.store.restore(replica.store.values(), replica.clock.now());
    next.expected.replace(expectations());
    await next.minutes(1);
    expect(next.missing).toEqual([]);
  });

  it('resolves on a restarted replica as soon as a peer reports that it has recovered', async () => {
    await replica.minutes(2, () => ['eu', 'us'].forEach((cluster) => replica.watchdog(cluster)));
    await replica.minutes(10);
    const restarted = new Replica(replica.clock, replica.builder);
    restarted.store.restore(replica.store.values(), replica.clock.now());
    restarted.expected.replace(expectations());
    replica.watchdog('eu');
    for (const each of replica.expected.latestHeartbeats()) restarted.expected.mergeHeartbeat(each);
    expect(restarted.missing).toEqual(['us']);
  });

  it('fires with the same start on a replica that joins, and resolves there', async () => {
    await replica.minutes(2, () => replica.watchdog('eu'));
    await replica.minutes(10);
    const joined = new Replica(replica.clock, replica.builder);
    joined.expected.replace(expectations());
    for (const each of replica.expected.latestHeartbeats()) joined.expected.mergeHeartbeat(each);
    await joined.minutes(1);
    const [alert] = joined.store.values();
    expect(joined.missing).toEqual(['eu']);
    expect(alert?.startsAtMs).toBe(alert && replica.store.get(alert.labels)?.startsAtMs);
    await joined.minutes(1, () => joined.watchdog('eu'));
    expect(joined.missing).toEqual([]);
  });

  it('shares the resolution of its alert, but not the firing', async () => {
    const origins = new Set<string>();
    await replica.minutes(2, () => replica.watchdog('eu'));
    replica.store.subscribe('test', ([alert], _replaced, origin) => {
      if (alert?.labels.get('alertname') === 'ExpectedAlertMissing')
        origins.add(
          `${isResolvedAt(alert, replica.clock.now()) ? 'resolved' : 'firing'} ${origin}`,
        );
    });
    await replica.minutes(10);
    await replica.minutes(1, () => replica.watchdog('eu'));
    expect([...origins]).toEqual(['firing internal', 'resolved sender']);
  });

  it('is shared on receipt, because the replica may stop before the next check', () => {
    replica.watchdog('eu');
    replica.watchdog('eu');
    expect(replica.sent).toEqual([{ expected: 'prom', labels: { cluster: 'eu' }, agoMs: 0 }]);
  });

  it("ignores a peer's report that it is missing if it has a recent heartbeat", async () => {
    await replica.minutes(2, () => replica.watchdog('eu'));
    await replica.minutes(10);
    const other = new Replica(replica.clock);
    other.expected.replace(expectations());
    other.watchdog('eu');
    expect(replica.sent.at(-1)?.missingSinceMs).toBeDefined();
    for (const each of replica.sent.slice(-1)) other.expected.mergeHeartbeat(each);
    expect(other.missing).toEqual([]);
  });

  it('gets the full duration after a restart', async () => {
    const both = ['eu', 'us'];
    await replica.minutes(2, () => both.forEach((cluster) => replica.watchdog(cluster)));
    await replica.clock.advance(60 * MINUTE);
    const next = new Replica(replica.clock);
    next.store.restore(replica.store.values(), replica.clock.now());
    next.expected.replace(expectations());
    await next.minutes(4);
    expect(next.missing).toEqual([]);
    await next.minutes(2);
    expect(next.missing).toEqual(both);
  });

  describe('after a graceful restart', () => {
    /** The ages of the heartbeats that the next process reports to its peers. */
    async function agesAfter(downtimeMs: number): Promise<number[]> {
      replica.watchdog('eu');
      await replica.clock.advance(MINUTE);
      replica.expected.saveHeartbeats();
      const next = new Replica(new ManualClock(replica.clock.now() + downtimeMs));
      const stored = Array.from(replica.senders.values(), (each) =>
        SENDER_KIND.decode(SENDER_KIND.encode(each)),
      );
      next.senders.restore(stored, next.clock.now());
      next.expected.replace(expectations());
      return Array.from(next.expected.latestHeartbeats(), ({ agoMs }) => agoMs);
    }

    it('reports the last heartbeat to its peers', async () => {
      expect(await agesAfter(MINUTE)).toEqual([2 * MINUTE]);
    });

    it('reports no heartbeat that is overdue', async () => {
      expect(await agesAfter(4 * MINUTE)).toEqual([]);
    });

    it('ignores a heartbeat time in the future', async () => {
      expect(await agesAfter(-2 * MINUTE)).toEqual([]);
    });
  });

  it('is not reported missing while another replica receives it', async () => {
    const other = new Replica(replica.clock);
    other.expected.replace(expectations());
    await replica.minutes(30, () => {
      replica.watchdog('eu');
      other.expected.check();
      replica.sent.splice(0).forEach((received) => other.expected.mergeHeartbeat(received));
    });
    expect(Array.from(other.expected.all[0]?.senders ?? [], ({ labels }) => labels)).toEqual([
      { cluster: 'eu' },
    ]);
    expect(other.missing).toEqual([]);
    const [series] = await other.gauge('s_only_elsewhere');
    expect(series).toBe('tocsin_expected_alerts_only_elsewhere{expected="prom"} 1');
  });

  it('is monitored by a replica that only has the sender record, until it is deleted', async () => {
    const other = new Replica(replica.clock);
    other.expected.replace(expectations());
    const replicate = (): void => {
      for (const each of replica.published.splice(0)) other.senders.merge(each, other.clock.now());
    };
    replica.watchdog('eu');
    replicate();
    await other.minutes(10);
    expect(other.missing).toHaveLength(1);
    replica.expected.forget('prom', { cluster: 'eu' });
    replicate();
    await other.minutes(10);
    expect(other.missing).toEqual([]);
  });

  it('writes its sender record once a day, not per heartbeat', async () => {
    await replica.minutes(60, () => replica.watchdog('eu'));
    expect(replica.published).toHaveLength(1);
    await replica.clock.advance(24 * 60 * MINUTE);
    await replica.minutes(60, () => replica.watchdog('eu'));
    expect(replica.published).toHaveLength(2);
  });

  it('disappears from the metrics when removed from the configuration', async () => {
    await replica.minutes(1, () => replica.watchdog('eu'));
    await replica.minutes(10);
    expect(await replica.gauge('s_missing')).toEqual([
      'tocsin_expected_alerts_missing{expected="prom"} 1',
    ]);
    replica.expected.replace([]);
    replica.expected.check();
    expect(await replica.gauge('s_missing')).toEqual([]);
  });

  it('is no longer missing after its sender is deleted', async () => {
    await replica.minutes(1, () => replica.watchdog('eu'));
    await replica.minutes(10);
    expect(replica.expected.forget('prom', { cluster: 'eu' })).toBe(true);
    await replica.minutes(10);
    expect(replica.missing).toEqual([]);
  });
});

it.each([
  [', for: 10s', 'invalid "for" duration: expected at least 1m'],
  [', known: [{ zone: a }]', 'invalid known source: expected exactly the group_by labels: cluster'],
])('is refused: %s', (more, message) => {
  expect(() => expectations(more)).toThrow(message);
});
