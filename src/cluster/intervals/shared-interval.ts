import type { Clock } from '../../base/clock.ts';
import type { Leases } from '../leases/leases.ts';
import type { SendingOrder } from '../sending-order.ts';
import { IN_FLIGHT_MS, type Reservations, TURN_MS } from './reservations.ts';

/** How often a request without a response renews its reservation. A renewal lasts two of these intervals. */
const RENEW_INTERVAL_MS = 1000;
/** Time for the flushes whose peer wait a takeover has ended to reach the queue. */
const TAKEOVER_MS = 100;

export interface SharedIntervalDeps {
  readonly reservations: Reservations;
  readonly clock: Clock;
  readonly cluster:
    { readonly order: SendingOrder; readonly leases: Pick<Leases, 'overdueAfterMs'> } | undefined;
}

/** Reports the end of a request. */
type EndRequest = (isAccepted: boolean) => void;

/** This replica's turns at one destination, whose `min_interval` applies across replicas. Times are monotonic. */
export class SharedInterval {
  readonly #deps: SharedIntervalDeps;
  readonly #key: string;
  readonly #intervalMs: number;
  /** When the last request began, unless the service has accepted one from this replica since. */
  #unacceptedSinceMs: number | undefined;
  /** The end of the next replica's turn after a slow request. An earlier retry would keep its groups from that turn. */
  #yieldsUntilMs = -Infinity;
  #takeoverAtMs = -Infinity;

  constructor(deps: SharedIntervalDeps, key: string, intervalMs: number) {
    this.#deps = deps;
    this.#key = key;
    this.#intervalMs = intervalMs;
  }

  /**
   * Delay before this replica may start a request. Ask again when it has elapsed. `reservedForMs` is the rest of another
   * reservation that all replicas know of, and is negative once that has ended.
   */
  delayMs(reservedForMs = -Infinity): number {
    const { reservations, clock, cluster } = this.#deps;
    const nowMs = clock.monotonic();
    const leftMs = Math.max(reservedForMs, reservations.of(this.#key).untilMs - nowMs);
    // The position may change until the reservation ends.
    if (leftMs > 0) return leftMs;
    const position = cluster?.order.position ?? 0;
    const heldUntilMs = Math.max(this.#yieldsUntilMs, this.#takeoverAtMs + TAKEOVER_MS);
    return Math.max(0, leftMs + position * TURN_MS, heldUntilMs - nowMs);
  }

  /**
   * Ends the peer waits of the destination's groups, which would otherwise miss the turn that this replica is about to take.
   * Returns whether that delays the request. It does so once per turn, because flushes may keep arriving.
   */
  takeOver(): boolean {
    const { reservations, clock } = this.#deps;
    const nowMs = clock.monotonic();
    if (nowMs < this.#takeoverAtMs + TURN_MS || !reservations.takeOver(this.#key)) return false;
    this.#takeoverAtMs = nowMs;
    return true;
  }

  /** Whether this replica's turn replaces a peer's request that is presumed to hang, and so ignores its leases. */
  get replacesOverdueRequest(): boolean {
    return this.#deps.reservations.failoverOf(this.#key) === 'overdue';
  }

  /** Announces a request. It is overdue sooner if other groups are waiting for the destination. */
  begin(hasWaitingGroups: () => boolean): EndRequest {
    const { reservations, clock } = this.#deps;
    const key = this.#key;
    const startMs = clock.monotonic();
    // Without these conditions, the retries of a failing replica could reserve a short interval forever.
    if (this.#unacceptedSinceMs === undefined)
      reservations.announce({ key, forMs: Math.min(this.#intervalMs, IN_FLIGHT_MS) });
    const endWatch = this.#isNewTurn ? this.#watch(startMs, hasWaitingGroups) : undefined;
    this.#unacceptedSinceMs = startMs;
    return (isAccepted) => {
      endWatch?.(isAccepted);
      if (!isAccepted) return;
      this.#unacceptedSinceMs = undefined;
      this.#yieldsUntilMs = -Infinity;
      reservations.announce({ key, forMs: startMs + this.#intervalMs - clock.monotonic() });
    };
  }

  /** Whether the service has accepted a request, from any replica, since this replica's last one began. */
  get #isNewTurn(): boolean {
    const sinceMs = this.#unacceptedSinceMs;
    return sinceMs === undefined || this.#deps.reservations.of(this.#key).acceptedUntilMs > sinceMs;
  }

  /** Renews a request's reservation until it ends or is presumed to hang, and announces a failover at most once. */
  #watch(startMs: number, hasWaitingGroups: () => boolean): EndRequest | undefined {
    const { reservations, clock, cluster } = this.#deps;
    if (cluster === undefined || cluster.order.size < 2) return undefined;
    const key = this.#key;
    const intervalEndMs = startMs + this.#intervalMs;
    // The next replica's turn then begins when it would stop waiting for the request's leases.
    const overdueAtMs = startMs + cluster.leases.overdueAfterMs - TURN_MS;
    const isSlow = (): boolean => clock.monotonic() >= startMs + IN_FLIGHT_MS;
    let hasFailedOver = false;
    const failOver = (failover: 'failed' | 'overdue'): void => {
      hasFailedOver = true;
      // Negative once the interval has ended, so that a late failure delays nobody.
      const forMs = Math.min(0, intervalEndMs - clock.monotonic());
      reservations.announce({ key, forMs, failover });
      if (isSlow()) this.#yieldsUntilMs = reservations.of(key).untilMs + 2 * TURN_MS;
    };
    const renew = (): void => {
      const nowMs = clock.monotonic();
      if (nowMs >= overdueAtMs || (isSlow() && nowMs < intervalEndMs && hasWaitingGroups())) {
        failOver('overdue');
        return;
      }
      const untilMs = Math.min(nowMs + 2 * RENEW_INTERVAL_MS, overdueAtMs, intervalEndMs);
      reservations.announce({ key, forMs: untilMs - nowMs });
      timer = clock.after(Math.min(RENEW_INTERVAL_MS, overdueAtMs - nowMs), renew);
    };
    let timer = clock.after(RENEW_INTERVAL_MS, renew);
    return (isAccepted) => {
      timer.cancel();
      if (!isAccepted && !hasFailedOver) failOver('failed');
    };
  }
}
