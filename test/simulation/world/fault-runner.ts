import type { LoadedConfig } from '../../../src/config/config-source.ts';
import type { MemoryDatabase } from '../../../src/state/shared/testing/memory-database.ts';
import type { Schedule } from '../engine/schedule.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Trace, Span } from '../trace.ts';
import type { Replica } from '../replica/replica.ts';
import type { Timeline } from '../timeline.ts';
import { linkUnder, type NetworkFault } from './network.ts';
import type { LinkConditions } from '../../../src/cluster/gossip/transport/testing/memory-network.ts';
import type { Fault } from './faults.ts';
import type { Pager } from './pager.ts';

export interface FaultTargets {
  readonly schedule: Schedule;
  readonly random: SeededRandom;
  readonly timeline: Timeline;
  readonly trace: Trace;
  readonly pager: Pager;
  readonly replicas: readonly Replica[];
  readonly load: (variant: number) => LoadedConfig;
  readonly database: MemoryDatabase;
}

export interface DatabaseConditions {
  readonly refuses: boolean;
  readonly hangs: boolean;
  readonly slowestMs: number;
}

/** Maximum one-way latency to a healthy database. */
const DATABASE_MS = 3;

/** A starved process runs for `STARVED_RUN_MS` in each period. */
const STARVED_PERIOD_MS = 1000;
const STARVED_RUN_MS = 20;
/** How long a lagging process runs between two pauses. */
const LAGGING_RUN_MS = 100;

type DatabaseFault = Extract<
  Fault,
  { kind: 'database is down' | 'database hangs' | 'database is slow' }
>;

/** Starts and ends the faults of a plan. */
export class FaultRunner {
  readonly #targets: FaultTargets;
  readonly #postLoss = new Set<Extract<Fault, { kind: 'posts are lost' }>>();
  readonly #starvation = new Set<Extract<Fault, { kind: 'starvation' }>>();
  readonly #network = new Set<NetworkFault>();
  readonly #database = new Set<DatabaseFault>();

  constructor(targets: FaultTargets) {
    this.#targets = targets;
  }

