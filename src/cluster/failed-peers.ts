import { type Endpoint, formatEndpoint } from '../base/endpoint.ts';
import { type ClusterMember } from './membership.ts';

/** An address where a member is expected but missing. */
export interface FailedPeer {
  readonly endpoint: Endpoint;
  /**
   * Members that were lost at this address; empty if there never was one. A member and its successor can be declared
   * dead in either order, so both are kept.
   */
  readonly names: readonly string[];
  /** Monotonic time since which it is missing. */
  readonly sinceMs: number;
  /** Whether it is known to have stopped, so that it cannot be on the other side of a partition. */
  readonly hasLeft: boolean;
}

/** Addresses to reconnect to: the configured peers, and members that failed or left. */
export class FailedPeers {
  readonly #peers = new Map<string, FailedPeer>();

  /** Excludes peers that have left, whose addresses never return after a rollout. */
  get unreachableCount(): number {
    return this.list().filter(({ hasLeft }) => !hasLeft).length;
  }

  /** The monotonic time since which a peer that may be running has been missing; Infinity if none is. */
  get unreachableSinceMs(): number {
    let earliestMs = Infinity;
    for (const { hasLeft, sinceMs } of this.#peers.values())
      if (!hasLeft) earliestMs = Math.min(earliestMs, sinceMs);
    return earliestMs;
  }

  list(): readonly FailedPeer[] {
    return [...this.#peers.values()];
  }

  /** Adds a configured peer, unless it is already tracked. */
  addConfigured(endpoint: Endpoint, nowMs: number): void {
    const address = formatEndpoint(endpoint);
    if (!this.#peers.has(address))
      this.#peers.set(address, { endpoint, names: [], sinceMs: nowMs, hasLeft: false });
  }

  /** During a rollout, DNS may still list a member that left before this one started. */
  updateConfigured(endpoints: readonly Endpoint[]): void {
    const configured = new Set(endpoints.map(formatEndpoint));
    for (const [address, peer] of this.#peers)
      if (peer.names.length === 0)
        this.#peers.set(address, { ...peer, hasLeft: !configured.has(address) });
  }

  add({ name, endpoint }: ClusterMember, nowMs: number, hasLeft: boolean): void {
    const address = formatEndpoint(endpoint);
    const names = [...(this.#peers.get(address)?.names ?? []), name];
    this.#peers.set(address, { endpoint, names, sinceMs: nowMs, hasLeft });
  }

  /** Also removes the previous address of a member that has returned at another one. */
  remove({ name, endpoint }: ClusterMember): void {
    this.#peers.delete(formatEndpoint(endpoint));
    for (const [address, peer] of this.#peers) {
      if (!peer.names.includes(name)) continue;
      const names = peer.names.filter((each) => each !== name);
      if (names.length === 0) this.#peers.delete(address);
      else this.#peers.set(address, { ...peer, names });
    }
  }

  /** Removes and returns the peers that have been missing for `timeoutMs`. */
  removeExpired(timeoutMs: number, nowMs: number): readonly FailedPeer[] {
    const expired = this.list().filter(({ sinceMs }) => sinceMs + timeoutMs <= nowMs);
    for (const { endpoint } of expired) this.#peers.delete(formatEndpoint(endpoint));
    return expired;
  }
}
