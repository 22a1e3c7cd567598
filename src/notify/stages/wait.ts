import type { Clock } from '../../base/clock.ts';
import type { Ordering } from '../../cluster/sending-order.ts';
import type { Peers } from '../dependencies.ts';
import { claimKeyOf, type Flush } from '../flush.ts';
import type { FlushRun } from '../flush-run.ts';
import { WaitBudget } from '../attempts/wait-budget.ts';

/**
 * The wait stage: gives earlier replicas time to notify, then reads what a pause has left unread. The flush's timeout
 * starts in between, so that neither settling nor the peer wait can use it up.
 */
export async function waitForPeers(
  { peers, clock }: { readonly peers: Peers; readonly clock: Clock },
  flush: Flush,
  run: FlushRun,
  ordering: Ordering,
): Promise<void> {
  await peers.wait(claimKeyOf(flush), run.wait, ordering);
  run.allow(flush.timeoutMs, clock);
  if (!peers.isUpToDate())
    await new WaitBudget(run, clock).spend(run.wait, (signal) => peers.catchUp(signal));
}
