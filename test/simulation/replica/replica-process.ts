import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../../src/alerts/alert-store.ts';
import { AlertIntake } from '../../../src/api/v2/alert-intake.ts';
import { type Application, startApplication, stopApplication } from '../../../src/app/lifecycle.ts';
import { createTestApp, storageOf } from '../../../src/app/testing/test-app.ts';
import { flagsOf } from '../../../src/app/virtual/virtual-app.ts';
import type { Logger } from '../../../src/base/logger.ts';
import { BusyClock } from '../../../src/base/testing/busy-clock.ts';
import { finish, TimeSlices } from '../../../src/base/time-slices.ts';
import { WatchedClock } from '../../../src/base/watched-clock.ts';
import { ClusterConnection } from '../../../src/cluster/cluster-connection.ts';
import { Records } from '../../../src/cluster/records/records.ts';
import type { LoadedConfig } from '../../../src/config/config-source.ts';
import { ConfigReloader } from '../../../src/config/reloader.ts';
import type { HistoryStore } from '../../../src/history/history-store.ts';
import type { AlertHash } from '../../../src/labels/alert-hash.ts';
import type { Acknowledgement } from '../../../src/on-call/acknowledgements/acknowledgement.ts';
import { Acknowledgements } from '../../../src/on-call/acknowledgements/acknowledgements.ts';
import { Silences } from '../../../src/muting/silences/silences.ts';
import type { Integration, Notifier } from '../../../src/notify/notifier.ts';
import { entryOf, type LogEntry } from '../../../src/notify/log/log-entry.ts';
import { NotificationLog } from '../../../src/notify/log/notification-log.ts';
import type { LogRecord } from '../../../src/state/records/records.ts';
import { logRecordKey } from '../../../src/state/records/wire/mesh-entry.ts';
import type { MemoryDisk } from '../../../src/state/testing/memory-store.ts';
import { DiskWriter } from '../engine/disk.ts';
import type { MachineClock } from '../engine/machine-clock.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { FinalState } from '../trace.ts';
import type { Overrides } from '../mutations.ts';
import type { Pager } from '../world/pager.ts';
import { type DatabaseAccess, openDatabaseCluster } from './database.ts';
import { type MembershipOptions, openCluster } from './membership.ts';
import { observeJournals, ObservedLogger, type ReplicaObserver } from './observer.ts';
import { applyOverrides } from './apply-overrides.ts';
import { VirtualTimeConverter } from './virtual-time-converter.ts';

/** Maximum delay between two time slices of a long operation. */
const MAX_SLICE_DELAY_MS = 40;
/** `resolve_timeout`. */
const RESOLVE_TIMEOUT_MS = 300_000;
/** Garbage collection runs much more often than by default, so that short simulations see it. */
const FLAGS = flagsOf('--alerts.gc-interval=1m', '--data.maintenance-interval=1m');

export interface ReplicaProcessOptions {
  readonly replica: number;
  readonly name: string;
  readonly clock: MachineClock;
  readonly random: SeededRandom;
  readonly disk: MemoryDisk;
  readonly history: HistoryStore | undefined;
  readonly pager: Pager;
  readonly hash: AlertHash;
  readonly config: () => LoadedConfig;
  readonly observer: ReplicaObserver;
  readonly overrides: Overrides;
  readonly verbose: boolean;
  /** Undefined without gossip. */
  readonly cluster:
    | Pick<MembershipOptions, 'replicas' | 'settings' | 'posesAsAlertmanager' | 'transport'>
    | undefined;
  /** Undefined without a database. */
  readonly database: DatabaseAccess | undefined;
}

/** One process of a replica: the shipped modules on simulated adapters. */
export class ReplicaProcess {
  readonly #options: ReplicaProcessOptions;
  readonly #clock: WatchedClock;
  readonly #virtualTime: VirtualTimeConverter;
  #app: Application | undefined;
  #started: Promise<void> | undefined;

  constructor(options: ReplicaProcessOptions) {
    this.#options = options;
    this.#clock = new WatchedClock(options.overrides.clock(options.clock));
    this.#virtualTime = new VirtualTimeConverter(options.clock, this.#clock);
    this.#clock.onStep(() => this.#virtualTime.onClockStep());
    if (!options.overrides.handlesClockSteps) this.#clock.onStep = () => undefined;
  }

