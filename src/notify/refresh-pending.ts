import type { DedupStage } from './dedup.ts';
import type { Flush, Muters } from './flush.ts';
import { applyMuters } from './mute.ts';
import type { FlushedAlert } from './notifier.ts';
import { muteActionOf, type PendingNotification } from './pending-notification.ts';
import { resolvedSince } from './undelivered.ts';

interface RefreshDependencies {
  readonly muters: Muters;
  readonly dedup: DedupStage;
}

/**
 * Replaces the snapshot of a delayed notification if one of its alerts has resolved or fired again.
 * An alert that resolved before the receiver got it is sent as resolved. Without `send_resolved`
 * the snapshot is kept, because the receiver would otherwise never learn of that alert.
 *
 * With `isPeerWait`, only peers caused the delay, so such an alert is still sent as firing first.
 */
export function refreshPending(
  pending: PendingNotification,
  { muters, dedup }: RefreshDependencies,
  nowMs: number,
  { isPeerWait = false } = {},
): PendingNotification {
  const { target, flush } = pending;
  if (!target.integration.sendResolved || flush.alertsNow === undefined) return pending;
  const alerts = flush.alertsNow();
  const statuses = new Map(alerts.map(({ alert, status }) => [alert.labels, status]));
  const hasChanged = pending.all.some(
    ({ alert, status }) => (statuses.get(alert.labels) ?? status) !== status,
  );
  if (!hasChanged) return pending;

  const resolved = resolvedSince(pending.alerts, alerts);
  const missed = new Set([...(flush.undelivered?.get(target.name) ?? []), ...resolved.keys()]);
  const current: Flush = {
    ...flush,
    alerts,
    resolvedDuringWait: isPeerWait ? resolved : new Map(),
    undelivered: new Map([[target.name, missed]]),
    undeliveredAtMs: flush.nowMs,
  };
  const [selection] = dedup.select([target], current, applyMuters({ ...current, nowMs }, muters));
  return { ...pending, ...selection, flush: current };
}

/** Applies muting again, so that a new silence also stops notifications that are already queued. */
export function reapplyMuting(
  pending: PendingNotification,
  { muters, dedup }: RefreshDependencies,
  nowMs: number,
): PendingNotification {
  const { target, alerts, all, isClosing = false } = pending;
  const isIgnored = muteActionOf(target) === 'ignore';
  const flush = { ...pending.flush, alerts: isIgnored ? alerts : all, nowMs };
  const muteResult = applyMuters(flush, muters);
  const { length } = muteResult.alerts;
  if (length === flush.alerts.length && length === alerts.length && !isClosing) return pending;
  const [selection] = dedup.select([target], flush, muteResult);
  // The retry loop compares by identity to detect a change.
  if (selection === undefined || sameAlerts(selection.alerts, alerts)) return pending;
  return { ...pending, ...selection };
}

function sameAlerts(a: readonly FlushedAlert[], b: readonly FlushedAlert[]): boolean {
  return (
    a.length === b.length &&
    a.every(({ alert, status }, i) => status === b[i]?.status && alert.labels === b[i].alert.labels)
  );
}
