import { isIP } from 'node:net';
import type { Clock } from '../../base/clock.ts';
import { orAborted } from '../../base/timeout.ts';
import { DnsSearch } from './dns-search.ts';
import { hostsKey, parseHosts, parseHostSources } from './name-files.ts';
import type { NameServices } from './name-services.ts';
import { parseResolvConf, type ResolvConf } from './resolv-conf.ts';
import { abandonedLookup, DnsError, type Resolver } from './resolver.ts';

/** How long the parsed files are used before they are read again. Same as in Go. */
const SETTINGS_LIFETIME_MS = 5000;

interface Settings {
  readonly conf: ResolvConf;
  readonly hosts: ReadonlyMap<string, readonly string[]>;
  readonly sources: readonly string[];
}

/** A lookup in progress, which is cancelled when its last caller stops waiting. */
interface Lookup {
  readonly result: Promise<readonly string[]>;
  readonly cancel: AbortController;
  callers: number;
}

/**
 * Resolves names from the hosts file and DNS, as Go's resolver does. Node's `dns.lookup` runs only two lookups at a
 * time and cannot cancel them, so one slow name would delay all others, and the exit of the process. Callers
 * share a pending lookup; answers are not cached.
 */
export class StubResolver implements Resolver {
  readonly #services: NameServices;
  readonly #clock: Clock;
  readonly #pending = new Map<string, Lookup>();
  /** Calls of `getaddrinfo`, which outlive a cancelled lookup. Sharing them limits a name to one thread. */
  readonly #systemLookups = new Map<string, Promise<readonly string[]>>();
  #settings: { readonly value: Promise<Settings>; readonly expiresAtMs: number } | undefined;
  #lookups = 0;

  constructor(services: NameServices, clock: Clock) {
    this.#services = services;
    this.#clock = clock;
  }

  async addresses(host: string, signal: AbortSignal): Promise<readonly string[]> {
    if (isIP(host) !== 0) return [host];
    const lookup = this.#pending.get(host) ?? this.#start(host);
    lookup.callers++;
    try {
      return await orAborted(lookup.result, signal);
    } catch (error) {
      throw signal.aborted ? abandonedLookup(host, signal) : error;
    } finally {
      if (--lookup.callers === 0) {
        this.#pending.delete(host);
        lookup.cancel.abort();
      }
    }
  }

  #start(host: string): Lookup {
    const cancel = new AbortController();
    const lookup = { result: this.#lookUp(host, cancel.signal), cancel, callers: 0 };
    this.#pending.set(host, lookup);
    return lookup;
  }

  async #lookUp(host: string, signal: AbortSignal): Promise<readonly string[]> {
    const { conf, hosts, sources } = await this.#currentSettings();
    const dns = new DnsSearch(this.#rotated(conf), this.#services, this.#clock, signal);
    for (const source of sources) {
      let found: readonly string[] = [];
      if (source === 'files') found = hosts.get(hostsKey(host)) ?? [];
      if (source === 'dns') found = await dns.addresses(host);
      if (found.length > 0) return found;
    }
    // Only the C library knows sources such as mDNS. It would wait for a silent nameserver again, and hold a thread.
    const hasOtherSources = sources.some((source) => source !== 'files' && source !== 'dns');
    const mayHelp = hasOtherSources || dns.isInconclusive;
    if (mayHelp && !(await dns.hasSilentNameserver()) && !signal.aborted) {
      const found = await this.#systemLookup(host);
      if (found.length > 0) return found;
    }
    if (dns.failures.size === 0) throw new DnsError('ENOTFOUND', host, 'no such host');
    throw new DnsError('EAI_AGAIN', host, [...dns.failures].join('; '));
  }

  #systemLookup(host: string): Promise<readonly string[]> {
    const result =
      this.#systemLookups.get(host) ??
      this.#services.lookUp(host).finally(() => this.#systemLookups.delete(host));
    this.#systemLookups.set(host, result);
    return result;
  }

  #rotated(conf: ResolvConf): ResolvConf {
    const { nameservers, rotate } = conf;
    const first = rotate ? this.#lookups++ % nameservers.length : 0;
    return { ...conf, nameservers: [...nameservers.slice(first), ...nameservers.slice(0, first)] };
  }

  #currentSettings(): Promise<Settings> {
    const nowMs = this.#clock.monotonic();
    if (this.#settings === undefined || nowMs >= this.#settings.expiresAtMs)
      this.#settings = { value: this.#readSettings(), expiresAtMs: nowMs + SETTINGS_LIFETIME_MS };
    return this.#settings.value;
  }

  async #readSettings(): Promise<Settings> {
    const { resolvConf, hosts, nsswitch } = await this.#services.readFiles();
    const conf = parseResolvConf(resolvConf, this.#services.hostname());
    // Node cannot query a link-local nameserver, because it drops the interface from the address.
    const isLinkLocal = conf.nameservers.some((address) => address.includes('%'));
    const sources = [...parseHostSources(nsswitch), ...(isLinkLocal ? ['getaddrinfo'] : [])];
    return { conf, hosts: parseHosts(hosts), sources };
  }
}
