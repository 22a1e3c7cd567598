import { Injectable } from '@nestjs/common';
import { AlertSharing } from '../alerts/sharing/alert-sharing.ts';
import { Clock } from '../base/clock.ts';
import { MINUTE_MS } from '../base/duration.ts';
import { jsonCodec } from '../base/encoding/json-codec.ts';
import { Flags } from '../base/flags/flags.ts';
import { Logger } from '../base/logger.ts';
import { Scheduler } from '../base/scheduler.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import type { Channel } from '../cluster/link/channel.ts';
import type { PeerLink } from '../cluster/link/peer-link.ts';
import {
  blindedPointSchema,
  equalityResponseSchema,
  PrivateEquality,
} from '../cluster/link/private-equality.ts';
import type { MemberHealth } from '../contract/cluster-health.ts';
import { ConfigReloader } from './reloader.ts';

const CHECK_INTERVAL_MS = MINUTE_MS;
/** How long a rollout may make no progress. It is the default progress deadline of a Kubernetes Deployment. */
const WARN_AFTER_MS = 10 * MINUTE_MS;
const REQUEST_TIMEOUT_MS = 5000;

const requestCodec = jsonCodec(blindedPointSchema);
const responseCodec = jsonCodec(equalityResponseSchema);

interface Comparison {
  readonly peer: string;
  /** Changes with the peer's files. */
  readonly point: string;
  readonly isEqual: boolean;
}

/**
 * Warns if replicas that share alerts keep different configurations, because each then routes the others' alerts to
 * its own receivers. A reload or a replaced replica restarts the wait, so a rollout of any length causes no warning.
 */
@Injectable()
export class ConfigDrift {
  readonly #files: PrivateEquality;
  /** The replicas and their points at the last check. */
  #snapshot = '';
  /** Monotonic; Infinity once this snapshot has been reported. */
  #warnAtMs = Infinity;
  #differentPeers: readonly string[] = [];

  constructor(
    private readonly reloader: ConfigReloader,
    private readonly sharing: AlertSharing,
    connection: ClusterConnection,
    scheduler: Scheduler,
    flags: Flags,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    this.#files = new PrivateEquality(clock);
    const link = connection.cluster?.link;
    // Without the channel, this replica is also omitted from its peers' comparisons.
    if (link === undefined || !flags.clusterShareAlerts) return;
    const channel = link.channel('config-drift', {
      onRequest: async (data, from) =>
        responseCodec.encode(await this.#currentFiles().respond(from, requestCodec.decode(data))),
      onPeerLeft: (peer) => this.#files.forget(peer),
    });
    scheduler.every('configuration drift', CHECK_INTERVAL_MS, () => this.#check(link, channel));
  }

  /**
   * Whether the peer's configuration differed at the last check: `persistent` once that has been logged. `receivers` does
   * not wait for a check, because pages already reach the wrong team.
   */
  differenceOf(peer: string): MemberHealth['differentConfig'] {
    if (this.sharing.sharesAcrossSitesWith(peer)) return 'receivers';
    if (!this.#differentPeers.includes(peer)) return undefined;
    return this.#warnAtMs === Infinity ? 'persistent' : 'recent';
  }

  async #check(link: PeerLink, channel: Channel): Promise<void> {
    const { otherSitePeers } = this.sharing;
    const sharingPeers = link.peers.filter((peer) => !otherSitePeers.includes(peer)).sort();
    const results = await Promise.all(sharingPeers.map((peer) => this.#compare(channel, peer)));
    const comparisons = results.filter((each) => each !== undefined);
    const snapshot = JSON.stringify([this.reloader.hashes, comparisons]);
    const nowMs = this.clock.monotonic();
    if (snapshot !== this.#snapshot) this.#warnAtMs = nowMs + WARN_AFTER_MS;
    this.#snapshot = snapshot;
    const peers = comparisons.filter(({ isEqual }) => !isEqual).map(({ peer }) => peer);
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

  /** Undefined if the peer does not respond, or does not share alerts. */
  async #compare(channel: Channel, peer: string): Promise<Comparison | undefined> {
    const request = requestCodec.encode(this.#currentFiles().point);
    try {
      const response = responseCodec.decode(
        await channel.request(peer, request, REQUEST_TIMEOUT_MS),
      );
      return { peer, point: response.point, isEqual: this.#files.matches(peer, response) };
    } catch (err) {
      this.logger.debug('failed to compare configurations', { component: 'cluster', peer, err });
      return undefined;
    }
  }

  #currentFiles(): PrivateEquality {
    this.#files.set(JSON.stringify(this.reloader.hashes ?? null));
    return this.#files;
  }
}
