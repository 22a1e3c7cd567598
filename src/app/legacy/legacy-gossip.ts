import { Injectable } from '@nestjs/common';
import { ExpectedAlerts } from '../../alerts/expected/expected-alerts.ts';
import { decodeHeartbeat, encodeHeartbeat } from '../../alerts/expected/heartbeat-message.ts';
import { Clock } from '../../base/clock.ts';
import { Scheduler } from '../../base/scheduler.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import type { Cluster } from '../../cluster/cluster.ts';
import { Acknowledgements } from '../../on-call/acknowledgements/acknowledgements.ts';
import { AcknowledgementGossip } from './acknowledgement-gossip.ts';

const REPEAT_CHECK_INTERVAL_MS = 15_000;

/** Shares acknowledgements and heartbeats with members that predate the peer link. */
@Injectable()
export class LegacyGossip {
  constructor(
    acknowledgements: Acknowledgements,
    expected: ExpectedAlerts,
    { cluster }: ClusterConnection,
    scheduler: Scheduler,
    clock: Clock,
  ) {
    const sendHeartbeat = legacyChannel(cluster, 'tocsin/heard', (data) =>
      expected.mergeHeartbeat(decodeHeartbeat(data)),
    );
    expected.onHeartbeat((heartbeat) => sendHeartbeat(encodeHeartbeat(heartbeat)));
    const gossip: AcknowledgementGossip = new AcknowledgementGossip(
      acknowledgements,
      clock,
      legacyChannel(cluster, 'tocsin/acks', (data) => gossip.receive(data)),
    );
    if (cluster === undefined) return;
    scheduler.every('legacy gossip', REPEAT_CHECK_INTERVAL_MS, () => {
      if (hasLegacyMember(cluster)) gossip.repeat();
    });
  }
}

/** Always receives, but sends only while a legacy member is present. */
function legacyChannel(
  cluster: Cluster | undefined,
  key: string,
  receive: (data: Uint8Array) => boolean,
): (data: Uint8Array) => void {
  const broadcast = cluster?.gossipChannel(key, receive);
  return (data) => {
    if (hasLegacyMember(cluster)) broadcast?.(data);
  };
}

function hasLegacyMember(cluster: Cluster | undefined): boolean {
  return cluster?.link.unlinkedMembers.some(({ kind }) => kind === 'older-tocsin') ?? false;
}
