import { type Alert, isResolvedAt } from '../../alerts/alert.ts';
import type { LabelSet } from '../../labels/label-set.ts';
import type { Flush } from '../../notify/flush.ts';
import type { AggregationGroup } from './aggregation-group.ts';
import type { DispatchContext } from './dispatch-context.ts';
import type { DispatcherOptions, ReconcileDeps } from './dispatcher-options.ts';
import type { RestoredAlerts } from './restored-alerts.ts';

/** Resolves a group's restored alerts that, by the notification log, ended during the downtime. */
export function reconcileGroup(
  { options: { reconcile, clock }, registry }: DispatchContext,
  restored: RestoredAlerts,
  group: AggregationGroup,
  currentFlush: () => Flush,
): void {
  if (reconcile === undefined) return;
  const nowMs = clock.now();
  const unconfirmed = [...group.alerts()].filter((alert) => restored.isUnconfirmed(alert, nowMs));
  if (unconfirmed.length === 0) return;

  const unmuted = new Set(reconcile.unmuted(currentFlush()).map(({ alert }) => alert));
  const hasPeers = reconcile.hasPeers();
  const resolved: Alert[] = [];
  const fullyNotified = new Set<LabelSet>();
  for (const alert of unconfirmed) {
    const logged = registry
      .groupsOf(alert.labels)
      .flatMap(({ group: { route, key } }) =>
        reconcile.logged(route.options.receiver, key, alert.labels),
      );
    const endMs = restored.endOf(alert, { logged, hasPeers, isMuted: !unmuted.has(alert) });
    if (endMs === undefined) continue;
    resolved.push({ ...alert, endsAtMs: Math.min(endMs, nowMs), endsAtDetail: undefined });
    if (!logged.some((each) => each?.status === 'firing')) fullyNotified.add(alert.labels);
  }
  if (resolved.length > 0) reconcile.put(resolved);
  if (fullyNotified.size > 0) registry.discard(fullyNotified);
}

/**
 * Counts a peer's flush of a resolved alert as a flush of this replica's groups. The alert's next firing may be new to
 * the receiver, so it must not inherit an acknowledgement or an escalation clock.
 */
export function adoptPeerResolution(
  { reconcile, clock }: DispatcherOptions,
  labels: LabelSet,
  groups: readonly { readonly group: AggregationGroup }[],
): void {
  if (reconcile === undefined) return;
  const nowMs = clock.now();
  for (const { group } of groups) {
    const held = group.get(labels);
    if (held === undefined || !isResolvedAt(held, nowMs)) continue;
    if (hasPeerFlushed(reconcile, group, held, nowMs)) group.markFlushedResolved(labels);
  }
}

/** Whether a peer has notified the resolution, has tried to, or has had a whole interval to flush it. */
function hasPeerFlushed(
  reconcile: ReconcileDeps,
  { key, route }: AggregationGroup,
  { labels, endsAtMs, updatedAtMs }: Alert,
  nowMs: number,
): boolean {
  const { receiver, groupIntervalMs } = route.options;
  // A sender may report an end long after it happened.
  const knownSinceMs = Math.max(endsAtMs, updatedAtMs);
  return (
    reconcile
      .logged(receiver, key, labels)
      .some((each) => (each?.resolvedAtMs ?? -Infinity) >= endsAtMs) ||
    reconcile.peerAttemptAtMs(receiver, key) > knownSinceMs ||
    (reconcile.hasPeers() && nowMs - knownSinceMs > groupIntervalMs)
  );
}
