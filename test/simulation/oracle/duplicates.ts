// Notifications that tell a receiver nothing new.
import { escalationIntegrations, minIntervalMs, sendsResolved } from '../configuration.ts';
import { containing, covers, type Interval, overlaps, overlapsAny } from '../intervals.ts';
import type { Delivery, ReceiverRequest } from '../observations.ts';
import { acknowledgedMs, isUnreplicated } from './acknowledgements.ts';
import { LATENCY_MS, SLACK_MS } from './contract.ts';
import {
  describeDelivery,
  type Evidence,
  firstAlertOf,
  groupMembers,
  isRepeatDue,
  reportsOthers,
} from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import type { Cause, Finding } from './finding.ts';

export function checkDuplicates(evidence: Evidence): Finding[] {
  const groups = Map.groupBy(evidence.deliveries, (each) => `${each.integration} ${each.groupKey}`);
  return [...groups.values()].flatMap((deliveries) => {
    const findings = deliveries.flatMap((delivery, i) =>
      judgeDelivery(evidence, deliveries.slice(0, i), delivery),
    );
    return [...findings, ...unbounded(evidence, deliveries, findings)];
  });
}

function judgeDelivery(
  evidence: Evidence,
  earlier: readonly Delivery[],
  delivery: Delivery,
): Finding[] {
  const previous = earlier.at(-1);
  if (previous === undefined || hasNews(evidence, earlier, delivery)) return [];
  const { atMs } = delivery;
  const id = firstAlertOf(delivery);
  const message = `${describeDelivery(delivery)} repeats #${previous.number}`;
  const cause = causeOf(evidence, earlier, previous, delivery);
  if (!isRepeatDue(evidence, previous, delivery)) {
    const isKeyMissing = lacksKey(evidence, earlier, previous, delivery);
    return [
      { kind: 'duplicate', atMs, id, message, cause },
      ...(isKeyMissing ? [{ kind: 'new idempotency key', atMs, id, message } as const] : []),
    ];
  }
  const firing = evidence.alerts.filter((each) => delivery.firing.includes(each.id));
  const sinceMs = Math.max(
    ...firing.map((alert) => acknowledgedMs(evidence, alert, delivery) ?? Infinity),
  );
  // A log entry lasts for two repeat intervals. After a longer mute, this is a first notification, which no acknowledgement stops.
  const expiryMs = previous.atMs + 2 * evidence.plan.settings.repeatIntervalMs;
  const hasExpired = firing.every(({ muted }) => containing(muted.possibly, expiryMs));
  if (sinceMs === Infinity || hasExpired) return [];
  const isCutOff = isUnreplicated(evidence, sinceMs, delivery);
  return [
    {
      kind: 'acknowledged repeat',
      atMs,
      sinceMs,
      id,
      message,
      cause: isCutOff ? 'partition' : cause,
    },
  ];
}

/** Whatever the faults, only retries after an unknown outcome come more often than once per replica and flush. */
function unbounded(
  { plan, contract }: Evidence,
  deliveries: readonly Delivery[],
  findings: readonly Finding[],
): Finding[] {
  const retriesMs = deliveries
    .filter((_, i) => deliveries[i - 1]?.respondedMs === undefined)
    .map(({ atMs }) => atMs);
  const counted = findings.filter(
    ({ kind, atMs }) => kind === 'duplicate' && !retriesMs.includes(atMs),
  );
  const excess = counted.find(
    ({ atMs }, i) => atMs - (counted[i - 2 * plan.replicas]?.atMs ?? -Infinity) < contract.flushMs,
  );
  return excess === undefined
    ? []
    : [{ kind: 'unbounded duplicates', atMs: excess.atMs, id: excess.id, message: excess.message }];
}