  get app(): Application {
    if (this.#app === undefined) throw new Error('the process has not started');
    return this.#app;
  }

  get acknowledgements(): Acknowledgements {
    return this.app.get(Acknowledgements);
  }

  get silences(): Silences {
    return this.app.get(Silences);
  }

  get log(): NotificationLog {
    return this.app.get(NotificationLog);
  }

  /** Resolves when it accepts alerts. */
  start(): Promise<void> {
    return (this.#started = this.#start());
  }

  async #start(): Promise<void> {
    const { random, disk, observer, overrides, hash, config, verbose, database } = this.#options;
    const clock = this.#clock;
    const registry = new Registry();
    const logger = new ObservedLogger(observer, verbose);
    const cluster = this.#connect(registry, logger);
    await cluster.database?.load();
    const commitMs = (): number => random.between(0.5, 15);
    const store = new DiskWriter(
      disk,
      this.#options.clock,
      commitMs,
      overrides.confirmsCommitsEarly,
    );
    const served = random.fork('served between slices');
    const app = await createTestApp({
      flags: FLAGS,
      clock,
      slices: new TimeSlices(new BusyClock(clock, () => served.between(0, MAX_SLICE_DELAY_MS))),
      random,
      logger,
      registry,
      hasher: { hash },
      config: { load: () => Promise.resolve(config()) },
      storage: storageOf(disk, store),
      ...(this.#options.history && { history: this.#options.history }),
      cluster,
      notifiers: { notifierOf: (integration) => this.#notifier(integration) },
    });
    this.#app = app;
    observeJournals(app.get(Records), observer);
    applyOverrides(app, overrides);
    await startApplication(app);
    database?.listen((bytes) => cluster.database?.receive(bytes) ?? Promise.resolve(bytes));
  }

  /** Acknowledges all alerts that fire on this replica. */
  acknowledge(forMs: number): Promise<Acknowledgement | undefined> {
    const alerts = [...this.app.get(AlertStore).values()];
    // The comment is unique because identical requests would share one acknowledgement.
    const who = { by: 'op', via: 'api', comment: `for ${forMs} ms` } as const;
    const acknowledging = { ...who, alerts, forMs: Math.floor(forMs) };
    return this.acknowledgements.add(acknowledging, this.#clock.now());
  }

  async withdraw(id: string): Promise<void> {
    await this.acknowledgements.withdraw(id, this.#clock.now());
  }

  /** `POST /api/v2/alerts`. */
  post(body: string, { isAbandoned = false } = {}): void {
    this.#clock.checkForStep();
    finish(this.app.get(AlertIntake).acceptInSteps(body, RESOLVE_TIMEOUT_MS, { isAbandoned }));
  }

  reload(): Promise<void> {
    return this.app.get(ConfigReloader).reload();
  }

  /** The wall-clock time that a request handler would read. */
  nowMs(): number {
    this.#clock.checkForStep();
    return this.#clock.now();
  }

  state(): Pick<FinalState, 'silences' | 'log' | 'members'> {
    return {
      silences: new Map(Array.from(this.silences.records(), (each) => [each.id, each])),
      log: new Map(Array.from(this.log.entries(), (each) => [logRecordKey(each), shared(each)])),
      members: this.app.get(ClusterConnection).cluster?.status.peers.map(({ address }) => address),
    };
  }

  /** Graceful shutdown. */
  async stop(): Promise<void> {
    // A signal during startup takes effect when startup is complete.
    await this.#started;
    if (this.#app !== undefined) await stopApplication(this.#app);
  }

  #connect(registry: Registry, logger: Logger): ClusterConnection {
    const { cluster, database, replica, random, overrides } = this.#options;
    const parts = { replica, clock: this.#clock, random, overrides, registry, logger };
    if (database === undefined)
      return new ClusterConnection(cluster && openCluster({ ...cluster, ...parts }));
    const shared = openDatabaseCluster(database, parts);
    return new ClusterConnection(shared.cluster, shared);
  }

  #notifier({ receiver, index }: Pick<Integration, 'receiver' | 'index'>): Notifier {
    const { pager, replica, name, clock, overrides } = this.#options;
    const sender = { replica, name, clock, virtualTime: (ms: number) => this.#virtualTime.of(ms) };
    return overrides.notifier(
      {
        // A member of a schedule is notified under the name of the on-call receiver; the pager needs their own.
        notify: (notification, signal) =>
          pager.attempt(sender, index, { ...notification, receiver }, signal),
        // Only the first integration gets digests.
        destinationOf: () => ({
          key: `${receiver}/${index}`,
          readBy: index === 0 ? 'people' : 'machines',
        }),
      },
      this.#clock,
    );
  }
}

/** Clears the fields that are local to a replica. */
function shared(entry: LogEntry): LogRecord {
  // Marks that only prevent duplicates are not replicated until the next notification.
  const { delivery } = entryOf(entry, 0);
  const same: LogEntry = { ...entry, timestampMs: 0, expiresAtMs: 0, delivery };
  return same;
}
