import { resolvedSinceOf } from '../../alerts/alert.ts';
import type { MuteResult } from './mute.ts';
import type { DueFlush } from '../pending-notification.ts';

/**
 * Updates a flush with `current`, the group's alerts after settling. A starting replica flushes the alerts from its disk, and
 * learns only while it catches up that some ended during the downtime. Those that ended after the flush began stay due.
 * Spec: peer-resolutions.spec.ts.
 */
export function afterSettling(
  { flush, unmutedAtFlush, before }: DueFlush,
  current: MuteResult,
): DueFlush {
  const endedSince = current.alerts.filter(
    ({ alert, status }) => status === 'resolved' && resolvedSinceOf(alert) >= flush.nowMs,
  );
  const labels = new Set(endedSince.map(({ alert }) => alert.labels));
  return {
    flush: { ...flush, alerts: current.all },
    unmutedAtFlush: [
      ...current.alerts,
      ...unmutedAtFlush.filter(({ alert }) => labels.has(alert.labels)),
    ],
    before,
  };
}
