import type { LinkConditions } from '../../../src/go/memberlist/transport/testing/memory-network.ts';
import type { MemoryDatabase } from '../../../src/state/shared/testing/memory-database.ts';
import type { Schedule } from '../engine/schedule.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Replica } from '../replica/replica.ts';
import type { Timeline } from '../timeline.ts';
import { affects, type Connection, type Fault, LAG_MS, loses } from './faults.ts';
import { linkUnder } from './network.ts';

export interface FaultTargets {
  readonly schedule: Schedule;
  readonly random: SeededRandom;
  readonly timeline: Timeline;
  readonly replicas: () => readonly Replica[];
  readonly database: MemoryDatabase;
}

/** Maximum one-way latency to the database. */
const DATABASE_MS = { healthy: 3, slow: 1500 };
/** A starved process runs for 20 ms in each second, and a lagging one for 100 ms between two pauses. */
const STARVED = { pauseMs: [980, 980], runMs: 20 } as const;
const LAGGING_RUN_MS = 100;

/** Starts and ends the faults of a plan. */
export class FaultRunner {
  readonly active = new Set<Fault>();
  readonly #targets: FaultTargets;

  constructor(targets: FaultTargets) {
    this.#targets = targets;
  }

  plan(fault: Fault): void {
    const { schedule, timeline } = this.#targets;
    schedule.at(fault.atMs, () => {
      const { kind, atMs, forMs, ...details } = fault;
      timeline.add('', kind.toUpperCase(), JSON.stringify(details));
      this.active.add(fault);
      const end = this.#begin(fault);
      schedule.at(atMs + forMs, () => {
        this.active.delete(fault);
        end?.();
        timeline.add('', `fault ended: ${kind}`);
      });
    });
  }

  has(kind: Fault['kind'], replica: number): boolean {
    return [...this.active].some((each) => each.kind === kind && affects(each, replica));
  }

  isCutOff(replica: number, connection: Connection): boolean {
    return [...this.active].some(
      (each) => each.kind === 'cut-off' && each.replica === replica && loses(each, connection),
    );
  }

  link(from: number, to: number): LinkConditions {
    return linkUnder(this.active, from, to);
  }

  /** The maximum one-way latency to the database. */
  databaseMs(replica: number): number {
    if (this.has('database hangs', replica)) return Infinity;
    return DATABASE_MS[this.has('database is slow', replica) ? 'slow' : 'healthy'];
  }

  /** How long a client request waits before a replica reads it. The backlog clears, in order, when the starvation ends. */
  backlogMs(replica: number): number {
    for (const fault of this.active)
      if (fault.kind === 'starvation' && fault.replica === replica)
        return Math.min(fault.backlogMs, fault.atMs + fault.forMs - this.#targets.schedule.nowMs);
    return 0;
  }

  /** Returns what ends the fault. Network, receiver and most database faults are only looked up. */
  #begin(fault: Fault): (() => void) | undefined {
    const { database } = this.#targets;
    const replicas = this.#targets.replicas().filter(({ number }) => affects(fault, number));
    const onEach = (run: (replica: Replica) => unknown) => () => replicas.forEach(run);
    if (fault.kind === 'freeze') {
      onEach((each) => each.freeze())();
      return onEach((each) => each.thaw());
    }
    if (fault.kind === 'throttling') {
      onEach((each) => each.throttle(fault.msPerKib))();
      return onEach((each) => each.throttle(0));
    }
    if (fault.kind === 'clock') {
      onEach((each) => each.shiftClock(fault.offsetMs))();
      return onEach((each) => each.shiftClock(-fault.offsetMs));
    }
    if (fault.kind === 'disk fault') {
      onEach((each) => each.setDiskFault(fault.fault))();
      return onEach((each) => each.setDiskFault(undefined));
    }
    if (fault.kind === 'database fault') {
      database.faults.set(fault.fault);
      return () => database.faults.set(undefined);
    }
    if (fault.kind === 'database rolls back') {
      const { state } = database;
      return () => database.restore(state);
    }
    if (fault.kind === 'starvation') onEach((each) => this.#stutter(each, fault, STARVED))();
    if (fault.kind === 'lag')
      for (const each of replicas) {
        const pauseMs = LAG_MS[each.number === fault.slowest ? 'slowest' : 'others'];
        void this.#stutter(each, fault, { pauseMs, runMs: LAGGING_RUN_MS });
      }
    return undefined;
  }

  async #stutter(
    replica: Replica,
    { atMs, forMs }: Fault,
    { pauseMs, runMs }: { readonly pauseMs: readonly [number, number]; readonly runMs: number },
  ): Promise<void> {
    const { schedule, random } = this.#targets;
    await schedule.sleep(runMs);
    while (schedule.nowMs < atMs + forMs) {
      replica.freeze();
      await schedule.sleep(Math.min(random.between(...pauseMs), atMs + forMs - schedule.nowMs));
      replica.thaw();
      await schedule.sleep(runMs);
    }
  }
}
