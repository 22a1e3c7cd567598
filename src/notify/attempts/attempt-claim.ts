import type { Lease } from '../../cluster/leases/lease.ts';
import type { Peers } from '../dependencies.ts';
import { claimKeyOf } from '../flush.ts';
import { encodeAttempt, leaseKeyOf } from '../log/lease-log.ts';
import type { UnconfirmedAttempt } from '../log/unconfirmed.ts';
import { logEntryOf, type PendingNotification } from '../pending-notification.ts';
import type { WaitBudget } from './wait-budget.ts';

/** Coordinates the attempts of one notification with the peers. Plan: mutations/leases-are-ignored. */
export class AttemptClaim {
  readonly #peers: Peers;
  readonly #pending: PendingNotification;
  readonly #budget: WaitBudget;
  readonly #lease: Lease;

  constructor(peers: Peers, pending: PendingNotification, budget: WaitBudget) {
    const { target, flush } = pending;
    this.#peers = peers;
    this.#pending = pending;
    this.#budget = budget;
    const { receiver } = target.log.slotOf(flush.groupKey);
    this.#lease = peers.lease(leaseKeyOf(receiver, flush.groupKey), claimKeyOf(flush));
  }

  /** Whether an attempt directly after the peer wait needs no `acquire`. */
  isUncontested(): boolean {
    return this.#lease.isUncontested();
  }

  get hasPeerAttemptedRecently(): boolean {
    return this.#lease.hasPeerAttemptedRecently();
  }

  /** Repeats the end of the wait stage. */
  async catchUp(): Promise<void> {
    if (!this.#peers.isUpToDate())
      await this.#budget.spend(this.#pending.run.retries, (signal) => this.#peers.catchUp(signal));
  }

  /** Updates the log from the peers. Resolves to false if one of them goes first, and there is time to wait for it. */
  async acquire(canceled: AbortSignal): Promise<boolean> {
    const isAcquired = await this.#budget.spend(canceled, (signal) => this.#lease.acquire(signal));
    return isAcquired === true || this.#budget.isSpent;
  }

  async waitForTurn(canceled: AbortSignal): Promise<void> {
    await this.#budget.spend(canceled, (signal) => this.#lease.waitForTurn(signal));
  }

  begin(attempt: UnconfirmedAttempt): void {
    this.#lease.begin(encodeAttempt(attempt, logEntryOf(this.#pending)));
  }

  end(): void {
    this.#lease.end();
  }
}
