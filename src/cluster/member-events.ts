import type { Clock } from '../base/clock.ts';
import { formatEndpoint } from '../base/endpoint.ts';
import type { Logger } from '../base/logger.ts';
import type { ClusterMetrics } from './cluster.metrics.ts';
import type { FailedPeers } from './failed-peers.ts';
import type { MemberDirectory } from './health/member-directory.ts';
import type { ClusterDelegate, ClusterMember } from './membership.ts';

type MemberEvents = Pick<
  ClusterDelegate,
  'joined' | 'left' | 'updated' | 'pinged' | 'probed' | 'aliveReceived' | 'conflict'
>;

interface MemberEventsOptions {
  readonly self: string;
  readonly failed: FailedPeers;
  readonly directory: MemberDirectory;
  readonly isMember: (name: string) => boolean;
  /** Called after the member list has changed. */
  readonly onChange: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: ClusterMetrics;
}

/** Logs and counts membership events, and passes them to the failed peers and the directory. */
export function memberEvents(options: MemberEventsOptions): MemberEvents {
  const { self, failed, directory, isMember, onChange, clock, logger, metrics } = options;
  const log = (event: string, { name, endpoint }: ClusterMember): void =>
    logger.debug(event, { peer: name, addr: formatEndpoint(endpoint) });
  return {
    joined: (member) => {
      log('peer joined', member);
      metrics.member('joined');
      failed.remove(member);
      directory.joined(member);
      onChange();
    },
    left: (member, isAnnounced) => {
      onChange();
      if (member.name === self) return;
      log('peer left', member);
      metrics.member('left');
      metrics.forget(member.name);
      failed.add(member, clock.monotonic(), isAnnounced);
      directory.left(member.name, isAnnounced);
    },
    updated: (member) => {
      log('peer updated', member);
      metrics.member('update');
      directory.updated(member);
      onChange();
    },
    pinged: (member, roundTripMs) => {
      // A late response must not recreate the series of a member that has left.
      if (!isMember(member.name)) return;
      metrics.pinged(member.name, roundTripMs / 1000);
      // A replica that restarts quickly under a new name joins before its predecessor is declared dead.
      failed.remove(member);
    },
    probed: (name, error) => directory.probed(name, error),
    aliveReceived: (name) => {
      // Packets can contain arbitrary names, which must not become label values.
      if (isMember(name)) metrics.alive(name);
    },
    conflict: (known) => {
      logger.warn('Found conflicting peer IDs', { peer: known.name });
      metrics.conflict();
    },
  };
}
