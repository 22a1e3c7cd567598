import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';
import type { Clock } from '../../../base/clock.ts';
import type { Resolver } from '../../dns/resolver.ts';
import type { Endpoint } from '../../../base/endpoint.ts';
import { resolvePeers } from '../peer-addresses.ts';
import type { MachineNetwork, NetworkRoute } from './advertise.ts';
import { socketTypeOf } from './bind.ts';

/** Short, because startup waits for the lookups. */
const RESOLVE_TIMEOUT_MS = 2000;

export function nodeNetwork(resolver: Resolver, clock: Clock): MachineNetwork {
  return {
    addresses: () =>
      Object.entries(networkInterfaces()).flatMap(([interfaceName, addresses = []]) =>
        addresses
          .filter(({ internal }) => !internal)
          .map(({ address, cidr }) => ({
            interfaceName,
            address,
            prefix: Number(cidr?.split('/')[1] ?? 0),
          })),
      ),
    routesTo: async (hosts) => {
      const never = new AbortController().signal;
      const { endpoints } = await resolvePeers(hosts, resolver, clock, RESOLVE_TIMEOUT_MS, never);
      return (await Promise.all(endpoints.map(routeTo))).filter((route) => route !== undefined);
    },
  };
}

/** Connecting a UDP socket makes the kernel select the source address, and sends nothing. */
async function routeTo({ host, port }: Endpoint): Promise<NetworkRoute | undefined> {
  const socket = createSocket(socketTypeOf(host));
  try {
    socket.connect(port, host);
    await once(socket, 'connect');
    return { destination: socket.remoteAddress().address, source: socket.address().address };
  } catch {
    return undefined;
  } finally {
    socket.close();
  }
}
