import { isIP, type LookupFunction } from 'node:net';
import { CodedError, messageOf } from '../../base/errors.ts';

export interface Resolver {
  /**
   * The addresses of a host name or IP address, preferred address first. Rejects with `DnsError` if there are none, and
   * as soon as `signal` aborts. A pending lookup keeps the process alive.
   */
  addresses(host: string, signal: AbortSignal): Promise<readonly string[]>;
}

/** The codes of `getaddrinfo` for a name that does not exist, and for a temporary failure. */
export type DnsErrorCode = 'ENOTFOUND' | 'EAI_AGAIN';

export class DnsError extends CodedError {
  override readonly name = 'DnsError';

  constructor(code: DnsErrorCode, host: string, reason: string) {
    super(code, `DNS lookup of ${host}: ${reason}`);
  }
}

/** The error of a caller that stopped waiting for a lookup. */
export function abandonedLookup(host: string, signal: AbortSignal): DnsError {
  return new DnsError('EAI_AGAIN', host, messageOf(signal.reason));
}

/** The `lookup` option of `net.connect`, for libraries that open their own connections. */
export function lookupWith(resolver: Resolver, signal: AbortSignal): LookupFunction {
  return (host, { all }, done) => {
    resolver.addresses(host, signal).then(
      (addresses) => {
        const [first = ''] = addresses;
        if (all === true)
          done(
            null,
            addresses.map((address) => ({ address, family: isIP(address) })),
          );
        else done(null, first, isIP(first));
      },
      (error: unknown) => done(error as DnsError, ''),
    );
  };
}
