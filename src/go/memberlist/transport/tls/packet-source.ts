import { isIP } from 'node:net';
import { canonicalAddress } from '../../wire/address.ts';
import type { Endpoint } from '../../../../base/endpoint.ts';
import { wireError } from '../../wire/wire-error.ts';
import { isUnspecified } from '../advertise.ts';

/**
 * Parses the `host:port` in a packet frame. A wildcard host is replaced with the connection's remote address. Throws
 * a CodedError if the text is not an endpoint.
 */
export function packetSource(text: string, connection: Endpoint): Endpoint {
  const [, bracketed, bare, digits = ''] = /^(?:\[([^\]]*)\]|([^:]*)):(\d{1,5})$/.exec(text) ?? [];
  const host = (bracketed ?? bare ?? '').split('%', 1)[0] ?? '';
  const port = Number(digits);
  if (digits === '' || port > 0xffff || (host !== '' && isIP(host) === 0))
    throw wireError(
      'gossip-malformed',
      `invalid packet source "${text.slice(0, 100)}": expected host:port`,
    );
  return { host: isUnspecified(host) ? connection.host : canonicalAddress(host), port };
}
