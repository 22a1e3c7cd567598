import type { Clock } from '../../base/clock.ts';
import { abandonedLookup, DnsError, type Resolver } from '../../go/dns/resolver.ts';
import { orAborted, withTimeout } from '../../base/timeout.ts';

/** The default timeout of a dead nameserver. */
const FIRST_LOOKUP_EXTRA_MS = 5000;

/**
 * Resolves database hosts. Startup and transactions wait for a connection, so a slow lookup continues in the background
 * for the next one. Meanwhile, and while DNS fails, the last known addresses are used.
 */
export class HostAddresses {
  readonly #resolver: Resolver;
  readonly #clock: Clock;
  readonly #closing = new AbortController();
  /** Has each host that was looked up, even without success. */
  readonly #known = new Map<string, readonly string[]>();

  constructor(resolver: Resolver, clock: Clock) {
    this.#resolver = resolver;
    this.#clock = clock;
  }

  /** Rejects with `DnsError`. */
  async of(host: string, timeoutMs: number): Promise<readonly string[]> {
    const { signal } = this.#closing;
    const limitMs = timeoutMs + (this.#known.has(host) ? 0 : FIRST_LOOKUP_EXTRA_MS);
    const known = this.#known.get(host) ?? [];
    this.#known.set(host, known);
    const lookup = this.#resolver.addresses(host, signal).then((addresses) => {
      this.#known.set(host, addresses);
      return addresses;
    });
    return withTimeout(this.#clock, limitMs, 'timeout', signal, (limited) =>
      orAborted(lookup, limited).catch((error: unknown) => {
        const isRemoved = error instanceof DnsError && error.code === 'ENOTFOUND';
        if (known.length > 0 && !isRemoved && !signal.aborted) return known;
        throw limited.aborted ? abandonedLookup(host, limited) : error;
      }),
    );
  }

  /** Cancels pending lookups. */
  close(): void {
    this.#closing.abort(new Error('database connection closed'));
  }
}
