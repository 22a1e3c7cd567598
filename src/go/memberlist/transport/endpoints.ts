import { canonicalAddress } from '../wire/address.ts';
import type { Endpoint } from '../../../base/endpoint.ts';

/** Converts a socket's remote address, turning an IPv4-mapped address into IPv4. */
export function endpointOf(address: string | undefined, port: number | undefined): Endpoint {
  if (address === undefined) return { host: '0.0.0.0', port: 0 };
  const host = address.includes(':') ? canonicalAddress(address) : address;
  return { host, port: port ?? 0 };
}

/** Maps an IPv4 address for use with an IPv6 socket. */
export function asIPv6(host: string): string {
  return host.includes(':') ? host : `::ffff:${host}`;
}
