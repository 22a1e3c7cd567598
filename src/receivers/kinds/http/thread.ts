import { hash } from 'node:crypto';
import type { Notification, SendResult } from '../../../notify/notifier.ts';
import { isNewIncident, withFirings } from '../../incident.ts';

/** Notification log key. */
const THREAD = 'thread';
/** A thread becomes part of a URL or body, and the log entry may come from any host that reaches the cluster port. */
const THREAD_FORMAT = /^[0-9a-f]{64}$/;

/** The thread of the group's incident. A new one derives from the idempotency key, which retries and replicas share. */
export function threadOf(notification: Notification): string {
  const { receiverData, groupKey, idempotencyKey, nowMs } = notification;
  const recorded = receiverData?.get(THREAD);
  return typeof recorded === 'string' &&
    THREAD_FORMAT.test(recorded) &&
    !isNewIncident(notification)
    ? recorded
    : hash('sha256', JSON.stringify([groupKey, idempotencyKey ?? nowMs]));
}

/** A digest records nothing, because its result applies to all of its groups, which keep their own threads. */
export function recordThread(result: SendResult, notification: Notification): SendResult {
  if (result.kind === 'failed' || notification.digest !== undefined) return result;
  const data = new Map([[THREAD, threadOf(notification)]]);
  return { ...result, receiverData: withFirings(data, notification) };
}
