// Whether a new problem wakes a person. A message that only lists it may be the update of an open incident.
import {
  editsMessages,
  minIntervalMs,
  reportsMissed,
  resolvesWhenMuted,
  routedIntegrations,
  sendsResolved,
} from '../configuration.ts';
import { containing, type Interval, overlapsAny, union, within, without } from '../intervals.ts';
import type { Delivery, ReceiverRequest } from '../observations.ts';
import type { Plan } from '../plan/plan.ts';
import { clockTime } from '../timeline.ts';
import type { AlertHistory } from './alert-history.ts';
import { LATENCY_MS } from './contract.ts';
import { missedDeadlineMs } from './deadlines.ts';
import {
  deliveriesOf,
  describeDelivery,
  type Evidence,
  firstAlertOf,
  groupMembers,
  mutedExpiries,
  shownFiring,
} from './evidence.ts';
import type { Cause, Finding } from './finding.ts';
import { unmuted } from './missing.ts';

/** What one integration got for one group. */
interface Channel {
  readonly integration: string;
  readonly members: readonly AlertHistory[];
  readonly deliveries: readonly Delivery[];
  readonly rejections: readonly ReceiverRequest[];
}

export function checkPages(evidence: Evidence): Finding[] {
  return channelsOf(evidence).flatMap((channel) => [
    ...swallowedPages(evidence, channel),
    ...inventedResolutions(evidence, channel),
    ...unwantedResolutions(evidence, channel),
  ]);
}

/** An SMS gateway has no incidents, and `min_interval` may combine two problems in one message. */
function channelsOf(evidence: Evidence): Channel[] {
  const { plan, alerts, deliveries, rejections } = evidence;
  const keyOf = (each: ReceiverRequest): string => `${each.integration} ${each.groupKey}`;
  const rejected = Map.groupBy(rejections, keyOf);
  return [...Map.groupBy(deliveries, keyOf)].flatMap(([key, group]): Channel[] => {
    const [first] = group;
    const { integration = '' } = first ?? {};
    const alert = first && alerts.find(({ id }) => id === firstAlertOf(first));
    const isRouted = routedIntegrations(plan).includes(integration);
    if (alert === undefined || !isRouted || minIntervalMs(plan, integration) > 0) return [];
    const members = groupMembers(evidence, alert);
    return [{ integration, members, deliveries: group, rejections: rejected.get(key) ?? [] }];
  });
}

/**
 * Whether a message with firing alerts wakes a person. A chat does unless it edits its message. A receiver without
 * resolutions always does. Any other keeps one incident per group key, as PagerDuty and Opsgenie do.
 */
function wakes(plan: Plan, delivery: Delivery, previous: Delivery): boolean {
  if (editsMessages(plan, delivery.integration)) return delivery.isEdit !== true;
  return !sendsResolved(plan, delivery.integration) || previous.firing.length === 0;
}

