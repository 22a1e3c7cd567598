import { beforeEach, describe, expect, it } from '@jest/globals';
import { fc } from '../../../base/testing/properties.ts';
import { Registry } from '@prometheus-io/client';
import { AlertStore } from '../../../alerts/alert-store.ts';
import type { Alert } from '../../../alerts/alert.ts';
import { AlertsMetrics } from '../../../alerts/alerts.metrics.ts';
import type { MuteDecision } from '../../../alerts/muting.ts';
import { AlertBuilder } from '../../../alerts/testing/builders.ts';
import { steplessClock } from '../../../base/testing/stepless-clock.ts';
import { stub } from '../../../base/testing/stub.ts';
import { testFlags } from '../../../base/testing/test-flags.ts';
import { ClusterConnection } from '../../../cluster/cluster-connection.ts';
import { createJournal } from '../../../cluster/records/journal.ts';
import { stubRecords } from '../../../cluster/testing/stub-records.ts';
import { NOTIFICATION_KIND } from '../../../notify/log/notification-kind.ts';
import { putChange } from '../../../state/records/record-changes.ts';
import { ChangeQueue } from '../../../state/change-queue.ts';
import type { Storage } from '../../../state/storage.ts';
import { RoutingJournal } from '../../routing-journal.ts';
import { FixedRandom } from '../../../base/testing/fixed-random.ts';
import { noHeapLimit } from '../../../alerts/testing/heap-limit.ts';
import { ClockScheduler } from '../../../base/scheduler.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { finish } from '../../../base/time-slices.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import { NotificationLog } from '../../../notify/log/notification-log.ts';
import { NotificationLogMetrics } from '../../../notify/log/notification-log.metrics.ts';
import type { Integration, SendResult } from '../../../notify/notifier.ts';
import type { Muters } from '../../../notify/flush.ts';
import { NotificationPipeline } from '../../../notify/notification-pipeline.ts';
import { NotifyMetrics } from '../../../notify/notify.metrics.ts';
import { RouteTree } from '../../tree/route.ts';
import { aRoute, type RouteOverrides } from '../../tree/testing/builders.ts';
import { MemoryDisk, MemoryStore } from '../../../state/testing/memory-store.ts';
import { DispatchMetrics } from '../dispatch.metrics.ts';
import { Destinations } from '../../../notify/delivery/destinations.ts';
import { Dispatcher } from '../dispatcher.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const ROUTE: RouteOverrides = {
  receiver: 'r',
  groupBy: ['alertname'],
  groupWaitMs: 30 * SECOND,
  groupIntervalMs: 60 * SECOND,
  repeatIntervalMs: 1000 * 60 * MINUTE,
};

let clock: ManualClock;
let start: number;
/** One line per notification: elapsed seconds, the integration, and `name:status` of each alert. */
let notified: string[];
/** The entries of `notified` whose flush completed before its process crashed. */
let recorded: Set<string>;
beforeEach(() => {
  clock = new ManualClock();
  start = clock.now();
  notified = [];
  recorded = new Set();
});

const REFUSED: SendResult = {
  kind: 'failed',
  retry: false,
  reason: 'clientError',
  message: 'unexpected status code 400',
};

interface LifeOptions {
  readonly route?: RouteOverrides;
  readonly startDelayMs?: number;
  readonly muters?: Muters;
  /** How long each integration takes to send. */
  readonly takeMs?: readonly number[];
  /** How long a write takes. */
  readonly diskMs?: number;
}

/** A simulated process, from startup to crash. */
class Life {
  readonly store: AlertStore;
  readonly dispatcher: Dispatcher;
  readonly #options: LifeOptions;
  readonly #disk: MemoryDisk;
  readonly #onDisk: MemoryStore;
  readonly #builder = new AlertBuilder(start);
  readonly #journal: RoutingJournal;
  readonly #log: NotificationLog;
  readonly #logger = new MemoryLogger();
  #current: Dispatcher;
  #dead = false;

