import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import { ExpectedAlerts } from '../../alerts/expected/expected-alerts.ts';
import type { Clock } from '../../base/clock.ts';
import { formatPromDuration } from '../../base/duration.ts';
import { messageOf } from '../../base/errors.ts';
import type { Issue } from '../../base/schema/schema.ts';
import { VirtualClock } from '../../base/time/virtual-clock.ts';
import type { LoadedConfig } from '../../config/config-source.ts';
import { memoryHistory } from '../../history/memory-history.ts';
import { ShiftNotices } from '../../on-call/messages/notices/shift-notices.ts';
import { Router } from '../../generation/router.ts';
import type { Application } from '../../app/lifecycle.ts';
import { DISCARDING_LOGGER, flagsOf } from '../../app/virtual/virtual-app.ts';
import { FIRING_MS, VirtualServer } from '../../app/virtual/virtual-server.ts';
import { isFiredByServer } from './checks.ts';
import type { SentNotification } from './compare.ts';
import { FastScheduler } from './fast-scheduler.ts';
import {
  MAX_ALERT_EVALUATIONS,
  MAX_FAILING_FLUSHES,
  MAX_FLUSHES,
  MAX_NOTIFICATIONS,
} from './limits.ts';
import { confirmChecks } from './notices.ts';
import { RecordingReceivers } from './recording-receivers.ts';
import type { ConfigTest, TestAlert, TestEvent } from './schema.ts';

/** Prometheus's default `--rules.alert.resend-delay`. */
const RESEND_INTERVAL_MS = 60_000;
const LIMIT_CHECK_INTERVAL_MS = 600_000;
/** The author of silences, acknowledgements, reassignments and overrides. */
const USER = 'test';

export interface ScenarioOptions {
  /** The server's command line. */
  readonly args: readonly string[];
  readonly configOf: (clock: Clock) => LoadedConfig;
  /** Adds the history and the API's services, which only an explanation needs. */
  readonly isExplainable?: boolean;
}

/** Why a test could not finish. `path` is relative to the test. */
export class ScenarioError extends Error {
  readonly path: Issue['path'];

  constructor(message: string, path: Issue['path']) {
    super(message);
    this.path = path;
  }
}

/** Plays the events of one test on a new virtual server. */
export class Scenario {
  readonly clock: VirtualClock;
  readonly #test: ConfigTest;
  readonly #server: VirtualServer;
  readonly #receivers: RecordingReceivers;
  /** The firing alerts that `expected_alerts` monitors. Only these need resends. */
  readonly #heartbeats = new Set<string>();
  #flushes = 0;
  #failingFlushes = 0;
  #evaluations = 0;
  #limitError: ScenarioError | undefined;

  private constructor(
    test: ConfigTest,
    clock: VirtualClock,
    server: VirtualServer,
    receivers: RecordingReceivers,
  ) {
    this.clock = clock;
    this.#test = test;
    this.#server = server;
    this.#receivers = receivers;
    server.app.get(Router).onFlush(({ alerts, route }, { success }) => {
      if (receivers.failing.has(route.receiver) || !success) this.#failingFlushes++;
      this.#count(1, alerts.length);
    });
    if (server.app.get(ExpectedAlerts).all.length > 0) this.#scheduleResend();
  }

  /** @throws CodedError if the server rejects the configuration */
  static async start(test: ConfigTest, options: ScenarioOptions): Promise<Scenario> {
    const { args, configOf, isExplainable = false } = options;
    const clock = new VirtualClock(test.startMs);
    const loaded = configOf(clock);
    const receivers = new RecordingReceivers(clock, test.alerts, loaded.config.receivers);
    const server = await VirtualServer.start(clock, {
      flags: flagsOf(...args, ...(isExplainable ? [] : ['--history.max-flushes=0'])),
      config: { load: async () => loaded },
      scheduler: new FastScheduler(clock, DISCARDING_LOGGER),
      notifiers: receivers,
      hasApi: false,
      ...(isExplainable && { history: memoryHistory(clock) }),
    });
    return new Scenario(test, clock, server, receivers);
  }

  get app(): Application {
    return this.#server.app;
  }

