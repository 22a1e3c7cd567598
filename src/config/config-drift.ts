import { Injectable } from '@nestjs/common';
import * as z from 'zod/mini';
import { Clock } from '../base/clock.ts';
import { MINUTE_MS } from '../base/duration.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import { PeerQuery } from '../cluster/link/peer-query.ts';
import type { ConfigHashes } from './config-hashes.ts';
import { ConfigReloader } from './reloader.ts';

const CHECK_INTERVAL_MS = MINUTE_MS;
/** How long a rollout may make no progress. It is the default progress deadline of a Kubernetes Deployment. */
const WARN_AFTER_MS = 10 * MINUTE_MS;

/** Null before the first configuration is loaded. */
type HashesQuery = PeerQuery<null, ConfigHashes | null>;

/**
 * Warns if replicas that share alerts keep different configurations, because each then routes the others' alerts to
 * its own receivers. A reload or a replaced replica restarts the wait, so a rollout of any length causes no warning.
 */
@Injectable()
export class ConfigDrift {
  /** The replicas and their hashes at the last check. */
  #snapshot = '';
  /** Monotonic; Infinity once this snapshot has been reported. */
  #warnAtMs = Infinity;
  #differentPeers: readonly string[] = [];

  constructor(
    reloader: ConfigReloader,
    connection: ClusterConnection,
    scheduler: Scheduler,
    flags: Flags,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    const link = connection.cluster?.link;
    // Without the channel, this replica is also omitted from its peers' comparisons.
    if (link === undefined || !flags.clusterShareAlerts) return;
    const query: HashesQuery = new PeerQuery<null, ConfigHashes | null>({
      link,
      name: 'config-hashes',
      querySchema: z.null(),
      resultSchema: z.nullable(z.object({ main: z.number(), extensions: z.number() })),
      run: () => Promise.resolve(reloader.hashes ?? null),
      clock,
      logger,
    });
    scheduler.every('configuration drift', CHECK_INTERVAL_MS, () => this.#check(query, link.self));
  }

  /** Whether the peer's configuration differed at the last check: `persistent` once that has been logged. */
  differenceOf(peer: string): 'recent' | 'persistent' | undefined {
    if (!this.#differentPeers.includes(peer)) return undefined;
    return this.#warnAtMs === Infinity ? 'persistent' : 'recent';
  }

  async #check(query: HashesQuery, self: string): Promise<void> {
    const { results } = await query.run(null);
    const hashes = new Map(
      results.flatMap(({ replica, result }) =>
        result === null ? [] : [[replica, `${result.main} ${result.extensions}`] as const],
      ),
    );
    const snapshot = JSON.stringify([...hashes]);
    const nowMs = this.clock.monotonic();
    if (snapshot !== this.#snapshot) this.#warnAtMs = nowMs + WARN_AFTER_MS;
    this.#snapshot = snapshot;
    const peers = [...hashes.keys()].filter((peer) => hashes.get(peer) !== hashes.get(self));
    this.#differentPeers = peers;
    if (peers.length === 0 || nowMs < this.#warnAtMs) return;
    this.#warnAtMs = Infinity;
    this.logger.warn(
      "peers have a different configuration; their alerts also notify this replica's receivers",
      {
        component: 'cluster',
        peers: peers.join(','),
        hint: 'use the same configuration on all replicas, set --no-cluster.share-alerts, or give each installation its own --cluster.label',
      },
    );
  }
}
