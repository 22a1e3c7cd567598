import { type Alert, displayedStartOf } from '../../alerts/alert.ts';
import { toTimestamp } from '../../base/time-format.ts';
import { forEachInSteps, type Steps } from '../../base/time-slices.ts';
import type { AlertGroup } from '../../contract/alerts.ts';
import type { Recipient } from '../../contract/recipients.ts';
import { matchesAll } from '../../labels/matcher.ts';
import { hasNotified } from '../../notify/flush-trace.ts';
import { endMsOf } from '../../on-call/acknowledgements/acknowledgement.ts';
import type { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import type { AggregationGroup } from '../../routing/dispatch/aggregation-group.ts';
import type { GroupReader } from '../../generation/group-reader.ts';
import type { Route } from '../../routing/tree/route.ts';
import type { ListedAlert, MutedRoutes } from '../alert-states.ts';
import { recipientView } from '../recipient-views.ts';
import type { GroupSource } from './group-status.ts';

export interface PageSource extends GroupSource {
  readonly acknowledgements: Pick<Acknowledgements, 'of' | 'endedOf' | 'restartedAtMs'>;
}

/**
 * Summarizes the firing alerts that wait for an acknowledgement. Reads incidents, the notification log and acknowledgements,
 * which are replicated and in memory, so replicas agree and a list needs no history query.
 */
export function* unansweredPage(
  alerts: readonly Pick<ListedAlert, 'alert' | 'muted'>[],
  source: PageSource,
  mutedRoutes: MutedRoutes,
): Steps<Pick<AlertGroup, 'unanswered'>> {
  const { groups, acknowledgements, nowMs } = source;
  if (groups.escalation === undefined) return {};
  const members = new Map<AggregationGroup, Alert[]>();
  let sinceMs = Infinity;
  let count = 0;
  yield* forEachInSteps(alerts, ({ alert, muted }) => {
    if (muted.length > 0 || acknowledgements.of(alert, nowMs) !== undefined) return;
    const paging = pagingGroups(alert, groups, mutedRoutes);
    if (paging.length === 0) return;
    count++;
    const endsMs = acknowledgements.endedOf(alert, nowMs).map(endMsOf);
    sinceMs = Math.min(sinceMs, Math.max(displayedStartOf(alert), ...endsMs));
    for (const group of paging) {
      const known = members.get(group);
      if (known === undefined) members.set(group, [alert]);
      else known.push(alert);
    }
  });
  if (count === 0) return {};
  // The alerts that started the incident may have been replaced.
  for (const group of members.keys())
    sinceMs = Math.min(sinceMs, groups.escalation.unansweredSinceMs(group));
  const paged = yield* pagedRecipients(members, source);
  return { unanswered: { since: toTimestamp(sinceMs), alerts: count, paged } };
}

/** The alert's groups in each escalation chain that expects an acknowledgement. A fallback alone expects none. */
function pagingGroups(
  { labels }: Alert,
  groups: GroupReader,
  mutedRoutes: MutedRoutes,
): readonly AggregationGroup[] {
  const expectsAcknowledgement = ({ stepId, options }: Route): boolean =>
    stepId !== undefined ||
    (groups.escalation?.rules.get(options.receiver) ?? []).some(
      ({ unless, matchers }) => unless === 'acknowledged' && matchesAll(matchers, labels),
    );
  const all = groups.of(labels).map(({ group }) => group);
  const sources = all
    .filter(({ route }) => expectsAcknowledgement(route) && mutedRoutes.of(route) === undefined)
    .map(({ route }) => route.source ?? route);
  return all.filter(({ route }) => sources.includes(route.source ?? route));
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
      yield* forEachInSteps(alerts, (alert) => {
        if (!paged.has(id) && isPaged(alert))
          paged.set(id, recipientView(receiver, groups.recipients.stepOf(receiver), member));
      });
    }
    yield;
  }
  return [...paged.values()];
}
