/** How long no replica is connected before the next one listens. It outlasts a restart of the service or of a proxy. */
const FAILOVER_MS = 30_000;

/** The connection of one replica to the service. */
export interface ReplicaConnection {
  /** Negative if the replica precedes this one by name, and 0 for this one. */
  readonly order: number;
  readonly kind: 'connected' | 'unreachable' | 'rejected';
}

/**
 * Decides whether a replica substitutes for the listeners before it, which cannot connect to a service. A rejection causes
 * no failover: more failed logins would make ntfy block the pages too, and a second poller does not fix Telegram's 409.
 */
export class Standby {
  /** 1 for the first replica that does not normally listen. Each further one waits another `FAILOVER_MS`. */
  rank = 1;
  isSubstitute = false;
  /** Since when no replica is connected, in monotonic milliseconds. */
  #outageSinceMs: number | undefined;

  update(connections: readonly ReplicaConnection[], nowMs: number): void {
    const earlier = connections.filter(({ order }) => order < 0);
    if (this.isSubstitute) {
      const isWorking = connections.some(({ order, kind }) => order === 0 && kind === 'connected');
      this.isSubstitute = !earlier.some(
        ({ kind }) => kind === 'connected' || (kind === 'rejected' && !isWorking),
      );
      return;
    }
    const isOutage = earlier.length > 0 && connections.every(({ kind }) => kind === 'unreachable');
    const sinceMs = this.#outageSinceMs ?? nowMs;
    this.isSubstitute = isOutage && nowMs - sinceMs >= this.rank * FAILOVER_MS;
    this.#outageSinceMs = isOutage && !this.isSubstitute ? sinceMs : undefined;
  }
}
