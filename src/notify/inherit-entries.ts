import type { Alert } from '../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../alerts/firing/firing.ts';
import { isUndeliveredCall } from '../contract/call-outcomes.ts';
import type { PipelineDependencies } from './dependencies.ts';
import { deliveryOf } from './log/alert-delivery.ts';
import { mayShowFiring } from './log/delivery-state.ts';
import { type LogEntry, loggedCallId, withCallId } from './log/log-entry.ts';
import type { SentNotification } from './log/receiver-log.ts';
import type { LogEvidence } from './flush-trace.ts';
import type { Target } from './pending-notification.ts';

/** Receiver data key: the time of an inherited entry. The next notification's entry has another time. */
const INHERITED_AT = 'tocsin_inherited';
/** Receiver data key: the `groupName` that it was inherited from. */
const INHERITED_FROM = 'tocsin_inherited_from';
/** Receiver data key: set if it combines several entries. */
const COMBINED = 'tocsin_combined';

/** The notification log entries of one receiver or escalation step, for one group. */
export interface EntrySource {
  readonly groupName: string;
  readonly groupKey: string;
}

/** Records under `groupKey` that the integration has been notified of those alerts that its entry in `from` lists. */
export function inheritEntry(
  { integration: { name, index }, log }: Target,
  groupKey: string,
  from: EntrySource,
  alerts: readonly Alert[],
  { calls, notificationLog, hash }: PipelineDependencies,
): void {
  const { groupName } = from;
  const previous = notificationLog.of({ groupName, integration: name, index }).query(from.groupKey);
  if (previous === undefined) return;
  const callId = loggedCallId(previous);
  if (callId !== undefined && isUndeliveredCall(calls?.outcomeOf(callId))) return;
  const existing = log.query(groupKey);
  const notifiedAtMs = previous.notifiedAtMs ?? previous.timestampMs;
  // A notification under the new key has reported any earlier resolution, although Prometheus still resends it.
  const reportedAtMs = existing && !inheritanceOf(existing) ? existing.timestampMs : -Infinity;
  const isCovered = (alert: Alert): boolean => {
    const delivery = deliveryOf(previous, hash(alert.labels));
    return firingOf(alert).hasEnded
      ? delivery.mayShowFiring && reportedAtMs < alert.endsAtMs
      : delivery.showsFiring && hadBegunBy(firingOf(alert), notifiedAtMs);
  };
  const moved = alerts
    .filter(isCovered)
    .map(({ labels }) => hash(labels))
    .filter((each) => deliveryOf(existing, each).listedAs === undefined);
  // An alert that the receiver only may show keeps its mark. Listing it would claim a notification.
  const { listed = [], unlisted = [] } = Object.groupBy(moved, (each) =>
    deliveryOf(previous, each).listedAs === 'firing' ? 'listed' : 'unlisted',
  );
  const marked = new Set(unlisted.filter((each) => !deliveryOf(existing, each).mayShowFiring));
  if (listed.length === 0 && marked.size === 0) return;
  const atMs = Math.max(notifiedAtMs, existing?.timestampMs ?? -Infinity);
  // Prometheus resends resolved alerts for 15 minutes.
  const isReported = (each: bigint): boolean =>
    !mayShowFiring(previous.delivery, each) && deliveryOf(existing, each).listedAs === undefined;
  const data = existing
    ? new Map(existing.receiverData).set(COMBINED, 1n)
    : withCallId(new Map(), callId);
  const entry: SentNotification = {
    firing: [...(existing?.firing ?? []), ...listed],
    resolved: [...(existing?.resolved ?? []), ...previous.resolved.filter(isReported)],
    marks: [...previous.delivery.marks].filter(([each]) => marked.has(each) || isReported(each)),
    retention: 'everything',
    receiverData: new Map(data)
      .set(INHERITED_AT, BigInt(Math.ceil(atMs)))
      .set(INHERITED_FROM, groupName),
    expiryMs: Math.max(previous.expiresAtMs, existing?.expiresAtMs ?? 0) - atMs,
  };
  void log.record(groupKey, entry, atMs);
}

export function inheritanceOf({
  receiverData,
  notifiedAtMs,
  timestampMs,
}: LogEntry): Pick<LogEvidence, 'inheritedFrom' | 'isCombined'> | undefined {
  const isInherited = Number(receiverData.get(INHERITED_AT)) >= (notifiedAtMs ?? timestampMs);
  if (!isInherited) return undefined;
  return {
    inheritedFrom: String(receiverData.get(INHERITED_FROM)),
    isCombined: receiverData.has(COMBINED),
  };
}
