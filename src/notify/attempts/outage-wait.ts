import type { Clock } from '../../base/clock.ts';
import type { QueuedNotification } from '../dependencies.ts';
import type { PendingNotification } from '../pending-notification.ts';
import type { AttemptSender } from './attempt-sender.ts';
import type { WaitBudget } from './wait-budget.ts';

type Sender = Pick<AttemptSender, 'attempts' | 'claim'>;

/**
 * Applies the sending order to a notification that an outage has delayed. Otherwise all replicas would request the leases of
 * the whole backlog at the recovery, and the renewals would starve the requests.
 *
 * While a peer keeps retrying, a follower delays its first attempt during the outage, and repeats its peer wait afterwards.
 * Both waits end before the deadline of the `WaitBudget`, because only this replica may be able to reach the destination.
 * Spec: outage-wait.spec.ts.
 */
export class OutageWait {
  readonly #pending: PendingNotification;
  readonly #sender: Sender;
  readonly #ticket: QueuedNotification;
  readonly #budget: WaitBudget;
  readonly #clock: Clock;
  #hasWaited = false;
  /** The number of attempts at the last repeated peer wait. A flapping destination causes only one per attempt. */
  #attemptsAtPeerWait: number | undefined;

  constructor(
    pending: PendingNotification,
    sender: Sender,
    ticket: QueuedNotification,
    budget: WaitBudget,
    clock: Clock,
  ) {
    this.#pending = pending;
    this.#sender = sender;
    this.#ticket = ticket;
    this.#budget = budget;
    this.#clock = clock;
  }

  get hasWaited(): boolean {
    return this.#hasWaited;
  }

  /** Whether the next attempt must call `wait` first. */
  get isDue(): boolean {
    const { flush, run, target } = this.#pending;
    const { attempts, claim } = this.#sender;
    // The replicas already take turns at `min_interval`, and a missed turn costs an interval.
    if ((flush.peerWaitMs ?? 0) === 0 || target.integration.minInterval) return false;
    if (this.#delayMs <= 0 || run.areRetriesCanceled) return false;
    if (claim?.hasPeerAttemptedRecently !== true) return false;
    // The destination queue throttles the retries during an outage.
    return this.#isOngoing
      ? attempts === 0 && !this.#hasWaited
      : attempts !== this.#attemptsAtPeerWait;
  }

  async wait(): Promise<void> {
    this.#hasWaited = true;
    if (!this.#isOngoing) this.#attemptsAtPeerWait = this.#sender.attempts;
    this.#sender.claim?.end();
    await this.#budget.postpone(this.#delayMs, this.#pending.run.retries);
    this.#ticket.demote();
  }

  get #isOngoing(): boolean {
    return this.#ticket.outageEndMs === Infinity;
  }

  get #delayMs(): number {
    const turnMs = this.#ticket.outageEndMs + (this.#pending.flush.peerWaitMs ?? 0);
    return Math.min(turnMs - this.#clock.monotonic(), this.#budget.spareMs);
  }
}
