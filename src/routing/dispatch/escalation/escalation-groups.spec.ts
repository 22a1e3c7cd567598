import { expect, it } from '@jest/globals';
import { Registry } from '@prometheus-io/client';
import { MemoryLogger } from '../../../base/testing/memory-logger.ts';
import type { Flush, FlushReport } from '../../../notify/flush.ts';
import type { EscalationRule } from '../../../notify/escalation-rule.ts';
import { RouteTree } from '../../tree/route.ts';
import { aRoute } from '../../tree/testing/builders.ts';
import { DispatchMetrics } from '../dispatch.metrics.ts';
import { Dispatcher } from '../dispatcher.ts';
import { ROUTE, DispatcherFixture } from '../testing/dispatcher-fixture.ts';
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

it('includes the alerts that a peer escalated during the peer wait', async () => {
  const fixture = new DispatcherFixture();
  const { clock } = fixture;
  const tree = new RouteTree(aRoute(ROUTE));
  const notified = new Set<string>();
  const flushes: Flush[] = [];
  const dispatcher = new Dispatcher({
    routes: tree,
    clock,
    logger: new MemoryLogger(),
    metrics: new DispatchMetrics(new Registry(), false),
    handle: async (flush): Promise<FlushReport> => {
      if (flush.route.receiver === 'phone') flushes.push(flush);
      return { nowMs: flush.nowMs, success: true, muted: [], integrations: [] };
    },
    notBeforeMs: 0,
    peerWaitMs: () => 0,
    escalation: {
      routes: new EscalationRoutes(tree, new Map([['r', [PHONE]]])),
      deps: {
        unmuted: ({ alerts }) => alerts,
        acknowledged: () => false,
        notifiedFiring: (receiver) => ({
          integrations: 1,
          mayShow: (labels) => receiver === 'phone' && notified.has(labels.get('instance')),
          sinceMs: receiver === 'phone' && notified.size > 0 ? clock.now() : undefined,
          count: (labels) => Number(receiver === 'phone' && notified.has(labels.get('instance'))),
        }),
        isInformed: () => true,
        escalated: () => undefined,
      },
    },
  });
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
  dispatcher.stop();
});
