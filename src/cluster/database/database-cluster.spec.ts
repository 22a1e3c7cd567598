import { beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import type { Clock } from '../../base/clock.ts';
import { DAY_MS } from '../../base/duration.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { steplessClock } from '../../base/testing/stepless-clock.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { ClockScheduler } from '../../base/scheduler.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { SeededRandom } from '../../base/testing/seeded-random.ts';
import type { ChangeQueue } from '../../state/change-queue.ts';
import { ClusterConnection } from '../cluster-connection.ts';
import { ClusterMetrics } from '../cluster.metrics.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';
import { NotificationLogMetrics } from '../../notify/log/notification-log.metrics.ts';
import { NOTIFICATION_KIND } from '../../notify/log/notification-kind.ts';
import { msToNs } from '../../state/records/records.ts';
import {
  type DatabaseState,
  MemoryConnection,
  MemoryDatabase,
} from '../../state/shared/testing/memory-database.ts';
import { stubRecords } from '../testing/stub-records.ts';
import { DatabaseCluster } from './database-cluster.ts';
import { Records } from '../records/records.ts';

const GROUPS = ['one', 'two', 'three', 'four', 'five', 'six'];
const RECEIVER = { groupName: 'team', integration: 'webhook', index: 0 };
const INTERVAL_MS = 60_000;

/** The simulated environment and its faults. */
interface World {
  readonly clock: ManualClock;
  readonly database: MemoryDatabase;
  readonly replicas: Map<string, Replica>;
  /** `group by replica`, for the current round. */
  sent: string[];
  delayMs: number;
  refusal: string | undefined;
  /** Replicas that are cut off from HTTP in both directions. */
  readonly cut: Set<string>;
  former: DatabaseState | undefined;
  /** The peer cache file of each replica. */
  readonly notes: Map<string, string>;
}

/** A replica that notifies each group once per interval, unless another replica already has. */
class Replica {
  readonly cluster: DatabaseCluster;
  readonly #records: Records;
  readonly #log: NotificationLog;
  readonly #name: string;
  readonly #world: World;
  #isDead = false;

  constructor(name: string, world: World) {
    this.#name = name;
    this.#world = world;
    const clock = this.#clock();
    const logger = new MemoryLogger();
    const registry = new Registry();
    this.cluster = new DatabaseCluster(
      {
        name: `${name}${world.clock.now()}`,
        address: `http://${name}:9093/`,
        peerTimeoutMs: 15_000,
        settleTimeoutMs: 60_000,
      },
      {
        clock,
        logger,
        random: new SeededRandom(name.charCodeAt(0)),
        metrics: new ClusterMetrics(registry, name),
        database: new MemoryConnection(world.database, {
          clock,
          delayMs: () => world.delayMs,
          refusal: () => world.refusal,
        }),
        file: {
          read: () => world.notes.get(name),
          write: async (text) => void world.notes.set(name, text),
        },
        post: (address, bytes) => this.#post(new URL(address).hostname, bytes),
      },
    );
    this.#records = new Records(
      stub<ChangeQueue>({
        flush: () => Promise.resolve(true),
        keep: () => undefined,
        remember: () => undefined,
      }),
      new ClusterConnection(this.cluster.cluster, this.cluster),
      new ClockScheduler(clock, logger),
      testFlags({ dataMaintenanceIntervalMs: DAY_MS }),
      steplessClock(clock),
      logger,
    );
    const journal = this.#records.journal(NOTIFICATION_KIND);
    const metrics = new NotificationLogMetrics(registry);
    this.#log = new NotificationLog(
      stubRecords(journal),
      metrics,
      testFlags({ dataRetentionMs: DAY_MS }),
      steplessClock(clock),
    );
  }

  async start(): Promise<void> {
    const log = this.#log;
    const publish = this.#records.register(NOTIFICATION_KIND, {
      values: () => log.entries(),
      restore: () => undefined,
      merge: (record, nowMs) => log.merge(record, msToNs(nowMs)),
      collect: () => undefined,
    });
    log.onRecord(publish);
    await this.cluster.load();
    this.#records.start();
  }

  kill(): void {
    this.#isDead = true;
    this.#world.replicas.delete(this.#name);
  }

  /** Mirrors the notification pipeline. */
  async flush(group: string): Promise<void> {
    const { clock, sent } = this.#world;
    const signal = new AbortController().signal;
    const log = this.#log.of(RECEIVER);
    const dueMs = clock.now();
    const isToNotify = (): boolean => (log.query(group)?.timestampMs ?? 0) < dueMs;
    const { peers } = this.cluster;
    await peers.settled(signal);
    await peers.wait(group, signal);
    await peers.catchUp(signal);
    if (!isToNotify() || !this.#lives()) return;
    sent.push(`${group} by ${this.#name}`);
    await new Promise<void>((resolve) => clock.after(50, resolve));
    const entry = { firing: [1n], resolved: [], receiverData: new Map(), expiryMs: 0 };
    if (this.#lives()) await log.record(group, entry, clock.now());
  }

  #lives(): boolean {
    return !this.#isDead;
  }

  #clock(): Clock {
    const { clock } = this.#world;
    const after: Clock['after'] = (delayMs, run) =>
      clock.after(delayMs, () => {
        if (!this.#isDead) run();
      });
    return { now: () => clock.now(), monotonic: () => clock.monotonic(), after };
  }

  async #post(to: string, bytes: Uint8Array): Promise<Uint8Array> {
    const { clock, cut, replicas } = this.#world;
    await new Promise<void>((resolve) => clock.after(5, resolve));
    const other = replicas.get(to);
    if (cut.has(to) || cut.has(this.#name) || other === undefined) throw new Error('unreachable');
    return other.cluster.receive(bytes);
  }
}

let world: World;

/** The notifications sent when every group flushes on all replicas at the same time. */
async function round(): Promise<string[]> {
  world.sent = [];
  for (const replica of world.replicas.values())
    for (const group of GROUPS) void replica.flush(group);
  await world.clock.advance(INTERVAL_MS);
  return world.sent.sort();
}

const groupsOf = (sent: readonly string[]): string[] =>
  sent.map((each) => each.split(' ')[0] ?? '');

async function start(name: string): Promise<void> {
  const replica = new Replica(name, world);
  world.replicas.set(name, replica);
  const started = replica.start();
  await world.clock.advance(7000);
  await started;
}

beforeEach(async () => {
  const clock = new ManualClock();
  const database = new MemoryDatabase(clock);
  world = {
    clock,
    database,
    replicas: new Map(),
    sent: [],
    delayMs: 2,
    refusal: undefined,
    cut: new Set(),
    former: undefined,
    notes: new Map(),
  };
  for (const name of ['a', 'b', 'c']) await start(name);
  await clock.advance(20_000);
});

/** Each fault, and whether every group is still notified exactly once. */
const FAULTS: Readonly<Record<string, { readonly begin: () => unknown; readonly isOnce?: false }>> =
  {
    'all is well': { begin: () => undefined },
    'one is gone': { begin: () => world.replicas.get('b')?.kill() },
    'two are gone': { begin: () => ['a', 'c'].map((name) => world.replicas.get(name)?.kill()) },
    'the database refuses': {
      begin: () => (world.refusal = 'the database system is shutting down'),
    },
    'the database says nothing': { begin: () => (world.delayMs = Infinity) },
    'the database takes seconds': { begin: () => (world.delayMs = 900) },
    'the database is of an earlier state': {
      begin: () => world.former && world.database.restore(world.former),
    },
    'replicas do not reach each other': {
      begin: () => ['a', 'b', 'c'].map((name) => world.cut.add(name)),
    },
    'the database refuses, and one is gone': {
      begin: () => {
        world.refusal = 'the database system is starting up';
        world.replicas.get('a')?.kill();
      },
    },
    'nobody reaches anybody': {
      begin: () => {
        world.delayMs = Infinity;
        for (const name of ['a', 'b', 'c']) world.cut.add(name);
      },
      isOnce: false,
    },
  };

describe('replicas that share a database', () => {
  it('are each first in the sending order for some groups', async () => {
    const sent = await round();
    expect(groupsOf(sent)).toEqual([...GROUPS].sort());
    expect(new Set(sent.map((each) => each.split(' ')[2])).size).toBeGreaterThan(1);
  });

  it.each(Object.entries(FAULTS))('notify all groups when %s', async (_what, fault) => {
    world.former = world.database.state;
    await round();
    fault.begin();
    const { isOnce = true } = fault;
    for (let rounds = 0; rounds < 3; rounds++) {
      const groups = groupsOf(await round());
      expect(isOnce ? groups : [...new Set(groups)]).toEqual([...GROUPS].sort());
    }
  });

  it('find their peers after a restart during a database outage', async () => {
    await round();
    world.refusal = 'connect ECONNREFUSED';
    world.replicas.get('b')?.kill();
    await start('b');
    await world.clock.advance(20_000);
    for (let rounds = 0; rounds < 3; rounds++)
      expect(groupsOf(await round())).toEqual([...GROUPS].sort());
  });

  it('know their peers when they have caught up', async () => {
    world.delayMs = 50;
    const replica = new Replica('d', world);
    world.replicas.set('d', replica);
    void replica.start();
    const { catchUp, link } = replica.cluster.cluster;
    while (!catchUp.isDone) await world.clock.advance(10);
    expect(link.peers).toHaveLength(3);
  });

  it('keep catching up for ten seconds when first started during a database outage', async () => {
    world.refusal = 'connect ECONNREFUSED';
    const replica = new Replica('d', world);
    void replica.start();
    await world.clock.advance(9000);
    expect(replica.cluster.cluster.catchUp.isDone).toBe(false);
    await world.clock.advance(2000);
    expect(replica.cluster.cluster.catchUp.isDone).toBe(true);
  });

  it('notify when first started during a database outage, and catch up afterwards', async () => {
    world.refusal = 'connect ECONNREFUSED';
    await start('d');
    expect(new Set(groupsOf(await round())).size).toBe(GROUPS.length);
    world.refusal = undefined;
    await world.clock.advance(20_000);
    expect(groupsOf(await round())).toEqual([...GROUPS].sort());
  });
});
