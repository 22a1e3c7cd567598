import * as z from 'zod/mini';
import type { ReplacedFile } from '../../base/node/replaced-file.ts';
import { type Clock, settlesWithin } from '../../base/clock.ts';
import { CodedError } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import type { Random } from '../../base/random.ts';
import type { Scheduler } from '../../base/scheduler.ts';
import { Cluster, type ClusterOptions } from '../cluster.ts';
import type { ClusterDelegate } from '../membership.ts';
import type { ClusterMetrics } from '../cluster.metrics.ts';
import { RefreshingPeers } from './refreshing-peers.ts';
import { endpointOf } from './remote-replicas.ts';
import { Replicas } from './replicas.ts';
import { seal, unseal } from './sealed.ts';
import type { OwnReplica, ReplicaRow, SharedDatabase } from '../../state/shared/shared-database.ts';
import type { EncodedRecord } from '../../state/records/encoded-record.ts';
import { SharedState } from '../../state/shared/shared-state.ts';

/** Stands in for the gossip interval, from which `Cluster` derives its waits for a round trip to all peers. */
const ROUND_MS = 200;
/** How long a departed replica is remembered. Short, because a restarted replica has a new name. */
const FORGET_MS = 60_000;
/** The lease assumed for cached peers if the database is unreachable at startup. */
const CACHED_PEER_LEASE_MS = 10_000;
/** How long startup waits for the records of a slow database. Polling reads them later. */
const LOAD_TIMEOUT_MS = 10_000;
/** Timeout for the final writes at shutdown. */
const CLOSE_TIMEOUT_MS = 3000;

/** This replica's role among the replicas that write to the same history. */
export interface ReplicaPosition {
  readonly name: string;
  /** Whether it is the first to notify the group with this claim key. */
  isFirst(groupKey: string): boolean;
  /** Whether it has run long enough to have received every alert that its peers know. */
  isInformed(): boolean;
  /** Calls `listener` when a peer has crashed, or has lost both the database and this replica. */
  onPeerFailed(listener: () => void): void;
}

export interface DatabaseClusterOptions extends OwnReplica, Pick<ClusterOptions, 'info'> {
  readonly peerTimeoutMs: number;
  readonly settleTimeoutMs: number;
}

export interface DatabaseClusterDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: ClusterMetrics;
  readonly database: SharedDatabase;
  /** Sends a request to another replica and returns the response. Times out within seconds. */
  readonly post: (address: string, bytes: Uint8Array) => Promise<Uint8Array>;
  /** Aborts the pending requests of `post`. */
  readonly closeConnections?: () => void;
  /** The peer cache, which lets a restarted replica find its peers while the database is unreachable. */
  readonly file: Pick<ReplacedFile, 'read' | 'write'>;
  /** Overrides message encryption, which long simulations skip for speed. */
  readonly sealing?: typeof SEALING;
}

/** This replica's copies of the shared records. */
interface LocalRecords {
  readonly merge: (records: readonly EncodedRecord[]) => void;
  readonly all: () => Iterable<EncodedRecord>;
}

const SEALING = { seal, unseal };

/** The contents of the peer cache file. */
const peerCacheSchema = z.object({
  key: z.base64(),
  others: z.array(z.object({ name: z.string(), address: z.string() })),
});

/**
 * Clustering through a shared database instead of gossip. Each replica keeps its own state on disk. The database
 * holds a copy of the shared records, and the leases through which replicas discover each other. Urgent messages are
 * also sent directly over HTTP. `Cluster` decides the sending order as it does with gossip. Either path works without
 * the other; if both fail, every replica notifies.
 */
export class DatabaseCluster {
  readonly cluster: Cluster;
  readonly peers: RefreshingPeers;
  readonly state: SharedState;
  readonly #name: string;
  readonly #deps: DatabaseClusterDeps;
  readonly #failureListeners: (() => void)[] = [];
  #replicas: Replicas | undefined;
  /** The key that encrypts peer messages. Undefined until it is read from the database or the peer cache. */
  #key: Uint8Array | undefined;
  #mustReloadKey = true;
  #savedPeerCache = '';
  #loadedRecords: readonly EncodedRecord[] = [];

