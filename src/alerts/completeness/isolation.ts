import { type Clock, wallTimeOf } from '../../base/clock.ts';
import type { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { AlertStore } from '../alert-store.ts';

/** How often `IsolationDetector.check` must be called. */
export const ISOLATION_CHECK_INTERVAL_MS = 1000;
/** Peers that become unreachable together are declared dead within this time of each other. */
const JOINT_LOSS_MS = 60_000;

/**
 * The time from the loss of a replica's last peer until it hears a peer or a sender. It cannot tell whether they have failed
 * or its own network has. Wall-clock milliseconds; `toMs` is the present while the isolation lasts.
 */
export interface Isolation {
  readonly fromMs: number;
  readonly toMs: number;
  readonly isOngoing: boolean;
  /** Whether the death of one peer would explain it. False if a second peer was lost too. */
  readonly mayBePeerFailure: boolean;
}

/** Remembers the latest isolation. */
export class IsolationDetector {
  readonly #connection: ClusterConnection;
  readonly #store: Pick<AlertStore, 'subscribe'>;
  readonly #clock: Clock;
  #isAlone = false;
  /** When this replica last had more than one peer. Monotonic. */
  #hadSeveralPeersAtMs = -Infinity;
  /** Monotonic. `toMs` is undefined while it lasts. */
  #latest:
    { readonly fromMs: number; toMs?: number; readonly mayBePeerFailure: boolean } | undefined;
  #unsubscribe: (() => void) | undefined;

  constructor(connection: ClusterConnection, store: Pick<AlertStore, 'subscribe'>, clock: Clock) {
    this.#connection = connection;
    this.#store = store;
    this.#clock = clock;
  }

  get isAlone(): boolean {
    return this.#isAlone;
  }

  get latest(): Isolation | undefined {
    if (this.#latest === undefined) return undefined;
    const { fromMs, toMs, mayBePeerFailure } = this.#latest;
    return {
      fromMs: wallTimeOf(fromMs, this.#clock),
      toMs: toMs === undefined ? this.#clock.now() : wallTimeOf(toMs, this.#clock),
      isOngoing: toMs === undefined,
      mayBePeerFailure,
    };
  }

  check(): void {
    if (this.#connection.size > 2) this.#hadSeveralPeersAtMs = this.#clock.monotonic();
    const isAlone = this.#hasLostAllPeers();
    if (isAlone === this.#isAlone) return;
    this.#isAlone = isAlone;
    if (isAlone) this.#begin();
    else this.#end();
  }

  #hasLostAllPeers(): boolean {
    const { cluster, database } = this.#connection;
    if (cluster?.hasPeers !== true) return false;
    if (cluster.order.size === 1) return true;
    // The database lists members that this replica cannot reach, and it does not carry their resends.
    const { link } = cluster;
    return database !== undefined && link.peers.every((each) => link.failureOf(each) !== undefined);
  }

  #begin(): void {
    const fromMs = this.#clock.monotonic();
    this.#latest = { fromMs, mayBePeerFailure: fromMs > this.#hadSeveralPeersAtMs + JOINT_LOSS_MS };
    this.#unsubscribe = this.#store.subscribe(
      'state completeness',
      (_alerts, _replaced, origin) => {
        if (origin === 'sender') this.#end();
      },
    );
  }

  #end(): void {
    this.#unsubscribe?.();
    if (this.#latest !== undefined) this.#latest.toMs ??= this.#clock.monotonic();
  }
}
