import type { Cluster, ClusterStatus } from './cluster.ts';
import type { DatabaseCluster } from './database/database-cluster.ts';
import type { PeerPosition } from './peer-wait.ts';

const DISABLED: ClusterStatus = { name: undefined, status: 'disabled', peers: [] };

/** How this replica reaches the others: by gossip, through a database, or not at all. */
export class ClusterConnection {
  /** Undefined when clustering is disabled. */
  readonly cluster: Cluster | undefined;
  /** Undefined without `--storage.url`. */
  readonly database: DatabaseCluster | undefined;
  /** The gossip address, if other hosts can join the cluster without authentication. */
  readonly openGossipAddress: string | undefined;

  constructor(cluster?: Cluster, database?: DatabaseCluster, openGossipAddress?: string) {
    this.cluster = cluster;
    this.database = database;
    this.openGossipAddress = openGossipAddress;
  }

  get peers(): PeerPosition | undefined {
    return (this.database ?? this.cluster)?.peers;
  }

  /** The number of replicas, including this one. */
  get size(): number {
    return this.cluster?.order.size ?? 1;
  }

  /** How notifications name this replica as their sender. Undefined on a server that has never had a peer. */
  get senderName(): string | undefined {
    const { cluster } = this;
    if (cluster === undefined || cluster.directory.isAlone) return undefined;
    return cluster.directory.displayNameOf(cluster.link.self);
  }

  /** False while a starting replica fetches its peers' state. */
  get isCaughtUp(): boolean {
    return this.cluster?.catchUp.isDone ?? true;
  }

  /** Also false just after a long pause, while sources are asked to retry. */
  get isReady(): boolean {
    return this.isCaughtUp && this.cluster?.stall?.isResuming !== true;
  }

  get status(): ClusterStatus {
    return this.cluster?.status ?? DISABLED;
  }

  async close(): Promise<void> {
    await this.cluster?.close();
    await this.database?.close();
  }
}
