import { isIP } from 'node:net';

/** The defaults and limits of resolv.conf(5). */
const DEFAULT_NAMESERVERS = ['127.0.0.1', '::1'];
const MAX_NAMESERVERS = 3;
const OPTIONS = {
  ndots: { initial: 1, min: 0, max: 15 },
  timeout: { initial: 5, min: 1, max: 30 },
  attempts: { initial: 2, min: 1, max: 5 },
};

export interface ResolvConf {
  readonly nameservers: readonly string[];
  readonly search: readonly string[];
  /** A name with fewer dots is tried with the search domains first. */
  readonly ndots: number;
  /** For one query to one nameserver. */
  readonly timeoutMs: number;
  /** How often each nameserver is asked. */
  readonly attempts: number;
  readonly rotate: boolean;
  readonly queriesIpv6: boolean;
  /** Whether the AAAA query waits for the A query, for networks that lose one of two simultaneous queries. */
  readonly isSequential: boolean;
}

/** Without a `search` or `domain` line, the search list is the domain of `hostname`. */
export function parseResolvConf(text: string, hostname: string): ResolvConf {
  const lines = text.split('\n').map((line) =>
    line
      .replace(/[#;].*/, '')
      .trim()
      .split(/\s+/),
  );
  const valuesOf = (...keys: string[]): string[][] =>
    lines.filter(([key = '']) => keys.includes(key)).map((line) => line.slice(1));
  const nameservers = valuesOf('nameserver').flatMap(([address = '']) =>
    isIP(address) === 0 ? [] : address,
  );
  const search = valuesOf('search', 'domain').at(-1) ?? [hostname.split('.').slice(1).join('.')];
  const options = valuesOf('options').flat();
  const numeric = (name: keyof typeof OPTIONS): number => {
    const { initial, min, max } = OPTIONS[name];
    const given = parseInt(
      options.findLast((each) => each.startsWith(`${name}:`))?.slice(name.length + 1) ?? '',
    );
    return Number.isNaN(given) ? initial : Math.min(max, Math.max(min, given));
  };
  return {
    nameservers:
      nameservers.length > 0 ? nameservers.slice(0, MAX_NAMESERVERS) : DEFAULT_NAMESERVERS,
    search: search.map((domain) => domain.replace(/\.$/, '')).filter((domain) => domain !== ''),
    ndots: numeric('ndots'),
    timeoutMs: numeric('timeout') * 1000,
    attempts: numeric('attempts'),
    rotate: options.includes('rotate'),
    queriesIpv6: !options.includes('no-aaaa'),
    isSequential: options.includes('single-request') || options.includes('single-request-reopen'),
  };
}

/** The names to query for `host`, in order. A final dot disables the search list. */
export function namesToQuery(host: string, { search, ndots }: ResolvConf): string[] {
  if (host.endsWith('.')) return [host.slice(0, -1)];
  const searched = search.map((domain) => `${host}.${domain}`);
  return host.split('.').length > ndots ? [host, ...searched] : [...searched, host];
}
