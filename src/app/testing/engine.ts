import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../alerts/alert-store.ts';
import type { Alert } from '../../alerts/alert.ts';
import { sleep } from '../../base/clock.ts';
import { DAY_MS } from '../../base/duration.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { PeerPosition } from '../../cluster/peer-wait.ts';
import { FIRST_REPLICA } from '../../cluster/testing/first-replica.ts';
import { ConfigReloader } from '../../config/reloader.ts';
import type { HistoryStore } from '../../history/history-store.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { equal } from '../../muting/silences/testing/a-silence.ts';
import type { Integration, Notification, Notifier } from '../../notify/notifier.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';
import { Router } from '../../generation/router.ts';
import { ChangeQueue } from '../../state/change-queue.ts';
import { MemoryDisk, MemoryStore } from '../../state/testing/memory-store.ts';
import type { Application } from '../lifecycle.ts';
import { flagsOf } from '../virtual/virtual-app.ts';
import { FIRING_MS, VirtualServer } from '../virtual/virtual-server.ts';
import { configOf, storageOf } from './test-app.ts';
import type { OnCallGeneration } from '../../on-call/readers/on-call-generation.ts';

class FirstOfCluster extends ClusterConnection {
  override get peers(): PeerPosition {
    return FIRST_REPLICA;
  }
}

export interface Files {
  readonly main: string;
  /** Empty if there is no extensions file. */
  readonly extensions: string;
}

interface EngineOptions extends Partial<Pick<Machine, 'hasPeers' | 'flags' | 'nameOf'>> {
  readonly history?: (clock: ManualClock) => HistoryStore;
}

/** The state that survives a restart. */
interface Machine {
  readonly clock: ManualClock;
  readonly disk: MemoryDisk;
  /** Undefined discards the history. */
  readonly history: HistoryStore | undefined;
  /** The error of each failing receiver, by its name. */
  readonly broken: Map<string, 'no answer' | 'no such channel' | 'timeout'>;
  /** How long a receiver takes to respond, by its name. */
  readonly latenciesMs: Map<string, number>;
  /** The `max_alerts` of a receiver, by its name. */
  readonly maxAlerts: Map<string, number>;
  /** The rate limit of a receiver, by its name. `dueMs` is monotonic. */
  readonly rateLimits: Map<string, { readonly everyMs: number; dueMs: number }>;
  readonly notified: string[];
  readonly notifications: Notification[];
  /** Whether the process is the first replica of a cluster, rather than alone. */
  readonly hasPeers: boolean;
  readonly flags: readonly string[];
  /** Replaces the receiver's name in faults and in `notified`. Called when a configuration is loaded. */
  readonly nameOf: (integration: Omit<Integration, 'notifier'>) => string;
}

/** A `VirtualServer` for specs: adds shorthands for alerts, faulty receivers, reloads and crashes. */
export class Engine {
  readonly #machine: Machine;
  readonly #onDisk: MemoryStore;
  readonly #startedAtMs = new Map<string, number>();
  #started: VirtualServer | undefined;
  #files: Files;
  #isDead = false;

  private constructor(files: Files, machine: Machine) {
    this.#files = files;
    this.#machine = machine;
    this.#onDisk = new MemoryStore({ disk: machine.disk, clock: machine.clock, commitMs: () => 0 });
  }

  get #server(): VirtualServer {
    if (this.#started === undefined) throw new Error('the engine has not started');
    return this.#started;
  }

  get app(): Application {
    return this.#server.app;
  }

  get registry(): Registry {
    return this.app.get(Registry);
  }

  get reloader(): ConfigReloader {
    return this.app.get(ConfigReloader);
  }

  get router(): Router<OnCallGeneration> {
    return this.app.get(Router);
  }

  get store(): AlertStore {
    return this.app.get(AlertStore);
  }

  get log(): NotificationLog {
    return this.app.get(NotificationLog);
  }

  /** Starts at a time such as `2026-03-02T02:00:00Z`. */
  static async start(
    files: Files,
    at: string,
    {
      hasPeers = false,
      flags = [],
      history,
      nameOf = ({ receiver }) => receiver,
    }: EngineOptions = {},
  ): Promise<Engine> {
    const clock = new ManualClock(Date.parse(at));
    const engine = new Engine(files, {
      clock,
      history: history?.(clock),
      disk: new MemoryDisk(),
      broken: new Map(),
      latenciesMs: new Map(),
      maxAlerts: new Map(),
      rateLimits: new Map(),
      notified: [],
      notifications: [],
      hasPeers,
      flags,
      nameOf,
    });
    await engine.#begin();
    return engine;
  }

