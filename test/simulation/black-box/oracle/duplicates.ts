// Notifications that tell a receiver nothing new.
import type { Delivery, ReceiverRequest } from '../observations.ts';
import { acknowledgedMs, isUnreplicated } from './acknowledgements.ts';
import { REPLICATION_MS } from './conditions.ts';
import { describeDelivery, type Evidence } from './evidence.ts';
import type { Cause, Finding } from './finding.ts';

/** The repeat interval counts from the send, and requests differ in latency. */
const LATENCY_MS = 500;
/** How long a receiver may take to respond. */
const RESPONSE_MS = 30_000;
/** A replica waits at least this long for a peer's request before it assumes that the request hangs. */
const MIN_LEASE_WAIT_MS = 5000;

export function checkDuplicates(evidence: Evidence): Finding[] {
  const groups = Map.groupBy(evidence.deliveries, (each) => `${each.integration} ${each.groupKey}`);
  return [...groups.values()].flatMap((deliveries) =>
    deliveries.flatMap((delivery, i): Finding[] => {
      const earlier = deliveries.slice(0, i);
      const previous = earlier.at(-1);
      if (previous === undefined || hasNews(evidence, earlier, delivery)) return [];
      if (relistsResolution(evidence, previous, delivery)) return [];
      const { atMs } = delivery;
      const message = `${describeDelivery(delivery)} repeats #${previous.number}`;
      const cause = causeOf(evidence, earlier, previous, delivery);
      const earlyMs = previous.atMs + evidence.plan.settings.repeatIntervalMs - LATENCY_MS - atMs;
      if (delivery.firing.length === 0) return [{ kind: 'duplicate', atMs, message, cause }];
      if (earlyMs > 0) {
        const { aheadMs, behindMs } = evidence.conditions.skew;
        const skew = earlyMs <= aheadMs + behindMs ? 'clock skew' : undefined;
        return [{ kind: 'duplicate', atMs, message, cause: cause ?? skew }];
      }

      const sinceMs = fullyAcknowledgedMs(evidence, delivery);
      if (sinceMs === Infinity) return [];
      const isCutOff = isUnreplicated(evidence, sinceMs, delivery);
      return [
        { kind: 'acknowledged repeat', atMs, message, cause: isCutOff ? 'partition' : cause },
      ];
    }),
  );
}

/**
 * Like Alertmanager, Tocsin reports a resent resolution again if the group's last notification omitted it. Only a
 * cluster prevents that, and only if the alert ended before its resolution was notified, which a second sender's did not.
 */
function relistsResolution(
  { plan }: Evidence,
  previous: Delivery,
  { resolved }: Delivery,
): boolean {
  return (
    (plan.replicas === 1 || plan.senders.length > 1) &&
    previous.firing.length > 0 &&
    resolved.some((id) => !previous.resolved.includes(id))
  );
}

/** Whether an alert has another status than the receiver last saw, or may have fired again since. */
function hasNews(
  { alerts, conditions }: Evidence,
  earlier: readonly Delivery[],
  delivery: Delivery,
): boolean {
  return [...delivery.firing, ...delivery.resolved].some((id) => {
    const last = earlier.findLast((each) => each.firing.includes(id) || each.resolved.includes(id));
    const isFiring = delivery.firing.includes(id);
    if (last?.firing.includes(id) !== isFiring) return true;
    const sinceMs = last.atMs - conditions.stalenessMs;
    const refirings = alerts.find((alert) => alert.id === id)?.refiringsMs ?? [];
    return refirings.some(
      (fromMs) => sinceMs < fromMs && fromMs < delivery.atMs && (!isFiring || last.atMs < fromMs),
    );
  });
}

/** When the last of a notification's firing alerts was acknowledged. Infinity if one is unacknowledged. */
function fullyAcknowledgedMs(evidence: Evidence, delivery: Delivery): number {
  const firing = evidence.alerts.filter(({ id }) => delivery.firing.includes(id));
  return Math.max(...firing.map((alert) => acknowledgedMs(evidence, alert, delivery) ?? Infinity));
}

function causeOf(
  evidence: Evidence,
  earlier: readonly Delivery[],
  previous: Delivery,
  delivery: Delivery,
): Cause | undefined {
  const { conditions } = evidence;
  const recordedMs = (previous.respondedMs ?? previous.atMs + RESPONSE_MS) + REPLICATION_MS;
  if (
    conditions.crashOf(previous.replica, [
      previous.atMs - LATENCY_MS,
      Math.min(recordedMs, delivery.atMs),
    ]) !== undefined
  )
    return 'sender crashed';
  // An alert may have reached the receiver only in an unconfirmed request before the previous one.
  const confirmed = earlier.filter(({ respondedMs }) => respondedMs !== undefined);
  if (previous.respondedMs === undefined || hasNews(evidence, confirmed, delivery))
    return 'lost response';
  const isPartitioned = [previous, delivery].some(({ atMs }) =>
    conditions.isPartitioned([atMs, atMs]),
  );
  if (isPartitioned) return 'partition';
  // A lagging replica may not respond to a peer's query, or read a response, before the deadline of coordination.
  if (conditions.lagMs([previous.atMs, delivery.atMs]) > 0) return 'stalled sender';
  // After two requests have overlapped, the receiver's state is unknown, and the next flush sends it again.
  const overlapped = [
    ...earlier.slice(-2, -1),
    ...[...earlier, ...evidence.rejections].filter((each) => differs(each, previous)),
  ].filter((each) => overtakes(previous, each));
  const isSlow =
    overtakes(delivery, previous) ||
    overlapped.some(
      ({ closedMs = 0 }) =>
        delivery.atMs <= Math.max(closedMs + REPLICATION_MS, recordedMs) + conditions.failoverMs,
    );
  return isSlow ? 'slow response' : undefined;
}

/** Whether two requests give one receiver different states of one group. */
function differs(a: ReceiverRequest, b: ReceiverRequest): boolean {
  const isSameTarget = a.integration === b.integration && a.groupKey === b.groupKey;
  return isSameTarget && String(a.firing) !== String(b.firing);
}

/** Whether a replica sent after it had waited in vain for the response to a peer's request. */
function overtakes(delivery: Delivery, pending: ReceiverRequest): boolean {
  return (
    pending.closedMs !== undefined &&
    pending.replica !== delivery.replica &&
    delivery.atMs - pending.atMs >= MIN_LEASE_WAIT_MS - LATENCY_MS &&
    pending.closedMs > delivery.atMs - LATENCY_MS
  );
}
