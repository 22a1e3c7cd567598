import { createServer as createHttps } from 'node:https';
import type { RequestListener, ServerOptions } from 'node:http';
import {
  createSecureServer as createHttp2,
  type SecureServerOptions,
  type ServerHttp2Session,
} from 'node:http2';
import type { Server as TlsServer, TLSSocket } from 'node:tls';
import {
  clientCertificateOptions,
  certificateProblem,
  markUncertified,
} from '../web-auth/client-certificate.ts';
import type { TlsMaterial } from '../web-auth/tls-material.ts';
import type { Logger } from '../../base/logger.ts';
import { clientAddress } from './client-address.ts';
import { type ClientError, rejectRequest } from './client-errors.ts';

/** Go's flow control window. Node's 64 KiB per round trip would throttle a distant Prometheus. */
const WINDOW_BYTES = 1024 * 1024;

/**
 * A reverse proxy sends the requests of all its clients over one connection, so limits apply to each stream where
 * possible: a limit on the connection lets one client block the alerts of the others.
 */
const HTTP2 = {
  allowHTTP1: true,
  settings: {
    // As in Go.
    maxConcurrentStreams: 250,
    initialWindowSize: WINDOW_BYTES,
    // nghttp2 closes the connection on a larger field. A proxy that knows the limit rejects the request itself.
    maxHeaderListSize: 64 * 1024,
  },
  // Each cookie is a field. A compressed field expands to at most 4 KiB, so this also limits decompression.
  maxHeaderListPairs: 256,
  // Megabytes; effectively unlimited. Node frees the unsent data of a reset stream but keeps counting it, so any limit
  // eventually rejects every request. The settings above limit the memory of requests, and `GetLimit` that of responses.
  maxSessionMemory: 2 ** 32 - 1,
  // Resets per second, and their burst. Node's 33 and 1,000 suit one browser, not a proxy.
  streamResetRate: 1000,
  streamResetBurst: 10_000,
} satisfies SecureServerOptions;

export interface TlsSettings {
  /** Called for each connection, because certificates can be reloaded. */
  readonly material: () => TlsMaterial;
  readonly http2: boolean;
  /** Whether clients without a valid certificate may connect, which lets them open acknowledgement links only. */
  readonly allowsUncertified: () => boolean;
  /** Called before a connection is closed because of its client certificate. */
  readonly onRejected: (socket: TLSSocket, problem: string) => void;
}

/** An HTTPS server whose certificates and client authentication can change at run time. */
export function createSecureServer(
  { material, http2, allowsUncertified, onRejected }: TlsSettings,
  { keepAliveTimeout, ...options }: ServerOptions & { readonly keepAliveTimeout: number },
  handle: RequestListener,
  logger: Logger,
): TlsServer & { closeAllConnections(): void } {
  let current = material();
  // Node would close the connection of a rejected client without reporting its address or the reason.
  const secured = { ...options, keepAliveTimeout, ...current.context, rejectUnauthorized: false };
  const sessions = new Set<ServerHttp2Session>();
  const server: TlsServer = http2
    ? createHttp2({ ...secured, ...HTTP2 })
        // HTTP/2's compatibility API covers everything that the handlers use.
        .on('request', handle as never)
        .on('session', (session) => {
          session.setLocalWindowSize(WINDOW_BYTES);
          sessions.add(session);
          session.once('close', () => sessions.delete(session));
        })
        .setTimeout(keepAliveTimeout)
    : createHttps(secured, handle);

  // Runs before the handshake.
  server.prependListener('connection', () => {
    const latest = material();
    Object.assign(server, { requestCert: clientCertificateOptions(latest).requestCert });
    if (latest === current) return;
    current = latest;
    server.setSecureContext(latest.context);
  });
  const sockets = new Set<TLSSocket>();
  // Runs before the HTTP server sees the connection.
  server.prependListener('secureConnection', (socket) => {
    const problem = certificateProblem(current, socket);
    if (problem !== undefined && allowsUncertified()) markUncertified(socket, problem);
    else if (problem !== undefined) {
      onRejected(socket, problem);
      socket.destroy();
      return;
    }
    // An HTTP/1.1 client may close its sending side and still wait for the response.
    socket.allowHalfOpen = socket.alpnProtocol !== 'h2';
    sockets.add(socket);
    socket.once('close', () => sockets.delete(socket));
  });
  server.on('tlsClientError', (error, socket) => {
    logger.debug('TLS handshake error', { remote: clientAddress(socket) ?? '', err: error });
  });
  // Also emitted for a failed handshake, where no response is possible.
  server.on('clientError', (error: ClientError, socket: TLSSocket) => {
    if (sockets.has(socket)) rejectRequest(error, socket);
    else socket.destroy();
  });
  // An HTTP/2 server lacks this method.
  const closeAllConnections = (): void => {
    for (const session of sessions) session.destroy();
    for (const socket of sockets) socket.destroy();
  };
  return Object.assign(server, { closeAllConnections });
}
