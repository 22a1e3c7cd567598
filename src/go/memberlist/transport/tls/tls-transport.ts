import { type Endpoint, formatEndpoint } from '../../../../base/endpoint.ts';
import type { Duplex } from 'node:stream';
import { isIP } from 'node:net';
import { connect, type ConnectionOptions } from 'node:tls';
import type { Clock } from '../../../../base/clock.ts';
import { CodedError, messageOf } from '../../../../base/errors.ts';
import type { StreamMessage } from '../../wire/messages.ts';
import { wireError } from '../../wire/wire-error.ts';
import { bindServer } from '../bind.ts';
import type { NodeTransportOptions } from '../node-transport.ts';
import type { TransportObserver } from '../observer.ts';
import { StreamAcceptor } from '../stream-acceptor.ts';
import { StreamRequester } from '../stream-request.ts';
import { transportError } from '../transport-error.ts';
import type { Transport, TransportHandler } from '../transport.ts';
import type { ClusterTls } from './cluster-tls.ts';
import { ConnectionPool } from './connection-pool.ts';
import { encodeFrame } from './frame.ts';
import { PacketConnection } from './packet-connection.ts';
import { TlsAcceptor } from './tls-acceptor.ts';

interface Deps {
  readonly clock: Clock;
  readonly observer: TransportObserver;
}

/**
 * Opens a transport that carries both packets and streams over TLS, like Alertmanager's `--cluster.tls-config`.
 * Rejects with a CodedError.
 */
export async function openTlsTransport(
  options: NodeTransportOptions,
  tls: ClusterTls,
  { clock, observer }: Deps,
): Promise<Transport> {
  const context = await tls.server();
  const { bound, server } = await bindServer(options.listen);
  const streams = new StreamAcceptor(options, { clock, observer });
  const { timeoutMs } = options;
  try {
    const deps = { clock, observer, streams };
    const acceptor = new TlsAcceptor(server, context, { tls, timeoutMs }, deps);
    const requester = new StreamRequester(options, clock);
    return new TlsTransport(bound, {
      tls,
      timeoutMs,
      acceptor,
      streams,
      requester,
      clock,
      observer,
    });
  } catch (error) {
    server.close();
    throw transportError('gossip-bind', `invalid cluster TLS certificates: ${messageOf(error)}`, {
      cause: error,
    });
  }
}

interface Parts extends Deps {
  readonly tls: ClusterTls;
  readonly timeoutMs: number;
  readonly acceptor: TlsAcceptor;
  readonly streams: StreamAcceptor;
  readonly requester: StreamRequester;
}

class TlsTransport implements Transport {
  readonly bound: Endpoint;
  readonly #parts: Parts;
  readonly #pool = new ConnectionPool();
  readonly #from: string;
  #isClosed = false;

  constructor(bound: Endpoint, parts: Parts) {
    this.bound = bound;
    this.#parts = parts;
    this.#from = formatEndpoint(bound);
  }

  start(handler: TransportHandler): void {
    this.#parts.acceptor.start(handler);
    this.#parts.streams.start(handler);
  }

  send(to: Endpoint, bytes: Uint8Array): void {
    if (this.#isClosed) return;
    const address = formatEndpoint(to);
    const connection = this.#pool.get(address, (closed) => this.#packetConnection(to, closed));
    connection.send(encodeFrame({ kind: 'packet', from: this.#from, bytes }), bytes.length);
  }

  #packetConnection(to: Endpoint, closed: () => void): PacketConnection {
    const { observer } = this.#parts;
    return new PacketConnection(() => this.#dial(to), {
      written: (bytes) => observer.packet('outbound', bytes),
      lost: (error) => observer.failed('outbound', 'packet', formatEndpoint(to), error),
      closed,
    });
  }

  async request(
    to: Endpoint,
    message: StreamMessage,
    timeoutMs: number,
  ): Promise<StreamMessage | undefined> {
    const { requester, observer } = this.#parts;
    const options = await this.#clientOptions(to);
    return requester.request(
      { to, message, timeoutMs },
      () => {
        observer.stream('outbound');
        return connect(options);
      },
      writeStreamFrame,
    );
  }

  async close(): Promise<void> {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#pool.close();
    this.#parts.requester.close();
    this.#parts.streams.close();
    await this.#parts.acceptor.close();
  }

  /** Destroys the socket if the handshake does not finish within the timeout. */
  async #dial(to: Endpoint): Promise<Duplex> {
    const { clock, timeoutMs } = this.#parts;
    const socket = connect(await this.#clientOptions(to));
    const timer = clock.after(timeoutMs, () =>
      socket.destroy(
        transportError('gossip-timeout', `connection to ${formatEndpoint(to)} timed out`),
      ),
    );
    socket.once('secureConnect', () => timer.cancel());
    socket.once('close', () => timer.cancel());
    return socket;
  }

  /** Uses the current certificates. Rejects with a CodedError. */
  async #clientOptions(to: Endpoint): Promise<ConnectionOptions> {
    if (isIP(to.host) === 0)
      throw wireError('gossip-address', `invalid address "${to.host}": expected an IP address`);
    try {
      return { ...(await this.#parts.tls.client(to.host)), ...to };
    } catch (error) {
      if (error instanceof CodedError) throw error;
      throw transportError('gossip-unreachable', messageOf(error), { cause: error });
    }
  }
}

/** The frame needs a separate TLS record: Alertmanager discards anything else in the same record. */
function writeStreamFrame(socket: Duplex): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.write(encodeFrame({ kind: 'stream' }), (error) => {
      if (error) reject(error);
      else resolve();
    });
  });
}
