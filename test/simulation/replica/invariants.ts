// Asserts the invariants of groups, incidents and send states, which the oracle cannot see. A real server does not run this.
import { AlertStore } from '../../../src/alerts/alert-store.ts';
import { isResolvedAt } from '../../../src/alerts/alert.ts';
import type { Application } from '../../../src/app/lifecycle.ts';
import { Clock } from '../../../src/base/clock.ts';
import { Router } from '../../../src/generation/router.ts';
import { nameOf } from '../../../src/notify/notifier.ts';
import type { Finding } from '../oracle/finding.ts';
import type { TimelineEvent } from '../timeline.ts';
import { intercept } from './intercept.ts';
import type { Observer } from './observer.ts';
import type { OnCallGeneration } from '../../../src/on-call/readers/on-call-generation.ts';

const ACTION = 'VIOLATES AN INVARIANT';

/**
 * Checks the invariants after each periodic collection of groups, which adds no event to a run. Reports a violation that
 * two consecutive checks find, because a single check can coincide with a reload, or with a due flush that is still queued.
 */
export function observeInvariants(app: Application, observer: Observer): void {
  const [router, store, clock] = [
    app.get<Router<OnCallGeneration>>(Router),
    app.get(AlertStore),
    app.get(Clock),
  ];
  let counts = new Map<string, number>();
  intercept(router, ['collectGroups'], ({ collectGroups }) => ({
    collectGroups: () => {
      collectGroups();
      const { generation } = router;
      const found = [
        ...checkGroups(generation, clock.now()),
        ...checkAlerts(generation, store, clock.now()),
        ...checkIncidents(generation),
        ...checkSendStates(generation),
      ];
      counts = new Map(found.map((message) => [message, (counts.get(message) ?? 0) + 1]));
      for (const [message, count] of counts) if (count === 2) observer(ACTION, message);
    },
  }));
}

export function violatedInvariants(events: readonly TimelineEvent[]): Finding[] {
  return events
    .filter(({ action }) => action === ACTION)
    .map(({ atMs, actor, details }) => ({
      kind: 'violated invariant',
      atMs,
      message: `${actor}: ${details}`,
    }));
}

function* checkGroups({ dispatcher }: OnCallGeneration, nowMs: number): Generator<string> {
  for (const live of dispatcher.liveGroups()) {
    const { group, nextFlushAtMs, flushingSinceMs } = live;
    if (flushingSinceMs === undefined && nextFlushAtMs < nowMs)
      yield `group ${group.claimKey} has had neither a timer nor a flush since ${nextFlushAtMs}`;
    if (dispatcher.allRoutes[group.route.index] !== group.route)
      yield `group ${group.claimKey} has a route of a previous configuration`;
    for (const { labels } of group.alerts())
      if (!dispatcher.groupsOf(labels).includes(live))
        yield `group ${group.claimKey} gets no updates of its alert ${labels.fingerprint}`;
  }
}

function* checkAlerts(
  { dispatcher }: OnCallGeneration,
  store: AlertStore,
  nowMs: number,
): Generator<string> {
  for (const alert of store.values()) {
    const { labels } = alert;
    const routes = dispatcher.groupsOf(labels).map(({ group }) => group.route);
    if (routes.length === 0 && dispatcher.holds(labels))
      yield `the membership of alert ${labels.fingerprint} outlives its groups`;
    if (isResolvedAt(alert, nowMs)) continue;
    for (const route of dispatcher.routes.match(labels))
      if (!routes.includes(route))
        yield `firing alert ${labels.fingerprint} is in no group of route ${route.id}`;
  }
}

function* checkIncidents({ dispatcher, escalator }: OnCallGeneration): Generator<string> {
  const groups = new Set(dispatcher.groups());
  for (const { source } of escalator?.incidents.all() ?? [])
    if (!groups.has(source)) yield `the incident of ${source.key} outlives its group`;
}

function* checkSendStates({
  dispatcher,
  pipeline,
  integrations,
}: OnCallGeneration): Generator<string> {
  for (const { integration, groupKey } of pipeline.states.idle()) {
    const hasGroup = [...dispatcher.groups()].some(
      ({ key, route }) =>
        key === groupKey &&
        integrations.get(route.options.receiver)?.some((each) => nameOf(each) === integration),
    );
    if (!hasGroup) yield `the send state of ${groupKey} at ${integration} outlives its group`;
  }
}
