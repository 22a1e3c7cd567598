import { type Endpoint, formatEndpoint } from '../../../base/endpoint.ts';
import { createSocket, type Socket as DatagramSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, isIPv6, type Server } from 'node:net';
import { type CodedError, messageOf } from '../../../base/errors.ts';
import { transportError } from './transport-error.ts';

/** Attempts to find a port that is free for both TCP and UDP. */
const MAX_ATTEMPTS = 10;
/** As in memberlist, to absorb bursts. The operating system may cap it. */
const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;

export interface BoundSockets {
  readonly bound: Endpoint;
  readonly datagrams: DatagramSocket;
  readonly server: Server;
}

/**
 * Binds TCP and UDP to one port. Port 0 picks a free one, and an empty host means all addresses. Rejects with a
 * CodedError.
 */
export async function bindSockets(address: Endpoint): Promise<BoundSockets> {
  for (let attempt = 1; ; attempt++) {
    const { bound, server } = await bindServer(address);
    try {
      return { bound, server, datagrams: await bindDatagrams(bound) };
    } catch (error) {
      server.close();
      if (address.port !== 0 || attempt === MAX_ATTEMPTS) throw bindError('UDP', bound, error);
    }
  }
}

/** Like `bindSockets`, for TCP only. */
export async function bindServer(
  address: Endpoint,
): Promise<{ readonly bound: Endpoint; readonly server: Server }> {
  try {
    return await listen(address.host === '' ? { ...address, host: '::' } : address);
  } catch (error) {
    // `::` fails on a machine without IPv6.
    if (address.host !== '') throw bindError('TCP', address, error);
    return listen({ ...address, host: '0.0.0.0' }).catch((second: unknown) => {
      throw bindError('TCP', address, second);
    });
  }
}

async function listen(
  requested: Endpoint,
): Promise<{ readonly bound: Endpoint; readonly server: Server }> {
  // Half-open, because a response may still be pending when the client has finished writing.
  const server = createServer({ allowHalfOpen: true, noDelay: true });
  server.listen({ ...requested, exclusive: true });
  await once(server, 'listening');
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('server has no TCP address');
  return { bound: { host: requested.host, port: address.port }, server };
}

async function bindDatagrams({ host, port }: Endpoint): Promise<DatagramSocket> {
  const socket = createSocket({
    type: isIPv6(host) ? 'udp6' : 'udp4',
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
