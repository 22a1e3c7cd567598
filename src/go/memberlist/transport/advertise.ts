import { BlockList, isIP } from 'node:net';
import type { Endpoint } from '../../../base/endpoint.ts';
import { CodedError } from '../../../base/errors.ts';
import type { HostPort } from '../peer-addresses.ts';
import { canonicalAddress } from '../wire/address.ts';

export interface MachineAddress {
  readonly interfaceName: string;
  readonly address: string;
  /** Network prefix length in bits. */
  readonly prefix: number;
}

/** The addresses and the routing table of this machine. */
export interface MachineNetwork {
  /** Excludes loopback. */
  addresses(): readonly MachineAddress[];
  /** Resolves the hosts, and omits those without an address or a route. Never rejects. */
  routesTo(hosts: readonly HostPort[]): Promise<readonly NetworkRoute[]>;
}

export interface NetworkRoute {
  readonly destination: string;
  /** The local address from which packets to the destination are sent. */
  readonly source: string;
}

/** A list of subnets, compiled on first use because most startups do not need it. */
class Subnets {
  readonly #list: readonly (readonly [address: string, prefix: number])[];
  #block: BlockList | undefined;

  constructor(list: readonly (readonly [address: string, prefix: number])[]) {
    this.#list = list;
  }

  has(address: string): boolean {
    return (this.#block ??= this.#compile()).check(address, kindOf(address));
  }

  #compile(): BlockList {
    const block = new BlockList();
    for (const [address, prefix] of this.#list) block.addSubnet(address, prefix, kindOf(address));
    return block;
  }
}

/** Forwardable private networks of RFC 6890. */
const PRIVATE = new Subnets([
  ['10.0.0.0', 8],
  ['100.64.0.0', 10],
  ['172.16.0.0', 12],
  ['192.168.0.0', 16],
  ['198.18.0.0', 15],
  ['fc00::', 7],
]);

/** Loopback, link-local, multicast and reserved networks. */
const UNUSABLE = new Subnets([
  ['0.0.0.0', 8],
  ['127.0.0.0', 8],
  ['169.254.0.0', 16],
  ['192.0.0.0', 24],
  ['192.0.2.0', 24],
  ['198.51.100.0', 24],
  ['203.0.113.0', 24],
  ['224.0.0.0', 3],
  ['::', 127],
  ['64:ff9b::', 96],
  ['100::', 64],
  ['2001:db8::', 32],
  ['fe80::', 10],
  ['ff00::', 8],
]);

/**
 * Default names of the bridges that container and VM managers create for one host. The device type would not do: `br0`
 * and `vmbr0` are bridges too, and usually carry the host's own address.
 */
const LOCAL_BRIDGE =
  /^(docker|br-[\da-f]{12}$|podman|nerdctl|cni|virbr|lxcbr|lxdbr|incusbr|mpqemubr|vboxnet|vmnet)/;

/** Default names of VPN interfaces. */
const VPN = /^(tun|tap|utun|wg|tailscale|ppp|CloudflareWARP)/;

/** Addresses that are reserved for documentation, so only the default route leads to them. */
const DEFAULT_ROUTE_TARGETS = { ipv4: '192.0.2.1', ipv6: '2001:db8::1' };

export interface AdvertiseOptions {
  /** Listen address. */
  readonly bound: Endpoint;
  /** `--cluster.advertise-address`, which takes precedence. */
  readonly advertise: Endpoint | undefined;
  /** Whether a public address may be detected. */
  readonly allowPublic: boolean;
  /** Hosts on the network that the replicas share. */
  readonly targets: { readonly kind: 'peer' | 'database'; readonly hosts: readonly HostPort[] };
}

export interface Advertised {
  readonly endpoint: Endpoint;
  /** Why it was chosen, for the log. */
  readonly reason: string;
}

/**
 * Chooses the address to advertise: the configured one, else the listen address, else that of the route to a target,
 * else that of the default route. Rejects with a CodedError if there is none.
 */
export async function chooseAdvertised(
  options: AdvertiseOptions,
  network: MachineNetwork,
): Promise<Advertised> {
  const { bound, advertise, targets } = options;
  const chosen = (host: string, reason: string): Advertised => ({
    endpoint: { host: canonicalAddress(host), port: (advertise ?? bound).port },
    reason,
  });
  if (advertise !== undefined) return chosen(advertise.host, '--cluster.advertise-address');
  if (!isUnspecified(bound.host)) return chosen(bound.host, 'listen address');
  const all = network.addresses();
  const candidates = rankCandidates(all, options);
  const [first] = candidates;
  if (first === undefined) {
    const publicAddress = all.toSorted(byKindAndSize).find(({ address }) => isPublic(address));
    throw new CodedError('gossip-advertise', notFound(publicAddress));
  }
  // Startup waits for DNS only if there is a choice.
  if (candidates.length === 1)
    return chosen(first.address, `only allowed address, on ${first.interfaceName}`);
  const routes = await network.routesTo(targets.hosts);
  const route = preferredRoute(
    routes.filter((each) => targets.kind === 'peer' || isOnSharedSubnet(each, candidates)),
    candidates,
  );
  if (route !== undefined)
    return chosen(route.source, `route to ${targets.kind} ${route.destination}`);
  const { address, interfaceName } = await fallbackAddress(first, candidates, network);
  return chosen(address, `no usable route to a ${targets.kind}; preferring ${interfaceName}`);
}

/**
 * The address of the default route if it is allowed, and otherwise `best`. As in Alertmanager, a private address takes
 * precedence over a public one.
 */
async function fallbackAddress(
  best: MachineAddress,
  candidates: readonly MachineAddress[],
  network: MachineNetwork,
): Promise<MachineAddress> {
  const host = DEFAULT_ROUTE_TARGETS[kindOf(best.address)];
  const [route] = await network.routesTo([{ host, port: 9 }]);
  const source = candidates.find(({ address }) => address === route?.source);
  if (source === undefined || (isPublic(source.address) && isPrivate(best.address))) return best;
  // A full-tunnel VPN overrides the default route, but peers still use the local network.
  if (VPN.test(source.interfaceName)) return best;
  // Docker Swarm attaches an overlay network as `eth0`, and then a local bridge that has the default route.
  const isSwarm = /^eth[1-9]/.test(source.interfaceName) && /^eth\d/.test(best.interfaceName);
  return isSwarm ? best : source;
}

/** The addresses that may be advertised, best first. */
function rankCandidates(
  all: readonly MachineAddress[],
  { bound, allowPublic }: AdvertiseOptions,
): readonly MachineAddress[] {
  // `0.0.0.0` prefers even a public IPv4 address: another choice would change the addresses of existing clusters.
  const prefersIpv4 = bound.host === '0.0.0.0';
  return all
    .filter(({ address }) => isPrivate(address) || (allowPublic && isPublic(address)))
    .sort(
      (a, b) =>
        Number(isLocalBridge(a)) - Number(isLocalBridge(b)) ||
        (prefersIpv4 ? isIP(a.address) - isIP(b.address) : 0) ||
        Number(isPublic(a.address)) - Number(isPublic(b.address)) ||
        byKindAndSize(a, b),
    );
}

/**
 * The route from the best candidate that has one. Routes to this machine come last, because its host name may resolve
 * to all of its addresses.
 */
function preferredRoute(
  routes: readonly NetworkRoute[],
  candidates: readonly MachineAddress[],
): NetworkRoute | undefined {
  const usable = candidates.flatMap(({ address }) =>
    routes.filter(({ source }) => source === address),
  );
  return usable.find(({ source, destination }) => source !== destination) ?? usable[0];
}

/**
 * Whether the route to a database identifies the network of the replicas. Behind a local bridge, the database is a container
 * on this host. Behind a gateway, it may be outside an overlay network, as in Docker Swarm.
 */
function isOnSharedSubnet(
  { source, destination }: NetworkRoute,
  candidates: readonly MachineAddress[],
): boolean {
  const local = candidates.find(({ address }) => address === source);
  if (local === undefined || isLocalBridge(local)) return false;
  return new Subnets([[source, local.prefix]]).has(destination);
}

function isLocalBridge({ interfaceName }: MachineAddress): boolean {
  return LOCAL_BRIDGE.test(interfaceName);
}

function notFound(publicAddress: MachineAddress | undefined): string {
  const hint = 'set --cluster.advertise-address to an address that other replicas can reach';
  if (publicAddress === undefined)
    return `no private IP found, explicit advertise addr not provided: ${hint}`;
  return (
    `no private IP found, explicit advertise addr not provided: ${hint}, or allow ${publicAddress.address} with ` +
    '--cluster.allow-insecure-public-advertise-address-discovery'
  );
}

/** Whether the host is a wildcard address. */
export function isUnspecified(host: string): boolean {
  return (
    host === '' ||
    /^0+(\.0+){3}$/.test(host) ||
    (isIP(host) === 6 && canonicalAddress(host) === '::')
  );
}

/** IPv4 first, then longer prefixes first. */
function byKindAndSize(a: MachineAddress, b: MachineAddress): number {
  return isIP(a.address) - isIP(b.address) || b.prefix - a.prefix;
}

function isPrivate(address: string): boolean {
  return PRIVATE.has(address);
}

function isPublic(address: string): boolean {
  return !PRIVATE.has(address) && !UNUSABLE.has(address);
}

function kindOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 4 ? 'ipv4' : 'ipv6';
}
