import type { FlushedAlert, ReceiverData } from './notifier.ts';
import { withEarlierResolutions } from './log/earlier-resolutions.ts';
import { withMutedFiring } from './mute-action.ts';
import { expiryMsOf, muteActionOf, type PendingNotification } from './pending-notification.ts';
import type { PipelineDependencies } from './dependencies.ts';

/** The record stage. A notification counts as sent only once its log entry is on disk. */
export function record(
  pending: PendingNotification,
  receiverData: ReceiverData,
  { clock, hash, peers }: Pick<PipelineDependencies, 'clock' | 'hash' | 'peers'>,
): Promise<void> {
  const { target, flush, hashes, alerts, all, isClosing } = pending;
  const tracksMuted = isClosing !== true && muteActionOf(target) !== 'ignore';
  let data = withMutedFiring(
    receiverData,
    () => target.log.query(flush.groupKey),
    tracksMuted && alerts.length < all.length ? hashesWithout(all, alerts, hash) : [],
  );
  if (peers !== undefined) {
    const listed = [...hashes.firing, ...hashes.resolved];
    data = withEarlierResolutions(data, target.log.query(flush.groupKey), listed, clock.now());
  }
  const entry = { ...hashes, receiverData: data, expiryMs: expiryMsOf(flush) };
  return target.log.record(flush.groupKey, entry, clock.now());
}

function hashesWithout(
  all: readonly FlushedAlert[],
  alerts: readonly FlushedAlert[],
  hash: PipelineDependencies['hash'],
): readonly bigint[] {
  const sent = new Set(alerts);
  return all.filter((each) => !sent.has(each)).map(({ alert }) => hash(alert.labels));
}

/**
 * Refreshes the timestamp of a log entry whose firing alerts are all acknowledged. An Alertmanager
 * peer knows nothing of acknowledgements and would repeat the notification after repeat_interval.
 * Does nothing unless that could happen before the next flush.
 */
export async function renew(
  { target, flush }: Pick<PendingNotification, 'target' | 'flush'>,
  clock: PipelineDependencies['clock'],
): Promise<void> {
  const nowMs = clock.now();
  const last = target.log.query(flush.groupKey);
  if (last === undefined) return;
  if (last.unconfirmed !== undefined) {
    // A new entry would drop the note, on which the resolution of a canceled escalation depends.
    target.log.prolong(flush.groupKey, expiryMsOf(flush), nowMs);
    return;
  }
  const { timestampMs, notifiedAtMs = timestampMs, firing, resolved, receiverData } = last;
  const { repeatIntervalMs } = flush.route;
  const minTimestampMs = nowMs + flush.timeoutMs - repeatIntervalMs;
  if (timestampMs >= minTimestampMs) return;
  const lists = { firing: [...firing], resolved: [...resolved], receiverData };
  const entry = { ...lists, expiryMs: expiryMsOf(flush), notifiedAtMs };
  // No newer than necessary, so that a real notification by a partitioned peer still wins.
  const renewedMs = Math.min(nowMs, Math.max(minTimestampMs, nowMs - repeatIntervalMs / 2));
  await target.log.record(flush.groupKey, entry, renewedMs);
}