  /** Returns the notifications up to and including `untilMs`. Call it once. @throws ScenarioError */
  async play(untilMs: number): Promise<readonly SentNotification[]> {
    const events = [...eventsOf(this.#test).entries()]
      .filter(([, { atMs }]) => atMs <= untilMs)
      .sort(([, a], [, b]) => a.atMs - b.atMs);
    for (const [index, event] of events) {
      await this.#advanceTo(event.atMs);
      await this.#apply(event).catch((error: unknown) => {
        throw new ScenarioError(messageOf(error), ['events', index]);
      });
    }
    await this.#advanceTo(untilMs);
    await this.clock.advance(0);
    if (this.#limitError !== undefined) throw this.#limitError;
    return this.#receivers.notifications;
  }

  /** Leaves the timers that are due at `atMs` pending. */
  async #advanceTo(atMs: number): Promise<void> {
    while (this.clock.monotonic() < atMs) {
      const remainingMs = atMs - this.clock.monotonic();
      await this.clock.advanceExclusive(Math.min(remainingMs, LIMIT_CHECK_INTERVAL_MS));
      if (this.#limitError !== undefined) throw this.#limitError;
    }
  }

  async #apply(event: TestEvent): Promise<void> {
    switch (event.kind) {
      case 'fire':
        for (const name of event.alerts) this.#fire(name);
        return;
      case 'resolve':
        for (const name of event.alerts) this.#resolve(name);
        return;
      case 'acknowledge':
        return this.#acknowledge(event.alerts, event.forMs, event.includeNew);
      case 'reassign': {
        const alerts = event.alerts.map((name) => this.#requireFiring(name));
        return this.#server.reassign(alerts, event.to, USER);
      }
      case 'silence': {
        const matchers = event.matchers.map(({ operator, name, value }) => ({
          operator,
          name,
          value,
        }));
        return this.#server.silence(matchers, USER, event.forMs);
      }
      case 'override':
        return this.#server.override(event.schedule, event, USER, event.forMs);
      case 'fail':
        this.#receivers.failing.add(event.receiver);
        return;
      case 'recover':
        if (!this.#receivers.failing.delete(event.receiver))
          throw new Error(`receiver ${JSON.stringify(event.receiver)} is not failing`);
    }
  }

  async #acknowledge(
    names: readonly string[],
    forMs: number | undefined,
    includeNew: boolean,
  ): Promise<void> {
    const alerts: Alert[] = [];
    for (const name of names)
      if (this.#test.alerts.has(name)) alerts.push(this.#requireFiring(name));
      else await this.clock.complete(confirmChecks(this.app.get(ShiftNotices), name));
    if (alerts.length > 0) await this.#server.acknowledge(alerts, USER, forMs, includeNew);
  }

  #fire(name: string): void {
    const nowMs = this.clock.now();
    const startsAtMs = this.#firing(name)?.startsAtMs ?? nowMs;
    this.#server.post({ ...this.#declaredAlert(name), startsAtMs, endsAtMs: nowMs + FIRING_MS });
    const { labels } = this.#requireFiring(name);
    if (this.app.get(ExpectedAlerts).all.some((expected) => expected.expects(labels)))
      this.#heartbeats.add(name);
  }

  #resolve(name: string): void {
    const { startsAtMs } = this.#requireFiring(name);
    this.#server.post({ ...this.#declaredAlert(name), startsAtMs, endsAtMs: this.clock.now() });
    this.#heartbeats.delete(name);
  }

  #scheduleResend(): void {
    this.clock.after(RESEND_INTERVAL_MS, () => {
      for (const name of this.#heartbeats) this.#fire(name);
      this.#count(0, this.#heartbeats.size);
      this.#scheduleResend();
    });
  }

  #declaredAlert(name: string): TestAlert {
    const alert = this.#test.alerts.get(name);
    if (alert === undefined) throw new Error(`unknown alert ${JSON.stringify(name)}`);
    return alert;
  }

  #firing(name: string): Alert | undefined {
    const alert = this.#server.find(this.#declaredAlert(name).labels);
    return alert === undefined || isResolvedAt(alert, this.clock.now()) ? undefined : alert;
  }

  #requireFiring(name: string): Alert {
    const alert = this.#firing(name);
    if (alert === undefined)
      throw new Error(`alert ${JSON.stringify(name)} is not firing at ${this.#elapsed}`);
    return alert;
  }

  /** Kills the server when it exceeds a limit, so that little more work is done until the next check. */
  #count(flushes: number, evaluations: number): void {
    this.#flushes += flushes;
    this.#evaluations += evaluations;
    const usage = [
      ['notifications', this.#receivers.notifications.length, MAX_NOTIFICATIONS],
      ['group flushes', this.#flushes, MAX_FLUSHES],
      ['flushes to failing receivers', this.#failingFlushes, MAX_FAILING_FLUSHES],
      ['alert evaluations', this.#evaluations, MAX_ALERT_EVALUATIONS],
    ] as const;
    const exceeded = usage.find(([, count, limit]) => count > limit);
    if (exceeded === undefined || this.#limitError !== undefined) return;
    const [noun, , limit] = exceeded;
    const message = `more than ${limit} ${noun} after ${this.#elapsed}: shorten until, or use fewer alerts`;
    this.#limitError = new ScenarioError(message, ['until']);
    this.#server.kill();
  }

  get #elapsed(): string {
    return formatPromDuration(this.clock.monotonic());
  }
}

function eventsOf({ events, alerts }: ConfigTest): readonly TestEvent[] {
  const names = [...alerts].filter(([, alert]) => !isFiredByServer(alert)).map(([name]) => name);
  return events ?? [{ kind: 'fire', atMs: 0, alerts: names }];
}
