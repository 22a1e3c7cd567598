import type { Alert } from '../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../alerts/firing/firing.ts';
import { isUndeliveredCall } from '../contract/call-outcomes.ts';
import type { PipelineDependencies } from './dependencies.ts';
import { deliveryOf } from './log/alert-delivery.ts';
import { type LogEntry, loggedCallId, withCallId } from './log/log-entry.ts';
import type { Target } from './pending-notification.ts';

/** Receiver data key: the time of an entry that combines several. The next notification's entry has another time. */
const COMBINED_AT = 'tocsin_combined';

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
  const moved = alerts
    .filter((alert) => hadBegunBy(firingOf(alert), notifiedAtMs))
    .map(({ labels }) => hash(labels))
    .filter((each) => deliveryOf(previous, each).showsFiring)
    .filter((each) => deliveryOf(existing, each).listedAs === undefined);
  if (moved.length === 0) return;
  const atMs = Math.max(notifiedAtMs, existing?.timestampMs ?? -Infinity);
  const entry = {
    firing: [...(existing?.firing ?? []), ...moved],
    resolved: [...(existing?.resolved ?? [])],
    receiverData: existing
      ? new Map(existing.receiverData).set(COMBINED_AT, BigInt(Math.ceil(atMs)))
      : withCallId(new Map(), callId),
    expiryMs: Math.max(previous.expiresAtMs, existing?.expiresAtMs ?? 0) - atMs,
  };
  void log.record(groupKey, entry, atMs);
}

/** Whether the entry lists the alerts of several notifications, so that its time is only that of the last. */
export function isCombined({ receiverData, notifiedAtMs, timestampMs }: LogEntry): boolean {
  return Number(receiverData.get(COMBINED_AT)) >= (notifiedAtMs ?? timestampMs);
}