/** A problem that begins after a flush has seen the end of its group's problems must wake a person. */
function swallowedPages(evidence: Evidence, channel: Channel): Finding[] {
  const { plan, conditions } = evidence;
  const { integration, members, deliveries } = channel;
  const problems = union(
    members.flatMap(({ firing, bridged, interrupted }) => [
      ...firing.possibly,
      ...bridged,
      ...interrupted,
    ]),
  );
  return problems.slice(1).flatMap(([fromMs, toMs], i): Finding[] => {
    const paged = deliveries.findLast(({ atMs, firing }) => atMs < fromMs && firing.length > 0);
    if (paged === undefined) return [];
    const quiet: Interval = [Math.max(problems[i]?.[1] ?? 0, paged.atMs), fromMs];
    // A route edit replaces the group, so the next page has another key.
    if (!isFlushed(evidence, channel, quiet) || conditions.hasRouteEdit([paged.atMs, toMs]))
      return [];
    const next = deliveries.findIndex(({ atMs, firing }) => atMs >= fromMs && firing.length > 0);
    const [previous = paged, page] = next < 0 ? [deliveries.at(-1)] : deliveries.slice(next - 1);
    const finding = (atMs: number, what: string): Finding => ({
      kind: 'swallowed page',
      atMs,
      sinceMs: quiet[0],
      id: paged.firing[0],
      message: `${what} for a problem that began at ${clockTime(fromMs)}, after ${paged.firing.join(' ')} had ended`,
      cause: causeOf(evidence, channel, [quiet[0], atMs], fromMs),
    });
    // `checkMissing` reports an alert that the receiver does not show as firing.
    const overdueMs = members
      .filter(({ id }) => previous.firing.includes(id))
      .flatMap((alert) => within(unmuted(alert), [fromMs, Math.min(toMs, page?.atMs ?? toMs)]))
      .flatMap((period) => missedDeadlineMs(evidence, integration, period) ?? []);
    if (overdueMs.length > 0)
      return [finding(Math.min(...overdueMs), `${integration} got no message`)];
    if (page === undefined || wakes(plan, page, previous)) return [];
    const isOfProblem = conditions.earliestFlushMs(page) < toMs;
    return isOfProblem ? [finding(page.atMs, `${describeDelivery(page)} woke nobody`)] : [];
  });
}

/** Whether a flush has certainly seen that nothing fires: it has made a request, or its deadline has passed. */
function isFlushed(evidence: Evidence, channel: Channel, quiet: Interval): boolean {
  const { integration, members, deliveries, rejections } = channel;
  const { flushMs, peerWaitMs } = evidence.contract;
  const isQuiet = ({ firing, atMs, beganMs = atMs }: ReceiverRequest): boolean =>
    firing.length === 0 && containing([quiet], beganMs) !== undefined;
  // A retry has the current statuses, although its flush began while an alert was firing.
  const isRetry = ({ atMs }: ReceiverRequest): boolean =>
    rejections.some(
      (each) =>
        each.firing.length > 0 && each.atMs < atMs && atMs < each.atMs + flushMs + peerWaitMs,
    );
  const isRequested =
    deliveries.some(isQuiet) || rejections.some((each) => isQuiet(each) && !isRetry(each));
  const known: Interval = [evidence.conditions.replicatedMs(quiet[0]), quiet[1]];
  return (
    isRequested ||
    without(
      known,
      members.flatMap(({ held }) => held),
    ).some((period) => missedDeadlineMs(evidence, integration, period) !== undefined)
  );
}

/** The cases in which Alertmanager leaves the incident open too. `during` lasts from the end of its problems to the finding. */
function causeOf(
  evidence: Evidence,
  channel: Channel,
  during: Interval,
  problemMs: number,
): Cause | undefined {
  const { plan, conditions } = evidence;
  const { integration, members } = channel;
  const withheld = members.flatMap((each) => [
    ...(sendsResolved(plan, integration) ? each.offHours : []),
    ...mutedExpiries(evidence, each),
  ]);
  if (!resolvesWhenMuted(plan, integration) && overlapsAny(during, withheld))
    return 'muted resolution';
  if (mayHaveGivenUp(evidence, channel, during, problemMs)) return 'failed resolution';
  return conditions.isPartitioned(during) ? 'partition' : undefined;
}

/**
 * A flush retries for one `group_interval`, and not at all after a permanent error. The next flush sends the resolution
 * again, unless it finds the new problem.
 */
