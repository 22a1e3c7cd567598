import { isIP } from 'node:net';
import { type Clock, wallTimeOf } from '../../base/clock.ts';
import { MINUTE_MS } from '../../base/duration.ts';
import { formatEndpoint } from '../../base/endpoint.ts';
import { messageOf } from '../../base/errors.ts';
import { toTimestamp } from '../../base/time/time-format.ts';
import type {
  ClusterHealth,
  ConnectionFailure,
  MemberHealth,
  MissingPeer,
} from '../../contract/cluster-health.ts';
import type { Cluster } from '../cluster.ts';
import { sameEndpoint } from '../../go/memberlist/swim/validation.ts';
import type { UnreachablePeer } from './configured-peers.ts';
import { causeOf, type Failure } from './failure.ts';
import type { KnownMember } from './member-directory.ts';

/** Fewer failed probes in a row can be packet loss. */
const MIN_FAILED_PROBES = 3;
/** The link also fails briefly while a new member is not known everywhere. */
const MIN_LINK_FAILURE_MS = 10_000;
/** How long a configured peer may take to return after a shutdown. */
const RESTART_GRACE_MS = 5 * MINUTE_MS;
/** How long DNS may lag behind a rollout: the TTL of CoreDNS and two refreshes. */
const DNS_GRACE_MS = MINUTE_MS;
/** Causes that show a running process, such as a replica that has returned with another label. */
const REJECTIONS: readonly ConnectionFailure['cause'][] = ['closed', 'protocol', 'tls'];
/** A starting replica also closes connections, until it has loaded its state. */
const REJECTION_GRACE_MS = 15_000;

interface HealthSources {
  readonly cluster: Pick<Cluster, 'directory' | 'configuredPeers' | 'link'>;
  readonly differentConfigOf: (member: string) => MemberHealth['differentConfig'];
  readonly clock: Clock;
}

/** Reports what this replica has observed of the cluster. It sends nothing. */
export function healthReport(sources: HealthSources): ClusterHealth {
  const members = sources.cluster.directory.current
    .map((each) => memberHealth(each, sources))
    .sort((a, b) => (a.displayName < b.displayName ? -1 : 1));
  const missing = missingPeers(sources);
  const isDegraded = members.some(hasProblem) || missing.some(({ state }) => state !== 'awaited');
  if (isDegraded) return { state: 'degraded', members, missing };
  return { state: members.length > 1 ? 'healthy' : 'alone', members, missing };
}

function hasProblem({ failure, clockSkewMs, differentConfig }: MemberHealth): boolean {
  const hasDrifted = differentConfig !== undefined && differentConfig !== 'recent';
  return failure !== undefined || clockSkewMs !== undefined || hasDrifted;
}

function memberHealth(known: KnownMember, sources: HealthSources): MemberHealth {
  const { cluster, differentConfigOf, clock } = sources;
  const failure = lastingFailure(known, sources);
  const skewMs = cluster.link.clocks.lastingSkewMs(known.member.name);
  const differentConfig = differentConfigOf(known.member.name);
  return {
    ...cluster.directory.identityOf(known),
    ...(failure && { failure: failureView(failure, clock) }),
    ...(skewMs !== undefined && { clockSkewMs: -Math.round(skewMs) }),
    ...(differentConfig && { differentConfig }),
  };
}

function lastingFailure(
  { member, probeFailure }: KnownMember,
  { cluster, clock }: HealthSources,
): Failure | undefined {
  if (probeFailure !== undefined && probeFailure.attempts >= MIN_FAILED_PROBES) return probeFailure;
  const failure = cluster.link.failureOf(member.name);
  return failure && clock.monotonic() - failure.sinceMs >= MIN_LINK_FAILURE_MS
    ? failure
    : undefined;
}

/** A failed member that is also a configured peer is listed once, with the error of the last join. */
function missingPeers(sources: HealthSources): readonly MissingPeer[] {
  const { directory, configuredPeers } = sources.cluster;
  const configured = configuredPeers.unreachable.map((each) =>
    missingConfiguredPeer(each, sources),
  );
  const failed = directory.departed
    .filter(isUnreplacedFailure)
    .filter(({ member }) => !configured.some((each) => each.member?.name === member.name))
    .map((each): MissingPeer => {
      const member = directory.identityOf(each);
      const failure = { sinceMs: each.changedAtMs, error: each.probeFailure?.error };
      return {
        state: 'failed',
        address: member.address,
        member,
        failure: failureView(failure, sources.clock),
      };
    });
  return [...failed, ...configured];
}

function missingConfiguredPeer(unreachable: UnreachablePeer, sources: HealthSources): MissingPeer {
  const { peer, address, endpoints, failure } = unreachable;
  const { directory } = sources.cluster;
  const last = directory.departed.find(({ member }) =>
    endpoints.some((each) => sameEndpoint(each, member.endpoint)),
  );
  return {
    state: missingState(unreachable, last, sources),
    address,
    peer: formatEndpoint(peer),
    ...(last && { member: directory.identityOf(last) }),
    failure: failureView(
      { ...failure, sinceMs: last?.changedAtMs ?? failure.sinceMs },
      sources.clock,
    ),
  };
}

function missingState(
  { peer, failure }: UnreachablePeer,
  last: KnownMember | undefined,
  { cluster, clock }: HealthSources,
): MissingPeer['state'] {
  if (last !== undefined && isUnreplacedFailure(last)) return 'failed';
  const nowMs = clock.monotonic();
  const isRejected = REJECTIONS.includes(causeOf(failure.error));
  if (isRejected && nowMs - failure.causeSinceMs >= REJECTION_GRACE_MS) return 'unreachable';
  if (last?.state === 'left')
    return nowMs - last.changedAtMs < RESTART_GRACE_MS ? 'awaited' : 'unreachable';
  const mayBeStale = isIP(peer.host) === 0 && nowMs - failure.sinceMs < DNS_GRACE_MS;
  return mayBeStale && !cluster.configuredPeers.isUnjoined ? 'awaited' : 'unreachable';
}

function isUnreplacedFailure({ state, successor }: KnownMember): boolean {
  return state === 'failed' && successor === undefined;
}

function failureView(
  { sinceMs, error }: Pick<Failure, 'sinceMs' | 'error'>,
  clock: Clock,
): ConnectionFailure {
  return {
    since: toTimestamp(wallTimeOf(sinceMs, clock)),
    cause: causeOf(error),
    ...(error !== undefined && { error: messageOf(error) }),
  };
}
