import { type Endpoint, formatEndpoint } from '../../../../base/endpoint.ts';
import type { Server, Socket } from 'node:net';
import {
  createServer,
  type SecureContextOptions,
  type Server as TlsServer,
  type TLSSocket,
} from 'node:tls';
import type { Clock } from '../../../../base/clock.ts';
import { CodedError, messageOf } from '../../../../base/errors.ts';
import { endpointOf } from '../endpoints.ts';
import type { TransportObserver } from '../observer.ts';
import type { StreamAcceptor } from '../stream-acceptor.ts';
import { transportError } from '../transport-error.ts';
import type { TransportHandler } from '../transport.ts';
import type { ClusterTls } from './cluster-tls.ts';
import { FrameReader } from './frame.ts';
import { packetSource } from './packet-source.ts';

/** Concurrent incoming connections. Each member has one for packets and one per stream. */
const MAX_CONNECTIONS = 2048;
/** TCP keepalive, to detect dead peers. */
const KEEP_ALIVE_MS = 30_000;

interface TlsAcceptorOptions {
  readonly tls: ClusterTls;
  /** Timeout of the handshake, and of the first frame. */
  readonly timeoutMs: number;
}

interface TlsAcceptorDeps {
  readonly clock: Clock;
  readonly observer: TransportObserver;
  readonly streams: StreamAcceptor;
}

/** Accepts TLS connections, and passes packets to the handler and streams to the `StreamAcceptor`. */
export class TlsAcceptor {
  readonly #options: TlsAcceptorOptions;
  readonly #deps: TlsAcceptorDeps;
  readonly #server: Server;
  readonly #tlsServer: TlsServer;
  readonly #open = new Set<Socket>();
  #context: SecureContextOptions;
  #handler: TransportHandler | undefined;

  /** `context`: the current result of `tls.server()`. */
  constructor(
    server: Server,
    context: SecureContextOptions,
    options: TlsAcceptorOptions,
    deps: TlsAcceptorDeps,
  ) {
    this.#options = options;
    this.#deps = deps;
    this.#server = server;
    this.#context = context;
    this.#tlsServer = createServer({
      ...context,
      allowHalfOpen: true,
      ...options.tls.clientAuth,
      handshakeTimeout: options.timeoutMs,
    });
    this.#tlsServer.on('secureConnection', (socket) => this.#onSecureConnection(socket));
    this.#tlsServer.on('tlsClientError', (error, socket) => {
      this.#onFailure(endpointOf(socket.remoteAddress, socket.remotePort), error);
      socket.destroy();
    });
    server.on('connection', (socket) => void this.#onConnection(socket));
    server.on('error', (error) => this.#onFailure(undefined, error));
  }

  start(handler: TransportHandler): void {
    this.#handler = handler;
  }

  close(): Promise<void> {
    this.#handler = undefined;
    for (const socket of this.#open) socket.destroy();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  /** Reloads the certificates, which may have changed since the last connection. */
  async #onConnection(socket: Socket): Promise<void> {
    const from = endpointOf(socket.remoteAddress, socket.remotePort);
    socket.on('error', () => undefined);
    if (this.#handler === undefined || this.#open.size >= MAX_CONNECTIONS) {
      socket.destroy();
      if (this.#handler !== undefined)
        this.#onFailure(from, transportError('gossip-busy', 'too many connections'));
      return;
    }
    this.#open.add(socket);
    socket.once('close', () => this.#open.delete(socket));
    socket.setKeepAlive(true, KEEP_ALIVE_MS);
    try {
      const context = await this.#options.tls.server();
      if (context !== this.#context) this.#tlsServer.setSecureContext(context);
      this.#context = context;
    } catch (error) {
      // Keep using the previous certificates.
      this.#onFailure(undefined, error);
    }
    if (!socket.destroyed) this.#tlsServer.emit('connection', socket);
  }

  #onSecureConnection(socket: TLSSocket): void {
    const from = endpointOf(socket.remoteAddress, socket.remotePort);
    socket.on('error', (error) => this.#onFailure(from, error));
    const rejectionReason = this.#options.tls.rejectionReason(socket);
    if (rejectionReason === undefined) this.#read(socket, from);
    else {
      this.#onFailure(from, transportError('gossip-unauthorized', rejectionReason));
      socket.destroy();
    }
  }

  #read(socket: TLSSocket, from: Endpoint): void {
    const reader = new FrameReader();
    const timer = this.#deps.clock.after(this.#options.timeoutMs, () => socket.destroy());
    const onData = (chunk: Uint8Array): void => {
      try {
        reader.push(chunk);
        for (let frame = reader.next(); frame !== undefined; frame = reader.next()) {
          timer.cancel();
          if (frame.kind === 'packet') this.#onPacket(frame.bytes, packetSource(frame.from, from));
          else {
            socket.off('data', onData);
            socket.off('end', onEnd);
            this.#deps.streams.accept(socket, from, reader.rest);
            return;
          }
        }
      } catch (error) {
        this.#onFailure(from, error);
        socket.destroy();
      }
    };
    const onEnd = (): void => void socket.destroy();
    socket.on('data', onData);
    socket.once('end', onEnd);
    socket.once('close', () => timer.cancel());
  }

  #onPacket(bytes: Uint8Array, from: Endpoint): void {
    this.#deps.observer.packet('inbound', bytes.length);
    this.#handler?.packet(bytes, from);
  }

  #onFailure(from: Endpoint | undefined, error: unknown): void {
    const coded =
      error instanceof CodedError
        ? error
        : transportError('gossip-broken-off', messageOf(error), { cause: error });
    const peer = from === undefined ? '' : formatEndpoint(from);
    this.#deps.observer.failed('inbound', 'packet', peer, coded);
  }
}
