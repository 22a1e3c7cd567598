import type { Clock } from '../../base/clock.ts';
import type { Endpoint } from '../../base/endpoint.ts';
import { type QueuedMessage, ReplicaLink } from '../link/replica-link.ts';
import { type ClusterDelegate, type ClusterMember, tocsinMeta } from '../membership.ts';
import type { LinkMessage } from './link-message.ts';

/** Interval between heartbeats to each replica. */
export const HEARTBEAT_INTERVAL_MS = 1000;
/** How long a replica counts as alive after its last message. */
const HEARTBEAT_TIMEOUT_MS = 10_000;
/** How long broadcasts stay queued for a replica that is not alive. */
const RETENTION_MS = 600_000;
/** Queue of broadcasts to one replica. The heartbeat retries it. */
const BROADCAST_QUEUE = {
  batchDelayMs: 10,
  maxMessages: 10_000,
  maxBytes: Infinity,
  retry: 'manual',
} as const;

/** A row of the replicas table. */
export interface ListedReplica {
  readonly name: string;
  readonly address: string;
  /** Remaining lease time. */
  readonly leaseMs: number;
}

type Replica = Pick<ListedReplica, 'name' | 'address'>;

export interface Remote {
  member: ClusterMember;
  readonly address: string;
  readonly link: ReplicaLink<QueuedMessage>;
  /** Undefined until the first message from this replica. */
  protocol?: number;
  /** Monotonic time up to which all of its broadcasts have been received. */
  syncedAtMs: number;
  /** Expiry of its lease, on the `#uptimeMs` clock. */
  leaseUntilMs: number;
  heartbeatUntilMs: number;
  isAlive: boolean;
  /** Whether it has sent its full state. */
  hasSentState: boolean;
}

interface RemoteReplicasDeps {
  readonly clock: Clock;
  readonly delegate: ClusterDelegate;
  /** Sends a batch of the replica's queued broadcasts. */
  readonly transmit: (remote: Remote, parts: LinkMessage['parts']) => Promise<void>;
  /** Runs after the delegate has been told that the replica has joined. */
  readonly onAlive: (remote: Remote) => void;
  readonly onFailed?: () => void;
}

/** Tracks the other replicas. One is alive while its lease lasts or it responds to heartbeats. */
export class RemoteReplicas {
  readonly #ownName: string;
  readonly #deps: RemoteReplicasDeps;
  readonly #remotes = new Map<string, Remote>();
  /** Replicas that announced their leave. Their lease may outlast it. */
  readonly #left = new Set<string>();
  #uptimeMs = 0;
  #checkedAtMs: number;

  constructor(ownName: string, deps: RemoteReplicasDeps) {
    this.#ownName = ownName;
    this.#deps = deps;
    this.#checkedAtMs = deps.clock.monotonic();
  }

  get(name: string): Remote | undefined {
    return this.#remotes.get(name);
  }

  /** Includes replicas that are not alive, for as long as their broadcasts stay queued. */
  values(): Iterable<Remote> {
    return this.#remotes.values();
  }

  /** Applies the rows of the replicas table, read at the monotonic time `atMs`. */
  applyLeases(replicas: readonly ListedReplica[], atMs: number): void {
    const sinceMs = this.#deps.clock.monotonic() - atMs;
    const listed = new Map(replicas.map((each) => [each.name, each]));
    for (const [name, remote] of this.#remotes)
      if (!listed.has(name)) remote.leaseUntilMs = -Infinity;
    for (const name of this.#left) if (!listed.has(name)) this.#left.delete(name);
    for (const { name, address, leaseMs } of replicas) {
      if (leaseMs <= 0 && !this.#remotes.has(name)) continue;
      const remote = this.register({ name, address });
      if (remote !== undefined) remote.leaseUntilMs = this.#uptimeMs + leaseMs - sinceMs;
    }
    this.checkLiveness();
  }

  alive(): Remote[] {
    return [...this.#remotes.values()].filter(({ isAlive }) => isAlive);
  }

  /** Returns undefined for this replica and for one that has left. */
  register(listed: Replica): Remote | undefined {
    const { name, address } = listed;
    if (name === this.#ownName || this.#left.has(name)) return undefined;
    const known = this.#remotes.get(name);
    if (known !== undefined) return known;
    const remote: Remote = {
      member: memberOf(listed),
      address,
      isAlive: false,
      hasSentState: false,
      leaseUntilMs: this.#uptimeMs,
      heartbeatUntilMs: -Infinity,
      syncedAtMs: -Infinity,
      link: new ReplicaLink({
        ...BROADCAST_QUEUE,
        clock: this.#deps.clock,
        transmit: (batch) =>
          this.#deps.transmit(
            remote,
            batch.map(({ data }) => data),
          ),
      }),
    };
    this.#remotes.set(name, remote);
    return remote;
  }

  setProtocol(remote: Remote, { protocol }: LinkMessage): void {
    if (remote.protocol === protocol) return;
    remote.protocol = protocol;
    remote.member = { ...remote.member, meta: tocsinMeta(protocol) };
    if (remote.isAlive) this.#deps.delegate.updated(remote.member);
  }

  markResponsive(remote: Remote): void {
    remote.heartbeatUntilMs = this.#uptimeMs + HEARTBEAT_TIMEOUT_MS;
  }

  /** Liveness uses a clock that skips process pauses, so that a paused replica does not declare the others dead. */
  checkLiveness(): void {
    const { clock, delegate, onAlive, onFailed } = this.#deps;
    const nowMs = clock.monotonic();
    this.#uptimeMs += Math.min(nowMs - this.#checkedAtMs, 2 * HEARTBEAT_INTERVAL_MS);
    this.#checkedAtMs = nowMs;
    for (const [name, remote] of this.#remotes) {
      const untilMs = Math.max(remote.leaseUntilMs, remote.heartbeatUntilMs);
      const isAlive = untilMs > this.#uptimeMs;
      if (isAlive !== remote.isAlive) {
        remote.isAlive = isAlive;
        if (isAlive) delegate.joined(remote.member);
        else delegate.left(remote.member, remote.leaseUntilMs === -Infinity);
        // A replica that shuts down deletes its lease. One that never responded may have left before this one started.
        if (!isAlive && Math.min(remote.leaseUntilMs, remote.heartbeatUntilMs) > -Infinity)
          onFailed?.();
        if (isAlive) onAlive(remote);
      }
      if (untilMs + RETENTION_MS < this.#uptimeMs) this.#remotes.delete(name);
    }
  }

  handleLeave(name: string): void {
    const remote = this.#remotes.get(name);
    this.#left.add(name);
    this.#remotes.delete(name);
    if (remote?.isAlive === true) this.#deps.delegate.left(remote.member, true);
  }
}

export function endpointOf(address: string): Endpoint {
  const { hostname, port, protocol } = new URL(address);
  const implied = protocol === 'https:' ? 443 : 80;
  return { host: hostname.replace(/^\[|\]$/g, ''), port: Number(port || implied) };
}

export function memberOf({ name, address }: Replica, protocol?: number): ClusterMember {
  return { name, endpoint: endpointOf(address), meta: tocsinMeta(protocol) };
}