function mayHaveGivenUp(
  { plan, conditions }: Evidence,
  { integration, rejections, deliveries }: Channel,
  during: Interval,
  problemMs: number,
): boolean {
  const unanswered = deliveries.filter(({ respondedMs }) => respondedMs === undefined);
  const failures = [...rejections, ...unanswered]
    .filter(({ atMs }) => containing([during], atMs))
    .sort((a, b) => a.atMs - b.atMs);
  const [first] = failures;
  if (first === undefined) return false;
  if (failures.some(({ errorStatus }) => errorStatus === 400)) return true;
  // While two senders disagree, the resolution can begin to fail before the problem has ended for both.
  const retried = rejections.find(
    ({ firing, atMs }) =>
      firing.length === 0 &&
      containing([[first.atMs - plan.settings.groupIntervalMs, first.atMs]], atMs),
  );
  const flushMs = first.firing.length === 0 ? (retried ?? first).atMs : during[0];
  const lastMs = failures.at(-1)?.atMs ?? first.atMs;
  const [fromMs, toMs] = containing(conditions.receiverOutages(integration), lastMs) ?? [
    first.atMs,
    lastMs,
  ];
  // Alertmanager's backoff is at most three quarters of the time since the first failure, and 750 ms.
  const retryMs = toMs + 0.75 * (toMs - fromMs) + 750;
  return (
    Math.min(retryMs, during[1]) >=
    Math.max(flushMs - LATENCY_MS + plan.settings.groupIntervalMs, problemMs)
  );
}

/** Without `send_resolved`, a resolution may only stand in for a firing that the integration has missed. */
function unwantedResolutions(evidence: Evidence, channel: Channel): Finding[] {
  const { plan, contract } = evidence;
  const { integration, members, deliveries } = channel;
  if (sendsResolved(plan, integration)) return [];
  return deliveries.flatMap((delivery) =>
    members.flatMap(({ id, firing, refiringsMs }): Finding[] => {
      const { atMs, resolved } = delivery;
      if (!resolved.includes(id)) return [];
      const [startMs = 0] = firing.possibly[0] ?? [];
      const firingsMs = [startMs, ...refiringsMs.filter((each) => each < atMs)];
      const lastPage = deliveriesOf(evidence, integration, id).findLast(
        (each) => each.atMs < atMs && each.firing.includes(id) && each.respondedMs !== undefined,
      );
      const sinceMs = lastPage ? evidence.conditions.earliestFlushMs(lastPage) : -Infinity;
      const mayBeMissed = firingsMs.some(
        (firedMs) => firedMs > sinceMs && !contract.isHealthy([firedMs, atMs]),
      );
      if (mayBeMissed && reportsMissed(plan, integration)) return [];
      const message = `${describeDelivery(delivery)} resolves ${id} without send_resolved`;
      return [{ kind: 'unwanted resolution', atMs, id, message }];
    }),
  );
}

/** Without a fault, a receiver gets no resolution for a problem of which it was never notified. */
function inventedResolutions(evidence: Evidence, channel: Channel): Finding[] {
  const { contract, conditions } = evidence;
  const { integration, members, deliveries } = channel;
  return deliveries.flatMap((delivery, i): Finding[] => {
    const { firing, resolved, atMs } = delivery;
    // As in Alertmanager, the resolution of an open incident also lists the alerts that fired between two flushes.
    if (firing.length > 0 || (deliveries[i - 1]?.firing.length ?? 0) > 0) return [];
    // After a route edit, the page had another group key.
    if (resolved.some((id) => containing(shownFiring(evidence, integration, id), atMs - 1)))
      return [];
    const listed = members.filter(({ id }) => resolved.includes(id));
    const isInvented = listed.every(({ id, firing: { certainly, possibly } }) => {
      // The resolution of an alert that has fired again is about the previous firing. `checkFalseNotifications` judges its delay.
      const firings = possibly.filter(([fromMs]) => fromMs < atMs);
      const [firedMs = 0] = firings.at(containing(certainly, atMs) ? -2 : -1) ?? [];
      const since: Interval = [firedMs, atMs];
      const isKnown = deliveriesOf(evidence, integration, id).some((each) =>
        containing([since], each.atMs),
      );
      return !isKnown && contract.isHealthy(since) && !conditions.hasRouteEdit(since);
    });
    const message = `${describeDelivery(delivery)} resolves ${resolved.join(' ')}, which was never paged`;
    return isInvented ? [{ kind: 'invented resolution', atMs, id: resolved[0], message }] : [];
  });
}
