import { isIP } from 'node:net';
import type { Endpoint } from '../../base/endpoint.ts';
import { CodedError, messageOf } from '../../base/errors.ts';
import { type HostPort, parseHostPort } from '../../cluster/gossip/peer-addresses.ts';
import { type DatabaseAddress, parseDatabaseUrl } from '../../state/postgres/database-url.ts';
import { FLAGS } from '../../base/flags/flag-table.ts';
import type { FlagKey, FlagValues } from '../../base/flags/flag-table.ts';

export interface ClusterAddresses {
  /** An empty host means all interfaces. */
  readonly listen: HostPort;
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
  const listen = read('clusterListenAddress', clusterListenAddress);
  if (listen.host !== '' && isIP(listen.host) === 0)
    throw bad('clusterListenAddress', `failed to parse bind addr '${listen.host}'`);
  return {
    listen,
    advertise: advertised(flags),
    peers: clusterPeers.map((peer) => read('clusterPeers', peer)),
  };
}

function advertised({ clusterAdvertiseAddress: text }: ClusterFlags): Endpoint | undefined {
  if (text === '') return undefined;
  const address = read('clusterAdvertiseAddress', text);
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