  async #begin(): Promise<void> {
    const { clock, disk, history, hasPeers, flags, nameOf } = this.#machine;
    const load = async () => configOf(clock, this.#files.main, this.#files.extensions);
    this.#started = await VirtualServer.start(clock, {
      flags: flagsOf(...flags),
      config: { load },
      storage: storageOf(disk, this.#onDisk),
      notifiers: { notifierOf: (integration) => this.#notifier(nameOf(integration)) },
      ...(history && { history }),
      ...(hasPeers && { cluster: new FirstOfCluster() }),
    });
  }

  /** Waits for `work`, such as a write to the disk, without advancing the time. */
  settle<T>(work: Promise<T>): Promise<T> {
    return this.clock.complete(work);
  }

  /** One line per notification, such as `02:00:30 db-chat A B -C`. A hyphen marks a resolved alert. */
  get notified(): readonly string[] {
    return this.#machine.notified;
  }

  /** The same notifications, as the integrations received them. */
  get notifications(): readonly Notification[] {
    return this.#machine.notifications;
  }

  get disk(): MemoryDisk {
    return this.#machine.disk;
  }

  /** The commits of this process to the state store. */
  get commits(): MemoryStore['commits'] {
    return this.#onDisk.commits;
  }

  get clock(): ManualClock {
    return this.#machine.clock;
  }

  /** Advances to the next occurrence of a time of day such as `07:30:00`. */
  async until(time: string): Promise<void> {
    const { clock } = this.#machine;
    const [hours = 0, minutes = 0, seconds = 0] = time.split(':').map(Number);
    const dayMs = (hours * 3600 + minutes * 60 + seconds) * 1000;
    await clock.advance((dayMs - (clock.now() % DAY_MS) + DAY_MS) % DAY_MS);
  }

  /** `names` are alert names separated by spaces; `labels` are added to each. */
  fire(names: string, labels: Readonly<Record<string, string>> = {}): void {
    const nowMs = this.clock.now();
    for (const name of names.split(' ')) {
      this.#startedAtMs.set(name, nowMs);
      this.#put(name, labels, nowMs + FIRING_MS);
    }
  }

  resend(names: string): void {
    for (const name of names.split(' ')) this.#put(name, {}, this.clock.now() + FIRING_MS);
  }

  resolve(names: string, labels: Readonly<Record<string, string>> = {}): void {
    for (const name of names.split(' ')) this.#put(name, labels, this.clock.now());
  }

  /** Posts one alert with explicit times. */
  post(name: string, { startsAtMs, endsAtMs }: Pick<Alert, 'startsAtMs' | 'endsAtMs'>): void {
    this.#startedAtMs.set(name, startsAtMs);
    this.#put(name, {}, endsAtMs);
  }

