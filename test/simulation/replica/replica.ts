import type { AlertHash } from '../../../src/labels/alert-hash.ts';
import type { LoadedConfig } from '../../../src/config/config-source.ts';
import type { HistoryStore } from '../../../src/history/history-store.ts';
import type { MemoryNetwork } from '../../../src/go/memberlist/transport/testing/memory-network.ts';
import type { Transport } from '../../../src/go/memberlist/transport/transport.ts';
import { MachineClock } from '../engine/machine-clock.ts';
import type { Schedule } from '../engine/schedule.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Plan } from '../plan/plan.ts';
import type { Overrides } from '../mutations.ts';
import type { Timeline } from '../timeline.ts';
import type { Pager } from '../world/pager.ts';
import type { SharedDatabase } from '../../../src/state/shared/shared-database.ts';
import type { HttpNetwork } from '../world/http.ts';
import { ProcessTransport } from '../world/network.ts';
import type { DatabaseAccess } from './database.ts';
import { MemoryDisk } from '../../../src/state/testing/memory-store.ts';
import type { StorageFault } from '../../../src/state/testing/storage-faults.ts';
import { ReplicaProcess } from './replica-process.ts';
import { endpointOf } from './membership.ts';

/** Time from the start of a process until its modules start. */
const BOOT_MS = 300;

/** The parts of the testbed that all replicas share. */
export interface Environment {
  readonly schedule: Schedule;
  readonly timeline: Timeline;
  readonly plan: Plan;
  readonly pager: Pager;
  readonly hash: AlertHash;
  readonly overrides: Overrides;
  readonly verbose: boolean;
  readonly isSteady: boolean;
  readonly network: MemoryNetwork;
  /** The history store of a process on this disk. Undefined discards the history. */
  readonly historyOf: (disk: MemoryDisk, clock: MachineClock) => HistoryStore | undefined;
  /** Undefined with gossip. */
  readonly shared: DatabaseEnvironment | undefined;
}

/** The database and HTTP network that replace gossip. */
export interface DatabaseEnvironment {
  readonly http: HttpNetwork;
  /** Opens a process's database connection. */
  readonly connect: (replica: number, clock: MachineClock) => SharedDatabase;
}

/** A machine with its disk. It runs one process at a time. */
export class Replica {
  readonly number: number;
  readonly name: string;
  config: () => LoadedConfig;
  readonly #environment: Environment;
  readonly #random: SeededRandom;
  #disk = new MemoryDisk();
  #clock: MachineClock | undefined;
  #offsetMs = 0;
  #msPerKib = 0;
  #process: ReplicaProcess | undefined;
  #state: 'down' | 'starting' | 'listening' | 'stopping' = 'down';
  /** Pauses can overlap. */
  #freezes = 0;
  #processes = 0;
  #transport: Transport | undefined;

  constructor(
    number: number,
    environment: Environment,
    random: SeededRandom,
    config: () => LoadedConfig,
  ) {
    this.number = number;
    this.name = `r${number}`;
    this.#environment = environment;
    this.#random = random;
    this.config = config;
  }

  /** Undefined unless a process is running and accepts requests. */
  get process(): ReplicaProcess | undefined {
    return this.#state === 'listening' && this.#clock?.isRunning === true
      ? this.#process
      : undefined;
  }

  get isPaused(): boolean {
    return this.#state !== 'down' && this.#clock?.isRunning === false;
  }

