// Escalations that come too early, and notifications that an acknowledgement should have stopped.
import { covers, type Interval, overlaps, union, without } from '../../checks/intervals.ts';
import { ESCALATION_INTEGRATIONS } from '../configuration.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import { REPLICATION_MS } from './conditions.ts';
import { deliveriesOf, describeDelivery, type Evidence, shownFiring } from './evidence.ts';
import type { Finding } from './finding.ts';

export function checkAcknowledgements(evidence: Evidence): Finding[] {
  return evidence.alerts.flatMap((alert) => [
    ...rejections(evidence, alert),
    ...ESCALATION_INTEGRATIONS.flatMap((integration, level) => {
      const deliveries = deliveriesOf(evidence, integration, alert.id);
      const startsMs = shownFiring(deliveries, alert.id).map(([fromMs]) => fromMs);
      return deliveries
        .filter(({ atMs }) => startsMs.includes(atMs))
        .flatMap((delivery) => wrongEscalation(evidence, alert, delivery, level));
    }),
  ]);
}

/** When the alert's current episode was acknowledged, if that was long enough before a notification to stop it. */
export function acknowledgedMs(
  { acknowledgements, conditions }: Evidence,
  { id, firing }: AlertHistory,
  { atMs }: Delivery,
): number | undefined {
  return acknowledgements.find(
    ({ sentMs, response }) =>
      response?.ids.includes(id) === true &&
      response.atMs < atMs - conditions.stalenessMs &&
      covers(firing.certainly, [sentMs - REPLICATION_MS, atMs]),
  )?.response?.atMs;
}

/** Whether a partition may have kept an acknowledgement from the notifying replica. */
export function isUnreplicated(
  { conditions }: Evidence,
  sinceMs: number,
  { atMs }: Delivery,
): boolean {
  return conditions.replicatedMs(sinceMs) > atMs - conditions.stalenessMs;
}

function wrongEscalation(
  evidence: Evidence,
  alert: AlertHistory,
  delivery: Delivery,
  level: number,
): Finding[] {
  const { atMs } = delivery;
  const message = `${describeDelivery(delivery)} escalates ${alert.id}`;
  const { escalateAfterMs = Infinity } = evidence.plan.settings;
  if (
    !alert.escalates ||
    longestTimerMs(evidence, alert, delivery) < (level + 1) * escalateAfterMs
  ) {
    const isPartitioned = evidence.conditions.isPartitioned([atMs, atMs]);
    return [
      { kind: 'early escalation', atMs, message, cause: isPartitioned ? 'partition' : undefined },
    ];
  }
  const sinceMs = acknowledgedMs(evidence, alert, delivery);
  if (sinceMs === undefined) return [];
  const isCutOff =
    isUnreplicated(evidence, sinceMs, delivery) ||
    correctsResolution(evidence, alert, sinceMs, delivery);
  const cause = isCutOff ? 'partition' : undefined;
  return [{ kind: 'acknowledged escalation', atMs, message, cause }];
}

/** Whether the alert had already escalated, and a partition resolved it falsely after `sinceMs`. */
function correctsResolution(
  evidence: Evidence,
  { id }: AlertHistory,
  sinceMs: number,
  { integration, atMs }: Delivery,
): boolean {
  const last = deliveriesOf(evidence, integration, id).findLast((each) => each.atMs < atMs);
  return (
    last?.resolved.includes(id) === true &&
    last.atMs > sinceMs &&
    evidence.conditions.isPartitioned([last.atMs, last.atMs])
  );
}

/** The most that the escalation timer can show. It pauses during silences, and survives a flap between two flushes. */
function longestTimerMs({ conditions }: Evidence, alert: AlertHistory, delivery: Delivery): number {
  const { atMs } = delivery;
  const episodes = union(
    alert.firing.possibly.map(([fromMs, toMs]): Interval => [
      fromMs,
      conditions.deadlineMs(conditions.replicatedMs(toMs)),
    ]),
  );
  // The alert may have resolved during the peer wait.
  const flushMs = conditions.earliestFlushMs(delivery);
  const [startMs, endMs] = episodes.find((each) => overlaps(each, [flushMs, atMs])) ?? [atMs, atMs];
  // The timer notices a silence at the next flush that contains the alert.
  const paused = alert.silenced.certainly.map(([fromMs, toMs]): Interval => [
    Math.max(fromMs, startMs) + conditions.flushDelayMs,
    toMs,
  ]);
  const running = without([startMs, Math.min(endMs, atMs)], union(paused));
  return running.reduce((sum, [from, to]) => sum + to - from, 0);
}

/** Any ready replica must accept the acknowledgement of a firing alert. */
function rejections({ acknowledgements, conditions }: Evidence, alert: AlertHistory): Finding[] {
  return acknowledgements.flatMap(({ ids, replica, sentMs, response }): Finding[] => {
    if (response === undefined || !ids.includes(alert.id) || response.ids.includes(alert.id))
      return [];
    const during: Interval = [sentMs - REPLICATION_MS, response.atMs];
    if (!covers(alert.firing.certainly, during)) return [];
    const message = `r${replica} did not acknowledge firing ${alert.id}`;
    const cause = conditions.isPartitioned(during) ? 'partition' : undefined;
    return [{ kind: 'acknowledgement rejected', atMs: sentMs, message, cause }];
  });
}
