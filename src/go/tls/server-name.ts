import { isIP } from 'node:net';
import { checkServerIdentity, type PeerCertificate } from 'node:tls';
import { CodedError } from '../../base/errors.ts';
import type { ChainCheck } from './chain-check.ts';

/** The TLS options that name a server and verify its certificate against that name. */
export interface ServerIdentity {
  readonly servername?: string;
  readonly checkServerIdentity: (host: string, certificate: PeerCertificate) => Error | undefined;
}

/** SNI has no IP addresses and no final dot (RFC 6066, section 3). Go's servers reject a name with one. */
export function serverIdentity(host: string, checkChain?: ChainCheck): ServerIdentity {
  const name = host.replace(/^\[(.*)\]$/, '$1').replace(/\.$/, '');
  return {
    ...(isIP(name) === 0 && { servername: name }),
    checkServerIdentity: (_host, certificate) => {
      const problem = checkChain?.(certificate);
      return problem === undefined
        ? verifyServerName(name, certificate)
        : new CodedError('CERT_REJECTED', problem);
    },
  };
}

/** Node's check, except that a wildcard may precede a single label, as in `*.monitoring`. Go accepts those. */
export function verifyServerName(host: string, certificate: PeerCertificate): Error | undefined {
  const error = checkServerIdentity(host, certificate);
  if (error === undefined || isIP(host) !== 0) return error;
  const parent = /^[\w-]+\.([\w-]+)\.?$/.exec(host)?.[1];
  // Node escapes the commas within a name, so no name can imitate a separator.
  const names = certificate.subjectaltname?.toLowerCase().split(', ') ?? [];
  return parent !== undefined && names.includes(`dns:*.${parent.toLowerCase()}`)
    ? undefined
    : error;
}
