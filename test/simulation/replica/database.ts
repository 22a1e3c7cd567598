import type { Registry } from '@prometheus-io/client';
import { DatabaseCluster } from '../../../src/cluster/database/database-cluster.ts';
import type { ReplacedFile } from '../../../src/base/node/replaced-file.ts';
import type { Clock } from '../../../src/base/clock.ts';
import type { Logger } from '../../../src/base/logger.ts';
import { ClusterMetrics } from '../../../src/cluster/cluster.metrics.ts';
import type { SharedDatabase } from '../../../src/state/shared/shared-database.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Settings } from '../plan/plan.ts';
import { endpointOf, numberOf, uniqueName } from './membership.ts';

/** A process's connections to the database and to its peers. */
export interface DatabaseAccess {
  readonly settings: Settings;
  readonly database: SharedDatabase;
  readonly post: (to: number, bytes: Uint8Array) => Promise<Uint8Array>;
  /** The file in which the replica caches its peers. */
  readonly file: Pick<ReplacedFile, 'read' | 'write'>;
  /** Starts serving peer requests. */
  readonly listen: (hear: (bytes: Uint8Array) => Promise<Uint8Array>) => void;
}

interface Parts {
  readonly replica: number;
  readonly clock: Clock;
  readonly random: SeededRandom;
  readonly logger: Logger;
  readonly registry: Registry;
}

/** Builds the production database cluster on simulated connections. */
export function openDatabaseCluster(
  { settings, database, post, file }: DatabaseAccess,
  { replica, clock, random, logger, registry }: Parts,
): DatabaseCluster {
  const name = `${uniqueName(clock, random)}-r${replica}`;
  const { host, port } = endpointOf(replica);
  const { peerTimeoutMs } = settings;
  return new DatabaseCluster(
    { name, address: `http://${host}:${port}/`, peerTimeoutMs, settleTimeoutMs: 60_000 },
    {
      clock,
      random: random.fork('database'),
      logger,
      database,
      file,
      metrics: new ClusterMetrics(registry, name),
      post: (address, bytes) => post(numberOf({ host: new URL(address).hostname, port }), bytes),
      sealing: { seal: (_key, message) => message, unseal: (_key, message) => message },
    },
  );
}
