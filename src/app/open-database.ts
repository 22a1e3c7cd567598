import type { RequestListener } from 'node:http';
import type { Clock } from '../base/clock.ts';
import { formatEndpoint } from '../base/endpoint.ts';
import type { Logger } from '../base/logger.ts';
import { NodeRandom } from '../base/node/node-random.ts';
import { nodeResolver } from '../go/dns/node-resolver.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { ClusterMetrics } from '../cluster/cluster.metrics.ts';
import { type Advertised, chooseAdvertised } from '../go/memberlist/transport/advertise.ts';
import { nodeNetwork } from '../go/memberlist/transport/node-network.ts';
import { makeUlid } from '../go/memberlist/transport/ulid.ts';
import { countedDatabase, registerDatabaseMetrics } from '../state/shared/counted-database.ts';
import type { Storage } from '../state/storage.ts';
import { DatabaseCluster } from '../cluster/database/database-cluster.ts';
import {
  openCluster,
  type OpenClusterDeps,
  openGossipAddress,
  ownMemberInfo,
} from './open-cluster.ts';
import type { Options } from './options.ts';
import { replicaClient, replicaHandler, REPLICAS_PATH } from '../cluster/database/replica-http.ts';

/** Connects to the other replicas as configured by the flags: through a database, by gossip, or not at all. */
export async function openClusterConnection(
  options: Options,
  deps: Deps,
): Promise<ClusterConnection> {
  const database = await openDatabase(options, deps);
  if (database !== undefined) return new ClusterConnection(database.cluster, database);
  const cluster = await openCluster(options, deps);
  return new ClusterConnection(cluster, undefined, cluster && openGossipAddress(options));
}

interface Deps extends OpenClusterDeps {
  readonly storage: Storage;
  /** Whether the web server has TLS. */
  readonly isSecure: boolean;
}

/** Handles the requests of other replicas, and passes all others to `next`. */
export function withReplicaRequests(
  { database }: ClusterConnection,
  options: Options,
  logger: Logger,
  next: RequestListener,
): RequestListener {
  if (database === undefined) return next;
  return replicaHandler(replicasPath(options), (bytes) => database.receive(bytes), logger, next);
}

/** The HTTP path of the peer link. */
function replicasPath({ routePrefix }: Pick<Options, 'routePrefix'>): string {
  return `${routePrefix === '/' ? '' : routePrefix}/${REPLICAS_PATH}`;
}

/**
 * Connects to the database of `--storage.url`, if any, and loads its records. An unreachable database
 * does not prevent startup.
 */
async function openDatabase(
  options: Options,
  { clock, logger, registry, storage, isSecure }: Deps,
): Promise<DatabaseCluster | undefined> {
  if (options.database === undefined) return undefined;
  // Most installations never load the PostgreSQL client.
  const { PostgresDatabase } = await import('../state/postgres/postgres-database.ts');
  const log = logger.with({ component: 'database' });
  const random = new NodeRandom();
  const id = makeUlid(clock, random);
  // The name is unique per process, because the previous process may still hold its lease.
  const name = options.clusterPeerName === '' ? id : `${options.clusterPeerName}-${id}`;
  const { endpoint, reason } = await advertisedFor(options, clock, log);
  const address = `${isSecure ? 'https' : 'http'}://${formatEndpoint(endpoint)}${replicasPath(options)}`;
  log.info('Using a shared database', { name, address, reason });
  const cluster = new DatabaseCluster(
    {
      name,
      address,
      info: ownMemberInfo(options),
      peerTimeoutMs: options.clusterPeerTimeoutMs,
      settleTimeoutMs: options.clusterSettleTimeoutMs,
    },
    {
      clock,
      random,
      logger: log,
      ...replicaClient(),
      metrics: new ClusterMetrics(registry, name),
      database: countedDatabase(new PostgresDatabase(options.database.address), registry),
      file: storage.file('replicas'),
    },
  );
  registerDatabaseMetrics(cluster.state, registry);
  await cluster.load();
  return cluster;
}

async function advertisedFor(
  { listen, database, ...options }: Options,
  clock: Clock,
  logger: Logger,
): Promise<Advertised> {
  const [{ host, port } = { host: '', port: 0 }] = listen;
  const isLocal = host === 'localhost';
  // A leading slash is the directory of a Unix socket.
  const hosts = (database?.address.hosts ?? [])
    .map((each) => ({ host: each.hostaddr ?? each.host, port: each.port }))
    .filter((each) => !each.host.startsWith('/'));
  try {
    return await chooseAdvertised(
      {
        bound: { host: isLocal ? '127.0.0.1' : host, port },
        advertise: database?.advertise,
        allowPublic: options.clusterAllowInsecurePublicAdvertise,
        targets: { kind: 'database', hosts },
      },
      nodeNetwork(nodeResolver(clock), clock),
    );
  } catch (error) {
    logger.warn(
      'no advertise address found; peers can reach this replica only through the database',
      {
        err: error,
      },
    );
    return { endpoint: { host: '127.0.0.1', port }, reason: 'no allowed address' };
  }
}
