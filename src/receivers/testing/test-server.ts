import { once } from 'node:events';
import {
  createServer,
  type IncomingMessage,
  type RequestListener,
  type ServerResponse,
} from 'node:http';
import { createSecureServer } from 'node:http2';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo, Server, Socket } from 'node:net';
import { fixture } from './certificates.ts';

export interface Received {
  readonly method: string;
  readonly url: string;
  readonly version: string;
  /** Includes `host` with HTTP/2 too. */
  readonly headers: IncomingMessage['headers'];
  readonly rawHeaders: readonly string[];
  readonly body: string;
  readonly socket: Socket;
}

export type Responder = (request: Received, response: ServerResponse) => void;

/** The protocols of hosted services, both over TLS. Contract tests run with each. */
export const PROTOCOLS = ['HTTP/2', 'HTTP/1.1'] as const;
export type Protocol = (typeof PROTOCOLS)[number] | 'plain HTTP';

/** A loopback server that records its requests. */
export interface TestServer {
  readonly port: number;
  /** `https://localhost:port`, or `http://127.0.0.1:port` for plain HTTP. */
  readonly origin: string;
  readonly received: readonly Received[];
  /** The number of connections opened so far. */
  connections(): number;
  /** Resolves when the connections that are open now have closed. */
  disconnected(): Promise<void>;
  close(): Promise<void>;
}

export interface ServerOptions {
  readonly respond?: Responder;
  /** Defaults to HTTP/2, which also serves clients that only offer HTTP/1.1. */
  readonly protocol?: Protocol;
  readonly tls?: {
    /** The certificate and key default to the `server` fixture. */
    readonly cert?: string;
    readonly key?: string;
    readonly clientCa?: string;
    readonly ciphers?: string;
    readonly ecdhCurve?: string;
    readonly maxVersion?: 'TLSv1.2';
    readonly settings?: { readonly maxConcurrentStreams: number };
  };
  /** Handles CONNECT requests. */
  readonly onConnect?: (request: IncomingMessage, socket: Socket, head: Buffer) => void;
}

const ok: Responder = (_request, response) => void response.end();

/**
 * Starts a server that responds with 200 unless `respond` is given. By default it is reached as a hosted service is:
 * by host name, over TLS, with a certificate from an intermediate CA.
 */
export async function startServer(options: ServerOptions = {}): Promise<TestServer> {
  const received: Received[] = [];
  const server = makeServer(options, (request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const { method = '', url = '', httpVersion: version, rawHeaders, socket } = request;
      const headers = { host: String(request.headers[':authority']), ...request.headers };
      const body = Buffer.concat(chunks).toString('utf8');
      const whole = { method, url, version, headers, rawHeaders, body, socket };
      // Jest would take minutes to print the socket in the diff of a failed assertion.
      received.push(Object.defineProperty(whole, 'socket', { enumerable: false }));
      (options.respond ?? ok)(whole, response);
    });
  });
  if (options.onConnect !== undefined) server.on('connect', options.onConnect);
  const listening = await listen(server);
  const base = options.protocol === 'plain HTTP' ? 'http://127.0.0.1' : 'https://localhost';
  return { ...listening, origin: `${base}:${listening.port}`, received };
}

function makeServer({ protocol, tls = {} }: ServerOptions, listener: RequestListener): Server {
  if (protocol === 'plain HTTP') return createServer(listener);
  const secure = {
    cert: tls.cert ?? fixture('server'),
    key: tls.key ?? fixture('server-key'),
    // Allows a legacy certificate.
    ciphers: 'DEFAULT@SECLEVEL=0',
    ...(tls.clientCa !== undefined && {
      ca: tls.clientCa,
      requestCert: true,
      rejectUnauthorized: true,
    }),
    ...(tls.ecdhCurve !== undefined && { ecdhCurve: tls.ecdhCurve }),
    ...(tls.maxVersion !== undefined && { maxVersion: tls.maxVersion }),
  };
  if (protocol === 'HTTP/1.1') return createTlsServer(secure, listener);
  // The HTTP/2 compatibility API covers the parts of HTTP/1.1 that are used here.
  return createSecureServer(
    { ...secure, allowHTTP1: true, settings: tls.settings ?? {} },
    listener as never,
  );
}

/** Listens on a free loopback port. `close` also ends open connections. */
export async function listen(
  server: Server,
  port = 0,
): Promise<Omit<TestServer, 'origin' | 'received'>> {
  const sockets = new Set<Socket>();
  let opened = 0;
  server.on('connection', (socket: Socket) => {
    opened++;
    sockets.add(socket);
    socket.on('error', () => undefined);
    socket.on('close', () => sockets.delete(socket));
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    connections: () => opened,
    disconnected: async () => {
      const closing = [...sockets].map((each) => new Promise((done) => each.once('close', done)));
      await Promise.all(closing);
    },
    close: async () => {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()));
      for (const socket of sockets) socket.destroy();
      await closed;
    },
  };
}