/** Whether an alert has another status than the receiver last saw, may have fired again since, or pages again. */
function hasNews(evidence: Evidence, earlier: readonly Delivery[], delivery: Delivery): boolean {
  const { alerts, conditions } = evidence;
  const previous = earlier.at(-1);
  if (previous === undefined || relistsResolution(evidence, earlier, delivery)) return true;
  return [...delivery.firing, ...delivery.resolved].some((id) => {
    const last = earlier.findLast((each) => each.firing.includes(id) || each.resolved.includes(id));
    const isFiring = delivery.firing.includes(id);
    if (last?.firing.includes(id) !== isFiring) return true;
    if (isStillListed(evidence, id, previous, delivery)) return false;
    if (isFiring && hasUnsentResolution(evidence, id, last, delivery)) return true;
    const alert = alerts.find((each) => each.id === id);
    // As in Alertmanager, an alert is new again after a message of its group has omitted it, because it was muted.
    if (
      isFiring &&
      last !== previous &&
      overlapsAny([last.atMs, previous.atMs], alert?.muted.possibly ?? [])
    )
      return true;
    const sinceMs = conditions.earliestFlushMs(last);
    const hasRefired = alert?.refiringsMs.some(
      (fromMs) => sinceMs < fromMs && fromMs < delivery.atMs && (!isFiring || last.atMs < fromMs),
    );
    const mayRestart = isFiring && evidence.plan.settings.escalation !== undefined;
    const restarts = alert?.acknowledged.ends ?? [];
    return (
      hasRefired === true ||
      (mayRestart &&
        overlapsAny([earliestRestartMs(evidence, id, earlier), delivery.atMs], restarts))
    );
  });
}

/**
 * Whether `min_interval` would add a message by reporting the alert again: the last message listed it while it was firing,
 * and an alert of that message has kept the group firing since.
 */
function isStillListed(
  evidence: Evidence,
  id: string,
  previous: Delivery,
  delivery: Delivery,
): boolean {
  const alert = evidence.alerts.find((each) => each.id === id);
  if (alert === undefined || minIntervalMs(evidence.plan, delivery.integration) === 0) return false;
  const fromMs = evidence.conditions.earliestFlushMs(previous);
  if (!previous.firing.includes(id) || !covers(alert.firing.certainly, [fromMs, previous.atMs]))
    return false;
  const since: Interval = [fromMs, delivery.atMs];
  return groupMembers(evidence, alert).some(
    (each) =>
      previous.firing.includes(each.id) &&
      covers(each.firing.certainly, since) &&
      !overlapsAny(since, each.muted.possibly),
  );
}

/** After a restart, a later step gets the resolutions and repeats of other alerts before its turn. They list this one too. */
function earliestRestartMs(evidence: Evidence, id: string, earlier: readonly Delivery[]): number {
  const { plan, alerts } = evidence;
  const alert = alerts.find((each) => each.id === id);
  const listings = earlier.filter(({ firing }) => firing.includes(id));
  const last = listings.at(-1);
  if (alert === undefined || last === undefined) return Infinity;
  const level = escalationIntegrations(plan).indexOf(last.integration);
  const delays = last.resolved.length > 0 ? level + 1 : 0;
  const turn = listings.findLast((each) => level < 0 || !reportsOthers(evidence, alert, each));
  const turnMs = turn === undefined ? 0 : evidence.conditions.queuedSinceMs(turn);
  return Math.min(last.atMs - delays * (plan.settings.escalation?.afterMs ?? 0), turnMs);
}

/**
 * An integration without resolutions is notified again after the team got one of the alert or its group, which is judged by
 * itself. So is a step that one replica has reached while another ended the incident.
 */
function hasUnsentResolution(
  { plan, deliveries }: Evidence,
  id: string,
  last: Delivery,
  { integration, groupKey, atMs }: Delivery,
): boolean {
  const hasResolution = (during: Interval): boolean =>
    deliveries.some(
      (each) =>
        each.integration === 'team/0' &&
        (each.resolved.includes(id) || (each.groupKey === groupKey && each.firing.length === 0)) &&
        containing([during], each.atMs),
    );
  const mayRace = plan.replicas > 1 && escalationIntegrations(plan).includes(integration);
  if (mayRace && hasResolution([last.atMs - LATENCY_MS, last.atMs + LATENCY_MS])) return true;
  // The team's resolution can be in flight beside this page.
  return !sendsResolved(plan, integration) && hasResolution([last.atMs, atMs + LATENCY_MS]);
}

/**
 * Whether a resent resolution may be reported again. Like Alertmanager, Tocsin does that if the group's last notification
 * omitted it. Only a cluster prevents it, while the log entry lasts, and only if the alert ended before its resolution was
 * notified, which a second sender's did not.
 */
