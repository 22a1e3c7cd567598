import { isIP } from 'node:net';
import ipaddr from 'ipaddr.js';
import { wireError } from './wire-error.ts';

/** Formats 4 or 16 bytes per RFC 5952, and an IPv4-mapped address as IPv4. Undefined for any other length. */
export function formatAddress(bytes: Uint8Array): string | undefined {
  if (bytes.length === 4) return bytes.join('.');
  if (bytes.length !== 16) return undefined;
  const address = new ipaddr.IPv6([...bytes]);
  return address.isIPv4MappedAddress()
    ? address.toIPv4Address().toString()
    : address.toRFC5952String();
}

/**
 * Returns 4 bytes for an IPv4 or IPv4-mapped address, otherwise 16. A zone (`%eth0`) is local to this machine and
 * dropped. Throws a CodedError if `host` is not an IP literal.
 */
export function parseAddress(host: string): Uint8Array {
  const text = host.split('%', 1)[0] ?? '';
  if (isIP(text) === 0)
    throw wireError('gossip-address', `invalid address "${host}": expected an IP address`);
  return Uint8Array.from(ipaddr.process(text).toByteArray());
}

/** @throws CodedError if `host` is not an IP literal */
export function canonicalAddress(host: string): string {
  return formatAddress(parseAddress(host)) ?? host;
}
