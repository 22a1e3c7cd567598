// Notifications that contradict what the senders posted, or that should have been muted.
import {
  escalationIntegrations,
  isPhone,
  minIntervalMs,
  resolvesWhenMuted,
  sendsResolved,
} from '../configuration.ts';
import { containing, covers, type Interval, overlapsAny, without } from '../intervals.ts';
import type { Delivery } from '../observations.ts';
import type { Plan } from '../plan/plan.ts';
import { MINUTE } from '../plan/time.ts';
import { loses } from '../world/faults.ts';
import type { AlertHistory } from './alert-history.ts';
import { SLACK_MS } from './contract.ts';
import { deliveriesOf, describeDelivery, type Evidence } from './evidence.ts';
import { REPLICATION_MS } from './fault-periods.ts';
import type { Cause, Finding, FindingKind } from './finding.ts';

export function checkFalseNotifications(evidence: Evidence): Finding[] {
  const { alerts, deliveries, conditions, plan } = evidence;
  return deliveries.flatMap((delivery) => {
    const { atMs, firing, resolved } = delivery;
    const recently: Interval = [conditions.earliestFlushMs(delivery), atMs];
    const sinceMs = atMs - minIntervalMs(plan, delivery.integration);
    return [...firing, ...resolved].flatMap((id): Finding[] => {
      const alert = alerts.find((each) => each.id === id);
      const kind =
        alert === undefined ? 'falsely firing' : contradiction(evidence, delivery, alert, recently);
      if (kind === undefined) return [];
      const cause = kind === 'muted' ? undefined : causeOf(evidence, delivery, id, recently);
      const message = `${describeDelivery(delivery)} lists ${id}`;
      return [{ kind, atMs, sinceMs, id, delivery, message, cause }];
    });
  });
}

function contradiction(
  evidence: Evidence,
  delivery: Delivery,
  alert: AlertHistory,
  recently: Interval,
): FindingKind | undefined {
  const { id, firing, muted } = alert;
  if (delivery.resolved.includes(id)) {
    // As in Alertmanager, a mute covers an outage of the sender, unless `mute_action` asks for the resolution.
    const last = evidence.posts.findLast((each) => each.id === id && each.sentMs < delivery.atMs);
    const isUnreported = last?.firing === true && covers(alert.interrupted, recently);
    const isCovered = isUnreported && covers(muted.certainly, recently);
    if (isCovered && !resolvesWhenMuted(evidence.plan, delivery.integration)) return 'muted';
    // A hold may end soon after the peer has returned.
    const isAlone = evidence.downtimes.some(({ fromMs, toMs }) =>
      covers([[fromMs, toMs]], recently),
    );
    // After its senders have restarted and forgotten it, only the problem itself continues.
    const unreported = alert.forgotten.map(([fromMs, toMs]): Interval => {
      const next = evidence.posts.find((each) => each.id === id && each.sentMs > fromMs);
      return [fromMs, Math.min(toMs, next?.sentMs ?? Infinity)];
    });
    const continuing = [
      ...firing.certainly.flatMap((each) => without(each, unreported)),
      ...alert.interrupted,
      ...(isAlone ? alert.bridged : []),
    ];
    if (covers(continuing, recently)) return 'falsely resolved';
    return isAtNight(evidence, delivery, alert, recently) ? 'muted' : undefined;
  }
  if (!overlapsAny(recently, firing.possibly) && !isOnlyNotice(evidence, delivery, alert))
    return 'falsely firing';
  if (covers(muted.certainly, recently)) return 'muted';
  return hasStaleAnnotation(evidence, delivery, alert, recently) ? 'stale annotation' : undefined;
}

/** A time interval withholds resolutions from all but services that keep incidents, and no simulated integration is one. */
function isAtNight(
  { plan, contract }: Evidence,
  { integration }: Delivery,
  { offHours }: AlertHistory,
  [fromMs, toMs]: Interval,
): boolean {
  const marginMs = 2 * contract.skewMs;
  return (
    !resolvesWhenMuted(plan, integration) && covers(offHours, [fromMs - marginMs, toMs + marginMs])
  );
}

/** Without a fault, a notification has the annotations of the latest post to its replica, or newer ones. */
function hasStaleAnnotation(
  { posts, contract, downtimes, plan }: Evidence,
  { replica, values, integration }: Delivery,
  { id, firing }: AlertHistory,
  recently: Interval,
): boolean {
  const evaluatedMs = values?.[id];
  if (evaluatedMs === undefined || !contract.isHealthy(recently)) return false;
  // A notification keeps the content of its flush while it waits for the phone or for `min_interval`.
  if (isPhone(plan, integration) || minIntervalMs(plan, integration) > 0) return false;
  // As in Alertmanager, an alert that resolves during the peer wait is sent as its flush saw it.
  const snapshotMs = recently[0] - (covers(firing.certainly, recently) ? 0 : contract.peerWaitMs);
  // The posts of two senders can overtake each other.
  // A crash can lose the latest annotations, which Alertmanager never stores.
  const crash = downtimes.findLast(
    (each) => each.kind === 'crash' && each.replica === replica && each.fromMs < snapshotMs,
  );
  const newer: Interval = [Math.max(evaluatedMs + REPLICATION_MS, crash?.fromMs ?? 0), snapshotMs];
  return posts.some(
    (each) =>
      each.id === id &&
      each.firing &&
      each.replica === replica &&
      each.sentMs > evaluatedMs + REPLICATION_MS &&
      containing([newer], each.acceptedMs ?? Infinity),
  );
}