function relistsResolution(
  { plan }: Evidence,
  earlier: readonly Delivery[],
  { firing, resolved, atMs }: Delivery,
): boolean {
  const previous = earlier.at(-1);
  const isAlone = plan.replicas === 1;
  if (previous === undefined || previous.firing.length === 0) return false;
  if (isAlone && firing.length === 0) return true;
  const logged = earlier.filter((each) => atMs < each.atMs + 2 * plan.settings.repeatIntervalMs);
  const known = isAlone || plan.senders.length > 1 ? [previous] : [...logged, previous];
  return resolved.some((id) => !known.some((each) => each.resolved.includes(id)));
}

function causeOf(
  evidence: Evidence,
  earlier: readonly Delivery[],
  previous: Delivery,
  delivery: Delivery,
): Cause | undefined {
  const { contract, conditions } = evidence;
  /** Whether one server would have sent it, had it made only these of the earlier requests. */
  const isNeededAfter = (isKnown: (each: Delivery) => boolean): boolean => {
    const known = earlier.filter(isKnown);
    const last = known.at(-1);
    return (
      last === undefined ||
      hasNews(evidence, known, delivery) ||
      (isRepeatDue(evidence, last, delivery) && !isRepeatDue(evidence, previous, delivery))
    );
  };
  const sinceOf = ({ atMs }: Delivery): Interval => [atMs, delivery.atMs];
  const isConfirmed = (each: Delivery): boolean => isConfirmedFor(evidence, each, delivery);
  // A replica can share a delivery only once it has the response.
  const isSameSide = ({ replica, atMs, respondedMs = atMs }: Delivery): boolean =>
    [atMs, respondedMs].every(
      (ms) =>
        !conditions.areSeparated(replica, delivery.replica, [ms, ms]) ||
        conditions.replicatedMs(ms) < conditions.earliestFlushMs(delivery),
    );
  const isUnstalled = (each: Delivery): boolean =>
    each.replica === delivery.replica || !isEitherStalled(evidence, each, delivery, sinceOf(each));

  if (isNeededAfter(isConfirmed)) return 'unknown outcome';
  if (isNeededAfter((each) => isConfirmed(each) && isSameSide(each))) return 'partition';
  if (isNeededAfter((each) => isConfirmed(each) && isUnstalled(each))) return 'stalled sender';
  // A repair without a response may not have arrived.
  const contested = [previous, earlier.findLast(isConfirmed) ?? previous].find((each) =>
    repairs(evidence, earlier, each, delivery),
  );
  if (contested !== undefined)
    return conditions.isPartitioned([contested.atMs, contested.atMs])
      ? 'partition'
      : 'unknown outcome';
  // The clocks disagree on when a repeat is due, and on whether an alert has expired.
  return contract.peerSkewMs > 0 ? 'clock skew' : undefined;
}

/** Two requests that neither sender knew of leave the receiver's state unknown, so the next flush sends it again. */
function repairs(
  evidence: Evidence,
  earlier: readonly Delivery[],
  previous: Delivery,
  delivery: Delivery,
): boolean {
  const { contract, conditions, rejections } = evidence;
  const rival = [
    ...earlier,
    ...rejections.filter(({ closedMs, atMs }) => (closedMs ?? Infinity) - atMs > SLACK_MS),
  ].findLast(
    (each) =>
      each !== previous && differs(each, previous) && wereConcurrent(evidence, each, previous),
  );
  if (rival === undefined) return false;
  const settledMs = Math.max(
    ...[previous, rival].map(({ atMs, closedMs = atMs }) => conditions.knownToAllMs(closedMs)),
  );
  // A replica that was isolated holds the resolutions of expired alerts for up to one more lifetime.
  const isHeld =
    delivery.resolved.length > 0 && conditions.isIsolated(delivery.replica, previous.atMs);
  const mutes =
    evidence.alerts.find(({ id }) => id === firstAlertOf(delivery))?.muted.possibly ?? [];
  const flush: Interval = [settledMs, contract.deadlineMs(settledMs, { isContested: true })];
  const [, dueMs = settledMs] = mutes.findLast((each) => overlaps(each, flush)) ?? [];
  return (
    delivery.atMs <=
    contract.deadlineMs(dueMs + (isHeld ? conditions.holdAfterIsolationMs : 0), {
      isContested: true,
    }) +
      minIntervalMs(evidence.plan, delivery.integration)
  );
}

