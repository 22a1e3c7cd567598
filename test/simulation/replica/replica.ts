import type { AlertHash } from '../../../src/labels/alert-hash.ts';
import type { LoadedConfig } from '../../../src/config/config-source.ts';
import type { HistoryStore } from '../../../src/history/history-store.ts';
import type { MemoryNetwork } from '../../../src/cluster/gossip/transport/testing/memory-network.ts';
import type { Transport } from '../../../src/cluster/gossip/transport/transport.ts';
import { MachineClock } from '../engine/machine-clock.ts';
import type { Schedule } from '../engine/schedule.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Trace, ProcessSpan, Span } from '../trace.ts';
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
  readonly trace: Trace;
  readonly pager: Pager;
  readonly hash: AlertHash;
  readonly overrides: Overrides;
  readonly verbose: boolean;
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
  #process: ReplicaProcess | undefined;
  #span: ProcessSpan | undefined;
  #processes = 0;
  #transport: Transport | undefined;
  #stopping = false;
  #stopped: Promise<void> = Promise.resolve();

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
    return !this.#stopping && this.#clock?.isRunning === true && this.#span?.readyMs !== Infinity
      ? this.#process
      : undefined;
  }

  get isUp(): boolean {
    return this.#span !== undefined;
  }

  get isPaused(): boolean {
    return this.isUp && this.#clock?.isRunning === false;
  }

  start(): void {
    if (this.#span !== undefined) return;
    const { schedule, trace, timeline, overrides, pager, hash, verbose } = this.#environment;
    if (!overrides.keepsDisk) this.#disk = new MemoryDisk();
    const clock = new MachineClock(schedule, this.#offsetMs);
    const span: ProcessSpan = {
      fromMs: schedule.nowMs,
      readyMs: Infinity,
      toMs: Infinity,
      end: 'alive',
    };
    trace.processes[this.number]?.push(span);
    this.#clock = clock;
    this.#span = span;
    this.#stopping = false;
    timeline.add(this.name, 'starts');
    const process = new ReplicaProcess({
      replica: this.number,
      name: this.name,
      clock,
      random: this.#random.fork(`life ${this.#processes++}`),
      disk: this.#disk,
      history: this.#environment.historyOf(this.#disk, clock),
      pager,
      hash,
      config: () => this.config(),
      observer: this.#observer(clock),
      overrides,
      verbose,
      ...(this.#environment.shared === undefined
        ? { cluster: this.#membership(clock), database: undefined }
        : { cluster: undefined, database: this.#database(clock, this.#environment.shared) }),
    });
    this.#process = process;
    clock.after(BOOT_MS, () => {
      void process.start().then(() => {
        span.readyMs = schedule.nowMs;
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
    const { timeline } = this.#environment;
    if (fault === undefined) timeline.add(this.name, 'fault ended: disk fault');
    else timeline.add(this.name, 'DISK FAULT', JSON.stringify(fault));
  }

  /** Kills the process. Uncommitted writes are lost. */
  crash(): void {
    this.#end('crash');
  }

  /** Graceful shutdown. Resolves when the process has exited. */
  stop(): Promise<void> {
    const process = this.#process;
    const span = this.#span;
    if (process === undefined || span === undefined) return Promise.resolve();
    // A second signal has no effect.
    if (this.#stopping) return this.#stopped;
    this.#environment.timeline.add(this.name, 'gets SIGTERM');
    this.#stopping = true;
    this.#stopped = process.stop().then(() => {
      if (this.#span === span) this.#end('stop');
    });
    return this.#stopped;
  }

  #end(how: 'crash' | 'stop'): void {
    const { schedule, timeline } = this.#environment;
    if (this.#span === undefined) return;
    this.#clock?.kill();
    void this.#transport?.close();
    this.#environment.shared?.http.close(this.number);
    this.#span.toMs = schedule.nowMs;
    this.#span.end = how;
    this.#span = undefined;
    this.#process = undefined;
    timeline.add(this.name, how === 'crash' ? 'CRASHES' : 'has stopped');
  }

  /** Pauses the process until `thaw`. */
  freeze(): Span {
    const { schedule, trace, timeline } = this.#environment;
    const span: Span = { fromMs: schedule.nowMs, toMs: Infinity };
    trace.freezes[this.number]?.push(span);
    this.#clock?.freeze();
    timeline.add(this.name, 'FREEZES');
    return span;
  }

  thaw(): void {
    const { schedule, trace, timeline } = this.#environment;
    for (const span of trace.freezes[this.number] ?? [])
      if (span.toMs === Infinity) span.toMs = schedule.nowMs;
    this.#clock?.thaw();
    timeline.add(this.name, 'thaws');
  }

  /** Skews the wall clock of this process and later ones. */
  setOffset(offsetMs: number): void {
    this.#offsetMs = offsetMs;
    if (this.#clock !== undefined) this.#clock.offsetMs = offsetMs;
    this.#environment.timeline.add(this.name, 'CLOCK', `is ahead by ${offsetMs} ms`);
  }

  /** Delivers a request; a paused process handles it when it resumes. Returns false if the replica is down. */
  receive(what: (process: ReplicaProcess) => void): boolean {
    const { clock, process } = { clock: this.#clock, process: this.#process };
    if (
      this.#stopping ||
      clock === undefined ||
      process === undefined ||
      this.#span?.readyMs === Infinity
    )
      return false;
    clock.run(() => what(process));
    return true;
  }

  #membership(clock: MachineClock): ConstructorParameters<typeof ReplicaProcess>[0]['cluster'] {
    const { trace, network } = this.#environment;
    const { replicas, settings, order, gossipsAlone = false } = trace.plan;
    if (replicas === 1 && !gossipsAlone) return undefined;
    const transport = new ProcessTransport(network, endpointOf(this.number), clock);
    this.#transport = transport;
    // A single member that is not Tocsin makes the cluster use the sorted order.
    return {
      replicas,
      settings,
      transport,
      posesAsAlertmanager: order === 'sorted' && this.number === 0,
    };
  }

  #database(clock: MachineClock, { http, connect }: DatabaseEnvironment): DatabaseAccess {
    const replica = this.number;
    return {
      settings: this.#environment.trace.plan.settings,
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

  #observer(clock: MachineClock): ConstructorParameters<typeof ReplicaProcess>[0]['observer'] {
    const { trace, timeline, schedule, pager } = this.#environment;
    const replica = this.number;
    return {
      logged: (record) => {
        trace.logged.push({ replica, atMs: schedule.nowMs, record });
        const { groupName, index } = record.receiver;
        const integration = `${groupName}/${index}`;
        const sent = pager.attempts.findLast(
          (each) =>
            each.sender.clock === clock &&
            each.integration === integration &&
            each.groupKey === record.groupKey,
        );
        const isOwn = sent?.respondedMs === schedule.nowMs && sent.recorded === undefined;
        if (isOwn) Object.assign(sent, { recordedMs: schedule.nowMs, recorded: record });
        timeline.add(
          this.name,
          isOwn ? `records #${sent.number}` : 'log',
          `${integration} ${record.groupKey} at ${record.timestampNs}: ${record.firing.length} firing, ${record.resolved.length} resolved`,
        );
      },
      silenced: (record) => {
        trace.silenced.push({ replica, atMs: schedule.nowMs, record });
        timeline.add(
          this.name,
          'silence',
          `${record.id.slice(0, 4)} of ${record.updatedAtNs}: ${record.startsAtNs} to ${record.endsAtNs}`,
        );
      },
      line: (level, message, fields) => {
        timeline.add(this.name, level, `${message} ${JSON.stringify(fields, plain)}`);
      },
    };
  }
}

function plain(_key: string, value: unknown): unknown {
  return value instanceof Error ? value.message : value;
}