  constructor(options: DatabaseClusterOptions, deps: DatabaseClusterDeps) {
    const { clock, random, logger, database, metrics } = deps;
    const { name, address, peerTimeoutMs, settleTimeoutMs } = options;
    this.#name = name;
    this.#deps = deps;
    const replica = { name, address };
    this.state = new SharedState({
      database,
      replica,
      clock,
      chance: () => random.next(),
      logger,
    });
    this.cluster = new Cluster(
      {
        name,
        endpoint: endpointOf(address),
        info: options.info,
        peers: [],
        peerTimeoutMs,
        settleTimeoutMs,
        gossipIntervalMs: ROUND_MS,
        resolveTimeoutMs: 0,
        reconnectIntervalMs: FORGET_MS,
        reconnectTimeoutMs: FORGET_MS,
      },
      {
        clock,
        logger,
        metrics,
        resolver: { addresses: () => Promise.resolve([]) },
        membership: (delegate) => (this.#replicas = this.#openReplicas(replica, delegate)),
      },
    );
    this.peers = new RefreshingPeers(this.cluster.peers, this.#sharedLog(), clock);
  }

  /** Loads the records that `start` merges. If the database is unreachable or too slow, falls back to the peer cache. */
  async load(): Promise<void> {
    const { clock, logger } = this.#deps;
    let records: readonly EncodedRecord[] = [];
    const loading = (async (): Promise<void> => {
      records = await this.state.load();
      await this.#loadKey();
    })();
    if (!(await settlesWithin(clock, LOAD_TIMEOUT_MS, loading))) {
      logger.warn('database too slow; starting with the state on the local disk');
      this.state.readAgain();
    }
    this.#loadedRecords = records;
    if (this.#key === undefined) this.#loadPeerCache();
  }

  /** Joins the cluster. Call it after the local records have been restored from disk. */
  start({ merge, all }: LocalRecords, scheduler: Scheduler): void {
    merge(this.#loadedRecords);
    this.#loadedRecords = [];
    this.cluster.start(scheduler);
    this.state.start({ merge, all, replicas: (rows, atMs) => this.#onReplicasListed(rows, atMs) });
  }

  /** Finishes pending writes, releases the lease, and disconnects from the other replicas. */
  async close(): Promise<void> {
    await settlesWithin(this.#deps.clock, CLOSE_TIMEOUT_MS, this.state.stop());
    this.#deps.closeConnections?.();
  }

  /** Identifies this replica to the history. */
  get position(): ReplicaPosition {
    const { cluster, peers } = this;
    return {
      name: this.#name,
      isFirst: (groupKey) => cluster.order.positionFor(groupKey) === 0,
      isInformed: () => peers.isInformed(),
      onPeerFailed: (listener) => void this.#failureListeners.push(listener),
    };
  }

  /** Handles an encrypted peer request and returns the encrypted response. Rejects with a CodedError if it is invalid. */
  async receive(sealed: Uint8Array): Promise<Uint8Array> {
    const [key, replicas] = [this.#key, this.#replicas];
    if (key === undefined || replicas === undefined) throw missingKeyError();
    let message: Uint8Array;
    try {
      message = this.#sealing.unseal(key, sealed);
    } catch (error) {
      // The database may have been replaced by one with another key.
      this.#mustReloadKey = true;
      throw error;
    }
    return this.#sealing.seal(key, await replicas.receive(message), this.#deps.random);
  }

  get #sealing(): typeof SEALING {
    return this.#deps.sealing ?? SEALING;
  }

  #openReplicas(replica: OwnReplica, delegate: ClusterDelegate): Replicas {
    const { clock, random, logger, post } = this.#deps;
    return new Replicas(replica, {
      clock,
      logger,
      delegate,
      hasReadDatabase: () => this.state.readAtMs > -Infinity,
      onFailed: () => this.#failureListeners.forEach((listener) => listener()),
      post: async (address, message) => {
        const key = this.#key;
        if (key === undefined) throw missingKeyError();
        return this.#sealing.unseal(
          key,
          await post(address, this.#sealing.seal(key, message, random)),
        );
      },
    });
  }

  #onReplicasListed(rows: readonly ReplicaRow[], atMs: number): void {
    this.#replicas?.listed(rows, atMs);
    if (this.#mustReloadKey) this.#loadKey().catch(() => undefined);
    this.#savePeerCache();
  }

  async #loadKey(): Promise<void> {
    const { database, logger } = this.#deps;
    try {
      this.#key = await database.key();
      this.#mustReloadKey = false;
    } catch (error) {
      logger.debug('failed to read the cluster key; will retry', { err: error });
      throw error;
    }
  }

  /** Writes the peer cache if it has changed. */
  #savePeerCache(): void {
    const { file, logger } = this.#deps;
    if (this.#key === undefined) return;
    const key = Buffer.from(this.#key).toString('base64');
    const text = JSON.stringify({ key, others: this.#replicas?.others ?? [] });
    if (text === this.#savedPeerCache) return;
    this.#savedPeerCache = text;
    file.write(text).catch((error: unknown) => {
      logger.debug('failed to write the peer cache', { err: error });
    });
  }

  /** Restores the key and the peers from the peer cache. */
  #loadPeerCache(): void {
    const { file, clock, logger } = this.#deps;
    try {
      const text = file.read();
      if (text === undefined) return;
      const { key, others } = peerCacheSchema.parse(JSON.parse(text));
      this.#key = Buffer.from(key, 'base64');
      const rows = others.map((other) => ({ ...other, leaseMs: CACHED_PEER_LEASE_MS }));
      this.#replicas?.listed(rows, clock.monotonic());
    } catch (error) {
      logger.warn('failed to read the peer cache', { err: error });
    }
  }

  /** Tracks how current this replica's view is, through either the database or HTTP. */
  #sharedLog(): ConstructorParameters<typeof RefreshingPeers>[1] {
    const { state } = this;
    const syncedAtMs = (): number => this.#replicas?.syncedAtMs ?? -Infinity;
    return {
      get asOfMs() {
        return Math.max(state.readAtMs, syncedAtMs());
      },
      refresh: async () => {
        await Promise.all([state.poll(), this.#replicas?.sync()]);
      },
    };
  }
}

function missingKeyError(): CodedError {
  return new CodedError(
    'replica-key',
    'cluster key unavailable: database unreachable since startup',
  );
}
