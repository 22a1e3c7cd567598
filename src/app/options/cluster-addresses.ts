import { isIP } from 'node:net';
import type { Endpoint } from '../../base/endpoint.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { type HostPort, parseHostPort } from '../../go/memberlist/peer-addresses.ts';
import { type DatabaseAddress, parseDatabaseUrl } from '../../state/postgres/database-url.ts';
import { FLAGS } from '../../base/flags/flag-table.ts';
import type { FlagKey, FlagValues } from '../../base/flags/flag-table.ts';

export interface ClusterAddresses {
  /** An empty host means all interfaces. */
  readonly listen: HostPort;
  /** The host name in the flag, which `listen` replaces. */
  readonly listenHostName?: string;
  /** Undefined to detect it. */
  readonly advertise: Endpoint | undefined;
  readonly peers: readonly HostPort[];
}

type ClusterFlags = Pick<
  FlagValues,
  'clusterListenAddress' | 'clusterAdvertiseAddress' | 'clusterPeers'
>;

/** The shared database that replaces gossip. */
export interface DatabaseFlags {
  readonly address: DatabaseAddress;
  /** Where peers reach this replica's web server; undefined to detect it. */
  readonly advertise: Endpoint | undefined;
}

/**
 * Parses `--storage.url` and related flags; undefined without it.
 * @throws CodedError `usage` that names the flag
 */
export function resolveDatabase(
  flags: ClusterFlags & Pick<FlagValues, 'storageUrl'>,
): DatabaseFlags | undefined {
  if (flags.storageUrl === '') return undefined;
  try {
    return { address: parseDatabaseUrl(flags.storageUrl), advertise: advertised(flags) };
  } catch (error) {
    throw bad('storageUrl', messageOf(error));
  }
}

/**
 * Parses the addresses in the cluster flags. If clustering is disabled, they are not validated.
 * @throws CodedError `usage` that names the flag
 */
export function resolveClusterAddresses(flags: ClusterFlags): ClusterAddresses | undefined {
  const { clusterListenAddress, clusterPeers } = flags;
  if (clusterListenAddress === '') return undefined;
  const { host, port } = read('clusterListenAddress', clusterListenAddress);
  const isHostName = host !== '' && isIP(host) === 0;
  return {
    listen: { host: isHostName ? listenHostFor(host) : host, port },
    ...(isHostName && { listenHostName: host }),
    advertise: advertised(flags),
    peers: clusterPeers.map((peer) => read('clusterPeers', peer)),
  };
}

/** Alertmanager listens on all interfaces for any host name. A user who writes `localhost` expects a closed port. */
function listenHostFor(name: string): string {
  return name.toLowerCase() === 'localhost' ? '127.0.0.1' : '';
}

function advertised({ clusterAdvertiseAddress: text }: ClusterFlags): Endpoint | undefined {
  if (text === '') return undefined;
  const address = read('clusterAdvertiseAddress', text);
  // Alertmanager then ignores the port too.
  if (address.host === '') return undefined;
  if (isIP(address.host) === 0)
    throw bad('clusterAdvertiseAddress', `failed to parse advertise addr '${address.host}'`);
  return address;
}

function read(flag: FlagKey, text: string): HostPort {
  try {
    return parseHostPort(text);
  } catch (error) {
    throw bad(flag, messageOf(error));
  }
}

function bad(flag: FlagKey, message: string): CodedError {
  return new CodedError('usage', `--${FLAGS[flag].name}: ${message}`);
}
