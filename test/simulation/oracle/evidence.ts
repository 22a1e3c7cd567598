import { isAudit, minIntervalMs, repeatIntervalMs, sendsResolved } from '../configuration.ts';
import { containing, type Interval, overlapsAny, union, without } from '../intervals.ts';
import type { Delivery, Observations, ReceiverRequest } from '../observations.ts';
import { INCIDENT_ALERT_NAME } from '../plan/incidents.ts';
import { groupOf } from '../plan/plan.ts';
import type { AlertHistory } from './alert-history.ts';
import type { Conditions } from './conditions.ts';
import { type Contract, LATENCY_MS } from './contract.ts';

/** The observations, and what every check derives from them. */
export interface Evidence extends Circumstances {
  readonly alerts: readonly AlertHistory[];
}

export interface Circumstances extends Observations {
  readonly contract: Contract;
  readonly conditions: Conditions;
}

/** The alerts that share a group with this one, before or after the route edit. */
export function groupMembers({ alerts, plan }: Evidence, alert: AlertHistory): AlertHistory[] {
  const isRegrouped = (plan.routeEdit?.kind ?? 'matchers') !== 'matchers';
  const keyOf = ({ id }: AlertHistory): string =>
    isRegrouped && id.startsWith(`${INCIDENT_ALERT_NAME}/`) ? INCIDENT_ALERT_NAME : groupOf(id);
  return alerts.filter((each) => keyOf(each) === keyOf(alert));
}

/**
 * The mutes under which an alert of the group has expired, and those that follow them before the next flush. They may cover an
 * outage of the sender, so they keep the group open.
 */
export function mutedExpiries(evidence: Evidence, alert: AlertHistory): Interval[] {
  const { posts, contract } = evidence;
  const expiries = groupMembers(evidence, alert).flatMap(({ id }) =>
    posts
      .filter((each) => each.id === id)
      .filter((post, i, all) => {
        // A post without a response may or may not have been stored.
        const next = all.find(
          (each, j) =>
            j > i && each.senderName === post.senderName && each.acceptedMs !== undefined,
        );
        return post.firing && post.endsAtMs < (next?.sentMs ?? Infinity);
      })
      .map((post): Interval => [
        post.endsAtMs,
        evidence.conditions.expiryMs(post) + contract.boundMs,
      ]),
  );
  // From a clock that is ahead, a resolution is a firing alert that ends soon, until it is resent.
  const postdated = groupMembers(evidence, alert).flatMap(({ id }) =>
    posts
      .filter((each) => each.id === id)
      .flatMap(({ firing, sentMs, endsAtMs }, i, own): Interval[] =>
        !firing && sentMs < endsAtMs && own[i + 1]?.firing !== false
          ? [[endsAtMs, own[i + 1]?.sentMs ?? Infinity]]
          : [],
      ),
  );
  const mutes: Interval[] = [];
  for (const mute of alert.muted.possibly) {
    const gaps = mutes.map(([, toMs]): Interval => [toMs, toMs + contract.boundMs]);
    if (overlapsAny(mute, [...expiries, ...postdated, ...gaps])) mutes.push(mute);
  }
  return mutes;
}

/** The notifications of one integration that list an alert. */
export function deliveriesOf(
  { deliveries }: Observations,
  integration: string,
  id: string,
): Delivery[] {
  return deliveries.filter(
    (each) =>
      each.integration === integration && (each.firing.includes(id) || each.resolved.includes(id)),
  );
}

/** When the latest notification of an integration showed the alert as firing. */
export function shownFiring(evidence: Observations, integration: string, id: string): Interval[] {
  return periodsOf(deliveriesOf(evidence, integration, id), id, []);
}

/**
 * When an integration needs no notification of a firing alert. Unlike `shownFiring`, that also ends when paging restarts
 * after an acknowledgement, and with a firing whose resolution the integration does not get.
 */
export function notifiedPeriods(
  evidence: Evidence,
  integration: string,
  alert: AlertHistory,
): Interval[] {
  const deliveries = deliveriesOf(evidence, integration, alert.id);
  // A page that is in flight as the acknowledgement ends is that of the restart.
  const inFlight = deliveries.map(({ atMs, closedMs = atMs }): Interval => [atMs, closedMs]);
  const restartsMs = alert.acknowledged.restarts.map(([fromMs]) => fromMs);
  const endsMs = [
    ...(alert.escalates && !isAudit(integration)
      ? restartsMs.filter((atMs) => !containing(inFlight, atMs))
      : []),
    ...(sendsResolved(evidence.plan, integration)
      ? []
      : minIntervalMs(evidence.plan, integration) > 0
        ? closedGroupsMs(evidence, integration, alert)
        : unsentResolutionsMs(evidence, alert)),
  ];
  return periodsOf(deliveries, alert.id, endsMs);
}

