import type { Clock, Timer } from '../base/clock.ts';
import type { Lease } from './leases/lease.ts';
import type { Leases } from './leases/leases.ts';
import type { PauseDetector } from './pause-detector.ts';
import type { Ordering, SendingOrder } from './sending-order.ts';
import type { Settling } from './settling.ts';

/** Every firing alert is resent within this time: Prometheus resends each minute, with an end four minutes ahead. */
export const INFORMED_AFTER_MS = 300_000;

export interface PeerWaitOptions {
  readonly clock: Clock;
  readonly order: SendingOrder;
  readonly hasUnreachablePeers: () => boolean;
  readonly leases: Pick<Leases, 'create'>;
  readonly pauses: PauseDetector;
  readonly settling: Pick<Settling, 'wait'>;
  /** `--cluster.peer-timeout`: the wait per earlier member. */
  readonly peerTimeoutMs: number;
  /** Added to the peer timeout if an Alertmanager is a member: enough to send a notification and gossip its log entry. */
  readonly spacingMs: number;
  /** Time for the last messages of a departed member to arrive. */
  readonly graceMs: number;
  /** Time for a member's departure to reach every other member. */
  readonly propagationMs: number;
}

/** This replica's turn in the sending order. */
export type PeerPosition = Omit<PeerWait, 'markInformed'>;

/** Decides how long this replica waits for its peers before it notifies a group. */
export class PeerWait {
  readonly #options: PeerWaitOptions;
  /** Monotonic. */
  #informedAtMs: number;
  /** The position by name before recent departures, which other members may not know of until `untilMs`. */
  #previous = { position: 0, untilMs: -Infinity };

  constructor(options: PeerWaitOptions) {
    const { clock, order } = options;
    this.#options = options;
    this.#informedAtMs = clock.monotonic() + INFORMED_AFTER_MS;
    let position = order.position;
    order.onChange(() => {
      if (order.position < position) this.#movedUp(position);
      position = order.position;
    });
  }

  /** Whether this replica has every alert that its peers have: it has fetched them, or has been up long enough. */
  isInformed(): boolean {
    return this.#options.clock.monotonic() >= this.#informedAtMs;
  }

  /** Call it once this replica has fetched all alerts of an informed peer. */
  markInformed(): void {
    this.#informedAtMs = -Infinity;
  }

  /** Includes unreachable members, which may still be notifying. */
  hasPeers(): boolean {
    return this.#options.order.size > 1 || this.#options.hasUnreachablePeers();
  }

  /** Resolves once notifications may begin, or `signal` aborts. */
  settled(signal: AbortSignal): Promise<void> {
    return this.#options.settling.wait(signal);
  }

  /**
   * The current wait for earlier members. Evaluation intervals and configured durations are multiples of seconds, so
   * without the spacing a wait would often end exactly at an Alertmanager's next flush, and both would send.
   */
  waitMs(groupKey: string, ordering?: Ordering): number {
    const { order, peerTimeoutMs, spacingMs } = this.#options;
    const isByName = order.followsForeign(groupKey);
    const position = isByName ? this.#positionByName() : order.positionFor(groupKey, ordering);
    return position * (peerTimeoutMs + (order.byGroup ? 0 : spacingMs));
  }

  /**
   * Resolves when the earlier members have had their turn. A departure shortens the wait, but leaves `graceMs` for the
   * member's last log entries. It does not if an Alertmanager precedes this replica, because Alertmanager never shortens
   * its wait. A join never lengthens the wait.
   */
  wait(groupKey: string, signal: AbortSignal, ordering?: Ordering): Promise<void> {
    const { clock, order, graceMs } = this.#options;
    const startMs = clock.monotonic();
    let endMs = startMs + this.waitMs(groupKey, ordering);
    if (endMs <= startMs || signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const finish = (): void => {
        timer.cancel();
        unsubscribe();
        signal.removeEventListener('abort', finish);
        resolve();
      };
      const arm = (): Timer => clock.after(endMs - clock.monotonic(), finish);
      const shorten = (): void => {
        if (order.followsForeign(groupKey)) return;
        const turnMs = startMs + this.waitMs(groupKey, ordering);
        const soonerMs = Math.max(turnMs, clock.monotonic() + graceMs);
        if (soonerMs >= endMs) return;
        endMs = soonerMs;
        timer.cancel();
        timer = arm();
      };
      let timer = arm();
      const unsubscribe = order.onChange(shorten);
      signal.addEventListener('abort', finish, { once: true });
    });
  }

  /** False if this replica may have missed what its peers have done. */
  isUpToDate(): boolean {
    return this.#options.pauses.isUpToDate();
  }

  /** Tries once to get up to date. */
  catchUp(signal: AbortSignal): Promise<void> {
    return this.#options.pauses.catchUp(signal);
  }

  /** `key` identifies the log entry. Leases keep the group's order, whatever the `Ordering` of the wait. */
  lease(key: string, groupKey: string): Lease {
    return this.#options.leases.create(key, groupKey);
  }

  /**
   * Alertmanager fixes its position when a flush begins. An earlier one that has not learned of a departure waits as if
   * the member were still there, so this replica must do the same.
   */
  #positionByName(): number {
    const { clock, order } = this.#options;
    const { position, untilMs } = this.#previous;
    return clock.monotonic() < untilMs ? Math.max(position, order.position) : order.position;
  }

  #movedUp(from: number): void {
    const { clock, propagationMs } = this.#options;
    const nowMs = clock.monotonic();
    const { position, untilMs } = this.#previous;
    this.#previous = {
      position: nowMs < untilMs ? Math.max(position, from) : from,
      untilMs: nowMs + propagationMs,
    };
  }
}