  #put(name: string, labels: Readonly<Record<string, string>>, endsAtMs: number): void {
    const startsAtMs = this.#startedAtMs.get(name) ?? this.clock.now();
    void this.claimDirectory();
    this.#server.post({ labels: { ...labels, alertname: name }, startsAtMs, endsAtMs });
  }

  /** Does what the API does before it handles an alert or a change. Alerts do it too, without waiting for the takeover. */
  claimDirectory(): Promise<unknown> {
    const queue = this.app.get(ChangeQueue);
    return queue.isWaitingForLock ? queue.claimDirectory() : Promise.resolve();
  }

  /** Returns a function that withdraws the acknowledgement. */
  async acknowledge(names: string, forMs = 12 * 3_600_000): Promise<() => Promise<unknown>> {
    const wanted = names.split(' ');
    const alerts = [...this.store.values()].filter(({ labels }) =>
      wanted.includes(labels.get('alertname')),
    );
    const acknowledgements = this.app.get(Acknowledgements);
    const made = await this.#server.acknowledge(alerts, 'ann', forMs);
    return () => this.settle(acknowledgements.withdraw(made?.id ?? '', this.clock.now()));
  }

  /** Silences all alerts with this label, starting now. */
  silence(label: string, value: string, forMs: number): Promise<void> {
    return this.#server.silence([equal(label, value)], 'ann', forMs);
  }

  override(schedule: string, member: string, forMs: number, replaces?: string): Promise<void> {
    return this.#server.override(schedule, { member, replaces }, 'ann', forMs);
  }

  /** Makes a receiver unreachable, or reachable again. */
  cut(receiver: string, isBroken = true): void {
    if (isBroken) this.#machine.broken.set(receiver, 'no answer');
    else this.#machine.broken.delete(receiver);
  }

  slowDown(receiver: string, latencyMs: number): void {
    this.#machine.latenciesMs.set(receiver, latencyMs);
  }

  /** Makes the receiver accept one request per `everyMs`, and ask the others to pause until then. */
  limitRate(receiver: string, everyMs: number): void {
    this.#machine.rateLimits.set(receiver, { everyMs, dueMs: -Infinity });
  }

  limitAlerts(receiver: string, maxAlerts: number): void {
    this.#machine.maxAlerts.set(receiver, maxAlerts);
  }

  /** Makes a receiver reject every notification permanently. */
  rejectNotifications(receiver: string): void {
    this.#machine.broken.set(receiver, 'no such channel');
  }

  acceptNotifications(receiver: string): void {
    this.#machine.broken.delete(receiver);
  }

  /** Makes every request to a receiver end without a response. */
  loseResponses(receiver: string): void {
    this.#machine.broken.set(receiver, 'timeout');
  }

  async reload(files: Partial<Files>): Promise<void> {
    this.#files = { ...this.#files, ...files };
    await this.settle(this.reloader.reload());
  }

  /** Kills the process and starts the next one `downtimeMs` later, optionally on another disk. */
  async crash(downtimeMs = 0, disk = this.#machine.disk): Promise<Engine> {
    this.kill();
    await this.clock.advance(downtimeMs);
    return this.#startNext(disk);
  }

  /** Starts the next process on the same disk while this one keeps running, as a rolling update does. */
  overlap(): Promise<Engine> {
    this.disk.isInUse = true;
    return this.#startNext(this.disk);
  }

  /** Stops the process, which keeps its lock. */
  hang(): void {
    this.#isDead = true;
    this.#server.kill();
    this.#onDisk.crash();
  }

  kill(): void {
    this.hang();
    this.disk.isInUse = false;
  }

  async #startNext(disk: MemoryDisk): Promise<Engine> {
    const next = new Engine(this.#files, { ...this.#machine, disk });
    for (const [name, atMs] of this.#startedAtMs) next.#startedAtMs.set(name, atMs);
    await next.#begin();
    return next;
  }

  /** Like `crash`, with other configuration files. */
  restart(files: Files): Promise<Engine> {
    this.#files = files;
    return this.crash();
  }

  #notifier(receiver: string): Notifier {
    const { broken, latenciesMs, maxAlerts, rateLimits, notified, notifications, clock } =
      this.#machine;
    return {
      notify: async (notification, signal) => {
        const message = this.#isDead ? 'no answer' : broken.get(receiver);
        if (message === 'timeout')
          return { kind: 'failed', retry: true, reason: 'other', message, isOutcomeUnknown: true };
        if (message !== undefined)
          return { kind: 'failed', retry: message === 'no answer', reason: 'other', message };
        const limit = rateLimits.get(receiver);
        if (limit !== undefined) {
          const pauseMs = limit.dueMs - clock.monotonic();
          if (pauseMs > 0)
            return { kind: 'failed', retry: true, reason: 'rateLimited', message: '429', pauseMs };
          limit.dueMs = clock.monotonic() + limit.everyMs;
        }
        const alerts = notification.alerts.map(
          ({ alert, status }) =>
            `${status === 'resolved' ? '-' : ''}${alert.labels.get('alertname')}`,
        );
        const time = new Date(clock.now()).toISOString().slice(11, 19);
        notified.push([time, receiver, ...alerts].join(' '));
        notifications.push(notification);
        const latencyMs = latenciesMs.get(receiver);
        if (latencyMs !== undefined) await sleep(clock, latencyMs, signal);
        const omitted = notification.alerts.slice(maxAlerts.get(receiver) ?? Infinity);
        if (!signal.aborted) return { kind: 'sent', omitted };
        return { kind: 'failed', retry: true, reason: 'contextCanceled', message: 'aborted' };
      },
    };
  }
}
