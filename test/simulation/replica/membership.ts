import type { Clock } from '../../../src/base/clock.ts';
import type { Endpoint } from '../../../src/base/endpoint.ts';
import type { Logger } from '../../../src/base/logger.ts';
import { Cluster } from '../../../src/cluster/cluster.ts';
import { ClusterMetrics } from '../../../src/cluster/cluster.metrics.ts';
import { Memberlist } from '../../../src/cluster/gossip/memberlist.ts';
import { OWN_META } from '../../../src/cluster/membership.ts';
import type { Transport } from '../../../src/go/memberlist/transport/transport.ts';
import type { Registry } from '@prometheus-io/client';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Settings } from '../plan/plan.ts';
import type { Overrides } from '../mutations.ts';

const PORT = 9094;

/** With `reconnects: false`, joins succeed only for this long after startup. */
const STARTUP_MS = 10_000;

export interface MembershipOptions {
  readonly replica: number;
  readonly replicas: number;
  readonly settings: Settings;
  readonly clock: Clock;
  readonly random: SeededRandom;
  readonly logger: Logger;
  readonly registry: Registry;
  readonly transport: Transport;
  readonly overrides: Overrides;
}

export function endpointOf(replica: number): Endpoint {
  return { host: `10.0.0.${replica + 1}`, port: PORT };
}

/** The inverse of `endpointOf`. */
export function numberOf({ host }: Endpoint): number {
  return Number(host.slice(host.lastIndexOf('.') + 1)) - 1;
}

/** Builds the production gossip cluster on the simulated network. */
export function openCluster(options: MembershipOptions): Cluster {
  const { replica, replicas, settings, clock, random, logger, registry, transport } = options;
  const name = `${uniqueName(clock, random)}-r${replica}`;
  const others = Array.from({ length: replicas }, (_, i) => endpointOf(i));
  return new Cluster(
    {
      name,
      endpoint: endpointOf(replica),
      peers: others,
      peerTimeoutMs: settings.peerTimeoutMs,
      gossipIntervalMs: 200,
      settleTimeoutMs: 60_000,
      resolveTimeoutMs: 15_000,
      reconnectIntervalMs: 10_000,
      reconnectTimeoutMs: 6 * 3_600_000,
      // The name is unique to the process.
      linkKeys: { sessionKey: Buffer.from(name), sharedSecrets: () => ['same files'] },
    },
    {
      clock,
      logger,
      metrics: new ClusterMetrics(registry, name),
      resolver: { addresses: (host) => Promise.resolve([host]) },
      membership: (delegate) => {
        const members = new Memberlist(
          {
            name,
            endpoint: endpointOf(replica),
            meta: OWN_META,
            label: '',
            compress: false,
            pushPullIntervalMs: 60_000,
          },
          { transport, clock, random, logger, delegate },
        );
        if (!options.overrides.reconnects) joinOnlyAtStartup(members, clock);
        return members;
      },
    },
  );
}

/** Mutation: joins peers only at startup. */
function joinOnlyAtStartup(members: Memberlist, clock: Clock): void {
  const beganAt = clock.monotonic();
  const join = members.join.bind(members);
  members.join = (endpoints) =>
    clock.monotonic() - beganAt < STARTUP_MS
      ? join(endpoints)
      : Promise.resolve({ joined: 0, errors: [] });
}

/** Like a ULID, sorts by the start time on the process's clock. */
export function uniqueName(clock: Clock, random: SeededRandom): string {
  return `${clock.now()}${random.integer(1000, 9999)}`;
}
