import { resolvedSinceOf } from '../../alerts/alert.ts';
import type { Ordering } from '../../cluster/sending-order.ts';
import type { Peers, PipelineDependencies } from '../dependencies.ts';
import { claimKeyOf, type Flush } from '../flush.ts';
import type { FlushRun } from '../flush-run.ts';
import type { Integration } from '../notifier.ts';
import type { DueFlush } from '../pending-notification.ts';
import type { MuteResult } from './mute.ts';
import { WaitBudget } from '../attempts/wait-budget.ts';

type WaitDependencies = Pick<PipelineDependencies, 'clock' | 'destinations'> & {
  readonly peers: Peers;
};

/**
 * Selects the sending order of a receiver's groups. With `min_interval`, they all have the same one, because the replica
 * that makes the next request must have all waiting groups in its queue.
 */
export function orderingOf(integrations: readonly Integration[]): Ordering {
  return integrations.some(({ minInterval }) => minInterval) ? 'by name' : 'by group';
}

/**
 * The wait stage: gives earlier replicas time to notify, then reads what a pause has left unread. The flush's timeout starts
 * in between, so that neither settling nor the peer wait can use it up. Plan: mutations/the-peer-wait-is-skipped.
 */
export async function waitForPeers(
  deps: WaitDependencies,
  flush: Flush,
  run: FlushRun,
  integrations: readonly Integration[],
): Promise<void> {
  const { peers, clock } = deps;
  const skippedMs = await waitForPosition(deps, flush, run, integrations);
  // A shorter wait for a peer's leases would duplicate its slow requests to the receiver's other integrations.
  run.allow(flush.timeoutMs + skippedMs, clock);
  if (!peers.isUpToDate())
    await new WaitBudget(run, clock).spend(run.wait, (signal) => peers.catchUp(signal));
}

/**
 * Ends early at a failover, so that the group is queued for this replica's turn of `min_interval`. Resolves to the time
 * skipped. Plan: group-in-its-peer-wait-joins-a-failover.
 */
async function waitForPosition(
  { peers, clock, destinations }: WaitDependencies,
  flush: Flush,
  run: FlushRun,
  integrations: readonly Integration[],
): Promise<number> {
  const ordering = orderingOf(integrations);
  if (ordering === 'by group') {
    await peers.wait(claimKeyOf(flush), run.wait, ordering);
    return 0;
  }
  const endMs = clock.monotonic() + (flush.peerWaitMs ?? 0);
  const failover = new AbortController();
  const unsubscribe = destinations.onFailover(integrations, () => failover.abort());
  await peers.wait(claimKeyOf(flush), AbortSignal.any([run.wait, failover.signal]), ordering);
  unsubscribe();
  return failover.signal.aborted ? Math.max(0, endMs - clock.monotonic()) : 0;
}

/** See `DueFlush.hasBecomeFirst`. */
export function hasBecomeFirst(
  peers: Peers,
  flush: Flush,
  integrations: readonly Integration[],
): boolean {
  return (
    (flush.peerWaitMs ?? 0) > 0 && peers.waitMs(claimKeyOf(flush), orderingOf(integrations)) === 0
  );
}

/**
 * Corrects a flush that began after a pause with `current`, the group's alerts after catching up. An alert that had resolved
 * before the flush began was firing only in this replica's outdated copy, so it is owed no page.
 * Plan: resumed-replica-pages-resolved-source-alert.
 */
export function afterCatchingUp(dueFlush: DueFlush, current: MuteResult): DueFlush {
  const { flush, unmutedAtFlush } = dueFlush;
  // These alerts were read late together with their resolutions, so no peer has paged them. Spec: wait.spec.ts.
  if (flush.hasStaleAlerts) return dueFlush;
  const ended = new Map(
    current.all
      .filter(({ alert, status }) => status === 'resolved' && resolvedSinceOf(alert) < flush.nowMs)
      .map((each) => [each.alert.labels, each]),
  );
  if (ended.size === 0) return dueFlush;
  const corrected = unmutedAtFlush.map((each) => ended.get(each.alert.labels) ?? each);
  return { ...dueFlush, unmutedAtFlush: corrected };
}
