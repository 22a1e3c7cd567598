import {
  type LinkConditions,
  MemoryNetwork,
} from '../../src/go/memberlist/transport/testing/memory-network.ts';
import type { LoadedConfig } from '../../src/config/config-source.ts';
import type { HistoryStore } from '../../src/history/history-store.ts';
import { memoryHistory } from '../../src/history/memory-history.ts';
import { faultyHistory } from '../../src/history/testing/faulty-history.ts';
import type { AlertHash } from '../../src/labels/alert-hash.ts';
import {
  MemoryConnection,
  MemoryDatabase,
} from '../../src/state/shared/testing/memory-database.ts';
import { MachineClock } from './engine/machine-clock.ts';
import { Schedule } from './engine/schedule.ts';
import type { SeededRandom } from './engine/seeded-random.ts';
import { SteadyRandom } from './engine/steady-random.ts';
import type { Plan } from './plan/plan.ts';
import type { Overrides } from './mutations.ts';
import { numberOf } from './replica/membership.ts';
import { Replica, type DatabaseEnvironment, type Environment } from './replica/replica.ts';
import { Timeline } from './timeline.ts';
import { FaultRunner } from './world/fault-runner.ts';
import { withParts } from './world/faults.ts';
import { HttpNetwork } from './world/http.ts';
import { Pager } from './world/pager.ts';

export interface TestbedOptions {
  readonly plan: Plan;
  readonly random: SeededRandom;
  readonly hash: AlertHash;
  readonly load: () => LoadedConfig;
  readonly overrides: Overrides;
  readonly verbose: boolean;
  /** Otherwise the replicas discard their history. */
  readonly keepsHistory?: boolean;
  /** See `RunOptions.isSteady`. */
  readonly isSteady?: boolean;
}

/** The replicas, their network, database and receivers, and the fault injector. */
export class Testbed {
  readonly schedule = new Schedule();
  readonly timeline = new Timeline(this.schedule);
  readonly pager: Pager;
  readonly replicas: readonly Replica[];
  readonly faults: FaultRunner;
  readonly #plan: Plan;
  readonly #isSteady: boolean;

  constructor(options: TestbedOptions) {
    const { plan, hash, load, overrides, verbose, keepsHistory, isSteady = false } = options;
    const { schedule, timeline } = this;
    const random = isSteady ? new SteadyRandom(schedule, plan.seed) : options.random;
    this.#plan = plan;
    this.#isSteady = isSteady;
    const network = new MemoryNetwork({
      clock: new MachineClock(schedule),
      random: random.fork('network'),
    });
    const database = new MemoryDatabase(new MachineClock(schedule));
    const replicas = (): readonly Replica[] => this.replicas;
    this.faults = new FaultRunner({
      schedule,
      random: random.fork('faults'),
      timeline,
      replicas,
      database,
    });
    this.pager = new Pager(
      schedule,
      random.fork('pager'),
      timeline,
      this.faults.active,
      plan.settings,
    );
    const environment = {
      network,
      shared: plan.database ? this.#shareDatabase(database, random) : undefined,
      schedule,
      timeline,
      plan,
      pager: this.pager,
      hash,
      overrides,
      verbose,
      isSteady,
      historyOf: keepsHistory === true ? this.#histories(database, overrides) : () => undefined,
    };
    this.replicas = Array.from(
      { length: plan.replicas },
      (_, i) => new Replica(i, environment, random.fork(`replica ${i}`), load),
    );
    network.link = (from, to) => {
      const sender = numberOf(from);
      const receiver = numberOf(to);
      timeline.count(Math.floor(schedule.nowMs * 1000) + 10 * sender + receiver);
      return this.#link(sender, receiver);
    };
  }

  /** Schedules the plan's faults and the startup of every replica. */
  start(): void {
    for (const fault of this.#plan.faults.flatMap(withParts)) this.faults.plan(fault);
    for (const replica of this.replicas)
      this.schedule.after(replica.number * 10, () => replica.start());
  }

  #link(from: number, to: number): LinkConditions {
    const link = this.faults.link(from, to);
    const isInstant = this.#isSteady && !this.faults.has('network is slow', from);
    return isInstant ? { ...link, delayMs: [0, 0] } : link;
  }

  /** With gossip, a history lasts as long as its disk. With a database, all replicas share one. */
  #histories(database: MemoryDatabase, overrides: Overrides): Environment['historyOf'] {
    const stores = new WeakMap<object, HistoryStore>();
    return (disk, clock) => {
      const owner = this.#plan.database ? database : disk;
      const store =
        stores.get(owner) ?? overrides.history(memoryHistory(new MachineClock(this.schedule)));
      stores.set(owner, store);
      return faultyHistory(store, owner.faults, clock);
    };
  }

  #shareDatabase(database: MemoryDatabase, random: SeededRandom): DatabaseEnvironment {
    const latency = random.fork('way to the database');
    return {
      http: new HttpNetwork(this.schedule, random.fork('http'), (from, to) => this.#link(from, to)),
      connect: (replica, clock) =>
        new MemoryConnection(database, {
          clock,
          delayMs: () => {
            const slowestMs = this.faults.databaseMs(replica);
            if (slowestMs === Infinity) return Infinity;
            const isInstant = this.#isSteady && !this.faults.has('database is slow', replica);
            return isInstant ? 0 : latency.between(0.2, slowestMs);
          },
          refusal: () =>
            this.faults.has('database is down', replica) ? 'connection refused' : undefined,
        }),
    };
  }
}