/**
 * Whether this is the first notification of a firing that has ended, and still within that firing's deadline. After a
 * failed request, only an integration without resolutions gets it as firing. A held alert starts no step.
 */
function isOnlyNotice(
  evidence: Evidence,
  delivery: Delivery,
  { id, firing, refiringsMs, held }: AlertHistory,
): boolean {
  const { contract, conditions, plan } = evidence;
  const { integration, atMs } = delivery;
  if (escalationIntegrations(plan).includes(integration) && containing(held, atMs)) return false;
  const [fromMs, toMs] = firing.possibly.findLast(([startMs]) => startMs < atMs) ?? [0, 0];
  const firedMs = Math.max(fromMs, ...refiringsMs.filter((each) => each < atMs));
  // A resolution that arrives before the firing has ended is about the previous one.
  const isKnown = deliveriesOf(evidence, integration, id)
    .filter((each) => each.atMs < atMs && each.respondedMs !== undefined)
    .filter((each) => !conditions.areSeparated(each.replica, delivery.replica, [each.atMs, atMs]))
    .some((each) => each.atMs > (each.firing.includes(id) ? firedMs : toMs));
  const outages = sendsResolved(plan, integration) ? [] : conditions.receiverOutages(integration);
  const [acceptedMs] = without([toMs, Infinity], outages).findLast(
    ([startMs]) => startMs <= atMs,
  ) ?? [toMs];
  const deadlineMs = contract.deadlineMs(acceptedMs) + minIntervalMs(plan, integration);
  // As in Alertmanager, a follower sends what only its flush saw, after the peer wait.
  const waitMs = Math.max(contract.peerWaitMs + SLACK_MS, carryOverMs(plan, integration));
  const isQueued = containing(conditions.backlogsOf(integration), atMs) !== undefined;
  return !isKnown && (isQueued || atMs <= Math.max(deadlineMs, toMs + waitMs));
}

/** From `internals/limits.md`: without `send_resolved`, an alert that waits for `min_interval` is sent for this long after its end. */
function carryOverMs(plan: Plan, integration: string): number {
  const intervalMs = minIntervalMs(plan, integration);
  if (intervalMs === 0 || sendsResolved(plan, integration)) return 0;
  return Math.max(2 * intervalMs, 5 * MINUTE);
}

/**
 * A partition excuses a replica only if the alert's latest post did not reach its side. It never excuses an expiry on an
 * isolated replica, or a firing notification whose resolution the replica can read in the database.
 */
function causeOf(
  evidence: Evidence,
  delivery: Delivery,
  id: string,
  recently: Interval,
): Cause | undefined {
  const { posts, downtimes, conditions } = evidence;
  const { replica, atMs, resolved } = delivery;
  const accepted = posts.filter(
    (each) => each.id === id && (each.acceptedMs ?? Infinity) < recently[0],
  );
  const isExpiry =
    accepted.findLast(
      (each) => !conditions.areSeparated(each.replica, replica, [each.sentMs, each.sentMs]),
    )?.firing !== false;
  const shouldKnow = resolved.includes(id)
    ? isExpiry && conditions.isIsolated(replica, atMs)
    : ignoresLoggedResolution(evidence, delivery, recently);
  if (shouldKnow) return undefined;
  const latestMs = accepted.at(-1)?.sentMs ?? Infinity;
  const hasLostDisk = downtimes.some(
    (each) => each.replica === replica && latestMs < (each.emptyStartMs ?? 0) && each.fromMs < atMs,
  );
  const since: Interval = [latestMs, atMs];
  // A firing post that has expired says nothing: its resends may have reached only the other side.
  const wasTold = accepted.some(
    (each) =>
      each.sentMs === latestMs &&
      !(each.firing && each.endsAtMs < atMs) &&
      !conditions.areSeparated(each.replica, replica, since),
  );
  return conditions.isPartitioned(recently) && (hasLostDisk || !wasTold) ? 'partition' : undefined;
}

/** Whether a cut-off replica pages only alerts whose resolution a peer has sent, and logged in the shared database. */
function ignoresLoggedResolution(
  evidence: Evidence,
  { replica, integration, atMs, firing }: Delivery,
  [flushMs]: Interval,
): boolean {
  const { plan, conditions } = evidence;
  const readsLog = conditions.cutOffs(
    (each) => each.replica === replica && !loses(each, 'database'),
  );
  if (!plan.database || containing(readsLog, atMs) === undefined) return false;
  return firing.every((id) =>
    deliveriesOf(evidence, integration, id)
      .findLast(({ respondedMs = Infinity }) => respondedMs < flushMs)
      ?.resolved.includes(id),
  );
}
