import type { AddressInfo } from 'node:net';
import { describe, expect, it } from '@jest/globals';
import { NodeClock } from '../../base/node/node-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { closeServers, listenOn, systemdSockets } from './listeners.ts';

/** Listens on the hosts, requests the IPv4 and IPv6 loopback addresses, and closes the listeners again. */
async function requestBothFamilies(
  hosts: readonly string[],
  port = 0,
): Promise<{ port: number; statuses: number[] }> {
  const servers = await listenOn(
    hosts.map((host) => ({ host, port, text: host })),
    { handle: (_, response) => response.end(), tlsSettings: undefined, logger: new MemoryLogger() },
  );
  try {
    const bound = servers[0]?.address() as AddressInfo;
    const responses = await Promise.all(
      ['127.0.0.1', '[::1]'].map((host) =>
        fetch(`http://${host}:${bound.port}`, { headers: { connection: 'close' } }),
      ),
    );
    return { port: bound.port, statuses: responses.map(({ status }) => status) };
  } finally {
    await closeServers(servers, new NodeClock(), 0);
  }
}

describe('a wildcard listen address', () => {
  it.each(['', '0.0.0.0', '::'])('"%s" accepts IPv4 and IPv6 connections', async (host) => {
    expect((await requestBothFamilies([host])).statuses).toEqual([200, 200]);
  });

  it('0.0.0.0 can share its port with an IPv6 listen address', async () => {
    const { port } = await requestBothFamilies(['']);
    expect((await requestBothFamilies(['0.0.0.0', '::1'], port)).statuses).toEqual([200, 200]);
  });
});

describe('systemd socket activation', () => {
  it('starts at descriptor 3', () => {
    const environment = { LISTEN_PID: '42', LISTEN_FDS: '2' };
    expect(systemdSockets(environment, 42)).toEqual([{ fd: 3 }, { fd: 4 }]);
  });

  it.each([
    [{}],
    [{ LISTEN_PID: '42' }],
    [{ LISTEN_PID: '42', LISTEN_FDS: '0' }],
    [{ LISTEN_PID: '42', LISTEN_FDS: 'x' }],
    [{ LISTEN_PID: '43', LISTEN_FDS: '1' }],
  ])('fails with %j', (environment) => {
    expect(() => systemdSockets(environment, 42)).toThrow('no socket activation file descriptors');
  });
});