/**
 * Whether the sender of `later` can know that the receiver accepted a request. It cannot without a response, or if the
 * replica crashed with it. It must wait for a peer's response, but for no more than the contract's five seconds.
 */
function isConfirmedFor(evidence: Evidence, request: Delivery, later: Delivery): boolean {
  const { conditions } = evidence;
  const { replica, atMs, respondedMs } = request;
  if (respondedMs === undefined) return false;
  if (
    conditions.crashOf(replica, [atMs, Math.min(respondedMs + REPLICATION_MS, later.atMs)]) !==
    undefined
  )
    return false;
  return !overtakes(evidence, later, request);
}

/** From `clustering.md`: all waits before an attempt share one budget, so those for a peer's failed requests count too. */
function overtakes(
  { contract, deliveries, rejections }: Evidence,
  later: ReceiverRequest,
  pending: ReceiverRequest,
): boolean {
  if ((pending.closedMs ?? Infinity) <= (later.queuedMs ?? later.atMs) - LATENCY_MS) return false;
  const failures = [...rejections, ...deliveries.filter((each) => each.respondedMs === undefined)]
    .filter((each) => isSameTarget(each, later))
    .filter(({ atMs }) => later.atMs - contract.flushMs < atMs && atMs < pending.atMs);
  const ownMs = failures.filter((each) => each.replica === later.replica).map(({ atMs }) => atMs);
  const awaitedMs = failures.map(({ atMs }) => atMs).filter((atMs) => atMs > Math.max(...ownMs));
  return (
    later.atMs - Math.min(pending.queuedMs ?? pending.atMs, ...awaitedMs) >= SLACK_MS - LATENCY_MS
  );
}

/** A stalled replica may neither respond to its peers, nor read what they have sent. */
function isEitherStalled(
  { conditions }: Evidence,
  a: ReceiverRequest,
  b: ReceiverRequest,
  during: Interval,
): boolean {
  const stallsOf = ({ replica }: ReceiverRequest): Interval[] => [
    ...conditions.stallsOf(replica),
    ...conditions.periodsOf('lag'),
  ];
  const [fromMs, toMs] = during;
  return (
    overlapsAny([fromMs, fromMs + REPLICATION_MS], stallsOf(a)) ||
    overlapsAny([toMs - SLACK_MS, toMs], stallsOf(b))
  );
}

function wereConcurrent(evidence: Evidence, a: ReceiverRequest, b: ReceiverRequest): boolean {
  const [first, second] = a.atMs < b.atMs ? [a, b] : [b, a];
  const during: Interval = [first.atMs, second.atMs];
  if (a.replica === b.replica) return false;
  return (
    overtakes(evidence, second, first) ||
    evidence.conditions.areSeparated(a.replica, b.replica, during) ||
    isEitherStalled(evidence, first, second, during)
  );
}

/** Whether two requests give one receiver different states of one group. */
function differs(a: ReceiverRequest, b: ReceiverRequest): boolean {
  return isSameTarget(a, b) && String(a.firing) !== String(b.firing);
}

function isSameTarget(a: ReceiverRequest, b: ReceiverRequest): boolean {
  return a.integration === b.integration && a.groupKey === b.groupKey;
}

/** A replica's first retry after a lost response lets the receiver drop the duplicate. Later ones may replace the key. */
function lacksKey(
  { rejections }: Evidence,
  earlier: readonly Delivery[],
  previous: Delivery,
  delivery: Delivery,
): boolean {
  const isRetry =
    previous.respondedMs === undefined &&
    previous.closedMs !== undefined &&
    previous.replica === delivery.replica;
  const isFirst = earlier.at(-2)?.respondedMs !== undefined || earlier.length === 1;
  const wasRejected = rejections.some(
    (each) =>
      each.groupKey === delivery.groupKey && previous.atMs < each.atMs && each.atMs < delivery.atMs,
  );
  const isSame =
    !differs(previous, delivery) && String(previous.resolved) === String(delivery.resolved);
  return (
    isRetry &&
    isFirst &&
    isSame &&
    !wasRejected &&
    previous.idempotencyKey !== delivery.idempotencyKey
  );
}