  link(from: number, to: number): LinkConditions {
    return linkUnder(this.#network, from, to);
  }

  databaseConditions(replica: number): DatabaseConditions {
    const of = [...this.#database].filter(
      (each) => !('replica' in each) || each.replica === undefined || each.replica === replica,
    );
    const slow = of.map((each) => (each.kind === 'database is slow' ? each.maxMs : DATABASE_MS));
    return {
      refuses: of.some(({ kind }) => kind === 'database is down'),
      hangs: of.some(({ kind }) => kind === 'database hangs'),
      slowestMs: Math.max(DATABASE_MS, ...slow),
    };
  }

  plan(fault: Fault): void {
    this.#targets.schedule.at(fault.atMs, () => this.#begin(fault));
  }

  /** The current probability that a post to a replica is lost. */
  postLossRate(replica: number): number {
    let rate = 0;
    for (const each of this.#postLoss)
      if (each.replica === undefined || each.replica === replica) rate = Math.max(rate, each.rate);
    return rate;
  }

  /** How long a client request waits before a replica reads it. The backlog clears, in order, when the starvation ends. */
  backlogMs(replica: number): number {
    const fault = [...this.#starvation].find((each) => each.replica === replica);
    if (fault === undefined) return 0;
    return Math.min(fault.backlogMs, fault.atMs + fault.forMs - this.#targets.schedule.nowMs);
  }

  #begin(fault: Fault): void {
    const { schedule, trace, pager, timeline, database, replicas } = this.#targets;
    const span: Span = { fromMs: schedule.nowMs, toMs: schedule.nowMs + fault.forMs };
    trace.faults.push({ fault, span });
    const until = (end: () => void): void => void schedule.after(fault.forMs, end);
    switch (fault.kind) {
      case 'crash':
      case 'restart':
        this.#restart(this.#replica(fault.replica), fault, span);
        break;
      case 'freeze':
        this.#replica(fault.replica).freeze();
        until(() => this.#replica(fault.replica).thaw());
        break;
      case 'starvation':
        this.#announce('STARVATION', fault.replica);
        this.#starvation.add(fault);
        this.#throttle(this.#replica(fault.replica), span);
        until(() => this.#starvation.delete(fault));
        break;
      case 'lag':
        this.#announce('LAG', fault.replica);
        void this.#lag(this.#replica(fault.replica), fault.pauseMs, span);
        break;
      case 'clock':
        this.#replica(fault.replica).setOffset(fault.offsetMs);
        until(() => this.#replica(fault.replica).setOffset(0));
        break;
      case 'receiver fails':
      case 'receiver hangs':
      case 'receiver responses are lost':
      case 'receiver is slow':
        this.#announce(fault.kind.toUpperCase(), fault.replica);
        pager.receiverFaults.add(fault);
        until(() => {
          pager.receiverFaults.delete(fault);
          this.#announce(`fault ended: ${fault.kind}`, fault.replica);
        });
        break;
      case 'receiver is rate limited':
        timeline.add('', 'RECEIVER IS RATE LIMITED', `to one request per ${fault.everyMs} ms`);
        pager.limit(fault.everyMs);
        until(() => {
          pager.limit(undefined);
          timeline.add('', `fault ended: ${fault.kind}`);
        });
        break;
      case 'posts are lost':
        this.#announce('POSTS ARE LOST', fault.replica);
        this.#postLoss.add(fault);
        until(() => this.#postLoss.delete(fault));
        break;
      case 'database is down':
      case 'database hangs':
      case 'database is slow':
        this.#announce(fault.kind.toUpperCase(), 'replica' in fault ? fault.replica : undefined);
        this.#database.add(fault);
        until(() => {
          this.#database.delete(fault);
          timeline.add('', `fault ended: ${fault.kind}`);
        });
        break;
      case 'disk fault':
        for (const replica of replicas) {
          if ((fault.replica ?? replica.number) !== replica.number) continue;
          replica.setDiskFault(fault.fault);
          until(() => replica.setDiskFault(undefined));
        }
        break;
      case 'database fault':
        timeline.add('', 'DATABASE FAULT', JSON.stringify(fault.fault));
        database.faults.set(fault.fault);
        until(() => {
          database.faults.set(undefined);
          timeline.add('', `fault ended: ${fault.kind}`);
        });
        break;
      case 'database rolls back': {
        const { state } = database;
        until(() => {
          database.restore(state);
          timeline.add('', 'DATABASE ROLLS BACK', `by ${fault.forMs} ms`);
        });
        break;
      }
      case 'reload':
        this.#reload(fault.variant, span);
        break;
      case 'packet loss':
      case 'packet duplication':
      case 'network is slow':
      case 'partition':
      case 'one-way partition':
        timeline.add('', fault.kind.toUpperCase(), detailsOf(fault));
        this.#network.add(fault);
        until(() => {
          this.#network.delete(fault);
          timeline.add('', `fault ended: ${fault.kind}`);
        });
        break;
    }
  }

  #restart(replica: Replica, fault: Fault & { kind: 'crash' | 'restart' }, span: Span): void {
    const { schedule } = this.#targets;
    if (!replica.isUp) return;
    const startLater = (): void => {
      span.toMs = schedule.nowMs + fault.forMs;
      schedule.after(fault.forMs, () => replica.start());
    };
    if (fault.kind === 'crash') {
      replica.crash();
      startLater();
    } else {
      void replica.stop().then(startLater);
    }
  }

  #throttle(replica: Replica, { fromMs, toMs }: Span): void {
    const { schedule } = this.#targets;
    for (let atMs = fromMs; atMs + STARVED_PERIOD_MS <= toMs; atMs += STARVED_PERIOD_MS) {
      schedule.at(atMs + STARVED_RUN_MS, () => replica.freeze());
      schedule.at(atMs + STARVED_PERIOD_MS, () => replica.thaw());
    }
  }

  async #lag(replica: Replica, pauseMs: readonly [number, number], { toMs }: Span): Promise<void> {
    const { schedule, random } = this.#targets;
    while (schedule.nowMs < toMs) {
      replica.freeze();
      await schedule.sleep(Math.min(random.between(...pauseMs), toMs - schedule.nowMs));
      replica.thaw();
      await schedule.sleep(LAGGING_RUN_MS);
    }
  }

  #reload(variant: number, span: Span): void {
    const { schedule, replicas, load, timeline } = this.#targets;
    for (const [i, replica] of replicas.entries()) {
      span.toMs = schedule.nowMs + i * 500;
      schedule.at(span.toMs, () => {
        replica.config = () => load(variant);
        timeline.add(replica.name, 'RELOADS', `variant ${variant}`);
        replica.receive((process) => void process.reload());
      });
    }
  }

  #replica(number: number): Replica {
    const replica = this.#targets.replicas[number];
    if (replica === undefined) throw new Error(`replica ${number} not found`);
    return replica;
  }

  #announce(what: string, replica: number | undefined): void {
    this.#targets.timeline.add('', what, replica === undefined ? 'for all' : `for r${replica}`);
  }
}

function detailsOf(fault: NetworkFault): string {
  const hidden = new Set(['atMs', 'forMs', 'kind']);
  return JSON.stringify(
    Object.fromEntries(Object.entries(fault).filter(([key]) => !hidden.has(key))),
  );
}
