import { isIPv6 } from 'node:net';
import type { Clock } from '../../base/clock.ts';
import type { Resolver } from '../dns/resolver.ts';
import { type Endpoint, splitHostPort } from '../../base/endpoint.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { withTimeout } from '../../base/timeout.ts';
import { canonicalAddress } from './wire/address.ts';

/** A `host:port` from a flag. Unlike in an `Endpoint`, the host may be a DNS name. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

/**
 * Reads `host:port` or `[host]:port` as Go's net package does; the port is a number.
 * @throws CodedError `usage` with Go's text
 */
export function parseHostPort(text: string): HostPort {
  const bad = (message: string): CodedError => new CodedError('usage', message);
  const { host, port } = splitHostPort(text, bad);
  if (!/^\d{1,5}$/.test(port) || Number(port) > 65535)
    throw bad(`address ${text}: invalid port: "${port}"`);
  return { host, port: Number(port) };
}

export interface PeerLookup {
  readonly peer: HostPort;
  readonly hosts: readonly string[];
  readonly error?: string;
}

export interface ResolvedPeers {
  readonly lookups: readonly PeerLookup[];
  readonly endpoints: readonly Endpoint[];
  /** Peers whose lookup failed. */
  readonly unresolved: readonly { readonly peer: HostPort; readonly error: string }[];
}

/** Resolves the peers concurrently, within `timeoutMs`. Never rejects. */
export async function resolvePeers(
  peers: readonly HostPort[],
  resolver: Resolver,
  clock: Clock,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<ResolvedPeers> {
  const lookUp = (peer: HostPort): Promise<PeerLookup> =>
    withTimeout(clock, timeoutMs, 'resolve timeout exceeded', signal, (limited) =>
      resolver.addresses(peer.host, limited),
    ).then(
      (hosts) => ({ peer, hosts: hosts.map(asAdvertised) }),
      (error: unknown) => ({ peer, hosts: [], error: messageOf(error) }),
    );
  const endpoints = new Map<string, Endpoint>();
  const unresolved: { peer: HostPort; error: string }[] = [];
  const lookups = await Promise.all(peers.map(lookUp));
  for (const { peer, hosts, error } of lookups) {
    for (const host of hosts) endpoints.set(`${host} ${peer.port}`, { host, port: peer.port });
    if (error !== undefined) unresolved.push({ peer, error });
  }
  return { lookups, endpoints: [...endpoints.values()], unresolved };
}

/** Members are compared with configured addresses as text. An address with a zone stays, because dialing needs the zone. */
function asAdvertised(host: string): string {
  return isIPv6(host) && !host.includes('%') ? canonicalAddress(host) : host;
}