  start(): void {
    const { schedule, timeline, overrides, pager, hash, verbose, isSteady } = this.#environment;
    if (!overrides.keepsDisk) this.#disk = new MemoryDisk();
    const clock = new MachineClock(schedule, this.#offsetMs);
    clock.msPerKib = this.#msPerKib;
    this.#clock = clock;
    this.#state = 'starting';
    timeline.add(this.name, 'starts');
    const process = new ReplicaProcess({
      replica: this.number,
      name: this.name,
      clock,
      random: this.#random.fork(`life ${this.#processes++}`),
      disk: this.#disk,
      history: this.#environment.historyOf(this.#disk, clock),
      pager,
      settings: this.#environment.plan.settings,
      hash,
      config: () => this.config(),
      observer: (action, details) => timeline.add(this.name, action, details),
      overrides,
      verbose,
      isSteady,
      ...(this.#environment.shared === undefined
        ? { cluster: this.#membership(clock), database: undefined }
        : { cluster: undefined, database: this.#database(clock, this.#environment.shared) }),
    });
    this.#process = process;
    clock.after(BOOT_MS, () => {
      void process.start().then(() => {
        if (this.#state === 'starting') this.#state = 'listening';
        timeline.add(this.name, 'is ready');
      });
    });
  }

  /** The next process starts with an empty disk. */
  replaceDisk(): void {
    const fault = this.#disk.faults.current;
    this.#disk = new MemoryDisk();
    this.#disk.faults.set(fault);
    this.#environment.timeline.add(this.name, 'LOSES ITS DISK');
  }

  /** Undefined ends the fault. */
  setDiskFault(fault: StorageFault | undefined): void {
    this.#disk.faults.set(fault);
  }

  /** Kills the process. Uncommitted writes are lost. */
  crash(): void {
    this.#end('crash');
  }

  /** Graceful shutdown. Resolves when the process has exited. */
  async stop(): Promise<void> {
    this.#environment.timeline.add(this.name, 'gets SIGTERM');
    this.#state = 'stopping';
    await this.#process?.stop();
    this.#end('stop');
  }

  #end(how: 'crash' | 'stop'): void {
    this.#clock?.kill();
    void this.#transport?.close();
    this.#environment.shared?.http.close(this.number);
    this.#state = 'down';
    this.#process = undefined;
    this.#environment.timeline.add(this.name, how === 'crash' ? 'CRASHES' : 'has stopped');
  }

  /** Pauses the process until `thaw`. */
  freeze(): void {
    this.#freezes++;
    this.#clock?.freeze();
  }

  thaw(): void {
    if (--this.#freezes === 0) this.#clock?.thaw();
  }

  /** Sets the cost of a message for this process and later ones. */
  throttle(msPerKib: number): void {
    this.#msPerKib = msPerKib;
    if (this.#clock !== undefined) this.#clock.msPerKib = msPerKib;
  }

  /** Sets the wall clock of this process and later ones ahead. */
  shiftClock(byMs: number): void {
    this.#offsetMs += byMs;
    if (this.#clock !== undefined) this.#clock.offsetMs = this.#offsetMs;
  }

  /** Delivers a request; a paused process handles it when it resumes. Returns false if the replica is down. */
  receive(what: (process: ReplicaProcess) => void): boolean {
    const process = this.#process;
    if (this.#state !== 'listening' || process === undefined) return false;
    this.#clock?.run(() => what(process));
    return true;
  }

  #membership(clock: MachineClock): ConstructorParameters<typeof ReplicaProcess>[0]['cluster'] {
    const { plan, network } = this.#environment;
    const { replicas, settings } = plan;
    if (replicas === 1 && settings.gossipsAlone !== true) return undefined;
    this.#transport = new ProcessTransport(network, endpointOf(this.number), clock);
    return { replicas, settings, transport: this.#transport };
  }

  #database(clock: MachineClock, { http, connect }: DatabaseEnvironment): DatabaseAccess {
    const replica = this.number;
    return {
      settings: this.#environment.plan.settings,
      database: connect(replica, clock),
      post: (to, bytes) => http.post({ replica, clock }, to, bytes),
      file: {
        read: () => this.#disk.files.get('replicas'),
        write: (text) =>
          this.#disk.faults.run('write', clock, async () => {
            this.#disk.files.set('replicas', text);
          }),
      },
      listen: (hear) => http.listen(replica, { clock, hear }),
    };
  }
}
