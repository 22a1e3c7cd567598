import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Endpoint } from '../../../base/endpoint.ts';
import { CodedError } from '../../../base/errors.ts';
import { canonicalAddress } from '../wire/address.ts';

export interface MachineAddress {
  readonly address: string;
  /** Network prefix length in bits. */
  readonly prefix: number;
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

export interface AdvertiseOptions {
  /** Listen address. */
  readonly bound: Endpoint;
  /** `--cluster.advertise-address`, which takes precedence. */
  readonly advertise: Endpoint | undefined;
  /** Whether a public address may be used if there is no private one. */
  readonly allowPublic: boolean;
}

/**
 * The address to advertise: the configured one, else the listen address, else the machine's first private address.
 * Throws a CodedError if there is none.
 */
export function advertisedEndpoint(
  { bound, advertise, allowPublic }: AdvertiseOptions,
  machine: () => readonly MachineAddress[] = machineAddresses,
): Endpoint {
  if (advertise !== undefined) return { ...advertise, host: canonicalAddress(advertise.host) };
  const { host, port } = bound;
  if (!isUnspecified(host)) return { host: canonicalAddress(host), port };
  const all = machine().toSorted(byKindAndSize);
  const privates = all.filter(({ address }) => isPrivate(address));
  const publics = all.filter(({ address }) => isPublic(address));
  const allowed = allowPublic ? [...privates, ...publics] : privates;
  // `0.0.0.0` prefers even a public IPv4 address: up to 0.8.0, peers with that listen address cannot use IPv6.
  const preferred =
    host === '0.0.0.0' ? allowed.find(({ address }) => isIP(address) === 4) : undefined;
  const found = preferred ?? allowed[0];
  if (found === undefined) throw new CodedError('gossip-advertise', notFound(publics[0]));
  return { host: canonicalAddress(found.address), port };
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

/** Addresses of this machine, except loopback. */
function machineAddresses(): MachineAddress[] {
  return Object.values(networkInterfaces())
    .flatMap((addresses) => addresses ?? [])
    .filter(({ internal }) => !internal)
    .map(({ address, cidr }) => ({ address, prefix: Number(cidr?.split('/')[1] ?? 0) }));
}