/** Without escalation, as in Alertmanager, an alert is new again only after its whole group has resolved. */
function unsentResolutionsMs(evidence: Evidence, alert: AlertHistory): number[] {
  const { id, escalates, firing } = alert;
  const { contract, conditions } = evidence;
  const unreliable = [...conditions.receiverOutages('team/0'), ...contract.combined];
  return deliveriesOf(evidence, 'team/0', id)
    .filter((each) => each.resolved.includes(id) && (escalates || each.firing.length === 0))
    .map((each): Interval => [conditions.earliestFlushMs(each), each.atMs])
    .filter(([fromMs, toMs]) => !overlapsAny([fromMs - contract.boundMs, toMs], unreliable))
    .filter(
      ([, toMs]) => !containing([...firing.possibly, ...mutedExpiries(evidence, alert)], toMs),
    )
    .map(([, toMs]) => toMs);
}

/**
 * When the alert's whole group has certainly been flushed as resolved, at an integration with `min_interval`. Its
 * flushes are independent of the team's, and its last message can come after the resolution.
 */
function closedGroupsMs(evidence: Evidence, integration: string, alert: AlertHistory): number[] {
  const { contract, conditions, plan } = evidence;
  const members = groupMembers(evidence, alert);
  const sentMs = members.flatMap(({ id }) =>
    deliveriesOf(evidence, integration, id).map(({ atMs }) => atMs),
  );
  const unreliable = [
    ...conditions.receiverOutages(integration),
    ...contract.combined,
    ...alert.offHours,
    ...mutedExpiries(evidence, alert),
  ];
  const quiet = without([0, plan.endMs], union(members.flatMap(({ firing }) => firing.possibly)));
  return quiet.flatMap(([fromMs, toMs]) => {
    const lastMs = Math.max(
      conditions.replicatedMs(fromMs),
      ...sentMs.filter((atMs) => atMs < toMs),
    );
    const closedMs = contract.deadlineMs(lastMs, { isContested: true });
    return closedMs < toMs && !overlapsAny([fromMs, closedMs], unreliable) ? closedMs : [];
  });
}

function periodsOf(
  deliveries: readonly Delivery[],
  id: string,
  endsMs: readonly number[],
): Interval[] {
  const events = [
    ...deliveries.map(({ atMs, firing }) => ({ atMs, isFiring: firing.includes(id) })),
    ...endsMs.map((atMs) => ({ atMs, isFiring: false })),
  ];
  const periods: [number, number][] = [];
  for (const { atMs, isFiring } of events.sort((a, b) => a.atMs - b.atMs)) {
    const open = periods.find(([, toMs]) => toMs === Infinity);
    if (open === undefined && isFiring) periods.push([atMs, Infinity]);
    else if (open !== undefined && !isFiring) open[1] = atMs;
  }
  return periods;
}

/** The notifications that begin the periods of `notifiedPeriods`. */
export function announcementsOf(
  evidence: Evidence,
  integration: string,
  alert: AlertHistory,
): Delivery[] {
  const startsMs = notifiedPeriods(evidence, integration, alert).map(([fromMs]) => fromMs);
  return deliveriesOf(evidence, integration, alert.id).filter(
    ({ atMs, firing }) => firing.includes(alert.id) && startsMs.includes(atMs),
  );
}

/** The resolution or repeat of another alert lists this one if the step shows it as firing, also while it awaits a restart. */
export function reportsOthers(
  evidence: Evidence,
  { id }: AlertHistory,
  delivery: Delivery,
): boolean {
  const { integration, firing, resolved, atMs } = delivery;
  const wasShown = (each: string): boolean =>
    containing(shownFiring(evidence, integration, each), atMs - 1) !== undefined;
  if (!wasShown(id)) return false;
  const previous = deliveriesOf(evidence, integration, id).findLast((each) => each.atMs < atMs);
  const isRepeated = (other: AlertHistory): boolean =>
    other.id !== id &&
    firing.includes(other.id) &&
    containing(notifiedPeriods(evidence, integration, other), atMs - 1) !== undefined;
  return (
    resolved.some(wasShown) ||
    (previous !== undefined &&
      isRepeatDue(evidence, previous, delivery) &&
      evidence.alerts.some(isRepeated))
  );
}

export function isRepeatDue(
  { plan }: Evidence,
  previous: Delivery,
  { atMs, firing, integration }: Delivery,
): boolean {
  const dueMs = previous.atMs + repeatIntervalMs(plan, integration);
  return firing.length > 0 && atMs >= dueMs - LATENCY_MS;
}

export function firstAlertOf({ firing, resolved }: ReceiverRequest): string | undefined {
  return firing[0] ?? resolved[0];
}

export function describeDelivery({ number, replica, integration }: ReceiverRequest): string {
  return `#${number} from r${replica} to ${integration}`;
}
