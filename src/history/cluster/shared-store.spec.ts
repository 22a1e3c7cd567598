import { beforeEach, describe, expect, it } from '@jest/globals';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { stub } from '../../base/testing/stub.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { DatabaseCluster } from '../../cluster/database/database-cluster.ts';
import { TestNetwork } from '../../cluster/link/testing/test-network.ts';
import type { ActiveGroups } from '../../on-call/readers/active-groups.ts';
import { LabelInterner } from '../../labels/interner.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { Flush } from '../../notify/flush.ts';
import type { HistoryStore } from '../history-store.ts';
import { memoryHistory } from '../memory-history.ts';
import { createHistory } from '../testing/create-history.ts';
import { EVERY_FLUSH } from '../testing/events.ts';
import { AlertFacts } from '../timeline/alert-facts.ts';
import { ClusterHistory } from './cluster-history.ts';
import type { History } from '../history.ts';

const limits = { retentionMs: 1e9, maxBytes: 2 ** 30, maxFlushes: 1000 };
const NO_GROUPS = stub<ActiveGroups>({
  flushesInProgress: new Set<Flush>(),
  current: stub<ActiveGroups['current']>({
    routes: stub<ActiveGroups['current']['routes']>({
      tree: stub<ActiveGroups['current']['routes']['tree']>({ match: () => [] }),
      all: [],
    }),
  }),
});

let network: TestNetwork;
let store: HistoryStore;

function start(name: string): { local: History; history: ClusterHistory; facts: AlertFacts } {
  const { clock } = network;
  const logger = new MemoryLogger();
  const { cluster } = network.create(name);
  const connection = new ClusterConnection(cluster, stub<DatabaseCluster>({}));
  const local = createHistory(store, limits, clock);
  const history = new ClusterHistory(local, connection, clock, logger);
  const facts = new AlertFacts(local, NO_GROUPS, new LabelInterner(), connection, clock, logger);
  cluster.start();
  return { local, history, facts };
}

function recordRepeatedFlush(history: History): void {
  const nowMs = network.clock.now();
  const report = { nowMs, success: true, muted: [], integrations: [] };
  const intervals = { repeatIntervalMs: 1000, muteTimeIntervals: [], activeTimeIntervals: [] };
  const group = { groupKey: 'g', groupLabels: Pairs.empty, routeLabels: Pairs.empty };
  const route = { id: '{}', receiver: 'r', ...intervals };
  const flush = { nowMs, timeoutMs: 1000, ...group, route, alerts: [], previous: report };
  history.record(flush, report, nowMs);
}

describe('a repeated flush that a peer has not written to the shared store', () => {
  let a: ReturnType<typeof start>;
  const stored = async (): Promise<number> => (await store.flushes(EVERY_FLUSH)).rows.length;
  const within = async <T>(ms: number, work: Promise<T>): Promise<T> =>
    (await Promise.all([work, network.clock.advance(ms)]))[0];

  beforeEach(async () => {
    network = new TestNetwork('database');
    store = memoryHistory(network.clock);
    a = start('a');
    recordRepeatedFlush(start('b').local);
    await network.clock.advance(5000);
    expect(await stored()).toBe(0);
  });

  it('is returned by a query', async () => {
    expect((await within(500, a.history.flushes(EVERY_FLUSH))).rows).toHaveLength(1);
  });

  it('is written before a timeline is read', async () => {
    const labels = new LabelInterner().intern({ alertname: 'A' });
    await within(500, a.facts.read(labels, { fromMs: 0, toMs: Infinity }));
    expect(await stored()).toBe(1);
  });

  it('delays a query by at most a second if the peer is unreachable', async () => {
    network.fault = () => 'lose-batch';
    expect((await within(1000, a.history.flushes(EVERY_FLUSH))).rows).toEqual([]);
  });
});
