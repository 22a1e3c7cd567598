import { Registry } from '@prometheus-io/client';
import type { Alert } from '../../../alerts/alert.ts';
import { AlertBuilder, type AlertOverrides } from '../../../alerts/testing/builders.ts';
import { LaggingClock } from '../../../base/testing/lagging-clock.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import { testFlags } from '../../../base/testing/test-flags.ts';
import type { Flush, FlushReport } from '../../../notify/flush.ts';
import { RouteTree } from '../../tree/route.ts';
import { aRoute, type RouteOverrides } from '../../tree/testing/builders.ts';
import { DispatchMetrics } from '../dispatch.metrics.ts';
import { Dispatcher } from '../dispatcher.ts';
import { deferred } from '../../../notify/obligations.ts';

const SECOND = 1000;

/** A route with easily distinguished intervals. */
export const ROUTE: RouteOverrides = {
  receiver: 'r',
  groupBy: ['alertname'],
  groupWaitMs: 30 * SECOND,
  groupIntervalMs: 60 * SECOND,
};

/** A dispatcher and its recorded flushes. */
export interface TestDispatcher {
  readonly dispatcher: Dispatcher;
  /** One line per flush: elapsed seconds, group key, and `instance:status` of each alert. */
  readonly flushed: string[];
  readonly flushes: Flush[];
}

/** Scripted flush results. */
export interface Outcomes {
  readonly succeed?: (receiver: string) => boolean;
  /** The instances whose resolution is still awaited. */
  readonly awaitedResolved?: Set<Alert['labels']>;
  /** How long each flush takes. */
  readonly durationMs?: number;
  readonly notBeforeMs?: number;
}

/** Builds dispatchers and alerts on a shared virtual clock. */
export class DispatcherFixture {
  readonly clock = new ManualClock();
  readonly dispatcherClock = new LaggingClock(this.clock);
  readonly startMs = this.clock.now();
  readonly builder = new AlertBuilder(this.startMs);
  readonly #metrics = new DispatchMetrics(new Registry(), testFlags());

  dispatcher(
    route: RouteOverrides,
    {
      succeed = () => true,
      awaitedResolved = new Set(),
      durationMs = 0,
      notBeforeMs = 0,
    }: Outcomes = {},
    steps?: RouteTree['steps'],
  ): TestDispatcher {
    const { clock } = this;
    const flushed: string[] = [];
    const flushes: Flush[] = [];
    const handle = async (flush: Flush): Promise<FlushReport> => {
      flushes.push(flush);
      const alerts = flush.alerts.map(
        ({ alert, status }) => `${alert.labels.get('instance')}:${status}`,
      );
      const seconds = (clock.now() - this.startMs) / SECOND;
      flushed.push(`${seconds}s ${flush.groupKey} ${alerts.join(' ')}`);
      const success = succeed(flush.route.receiver);
      if (durationMs > 0) await new Promise<void>((resolve) => clock.after(durationMs, resolve));
      return {
        nowMs: flush.nowMs,
        success,
        muted: [],
        integrations: [],
        obligations: deferred([...awaitedResolved]),
      };
    };
    const dispatcher = new Dispatcher({
      routes: new RouteTree(aRoute(route), steps),
      clock: this.dispatcherClock,
      logger: new MemoryLogger(),
      metrics: this.#metrics,
      handle,
      storedAlert: () => undefined,
      endFiring: () => undefined,
      notBeforeMs,
      peerWaitMs: () => 0,
    });
    return { dispatcher, flushed, flushes };
  }

  /** An alert with `alertname="A"` that starts now. */
  alert(instance: string, rest: AlertOverrides = {}): Alert {
    return this.builder.alert({
      labels: { alertname: 'A', instance },
      startsAtMs: this.clock.now(),
      updatedAtMs: this.clock.now(),
      ...rest,
    });
  }

  /** The same alert, resolved now. */
  resolved(instance: string): Alert {
    return this.alert(instance, { startsAtMs: this.startMs, endsAtMs: this.clock.now() });
  }
}
