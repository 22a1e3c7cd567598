import type { Versions } from '../wire/messages.ts';
import type { Endpoint } from '../../../base/endpoint.ts';

/** Protocol parameters, as in memberlist's `Config`. An interval of 0 disables the activity. */
export interface SwimConfig {
  readonly probeIntervalMs: number;
  /** Wait for a direct ack before requesting indirect pings. */
  readonly probeTimeoutMs: number;
  /** Number of members asked for an indirect ping. */
  readonly indirectChecks: number;
  readonly gossipIntervalMs: number;
  /** Number of members that receive each gossip round. */
  readonly gossipNodes: number;
  /**
   * Packets per member and round while there is a backlog; memberlist sends one. A burst of notification log entries
   * must reach the other replicas before it is their turn to notify.
   */
  readonly gossipPackets: number;
  /** How long dead members stay in the list and receive gossip, so that they can refute. */
  readonly gossipToTheDeadMs: number;
  /** A membership update is transmitted this many times ceil(log10(n + 1)). */
  readonly retransmitMultiplier: number;
  /** The same for user messages. Default: `gossipNodes`. */
  readonly userRetransmitMultiplier: number | undefined;
  readonly suspicionMultiplier: number;
  readonly suspicionMaxTimeoutMultiplier: number;
  readonly pushPullIntervalMs: number;
  /** Timeout of a stream, including the connect. */
  readonly streamTimeoutMs: number;
  /** Exclusive upper bound of the health score. */
  readonly awarenessMaxMultiplier: number;
  /** Maximum packet size before compression and checksum. */
  readonly packetSize: number;
  /** Compress packets if that makes them smaller. */
  readonly compress: boolean;
  /** Fall back to a ping over a stream when a ping by packet fails. */
  readonly streamPings: boolean;
  /** Limit of each inbox queue. Larger than memberlist's 1024, to absorb a burst while the process is busy. */
  readonly handoffQueueDepth: number;
  /** Includes dead members. Further members are ignored. */
  readonly maxMembers: number;
  /** Limit of unacknowledged pings on behalf of other members. */
  readonly maxPendingRelays: number;
  /** Limit of queued user messages. The most-transmitted ones are dropped first. */
  readonly maxUserBroadcasts: number;
}

export interface SwimIdentity {
  readonly name: string;
  /** Advertised address. */
  readonly endpoint: Endpoint;
  /** Advertised metadata, at most 512 bytes. */
  readonly meta: Uint8Array;
  /** Packets and streams with a different label are dropped. May be empty. */
  readonly label: string;
}

export interface SwimOptions extends SwimConfig, SwimIdentity {
  /** Replaces port 0 in received addresses. */
  readonly bindPort: number;
}

/** memberlist's LAN defaults with Alertmanager's overrides. */
export const ALERTMANAGER_DEFAULTS: SwimConfig = {
  probeIntervalMs: 1000,
  probeTimeoutMs: 500,
  indirectChecks: 3,
  gossipIntervalMs: 200,
  gossipNodes: 3,
  gossipPackets: 64,
  gossipToTheDeadMs: 30_000,
  retransmitMultiplier: 4,
  userRetransmitMultiplier: undefined,
  suspicionMultiplier: 4,
  suspicionMaxTimeoutMultiplier: 6,
  pushPullIntervalMs: 60_000,
  streamTimeoutMs: 10_000,
  awarenessMaxMultiplier: 8,
  packetSize: 1400,
  compress: true,
  streamPings: true,
  handoffQueueDepth: 16_384,
  maxMembers: 4096,
  maxPendingRelays: 1024,
  maxUserBroadcasts: 16_384,
};

/** Protocol versions 1 to 5 with 2 in use, and no delegate versions. */
export const OWN_VERSIONS: Versions = [1, 5, 2, 0, 0, 0];
