import { type Endpoint, formatEndpoint } from '../../../base/endpoint.ts';
import { createSocket, type Socket as DatagramSocket, type SocketType } from 'node:dgram';
import { once } from 'node:events';
import { type AddressInfo, createServer, isIPv6, type Server } from 'node:net';
import { type CodedError, messageOf } from '../../../base/errors.ts';
import { isUnspecified } from './advertise.ts';
import { transportError } from './transport-error.ts';

/** Attempts to find a port that is free for both TCP and UDP. */
const MAX_ATTEMPTS = 10;
/** As in memberlist, to absorb bursts. The operating system may cap it. */
const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;

export interface BoundServer {
  readonly bound: Endpoint;
  readonly server: Server;
}

export interface BoundSockets extends BoundServer {
  /** At most one socket per address family. */
  readonly datagrams: ReadonlyMap<SocketType, DatagramSocket>;
}

/**
 * Binds TCP and UDP to one port. Port 0 picks a free one. As in Go, `0.0.0.0`, `::` and an empty host all mean every
 * IPv4 and IPv6 address, or every IPv4 address on a host without IPv6. Rejects with a CodedError.
 */
export async function bindSockets(address: Endpoint): Promise<BoundSockets> {
  for (let attempt = 1; ; attempt++) {
    const { bound, server } = await bindServer(address);
    const datagrams = new Map<SocketType, DatagramSocket>();
    try {
      for (const host of datagramHosts(bound, server))
        datagrams.set(socketTypeOf(host), await bindDatagrams({ host, port: bound.port }));
      return { bound, server, datagrams };
    } catch (error) {
      server.close();
      for (const socket of datagrams.values()) socket.close();
      if (address.port !== 0 || attempt === MAX_ATTEMPTS) throw bindError('UDP', bound, error);
    }
  }
}

/** Like `bindSockets`, for TCP only. */
export async function bindServer({ host, port }: Endpoint): Promise<BoundServer> {
  // Half-open, because a response may still be pending when the client has finished writing.
  const server = createServer({ allowHalfOpen: true, noDelay: true });
  try {
    // Without a host, Node listens on both families, and falls back to IPv4.
    server.listen({ ...(isUnspecified(host) ? {} : { host }), port, exclusive: true });
    await once(server, 'listening');
  } catch (error) {
    throw bindError('TCP', { host, port }, error);
  }
  const actual = addressOf(server);
  return { bound: { host: host === '' ? actual.address : host, port: actual.port }, server };
}

export function socketTypeOf(host: string): SocketType {
  return isIPv6(host) ? 'udp6' : 'udp4';
}

function addressOf(server: Server): AddressInfo {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('server has no TCP address');
  return address;
}

/**
 * A wildcard gets one UDP socket per family. Node cannot clear `IPV6_V6ONLY` on a UDP socket, so a single one would
 * miss IPv4 packets on a host with `net.ipv6.bindv6only=1`.
 */
function datagramHosts({ host }: Endpoint, server: Server): readonly string[] {
  if (!isUnspecified(host)) return [host];
  return addressOf(server).family === 'IPv6' ? ['0.0.0.0', '::'] : ['0.0.0.0'];
}

async function bindDatagrams({ host, port }: Endpoint): Promise<DatagramSocket> {
  const socket = createSocket({
    type: socketTypeOf(host),
    ipv6Only: host === '::',
    recvBufferSize: RECEIVE_BUFFER_BYTES,
  });
  socket.bind({ address: host, port, exclusive: true });
  try {
    await once(socket, 'listening');
    return socket;
  } catch (error) {
    socket.close();
    throw error;
  }
}

function bindError(protocol: string, { host, port }: Endpoint, error: unknown): CodedError {
  const where = formatEndpoint({ host, port });
  const message = `cannot listen for the cluster on ${where} (${protocol}): ${messageOf(error)}`;
  return transportError('gossip-bind', message, { cause: error });
}
