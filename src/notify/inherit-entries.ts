import type { Alert } from '../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../alerts/firing/firing.ts';
import { isUndeliveredCall } from '../contract/call-outcomes.ts';
import type { PipelineDependencies } from './dependencies.ts';
import { deliveryOf } from './log/alert-delivery.ts';
import { mayShowFiring } from './log/delivery-state.ts';
import { loggedCallId, sentAtMs } from './log/log-entry.ts';
import { NOTES } from './log/notes.ts';
import type { SentNotification } from './log/receiver-log.ts';
import { positionOf } from './log/slots.ts';
import type { Target } from './pending-notification.ts';

/** The notification log entries of one receiver or escalation step, for one group. */
export interface EntrySource {
  readonly groupName: string;
  readonly groupKey: string;
}

/**
 * After a route edit has moved alerts to `groupKey`, records that the integration has been notified of those that its entry
 * in `from` lists. Plan: route-edit-follows-an-added-integration.
 */
export function inheritEntry(
  { log }: Target,
  groupKey: string,
  from: EntrySource,
  alerts: readonly Alert[],
  { calls, hash }: PipelineDependencies,
): void {
  const { groupName } = from;
  const previous = log.under(groupName).query(from.groupKey);
  if (previous === undefined) return;
  const callId = loggedCallId(previous);
  if (callId !== undefined && isUndeliveredCall(calls?.outcomeOf(callId))) return;
  const existing = log.query(groupKey);
  const notifiedAtMs = sentAtMs(previous);
  // A notification under the new key has reported any earlier resolution, although Prometheus still resends it.
  const reportedAtMs =
    existing && !NOTES.inheritance.read(existing) ? existing.timestampMs : -Infinity;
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
  // Plan: route-edit-while-a-resolution-is-unconfirmed.
  const { listed = [], unlisted = [] } = Object.groupBy(moved, (each) =>
    deliveryOf(previous, each).listedAs === 'firing' ? 'listed' : 'unlisted',
  );
  const marked = new Set(unlisted.filter((each) => !deliveryOf(existing, each).mayShowFiring));
  if (listed.length === 0 && marked.size === 0) return;
  const atMs = Math.max(notifiedAtMs, existing?.timestampMs ?? -Infinity);
  // Prometheus resends resolved alerts for 15 minutes.
  const isReported = (each: bigint): boolean =>
    !mayShowFiring(previous.delivery, each) && deliveryOf(existing, each).listedAs === undefined;
  const inheritance = { inheritedFrom: groupName, isCombined: existing !== undefined };
  const entry: SentNotification = {
    firing: [...(existing?.firing ?? []), ...listed],
    resolved: [...(existing?.resolved ?? []), ...previous.resolved.filter(isReported)],
    marks: [...previous.delivery.marks].filter(([each]) => marked.has(each) || isReported(each)),
    retention: 'everything',
    receiverData: existing?.receiverData ?? new Map(),
    notes: existing === undefined ? { callId, inheritance } : { inheritance },
    expiryMs: Math.max(previous.expiresAtMs, existing?.expiresAtMs ?? 0) - atMs,
  };
  void log.record(groupKey, entry, atMs, positionOf(existing ?? previous));
}
