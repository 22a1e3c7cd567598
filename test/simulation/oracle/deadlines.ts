// When a change must have reached a receiver.
import { minIntervalMs, routedIntegrations } from '../configuration.ts';
import { containing, type Interval, within, without } from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import { clockTime } from '../timeline.ts';
import type { AlertHistory } from './alert-history.ts';
import { SLACK_MS } from './contract.ts';
import { deliveriesOf, type Evidence, groupMembers } from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import type { Finding } from './finding.ts';

interface Subject {
  readonly integration: string;
  readonly alert: AlertHistory;
  readonly status: 'firing' | 'resolved';
}

/** Which replicas may still have an alert in its group. */
type Holders = 'none' | 'some' | 'all';

/** The longest time from `atMs` until the alert's next flush: `group_wait` if it has just created its group. */
export function flushWaitMs(evidence: Evidence, alert: AlertHistory, atMs: number): number {
  const { contract, conditions, plan } = evidence;
  const { groupWaitMs } = plan.settings;
  const postedMs = atMs - REPLICATION_MS;
  if (!alert.firing.certainly.some(([fromMs]) => fromMs === atMs)) return contract.flushMs;
  const members = groupMembers(evidence, alert);
  const holders = members.map((each) => mayBeInGroup(evidence, each, [postedMs, atMs]));
  const others = members.filter((each) => each !== alert);
  // A route edit during the wait creates another group. As in Alertmanager, it has its own `group_wait`.
  const edits = conditions.routeEdit ? [conditions.routeEdit] : [];
  if (holders.includes('all') || skipsGroupWait(evidence, others, [postedMs, atMs])) {
    const [edit] = within(edits, [atMs, atMs + contract.flushMs]);
    const waitsAgain = edit !== undefined && !skipsGroupWait(evidence, [alert], [atMs, edit[0]]);
    return Math.max(contract.flushMs, waitsAgain ? edit[1] - atMs + groupWaitMs : 0);
  }
  const [, createdMs = atMs] = within(edits, [atMs, atMs + groupWaitMs])[0] ?? [];
  const newGroupMs = createdMs - atMs + groupWaitMs;
  if (!holders.includes('some')) return newGroupMs;
  // The replica that creates the group may be the last in the sending order.
  return Math.min(newGroupMs + contract.peerWaitMs, contract.flushMs);
}

/** As in Alertmanager, an alert whose `startsAt` is older than `group_wait` flushes its new group at once, without later ones. */
function skipsGroupWait(
  { posts, plan }: Evidence,
  alerts: readonly AlertHistory[],
  during: Interval,
): boolean {
  return posts.some(
    ({ id, firing, sentMs, startsAtMs = Infinity }) =>
      firing &&
      containing([during], sentMs) !== undefined &&
      startsAtMs + plan.settings.groupWaitMs < during[1] &&
      alerts.some((each) => each.id === id),
  );
}

/**
 * Finds the replicas that may hold the alert during the period. As in Alertmanager, an alert stays in its group until every
 * integration has its resolution. Each resend of that adds it again, and one that arrives during a flush keeps it until the
 * next flush.
 */
function mayBeInGroup(
  evidence: Evidence,
  { id, firing }: AlertHistory,
  [fromMs, toMs]: Interval,
): Holders {
  const { contract, conditions, plan, posts } = evidence;
  const [, endedMs] = firing.possibly.findLast(([startMs]) => startMs < fromMs) ?? [];
  if (endedMs === undefined) return 'none';
  if (endedMs >= fromMs) return 'all';
  const resolutionsMs = posts
    .filter((each) => each.id === id && !each.firing && each.sentMs < toMs)
    .map(({ sentMs }) => sentMs);
  const lastMs = Math.max(endedMs, ...resolutionsMs);
  const flushedMs = (atMs: number): number =>
    Math.max(
      ...routedIntegrations(plan, id)
        .filter((each) => minIntervalMs(plan, each) === 0)
        .map(
          (each) =>
            missedDeadlineMs(evidence, each, [conditions.replicatedMs(atMs), Infinity]) ?? Infinity,
        ),
    );
  const all = deliveriesOf(evidence, 'team/0', id);
  // For a receiver, a firing begins after the previous resolution that was notified.
  const deliveries = all.slice(
    all.findLastIndex(({ atMs, resolved }) => atMs <= endedMs && resolved.includes(id)) + 1,
  );
  const report = deliveries.find(({ atMs, resolved }) => atMs > endedMs && resolved.includes(id));
  const mayAwaitFlush = flushedMs(lastMs) > fromMs;
  if (
    report === undefined ||
    !contract.isHealthy([endedMs, toMs + plan.settings.groupWaitMs + SLACK_MS])
  )
    return mayAwaitFlush ? 'all' : 'none';
  const flush: Interval = [report.atMs - contract.peerWaitMs - SLACK_MS, report.atMs + SLACK_MS];
  const isKept = resolutionsMs.some((atMs) => containing([flush], atMs));
  if (isKept ? mayAwaitFlush : Math.max(report.atMs, lastMs) + SLACK_MS > fromMs) return 'all';
  // Each replica has its own timers, so another one that has notified this firing keeps it until its own flush.
  const hasOtherSender = deliveries.some(
    ({ atMs, replica }) => atMs < report.atMs && replica !== report.replica,
  );
  return hasOtherSender && mayAwaitFlush ? 'some' : 'none';
}

/** The deadline that a period misses, counted from when the receiver accepts requests. `waitMs` applies to its start. */
export function missedDeadlineMs(
  { contract, conditions, plan }: Evidence,
  integration: string,
  period: Interval,
  waitMs = contract.flushMs,
): number | undefined {
  return without(period, conditions.receiverOutages(integration))
    .map(([fromMs, toMs]): Interval => [
      contract.deadlineMs(fromMs, { integration, ...(fromMs === period[0] && { waitMs }) }),
      Math.min(toMs, plan.endMs),
    ])
    .find(([deadlineMs, toMs]) => deadlineMs < toMs)?.[0];
}

/** Reports each period in which a receiver showed the wrong state past the deadline. */
export function overdue(
  evidence: Evidence,
  { integration, alert, status }: Subject,
  wrong: readonly Interval[],
  isDeliveredAt: (atMs: number) => boolean,
): Finding[] {
  return wrong.flatMap((period): Finding[] => {
    const atMs = missedDeadlineMs(
      evidence,
      integration,
      period,
      flushWaitMs(evidence, alert, period[0]),
    );
    if (atMs === undefined) return [];
    const message = `${integration} was not notified of ${status} ${alert.id}, pending since ${clockTime(period[0])}`;
    return [
      { kind: isDeliveredAt(period[1]) ? 'late' : 'lost', atMs, id: alert.id, message, status },
    ];
  });
}

/** After a partitioned replica has sent a false notification, no replica knows that a correction is due. */
export function unnoticed(
  { conditions, posts }: Evidence,
  id: string,
  wrong: readonly Delivery[],
): Interval[] {
  return wrong.map(({ replica, atMs }) => {
    const told = posts.find(
      (each) => each.id === id && each.replica === replica && (each.acceptedMs ?? 0) > atMs,
    );
    return [atMs, Math.min(conditions.replicatedMs(atMs), told?.acceptedMs ?? Infinity)];
  });
}
