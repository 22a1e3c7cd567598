import {
  lookup,
  NODATA,
  NOTFOUND,
  REFUSED,
  Resolver as DnsClient,
  SERVFAIL,
} from 'node:dns/promises';
import { readFile } from 'node:fs/promises';
import { hostname, networkInterfaces } from 'node:os';
import type { Clock } from '../../base/clock.ts';
import type { NameServices } from '../dns/name-services.ts';
import type { Resolver } from '../dns/resolver.ts';
import { StubResolver } from '../dns/stub-resolver.ts';

/** Longer than the longest timeout of resolv.conf, which `DnsSearch` applies. */
const QUERY_TIMEOUT_MS = 60_000;
/** Other systems keep their DNS settings elsewhere. */
const ONLY_GETADDRINFO = { resolvConf: '', hosts: '', nsswitch: 'hosts: getaddrinfo' };

const FAILURES: Readonly<Record<string, string>> = {
  ECONNREFUSED: 'connection refused',
  ESERVFAIL: 'SERVFAIL',
  EREFUSED: 'REFUSED',
};

const NODE_NAME_SERVICES: NameServices = {
  async readFiles() {
    if (process.platform !== 'linux') return ONLY_GETADDRINFO;
    const read = (name: string): Promise<string> =>
      readFile(`/etc/${name}`, 'utf8').catch(() => '');
    const [resolvConf, hosts, nsswitch] = await Promise.all([
      read('resolv.conf'),
      read('hosts'),
      read('nsswitch.conf'),
    ]);
    const { LOCALDOMAIN, RES_OPTIONS = '' } = process.env;
    const search = LOCALDOMAIN === undefined ? '' : `search ${LOCALDOMAIN}`;
    return {
      resolvConf: [resolvConf, search, `options ${RES_OPTIONS}`].join('\n'),
      hosts,
      nsswitch,
    };
  },

  hostname,

  prefersIpv6() {
    try {
      // 2000::/3
      return Object.values(networkInterfaces())
        .flat()
        .some((each) => /^[23][\da-f]{3}:/.test(each?.address ?? ''));
    } catch {
      // A sandbox may deny access to the interfaces.
      return false;
    }
  },

  async query(nameserver, name, type, signal) {
    try {
      // A shared client would shorten its timeout after fast answers, and could not cancel a single query.
      const client = new DnsClient({
        timeout: QUERY_TIMEOUT_MS,
        maxTimeout: QUERY_TIMEOUT_MS,
        tries: 1,
      });
      client.setServers([nameserver]);
      signal.addEventListener('abort', () => client.cancel());
      return { addresses: await client.resolve(name, type) };
    } catch (error) {
      const { code = 'failed' } = error as NodeJS.ErrnoException;
      if (code === NOTFOUND) return { addresses: [] };
      // Node hides the flags that distinguish a missing record from a nameserver that does not recurse.
      if (code === NODATA) return { addresses: [], isInconclusive: true };
      // It also rejects some responses that the C library accepts.
      return {
        failure: FAILURES[code] ?? code,
        isInconclusive: code !== SERVFAIL && code !== REFUSED,
      };
    }
  },

  async lookUp(host) {
    const found = await lookup(host, { all: true }).catch(() => []);
    return found.map(({ address }) => address);
  },
};

/** The resolver for all outgoing connections. */
export function nodeResolver(clock: Clock): Resolver {
  return new StubResolver(NODE_NAME_SERVICES, clock);
}
