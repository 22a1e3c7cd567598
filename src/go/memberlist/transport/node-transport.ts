import { type Endpoint, formatEndpoint } from '../../../base/endpoint.ts';
import { connect, isIP, type Server } from 'node:net';
import type { Clock } from '../../../base/clock.ts';
import { CodedError, messageOf } from '../../../base/errors.ts';
import { wireError } from '../wire/wire-error.ts';
import type { StreamMessage } from '../wire/messages.ts';
import { bindSockets, type BoundSockets, socketTypeOf } from './bind.ts';
import { asIPv6, endpointOf } from './endpoints.ts';
import type { TransportObserver } from './observer.ts';
import { StreamAcceptor } from './stream-acceptor.ts';
import { StreamRequester } from './stream-request.ts';
import { transportError } from './transport-error.ts';
import type { Transport, TransportHandler } from './transport.ts';

export interface NodeTransportOptions {
  /** Listen address for UDP and TCP. Port 0 picks a free port, and a wildcard host means all addresses. */
  readonly listen: Endpoint;
  readonly label: string;
  /** Whether stream messages are compressed. */
  readonly compress: boolean;
  /** Timeout of a request on an incoming stream. */
  readonly timeoutMs: number;
}

interface Deps {
  readonly clock: Clock;
  readonly observer: TransportObserver;
}

/** Binds UDP and TCP on one port. Rejects with a CodedError. */
export async function openNodeTransport(
  options: NodeTransportOptions,
  deps: Deps,
): Promise<Transport> {
  return new NodeTransport(await bindSockets(options.listen), options, deps);
}

class NodeTransport implements Transport {
  readonly bound: Endpoint;
  readonly #datagrams: BoundSockets['datagrams'];
  readonly #server: Server;
  readonly #observer: TransportObserver;
  readonly #acceptor: StreamAcceptor;
  readonly #requester: StreamRequester;
  #handler: TransportHandler | undefined;
  #isClosed = false;

  constructor(
    { bound, datagrams, server }: BoundSockets,
    options: NodeTransportOptions,
    { clock, observer }: Deps,
  ) {
    this.bound = bound;
    this.#datagrams = datagrams;
    this.#server = server;
    this.#observer = observer;
    this.#acceptor = new StreamAcceptor(options, { clock, observer });
    this.#requester = new StreamRequester(options, clock);
    for (const socket of datagrams.values()) {
      socket.on('message', (bytes, { address, port }) => this.#packet(bytes, address, port));
      socket.on('error', (error) => this.#onFailure('inbound', 'packet', '', socketError(error)));
    }
    server.on('connection', (socket) => {
      this.#acceptor.accept(socket, endpointOf(socket.remoteAddress, socket.remotePort));
    });
    server.on('error', (error) => this.#onFailure('inbound', 'stream', '', socketError(error)));
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
    this.#acceptor.start(handler);
  }

  send(to: Endpoint, bytes: Uint8Array): void {
    if (this.#isClosed) return;
    const failed = (error: unknown): void =>
      this.#onFailure('outbound', 'packet', formatEndpoint(to), socketError(error));
    try {
      checkAddress(to);
      const type = this.#datagrams.has('udp4') ? socketTypeOf(to.host) : 'udp6';
      const socket = this.#datagrams.get(type);
      if (socket === undefined) throw new Error('not listening on an IPv6 address');
      socket.send(bytes, to.port, type === 'udp6' ? asIPv6(to.host) : to.host, (error) => {
        if (error) failed(error);
        else this.#observer.packet('outbound', bytes.length);
      });
    } catch (error) {
      // `send` throws on an invalid port.
      failed(error);
    }
  }

  request(
    to: Endpoint,
    message: StreamMessage,
    timeoutMs: number,
  ): Promise<StreamMessage | undefined> {
    return this.#requester.request({ to, message, timeoutMs }, () => {
      checkAddress(to);
      this.#observer.stream('outbound');
      return connect({ ...to, noDelay: true, allowHalfOpen: true });
    });
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#handler = undefined;
    this.#acceptor.close();
    this.#requester.close();
    const sockets = [this.#server, ...this.#datagrams.values()];
    await Promise.all(
      sockets.map((socket) => new Promise<void>((resolve) => socket.close(() => resolve()))),
    );
  }

  #packet(bytes: Uint8Array, address: string, port: number): void {
    if (this.#handler === undefined) return;
    this.#observer.packet('inbound', bytes.length);
    const from = endpointOf(address, port);
    try {
      this.#handler.packet(bytes, from);
    } catch (error) {
      this.#onFailure('inbound', 'packet', formatEndpoint(from), socketError(error));
    }
  }

  #onFailure(
    direction: 'inbound' | 'outbound',
    what: 'packet' | 'stream',
    peer: string,
    error: CodedError,
  ): void {
    this.#observer.failed(direction, what, peer, error);
  }
}

/** The transport does not resolve DNS names. */
function checkAddress({ host }: Endpoint): void {
  if (isIP(host) === 0)
    throw wireError('gossip-address', `invalid address "${host}": expected an IP address`);
}

function socketError(error: unknown): CodedError {
  if (error instanceof CodedError) return error;
  return transportError('gossip-unreachable', messageOf(error), { cause: error });
}
