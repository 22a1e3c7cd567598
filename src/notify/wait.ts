import type { Clock } from '../base/clock.ts';
import type { FlushedAlert } from './notifier.ts';
import type { Flush } from './flush.ts';
import type { FlushRun } from './flush-run.ts';
import type { LastEntries, Target } from './pending-notification.ts';
import type { SendClaim } from './dependencies.ts';
import { resolvedSince } from './undelivered.ts';

/** A flush that has waited this long takes a fresh snapshot before sending. */
export const STALE_MS = 100;

/** The wait stage: gives earlier replicas time to notify. `isDue` is checked after each wait. */
export async function waitForPeers(
  claim: SendClaim,
  { flush, run, targets }: { flush: Flush; run: FlushRun; targets: readonly Target[] },
  isDue: () => boolean,
): Promise<void> {
  // The first replica needs no round trip, so asking is cheaper than deduplicating all alerts.
  if ((await claim.wait(run.wait)) === 'first' && (await claim.mayNotify(run.wait))) return;
  let latest: LastEntries | undefined;
  await awaitPermission(claim, run.wait, () => {
    const before = latest;
    latest = lastEntries(targets, flush);
    return (before !== undefined && sameEntries(before, latest)) || isDue();
  });
}

/** Waits until this replica may notify, the notification is no longer due, or `signal` aborts. */
export async function awaitPermission(
  claim: Pick<SendClaim, 'mayNotify'>,
  signal: AbortSignal,
  isDue: () => boolean,
): Promise<void> {
  while (!signal.aborted && isDue()) if (await claim.mayNotify(signal)) return;
}

/**
 * Brings a flush up to date after the peer wait. Otherwise an alert that resolved meanwhile would be
 * sent as firing after a peer sent its resolution, one that joined would be missing, and one that was
 * silenced would still notify. `due` are the unmuted alerts of the original flush.
 */
export function refreshFlush(flush: Flush, due: readonly FlushedAlert[], clock: Clock): Flush {
  if (flush.alertsNow === undefined) return flush;
  const alerts = flush.alertsNow();
  return { ...flush, alerts, resolvedDuringWait: resolvedSince(due, alerts), nowMs: clock.now() };
}

/**
 * Removes the alerts that turn out to have resolved before the flush. A starting replica flushes the
 * alerts from its disk, and learns only while it catches up that some ended during the downtime.
 */
export function withoutEndedBefore(
  { alertsNow, nowMs }: Flush,
  alerts: readonly FlushedAlert[],
): readonly FlushedAlert[] {
  const ended = (alertsNow?.() ?? []).filter(
    ({ alert, status }) => status === 'resolved' && alert.endsAtMs < nowMs,
  );
  const labels = new Set(ended.map(({ alert }) => alert.labels));
  return alerts.filter(({ alert }) => !labels.has(alert.labels));
}

export function lastEntries(targets: readonly Target[], { groupKey }: Flush): LastEntries {
  return new Map(targets.map((target) => [target, target.log.query(groupKey)]));
}

function sameEntries(a: LastEntries, b: LastEntries): boolean {
  return [...b].every(([target, entry]) => a.get(target) === entry);
}