  constructor(options: LifeOptions = {}, disk = new MemoryDisk()) {
    this.#options = options;
    this.#disk = disk;
    const logger = this.#logger;
    const stored = disk.stored;
    this.#onDisk = new MemoryStore({ disk, clock, commitMs: () => options.diskMs ?? 0 });
    const queue = new ChangeQueue(
      stub<Storage>({ store: this.#onDisk, opening: {} }),
      new ClockScheduler(clock, logger),
      clock,
      logger,
    );
    this.#journal = new RoutingJournal(queue, clock, logger);
    this.#log = new NotificationLog(
      stubRecords(createJournal(NOTIFICATION_KIND, queue, undefined)),
      new NotificationLogMetrics(new Registry()),
      testFlags({ dataRetentionMs: 1000 * 60 * MINUTE }),
      steplessClock(clock),
    );
    this.#log.restore(stored.notifications, clock.now());
    queue.remember(() =>
      Array.from(this.#log.entries(), (each) => putChange(NOTIFICATION_KIND, each)),
    );
    const metrics = new AlertsMetrics(new Registry(), testFlags());
    this.store = new AlertStore(metrics, testFlags(), logger);
    const { interner } = this.#builder;
    const target = { interner, store: this.store, heapLimit: noHeapLimit(), nowMs: clock.now() };
    const restored = finish(this.#journal.restore(target, stored));
    this.dispatcher = this.#dispatch(options.route ?? ROUTE);
    this.#current = this.dispatcher;
    finish(this.dispatcher.restore(restored.groups, restored.open));
    this.store.subscribe('dispatcher', (alerts) => this.#current.accept(alerts));
    this.#journal.follow(this.store, (labels) => this.#current.holds(labels));
    queue.start();
  }

  #dispatch(route: RouteOverrides): Dispatcher {
    const { muters = {}, startDelayMs = 0, takeMs = [0] } = this.#options;
    const integrations = takeMs.map((ms, index) => this.#integration(index, ms));
    const pipeline = new NotificationPipeline(
      new Map([
        ['r', integrations],
        ['other', [this.#integration(9, 0)]],
        ['deaf', [{ ...this.#integration(8, 0), notifier: { notify: async () => REFUSED } }]],
      ]),
      muters,
      {
        clock,
        random: new FixedRandom(),
        destinations: new Destinations(new ClusterConnection(), clock, new FixedRandom()),
        logger: this.#logger,
        metrics: new NotifyMetrics(new Registry(), testFlags()),
        notificationLog: this.#log,
        hash: (labels) => BigInt(`0x${labels.fingerprint}`),
      },
    );
    return new Dispatcher({
      routes: new RouteTree(aRoute(route)),
      clock,
      logger: this.#logger,
      metrics: new DispatchMetrics(new Registry(), testFlags()),
      handle: async (flush) => {
        const before = notified.length;
        const report = await pipeline.handle(flush);
        if (!this.#dead && report.success)
          for (const line of notified.slice(before)) recorded.add(line);
        return report;
      },
      notBeforeMs: clock.monotonic() + startDelayMs,
      peerWaitMs: () => 0,
      storedAlert: () => undefined,
      endFiring: () => undefined,
      journal: this.#journal,
    });
  }

  #integration(index: number, durationMs: number): Integration {
    return {
      name: 'webhook',
      type: 'webhook',
      index,
      receiver: 'r',
      sendResolved: true,
      notifier: {
        notify: async ({ alerts }) => {
          if (durationMs > 0) {
            await new Promise<void>((resolve) => {
              clock.after(durationMs, resolve);
            });
          }
          const states = alerts.map(({ alert, status }) => `${nameOf(alert)}:${status}`);
          if (!this.#dead) notified.push(`${seconds()} [${index}] ${states.sort().join(' ')}`);
          return { kind: 'sent' };
        },
      },
    };
  }

  put(name: string, endsInMs = 60 * MINUTE): void {
    const [alertname = '', instance = ''] = name.split('/');
    const nowMs = clock.now();
    const alert = this.#builder.alert({
      labels: { alertname, ...(instance !== '' && { instance }) },
      startsAtMs: endsInMs <= 0 ? start : nowMs,
      endsAtMs: nowMs + endsInMs,
      updatedAtMs: nowMs,
    });
    this.store.put([alert], nowMs);
  }

  reload(route: RouteOverrides): void {
    const next = this.#dispatch(route);
    finish(next.replace(this.#current, this.store.values()));
    this.#current = next;
  }

  get groups(): string[] {
    return Array.from(this.#current.groups(), ({ key, lastReport }) => {
      const muted = lastReport?.muted.find(({ labels }) => labels === undefined);
      return muted === undefined ? key : `${key} muted by ${muted.ids.join()}`;
    });
  }

  /** Wipes the disk. The next write detects the loss. */
  loseDisk(): void {
    this.#onDisk.damage();
  }

  /** Crashes, and starts the next process `downtimeMs` later, optionally with other options. */
  async crash(downtimeMs = 0, options = this.#options): Promise<Life> {
    const disk = this.#die();
    await clock.advance(downtimeMs);
    return new Life(options, disk);
  }

  #die(): MemoryDisk {
    this.#dead = true;
    this.#current.stop();
    this.#onDisk.crash();
    return this.#disk;
  }

  /** Crashes, and starts the next process at a different wall-clock time. */
  crashToTime(nowMs: number): Life {
    const disk = this.#die();
    clock = new ManualClock(nowMs);
    return new Life(this.#options, disk);
  }
}

const nameOf = ({ labels }: Alert): string =>
  [labels.get('alertname'), labels.get('instance')].filter((text) => text !== '').join('/');
const seconds = (): string => `${(clock.now() - start) / SECOND}s`;

describe('a group after a crash', () => {
  it('flushes at the planned time', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(10 * SECOND);
    await life.crash(5 * SECOND);
    await clock.advance(200 * SECOND);
    expect(notified).toEqual(['30s [0] A:firing']);
  });

  it('flushes at once when the planned time has passed', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(10 * SECOND);
    await life.crash(MINUTE);
    await clock.advance(0);
    expect(notified).toEqual(['70s [0] A:firing']);
  });

  it('keeps its schedule and sends no duplicates', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(40 * SECOND);
    const next = await life.crash(5 * SECOND);
    next.put('A/2');
    await clock.advance(200 * SECOND);
    expect(notified).toEqual(['30s [0] A:firing', '90s [0] A/2:firing A:firing']);
  });

  it('notifies only the integrations that the interrupted flush did not reach', async () => {
    const life = new Life({ takeMs: [SECOND, 20 * SECOND] });
    life.put('A');
    await clock.advance(40 * SECOND);
    await life.crash(2 * SECOND);
    await clock.advance(30 * SECOND);
    expect(notified).toEqual(['31s [0] A:firing', '62s [1] A:firing']);
  });

  it('keeps its schedule even if the disk was wiped while it ran', async () => {
    const life = new Life();
    life.put('A');
    life.put('B');
    await clock.advance(40 * SECOND);
    life.loseDisk();
    life.put('C');
    await clock.advance(5 * SECOND);
    const next = await life.crash(SECOND);
    next.put('A/2');
    await clock.advance(200 * SECOND);
    const first = ['30s [0] A:firing', '30s [0] B:firing'];
    expect(notified).toEqual([...first, '70s [0] C:firing', '90s [0] A/2:firing A:firing']);
  });

  it('waits for the start delay', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(10 * SECOND);
    await life.crash(MINUTE, { startDelayMs: 100 * SECOND });
    await clock.advance(200 * SECOND);
    expect(notified).toEqual(['170s [0] A:firing']);
  });

  it('waits no longer than a group_interval when the clock went back', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(40 * SECOND);
    const next = life.crashToTime(start - 60 * MINUTE);
    next.put('A/2');
    await clock.advance(MINUTE);
    expect(notified.at(-1)).toBe('-3546s [0] A/2:firing A:firing');
  });

  it('keeps its muted state', async () => {
    const decide = (): MuteDecision => ({
      kind: 'muted',
      by: 'mute_time_interval',
      ids: ['night'],
    });
    const life = new Life({ muters: { timeIntervals: { decide } } });
    life.put('A');
    await clock.advance(40 * SECOND);
    const next = await life.crash();
    expect(next.groups).toEqual(['{}:{alertname="A"} muted by night']);
  });

  it('is not restored if it was destroyed', async () => {
    const life = new Life();
    life.put('A', 10 * SECOND);
    await clock.advance(40 * SECOND);
    expect((await life.crash()).groups).toEqual([]);
  });

  it('is restored only if it has alerts', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(10 * SECOND);
    const next = await life.crash(0, {
      route: { ...ROUTE, routes: [{ receiver: 'other', match: ['alertname="A"'] }] },
    });
    expect(next.groups).toEqual(['{}/{alertname="A"}:{alertname="A"}']);
  });

  it('is recreated if its grouping changed, and flushes old alerts immediately', async () => {
    const life = new Life();
    life.put('A/1');
    await clock.advance(40 * SECOND);
    await life.crash(0, { route: { ...ROUTE, groupBy: ['instance'] } });
    await clock.advance(0);
    expect(notified).toEqual(['30s [0] A/1:firing', '40s [0] A/1:firing']);
  });

  it('keeps the schedule that it had after a reload', async () => {
    const life = new Life();
    life.put('A');
    await clock.advance(20 * SECOND);
    const route = { ...ROUTE, repeatIntervalMs: MINUTE };
    life.reload(route);
    life.put('B');
    await clock.advance(2 * SECOND);
    const next = await life.crash(SECOND, { route });
    expect(next.groups).toEqual(['{}:{alertname="A"}', '{}:{alertname="B"}']);
    await clock.advance(40 * SECOND);
    expect(notified).toEqual(['30s [0] A:firing', '50s [0] B:firing']);
  });

  it('is not restored if a reload removed it', async () => {
    const life = new Life();
    life.put('A/1');
    await clock.advance(40 * SECOND);
    life.reload({ ...ROUTE, groupBy: ['instance'] });
    await clock.advance(2 * SECOND);
    const next = await life.crash();
    next.put('A/2');
    await clock.advance(SECOND);
    // The alert is older than group_wait, so the new group ignores the previous schedule.
    expect(notified.at(-1)).toBe('42s [0] A/1:firing A/2:firing');
  });
});

describe('an alert that resolves around a crash', () => {
  it('is notified as resolved once, even if the store collected it', async () => {
    const life = new Life();
    life.put('A');
    life.put('A/2');
    await clock.advance(40 * SECOND);
    life.put('A', 0);
    await clock.advance(2 * SECOND);
    life.store.collect(clock.now());
    await clock.advance(2 * SECOND);
    const next = await life.crash(MINUTE);
    await clock.advance(10 * SECOND);
    const last = await next.crash(MINUTE);
    await clock.advance(10 * MINUTE);
    expect(notified.slice(1)).toEqual(['104s [0] A/2:firing A:resolved']);
    expect(last.groups).toEqual(['{}:{alertname="A"}']);
  });

  it('is not notified as resolved twice', async () => {
    const life = new Life();
    life.put('A');
    life.put('A/2');
    await clock.advance(40 * SECOND);
    life.put('A', 0);
    await clock.advance(60 * SECOND);
    // The latest log entry no longer lists it.
    life.put('A/3');
    await clock.advance(60 * SECOND);
    const next = await life.crash(MINUTE);
    next.put('A/4');
    await clock.advance(10 * MINUTE);
    expect(notified.slice(-3)).toEqual([
      '90s [0] A/2:firing A:resolved',
      '150s [0] A/2:firing A/3:firing',
      '220s [0] A/2:firing A/3:firing A/4:firing',
    ]);
  });

  it('does not time out because of the downtime', async () => {
    const life = new Life();
    life.put('A', 4 * MINUTE);
    await clock.advance(3 * MINUTE);
    const next = await life.crash(60 * MINUTE);
    await clock.advance(30 * SECOND);
    next.put('A', 4 * MINUTE);
    await clock.advance(3 * MINUTE);
    expect(notified).toEqual(['30s [0] A:firing']);
    await clock.advance(10 * MINUTE);
    expect(notified.slice(1)).toEqual([expect.stringContaining('A:resolved')]);
  });

  describe('and is in several groups', () => {
    const route: RouteOverrides = {
      ...ROUTE,
      routes: [
        { receiver: 'other', match: ['alertname="A"'], continue: true },
        { receiver: 'deaf', match: ['alertname=~"A|B"'] },
      ],
    };

    /** One group has notified one of two alerts as resolved, and notified again since. The other group fails. */
    async function partlyNotified(): Promise<Life> {
      const life = new Life({ route });
      for (const name of ['A/1', 'A/2']) life.put(name);
      await clock.advance(40 * SECOND);
      life.put('A/1', 0);
      await clock.advance(60 * SECOND);
      life.put('A/3');
      await clock.advance(60 * SECOND);
      expect(notified).toEqual([
        '30s [9] A/1:firing A/2:firing',
        '90s [9] A/1:resolved A/2:firing',
        '150s [9] A/2:firing A/3:firing',
      ]);
      return life;
    }

    it('is not notified again by the groups that already sent it', async () => {
      const second = await (await partlyNotified()).crash(SECOND);
      await clock.advance(2 * MINUTE);
      const third = await second.crash(SECOND);
      third.put('A/4');
      await clock.advance(5 * MINUTE);
      expect(notified.slice(3)).toEqual([
        expect.stringMatching(/ A.2:firing A.3:firing A.4:firing$/),
      ]);
    });

    it('is notified by all groups when it fires again', async () => {
      const next = await (await partlyNotified()).crash(SECOND);
      next.put('A/1');
      await clock.advance(MINUTE);
      expect(notified.slice(3)).toEqual([
        expect.stringMatching(/ A.1:firing A.2:firing A.3:firing$/),
      ]);
    });
  });

  it('stays resolved if it was notified in the last second before the crash', async () => {
    const life = new Life({ diskMs: 5 });
    await clock.advance(300);
    life.put('A');
    await clock.advance(89.8 * SECOND);
    life.put('A', 0);
    await clock.advance(300);
    // A resolution waits 5 ms for its write-ahead note.
    expect(notified.at(-1)).toBe('90.305s [0] A:resolved');
    await life.crash(MINUTE);
    await clock.advance(10 * MINUTE);
    expect(notified).toHaveLength(2);
  });
});

describe('random operation sequences', () => {
  const NAMES = ['A/1', 'A/2', 'B/1'];
  const step = fc.oneof(
    fc.record({
      kind: fc.constant('put' as const),
      name: fc.constantFrom(...NAMES),
      endsInMs: fc.constantFrom(0, 2500, 30_000),
    }),
    fc.record({ kind: fc.constant('wait' as const), ms: fc.integer({ min: 0, max: 9000 }) }),
    fc.record({ kind: fc.constant('wait' as const), ms: fc.integer({ min: 0, max: 400 }) }),
    fc.record({ kind: fc.constant('collect' as const) }),
    fc.record({
      kind: fc.constant('crash' as const),
      downtimeMs: fc.integer({ min: 0, max: 9000 }),
    }),
  );
  // Each alert has its own group, so its notifications must alternate between firing and resolved.
  const options: LifeOptions = {
    route: {
      ...ROUTE,
      groupBy: ['alertname', 'instance'],
      groupWaitMs: 700,
      groupIntervalMs: 3100,
    },
    takeMs: [40],
    diskMs: 7,
  };

  it('never repeat a recorded notification, and resolve every notified alert', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 50 }), async (steps) => {
        clock = new ManualClock();
        start = clock.now();
        notified = [];
        recorded = new Set();
        let life = new Life(options);
        for (const each of steps) {
          if (each.kind === 'put') life.put(each.name, each.endsInMs);
          else if (each.kind === 'wait') await clock.advance(each.ms);
          else if (each.kind === 'collect') life.store.collect(clock.now());
          else life = await life.crash(each.downtimeMs);
        }
        await clock.advance(10 * MINUTE);
        for (const name of NAMES) {
          const lines = notified.filter((line) => line.includes(name));
          lines.forEach((line, i) => {
            const next = lines[i + 1];
            if (!recorded.has(line)) return;
            const fires = line.endsWith(':firing');
            if (next === undefined) expect([line, fires]).toEqual([line, false]);
            else expect([line, next, next.endsWith(':firing')]).toEqual([line, next, !fires]);
          });
        }
      }),
      { numRuns: 50 },
    );
  });
});
