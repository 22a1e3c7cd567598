import type { Clock, Timer } from '../base/clock.ts';
import type { GroupClaim } from './claims/claims.ts';
import { catchUpMs, type PauseDetector } from './pause-detector.ts';
import type { Ordering, SendingOrder } from './sending-order.ts';
import type { Settling } from './settling.ts';

/** Every firing alert is resent within this time: Prometheus resends each minute, with an end four minutes ahead. */
const INFORMED_AFTER_MS = 300_000;
/** Limits the waits after process pauses, so that a process that pauses constantly still sends. */
const MAX_PAUSE_WAITS = 5;

export interface PeerWaitOptions {
  readonly clock: Clock;
  readonly order: SendingOrder;
  readonly claims: { claim(groupKey: string): GroupClaim };
  readonly pauses: PauseDetector;
  readonly settling: Pick<Settling, 'wait'>;
  /** `--cluster.peer-timeout`: the wait per earlier member. */
  readonly peerTimeoutMs: number;
  /** Added to the peer timeout: enough to send a notification and gossip its log entry. */
  readonly spacingMs: number;
  /** Time for the last messages of a departed member to arrive. */
  readonly graceMs: number;
  /** Time for a member's departure to reach every other member. */
  readonly propagationMs: number;
}

/** A claim to notify a group, according to this replica's position. */
export interface PeerClaim extends Omit<GroupClaim, 'mayNotify'> {
  /** Resolves when the earlier members have had their turn. The last `spacingMs` are left to the claim. */
  wait(signal: AbortSignal): Promise<'first' | 'later'>;
  /** Resolves to false after a wait during which a peer may have notified the group. */
  mayNotify(signal: AbortSignal): Promise<boolean>;
}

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

  hasPeers(): boolean {
    return this.#options.order.size > 1;
  }

  /** Resolves once notifications may begin, or `signal` aborts. */
  settled(signal: AbortSignal): Promise<void> {
    return this.#options.settling.wait(signal);
  }

  /**
   * The current wait for earlier members. Evaluation intervals and configured durations are multiples of seconds, so
   * without the spacing a wait would often end exactly at an earlier member's next flush, and both would send.
   */
  waitMs(groupKey: string, ordering?: Ordering): number {
    const { order, peerTimeoutMs, spacingMs } = this.#options;
    const isByName = order.followsForeign(groupKey);
    const position = isByName ? this.#positionByName() : order.positionFor(groupKey, ordering);
    return position * (peerTimeoutMs + spacingMs);
  }

  /** `ordering` applies only to the wait. Leases keep the group's order, on which all releases agree. */
  claim(groupKey: string, ordering?: Ordering): PeerClaim {
    const { claims, order, pauses } = this.#options;
    const claim = claims.claim(groupKey);
    let hasWaited = false;
    let waitsLeft = MAX_PAUSE_WAITS;
    return {
      ...claim,
      wait: async (signal) => {
        hasWaited = this.waitMs(groupKey, ordering) > 0;
        if (hasWaited) await this.#waitForEarlierMembers(groupKey, signal, ordering);
        waitsLeft = await pauses.catchUp(waitsLeft, signal);
        return hasWaited ? 'later' : 'first';
      },
      mayNotify: async (signal) => {
        const waitsBefore = waitsLeft;
        waitsLeft = await pauses.catchUp(waitsBefore, signal);
        if (waitsLeft < waitsBefore) return false;
        const isFirst = !hasWaited && order.positionFor(groupKey) === 0;
        if (!(await claim.mayNotify(isFirst, signal))) return false;
        // The process may have paused during the claim.
        await pauses.catchUp(waitsLeft, signal);
        waitsLeft = MAX_PAUSE_WAITS;
        return true;
      },
    };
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

  /**
   * A departure shortens the wait, but leaves `graceMs` for the member's last log entries. It does not if an
   * Alertmanager precedes this replica, because Alertmanager never shortens its wait. A join never lengthens the wait.
   * After a process pause, it lasts up to another `graceMs` so that pending messages are read.
   */
  #waitForEarlierMembers(
    groupKey: string,
    signal: AbortSignal,
    ordering?: Ordering,
  ): Promise<void> {
    const { clock, order, spacingMs, graceMs } = this.#options;
    const startMs = clock.monotonic();
    const waitMs = (): number => this.waitMs(groupKey, ordering) - spacingMs;
    let endMs = startMs + waitMs();
    if (endMs <= startMs || signal.aborted) return Promise.resolve();
    return new Promise((resolve) => {
      const finish = (): void => {
        timer.cancel();
        unsubscribe();
        signal.removeEventListener('abort', finish);
        resolve();
      };
      const expire = (): void => {
        const extraMs = catchUpMs(clock, endMs, graceMs);
        if (extraMs === 0) {
          finish();
          return;
        }
        endMs = clock.monotonic() + extraMs;
        timer = arm();
      };
      const arm = (): Timer => clock.after(endMs - clock.monotonic(), expire);
      const shorten = (): void => {
        if (order.followsForeign(groupKey)) return;
        const soonerMs = Math.max(startMs + waitMs(), clock.monotonic() + graceMs);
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
}
