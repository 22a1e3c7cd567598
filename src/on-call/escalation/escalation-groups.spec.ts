import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import type { Flush, FlushReport } from '../../notify/flush.ts';
import type { EscalationRule } from '../../notify/escalation-rule.ts';
import { RouteTree } from '../../routing/tree/route.ts';
import { aRoute } from '../../routing/tree/testing/builders.ts';
import { DispatchMetrics } from '../../routing/dispatch/dispatch.metrics.ts';
import { Dispatcher } from '../../routing/dispatch/dispatcher.ts';
import { ROUTE, DispatcherFixture } from '../../routing/dispatch/testing/dispatcher-fixture.ts';
import { EscalationRoutes } from './escalation-routes.ts';

const MINUTE = 60_000;
const PHONE: EscalationRule = {
  unless: 'acknowledged',
  afterMs: 5 * MINUTE,
  receiver: 'phone',
  matchers: [],
  muteTimeIntervals: [],
  activeTimeIntervals: [],
  repeatIntervalMs: undefined,
};

let fixture: DispatcherFixture;
let dispatcher: Dispatcher;
/** The instances that the log lists for the phone, and those of an attempt with an unknown outcome. */
let notified: Set<string>;
let unconfirmed: Set<string>;
/** The phone's flushes. */
let flushes: Flush[];

beforeEach(() => {
  fixture = new DispatcherFixture();
  const { clock } = fixture;
  const tree = new RouteTree(aRoute(ROUTE));
  notified = new Set();
  unconfirmed = new Set();
  flushes = [];
  dispatcher = new Dispatcher({
    routes: tree,
    clock,
    logger: new MemoryLogger(),
    metrics: new DispatchMetrics(new Registry(), testFlags()),
    handle: async (flush): Promise<FlushReport> => {
      if (flush.route.receiver === 'phone') flushes.push(flush);
      return { nowMs: flush.nowMs, success: true, muted: [], integrations: [] };
    },
    notBeforeMs: 0,
    peerWaitMs: () => 0,
    endFiring: () => undefined,
    escalation: {
      routes: new EscalationRoutes(tree, new Map([['r', [PHONE]]])),
      deps: {
        requests: { isEmpty: true, find: () => undefined, isDue: () => false },
        unmuted: ({ alerts }) => alerts,
        acknowledged: () => false,
        restartedAtMs: () => -Infinity,
        notifiedFiring: (receiver) => ({
          integrations: 1,
          mayShow: (labels) =>
            receiver === 'phone' && [...notified, ...unconfirmed].includes(labels.get('instance')),
          sinceMs: receiver === 'phone' && notified.size > 0 ? clock.now() : undefined,
          count: (labels) => Number(receiver === 'phone' && notified.has(labels.get('instance'))),
        }),
        delivered: () => {
          throw new Error('unexpected fallback');
        },
        handoverAtMs: () => -Infinity,
        hasStalled: () => false,
        isInformed: () => true,
        escalated: () => undefined,
      },
    },
  });
});

afterEach(() => dispatcher.stop());

it('includes the alerts that a peer escalated during the peer wait', async () => {
  const { clock } = fixture;
  dispatcher.accept([fixture.alert('1')]);
  await clock.advance(4 * MINUTE);
  dispatcher.accept([fixture.alert('2')]);
  await clock.advance(2 * MINUTE);
  const [flush] = flushes;
  const instances = (): unknown =>
    flush?.alertsNow?.().map(({ alert }) => alert.labels.get('instance'));
  expect(instances()).toEqual(['1']);
  notified.add('1').add('2');
  expect(instances()).toEqual(['1', '2']);
});

it("resolves an alert that a peer's escalation may have delivered, but does not page for it", async () => {
  const { clock } = fixture;
  unconfirmed.add('1');
  const alerts = [fixture.alert('1'), fixture.alert('2')];
  dispatcher.accept(alerts);
  await clock.advance(MINUTE);
  expect(flushes).toEqual([]);
  const nowMs = clock.now();
  dispatcher.accept(alerts.map((each) => ({ ...each, endsAtMs: nowMs, updatedAtMs: nowMs })));
  await clock.advance(10 * MINUTE);
  const sent = flushes.flatMap((flush) => flush.alerts);
  expect(sent.map(({ alert, status }) => [alert.labels.get('instance'), status])).toEqual([
    ['1', 'resolved'],
  ]);
});
