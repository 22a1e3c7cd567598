import { lifetimeMs, TIME_TOLERANCE_MS } from '../../alerts/alert.ts';
import { firingOf, hadBegunBy } from '../../alerts/firing/firing.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import { hasHash } from '../log/hash-list.ts';
import { type LogEntry, sentAtMs } from '../log/log-entry.ts';
import type { FlushedAlert } from '../notifier.ts';

interface ClosingInput {
  readonly flushed: readonly FlushedAlert[];
  readonly current: readonly FlushedAlert[];
  readonly last: LogEntry | undefined;
  readonly hash: (labels: LabelSet) => bigint;
  readonly isDelayedByReceiver: boolean;
  readonly hasBecomeFirst: boolean;
}

/**
 * Whether the flush found every firing ended, and must report that although the group has changed. An alert that fires
 * afterwards is left to the next flush: it wakes nobody unless the resolution has closed the receiver's incident.
 * Plan: alert-fires-again-while-its-resolution-fails.
 */
export function closesIncident(input: ClosingInput): boolean {
  const { flushed, current, last, hash, isDelayedByReceiver, hasBecomeFirst } = input;
  // If an alert had only expired and is then resent, it never ended. During the receiver's delay, the expiry stands.
  const hasEnded = ({ alert, status }: FlushedAlert): boolean =>
    status === 'resolved' && (isDelayedByReceiver || lifetimeMs(alert) <= TIME_TOLERANCE_MS);
  if (!flushed.every(hasEnded)) return false;
  if (last === undefined) return true;
  // A notified firing continues if this replica received it late, or if only a follower's flush saw it end. That follower's
  // flush counts if it has become the first. Plans: alert-expires-on-one-replica, fires-again-while-first-replica-is-dead.
  const ended = new Set(hasBecomeFirst ? flushed.map(({ alert }) => alert.labels) : []);
  return !current.some(
    ({ alert, status }) =>
      status === 'firing' &&
      !ended.has(alert.labels) &&
      hasHash(last.firing, hash(alert.labels)) &&
      hadBegunBy(firingOf(alert), sentAtMs(last)),
  );
}
