import { describe, expect, it } from '@jest/globals';
import type { Resolver } from '../dns/resolver.ts';
import { orAborted } from '../../base/timeout.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { parseHostPort, resolvePeers } from './peer-addresses.ts';

describe('parseHostPort', () => {
  it.each([
    ['10.0.0.1:9094', '10.0.0.1', 9094],
    [':9094', '', 9094],
    ['[fd00::1]:1', 'fd00::1', 1],
    ['am-0.am.svc:65535', 'am-0.am.svc', 65535],
  ])('parses %s', (text, host, port) => {
    expect(parseHostPort(text)).toEqual({ host, port });
  });

  it.each([
    ['', 'missing port in address'],
    ['am-0', 'missing port in address'],
    ['[::1]', 'missing port in address'],
    ['[::1', "missing ']' in address"],
    ['::1:9094', 'too many colons in address'],
    ['a:b:1', 'too many colons in address'],
    ['a:', 'invalid port: ""'],
    ['a:http', 'invalid port: "http"'],
    ['a:65536', 'invalid port: "65536"'],
    ['a:-1', 'invalid port: "-1"'],
  ])('rejects %j', (text, what) => {
    expect(() => parseHostPort(text)).toThrow(
      expect.objectContaining({ code: 'usage', message: `address ${text}: ${what}` }),
    );
  });
});

describe('resolvePeers', () => {
  const clock = new ManualClock();
  const { signal } = new AbortController();
  const names: Resolver = {
    addresses: async (host, limited) => {
      if (host === 'never') return orAborted(new Promise(() => undefined), limited);
      if (host === 'nowhere') throw new Error('no such host');
      return host === 'am' ? ['10.0.0.1', '10.0.0.2', 'fd00::1'] : [host];
    },
  };
  const peer = (host: string): { host: string; port: number } => ({ host, port: 9094 });
  const hosts = (found: { endpoints: readonly { host: string }[] }): string[] =>
    found.endpoints.map(({ host }) => host);

  it('returns each address once', async () => {
    const found = await resolvePeers(
      [peer('10.0.0.9'), peer('am'), peer('am')],
      names,
      clock,
      15_000,
      signal,
    );
    expect(hosts(found)).toEqual(['10.0.0.9', '10.0.0.1', '10.0.0.2', 'fd00::1']);
    expect(found.unresolved).toEqual([]);
  });

  it('writes an IPv6 address as members advertise it, and keeps a zone', async () => {
    const peers = ['FD00:0:0:0:0:0:0:1', '::ffff:10.0.0.9', 'fe80::1%eth0'].map(peer);
    const found = await resolvePeers(peers, names, clock, 15_000, signal);
    expect(hosts(found)).toEqual(['fd00::1', '10.0.0.9', 'fe80::1%eth0']);
  });

  it('reports unresolved names and continues', async () => {
    const found = await resolvePeers(
      [peer('nowhere'), peer('10.0.0.9')],
      names,
      clock,
      15_000,
      signal,
    );
    expect(hosts(found)).toEqual(['10.0.0.9']);
    expect(found.unresolved.map(({ error }) => error)).toEqual(['no such host']);
  });

  it('resolves the other names while one times out', async () => {
    const finding = resolvePeers(
      [peer('10.0.0.9'), peer('never'), peer('am'), peer('10.0.0.8')],
      names,
      clock,
      15_000,
      signal,
    );
    await clock.advance(15_000);
    const found = await finding;
    expect(hosts(found)).toEqual(['10.0.0.9', '10.0.0.1', '10.0.0.2', 'fd00::1', '10.0.0.8']);
    expect(found.unresolved.map(({ peer: { host } }) => host)).toEqual(['never']);
    expect(clock.pendingCount).toBe(0);
  });
});
