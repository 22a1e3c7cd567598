import { type Alert, displayedStartOf, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import type { Recipient } from '../../contract/recipients.ts';
import { matchesAll } from '../../labels/matchers/matcher.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import { endMsOf } from '../../on-call/acknowledgements/acknowledgement.ts';
import type { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { MutedRoutes } from '../alert-states.ts';
import { recipientView } from '../recipient-views.ts';
import type { GroupMembers } from './group-members.ts';
import type { GroupSource } from './group-status.ts';

export interface PageSource extends GroupSource {
  readonly acknowledgements: Pick<Acknowledgements, 'of' | 'endedOf' | 'restartedAtMs'>;
}

/**
 * Summarizes the firing alerts that wait for an acknowledgement. Reads incidents, the notification log and acknowledgements,
 * which are replicated and in memory, so replicas agree and a list needs no history query.
 */
export function* unansweredPage(
  members: GroupMembers,
  source: PageSource,
  mutedRoutes: MutedRoutes,
): Steps<Pick<AlertGroup, 'unanswered'>> {
  const { groups, acknowledgements, nowMs } = source;
  if (groups.escalation === undefined) return {};
  const waiting = yield* waitingAlerts(members, source, mutedRoutes);
  const paging = new Map<AggregationGroup, Alert[]>();
  const counted = new Set<Alert>();
  let sinceMs = Infinity;
  for (const [{ group }, alerts] of members) {
    const ofChain = waiting.get(group.route.source ?? group.route);
    if (ofChain === undefined) continue;
    const pagedSinceMs = groups.escalation.unansweredSinceMs(group);
    const own: Alert[] = [];
    yield* forEachInSteps(alerts, ({ alert }) => {
      if (!ofChain.has(alert)) return;
      own.push(alert);
      if (counted.size === counted.add(alert).size) return;
      const endsMs = acknowledgements.endedOf(alert, nowMs).map(endMsOf);
      const startMs = Math.max(displayedStartOf(alert), ...endsMs);
      if (!wasPagedLate(startMs, pagedSinceMs, group.route)) sinceMs = Math.min(sinceMs, startMs);
    });
    if (own.length === 0) continue;
    paging.set(group, own);
    // The alerts that started the incident may have been replaced.
    sinceMs = Math.min(sinceMs, pagedSinceMs);
  }
  if (counted.size === 0) return {};
  const paged = yield* pagedRecipients(paging, source);
  return { unanswered: { since: toTimestamp(sinceMs), alerts: counted.size, paged } };
}

/** Whether paging began later than the group's timers explain, as after a silence. Nobody could respond until then. */
function wasPagedLate(startMs: number, pagedSinceMs: number, { options }: Route): boolean {
  const longestWaitMs = Math.max(options.groupWaitMs, options.groupIntervalMs) + TIME_TOLERANCE_MS;
  return pagedSinceMs < Infinity && pagedSinceMs - startMs > longestWaitMs;
}

/** By the first route of each escalation chain, the alerts for which it expects an acknowledgement. A fallback alone expects none. */
function* waitingAlerts(
  members: GroupMembers,
  { groups, acknowledgements, nowMs }: PageSource,
  mutedRoutes: MutedRoutes,
): Steps<ReadonlyMap<Route, ReadonlySet<Alert>>> {
  const waiting = new Map<Route, Set<Alert>>();
  for (const [
    {
      group: { route },
    },
    alerts,
  ] of members) {
    const rules = (groups.escalation?.rules.get(route.options.receiver) ?? []).filter(
      ({ unless }) => unless === 'acknowledged',
    );
    const isStep = route.stepId !== undefined;
    if ((!isStep && rules.length === 0) || mutedRoutes.of(route) !== undefined) continue;
    const found = waiting.get(route.source ?? route) ?? new Set();
    waiting.set(route.source ?? route, found);
    yield* forEachInSteps(alerts, ({ alert, muted }) => {
      if (found.has(alert) || muted.length > 0 || acknowledgements.of(alert, nowMs) !== undefined)
        return;
      if (isStep || rules.some(({ matchers }) => matchesAll(matchers, alert.labels)))
        found.add(alert);
    });
  }
  return waiting;
}

/** Includes the members of earlier shifts, who have separate log entries. */
function* pagedRecipients(
  members: ReadonlyMap<AggregationGroup, readonly Alert[]>,
  { groups, acknowledgements, nowMs }: PageSource,
): Steps<readonly Recipient[]> {
  const paged = new Map<string, Recipient>();
  const sorted = [...members].sort(([a], [b]) => a.route.index - b.route.index);
  for (const [{ route, key }, alerts] of sorted) {
    const { receiver } = route.options;
    for (const entry of groups.evidence(route, key).toSorted((a, b) => a.atMs - b.atMs)) {
      const { member } = entry.integration;
      const id = JSON.stringify([receiver, member]);
      const isPaged = (alert: Alert): boolean =>
        hasNotified(entry, alert, acknowledgements.restartedAtMs(alert, nowMs));
      for (const alert of alerts) {
        if (paged.has(id)) break;
        if (isPaged(alert))
          paged.set(id, recipientView(receiver, groups.recipients.stepOf(receiver), member));
        yield;
      }
    }
    yield;
  }
  return [...paged.values()];
}
