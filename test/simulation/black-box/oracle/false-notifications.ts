// Notifications that contradict what the senders posted or what the configuration silences.
import { covers, overlapsAny, type Interval } from '../../checks/intervals.ts';
import type { Delivery } from '../observations.ts';
import type { AlertHistory } from './alert-history.ts';
import { describeDelivery, type Evidence } from './evidence.ts';
import type { Finding, FindingKind } from './finding.ts';

export function checkFalseNotifications(evidence: Evidence): Finding[] {
  const { alerts, deliveries, conditions } = evidence;
  return deliveries.flatMap((delivery) => {
    const { atMs, firing, resolved } = delivery;
    const recently: Interval = [conditions.earliestFlushMs(delivery), atMs];
    return [...firing, ...resolved].flatMap((id): Finding[] => {
      const alert = alerts.find((each) => each.id === id);
      const kind =
        alert === undefined ? 'falsely firing' : contradiction(delivery, alert, recently);
      if (kind === undefined) return [];
      const isUninformed =
        kind !== 'silenced' &&
        conditions.isPartitioned(recently) &&
        !wasToldDirectly(evidence, delivery, id, recently[0]);
      const message = `${describeDelivery(delivery)} lists ${id}`;
      return [{ kind, atMs, message, cause: isUninformed ? 'partition' : undefined }];
    });
  });
}

function contradiction(
  { resolved }: Delivery,
  { id, firing, silenced }: AlertHistory,
  recently: Interval,
): FindingKind | undefined {
  if (resolved.includes(id))
    return covers(firing.certainly, recently) ? 'falsely resolved' : undefined;
  if (!overlapsAny(recently, firing.possibly)) return 'falsely firing';
  return covers(silenced.certainly, recently) ? 'silenced' : undefined;
}

/** Whether the notifying replica itself accepted the alert's latest post and still has that disk, so that a partition is no excuse. */
function wasToldDirectly(
  { posts, downtimes }: Evidence,
  { replica, atMs }: Delivery,
  id: string,
  beforeMs: number,
): boolean {
  const accepted = posts.filter(
    (each) => each.id === id && (each.acceptedMs ?? Infinity) < beforeMs,
  );
  const latestMs = accepted.at(-1)?.sentMs ?? Infinity;
  const hasLostDisk = downtimes.some(
    ({ replica: restarted, emptyStartMs = Infinity }) =>
      restarted === replica && latestMs < emptyStartMs && emptyStartMs < atMs,
  );
  // A firing post that has expired says nothing: its resends may have reached only the other side.
  const latest = accepted.filter(
    (each) => each.sentMs === latestMs && !(each.firing && each.endsAtMs < atMs),
  );
  return !hasLostDisk && latest.some((each) => each.replica === replica);
}
