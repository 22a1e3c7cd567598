import { beforeAll, beforeEach, describe, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { AlertBuilder } from '../../alerts/testing/builders.ts';
import { steplessClock } from '../../base/testing/stepless-clock.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { Steps } from '../../base/time-slices.ts';
import { FixedRandom } from '../../base/testing/fixed-random.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { stubRecords } from '../../cluster/testing/stub-records.ts';
import { type AlertHash, createAlertHash } from '../../labels/alert-hash.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { NotificationLog } from '../../notify/log/notification-log.ts';
import { NotificationLogMetrics } from '../../notify/log/notification-log.metrics.ts';
import type { Integration, SendResult } from '../../notify/notifier.ts';
import { NotificationPipeline } from '../../notify/notification-pipeline.ts';
import { NotifyMetrics } from '../../notify/notify.metrics.ts';
import { RouteTree } from '../tree/route.ts';
import { aRoute } from '../tree/testing/builders.ts';
import { DispatchMetrics } from './dispatch.metrics.ts';
import { Dispatcher } from './dispatcher.ts';
import { Destinations } from '../../notify/delivery/destinations.ts';
import { ReceiverHealth } from './receiver-health.ts';

const MINUTE = 60_000;
const INTERVAL_MS = 5 * MINUTE;

let hash: AlertHash;
beforeAll(async () => {
  hash = await createAlertHash();
});

/** A route to a pager and a chat integration with scripted responses, on virtual time. */
class Stage {
  readonly clock = new ManualClock();
  readonly health = new ReceiverHealth();
  readonly results: Record<string, SendResult> = {};
  readonly silenced = new Set<LabelSet>();
  readonly #builder = new AlertBuilder(this.clock.now());
  readonly #integrations = new Map([['team', [this.#one('pager'), this.#one('chat')]]]);
  readonly #pipeline: NotificationPipeline;
  readonly #dispatcher: Dispatcher;

  constructor() {
    const { clock, silenced } = this;
    const logger = new MemoryLogger();
    const registry = new Registry();
    const silences = {
      decide: (labels: LabelSet) =>
        silenced.has(labels)
          ? ({ kind: 'muted', by: 'silence', ids: ['s'] } as const)
          : ({ kind: 'active' } as const),
    };
    this.#pipeline = new NotificationPipeline(
      this.#integrations,
      { silences },
      {
        clock,
        logger,
        hash,
        random: new FixedRandom(),
        destinations: new Destinations(new ClusterConnection(), clock, new FixedRandom()),
        metrics: new NotifyMetrics(registry, testFlags()),
        notificationLog: new NotificationLog(
          stubRecords(),
          new NotificationLogMetrics(registry),
          testFlags({ dataRetentionMs: 3_600_000 }),
          steplessClock(clock),
        ),
      },
    );
    this.#dispatcher = new Dispatcher({
      routes: new RouteTree(
        aRoute({
          receiver: 'team',
          groupBy: ['alertname'],
          groupWaitMs: 0,
          groupIntervalMs: INTERVAL_MS,
        }),
      ),
      clock,
      logger,
      metrics: new DispatchMetrics(registry, testFlags()),
      handle: async (flush) => {
        const report = await this.#pipeline.handle(flush);
        this.health.record(flush, report, this.clock.now());
        return report;
      },
      notBeforeMs: 0,
      peerWaitMs: () => 0,
      storedAlert: () => undefined,
      endFiring: () => undefined,
    });
  }

  fire(alertname: string, instance: string): LabelSet {
    const alert = this.#builder.alert({
      labels: { alertname, instance },
      endsAtMs: this.clock.now() + 1000 * MINUTE,
    });
    this.#dispatcher.accept([alert]);
    return alert.labels;
  }

  resolve(labels: LabelSet): void {
    const nowMs = this.clock.now();
    this.#dispatcher.accept([
      this.#builder.alert({ labels: labels.toRecord(), endsAtMs: nowMs, updatedAtMs: nowMs }),
    ]);
  }

  /** Minutes of failure and number of undelivered alerts for `pager` or `chat`; undefined if healthy. */
  failing(name: string): readonly [minutes: number, undelivered: number] | undefined {
    const source = {
      dispatcher: this.#dispatcher,
      integrations: this.#integrations,
      onCall: this.#pipeline,
      pipeline: this.#pipeline,
    };
    const found = finish(this.health.at(this.clock.now(), source)).find(
      ({ integration }) => integration.name === name,
    );
    if (found?.failingSinceMs === undefined) return undefined;
    return [Math.round((this.clock.now() - found.failingSinceMs) / MINUTE), found.undelivered.size];
  }

  #one(name: string): Integration {
    const notify = async (): Promise<SendResult> => this.results[name] ?? { kind: 'sent' };
    return {
      name,
      type: name,
      index: 0,
      receiver: 'team',
      sendResolved: true,
      notifier: { notify },
    };
  }
}

function finish<T>(steps: Steps<T>): T {
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

const REFUSED: SendResult = {
  kind: 'failed',
  retry: false,
  reason: 'clientError',
  message: 'gone',
};
const DOWN: SendResult = { kind: 'failed', retry: true, reason: 'serverError', message: '503' };

let stage: Stage;
beforeEach(() => {
  stage = new Stage();
});

describe('a failing integration', () => {
  it('is reported after two minutes of retries, before the flush ends', async () => {
    stage.results['pager'] = DOWN;
    stage.fire('A', '1');
    stage.fire('A', '2');
    await stage.clock.advance(1.9 * MINUTE);
    expect(stage.failing('pager')).toBeUndefined();
    await stage.clock.advance(0.2 * MINUTE);
    expect(stage.failing('pager')).toEqual([2, 2]);
    expect(stage.failing('chat')).toBeUndefined();
  });

  it('is reported at the first permanent failure, until the next success', async () => {
    stage.results['chat'] = REFUSED;
    stage.fire('A', '1');
    await stage.clock.advance(1000);
    expect(stage.failing('chat')).toEqual([0, 1]);
    await stage.clock.advance(INTERVAL_MS);
    expect(stage.failing('chat')).toEqual([5, 1]);
    delete stage.results['chat'];
    await stage.clock.advance(INTERVAL_MS);
    expect(stage.failing('chat')).toBeUndefined();
  });

  it('lists only new alerts as undelivered', async () => {
    stage.fire('A', '1');
    await stage.clock.advance(1000);
    stage.results['pager'] = REFUSED;
    stage.fire('A', '2');
    await stage.clock.advance(2 * INTERVAL_MS);
    expect(stage.failing('pager')).toEqual([5, 1]);
  });

  it('is tracked per group', async () => {
    stage.results['pager'] = REFUSED;
    stage.fire('A', '1');
    await stage.clock.advance(INTERVAL_MS - 1000);
    delete stage.results['pager'];
    stage.fire('B', '1');
    await stage.clock.advance(100);
    expect(stage.failing('pager')).toEqual([5, 1]);
    await stage.clock.advance(1000);
    expect(stage.failing('pager')).toBeUndefined();
  });

  it('does not list resolved or silenced alerts', async () => {
    stage.results['pager'] = REFUSED;
    const first = stage.fire('A', '1');
    const second = stage.fire('A', '2');
    await stage.clock.advance(2 * MINUTE);
    expect(stage.failing('pager')).toEqual([2, 2]);
    stage.resolve(first);
    expect(stage.failing('pager')).toEqual([2, 1]);
    stage.silenced.add(second);
    expect(stage.failing('pager')).toBeUndefined();
  });
});
