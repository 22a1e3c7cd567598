import { formatEndpoint } from '../../base/endpoint.ts';
import { createServer, type RequestListener, type Server as HttpServer } from 'node:http';
import { isIPv6, type Server, type Socket } from 'node:net';
import type { Clock } from '../../base/clock.ts';
import { HOUR_MS } from '../../base/duration.ts';
import { CodedError } from '../../base/errors.ts';
import type { Logger } from '../../base/logger.ts';
import { isUnspecified } from '../../go/memberlist/transport/advertise.ts';
import { acceptLenientRequests } from './lenient-requests.ts';
import type { TlsSettings } from './secure-server.ts';

/**
 * A request that is sent while the server closes an idle connection fails, so the client must close first. Prometheus
 * waits 5 minutes, Google's load balancers 10, Envoy 60, and those of AWS up to 67.
 */
const IDLE_TIMEOUT_MS = 2 * HOUR_MS;
/** Go's defaults. The probes detect dead clients, and keep idle connections in the tables of firewalls. */
const TCP_KEEPALIVE = { enable: true, initialDelay: 15_000, interval: 15_000, count: 9 };
/** The system caps it at its own maximum, which Go uses. Node's 511 can overflow while the event loop is busy. */
const BACKLOG = 65_535;
const HEADERS_TIMEOUT_MS = 60_000;
const REQUEST_TIMEOUT_MS = 300_000;

/** Go's limit on request headers. It allows queries with thousands of filters. */
export const MAX_HEAD_BYTES = 1024 * 1024;
const HTTP = {
  headersTimeout: HEADERS_TIMEOUT_MS,
  requestTimeout: REQUEST_TIMEOUT_MS,
  maxHeaderSize: MAX_HEAD_BYTES,
  keepAliveTimeout: IDLE_TIMEOUT_MS,
  // The default, except for HTTP/1.1 connections to an HTTP/2 server.
  noDelay: true,
};

/** `SD_LISTEN_FDS_START` in systemd's socket activation protocol. */
const FIRST_DESCRIPTOR = 3;

/** An address to listen on; a wildcard host means every interface, port 0 any free port. */
export interface ListenAddress {
  readonly host: string;
  readonly port: number;
  /** The original text, for error messages. */
  readonly text: string;
}

/** An address, or a socket that is already open. */
export type ListenTarget = ListenAddress | { readonly fd: number };

type NetListenOptions = { fd: number } | { port: number; host?: string };

export type Listener = Server & Pick<HttpServer, 'closeAllConnections'>;

export interface ListenOptions {
  readonly handle: RequestListener;
  /** Undefined for plain HTTP. */
  readonly tlsSettings: TlsSettings | undefined;
  readonly logger: Logger;
}

/** Returns the sockets from systemd's socket activation. @throws CodedError if there are none */
export function systemdSockets(
  environment: Readonly<Record<string, string | undefined>>,
  pid: number,
): readonly ListenTarget[] {
  const count = Number(environment['LISTEN_FDS'] ?? 0);
  if (environment['LISTEN_PID'] !== String(pid) || !(count >= 1)) {
    throw new CodedError('usage', 'no socket activation file descriptors found');
  }
  return Array.from({ length: count }, (_, i) => ({ fd: FIRST_DESCRIPTOR + i }));
}

/** Listens on all targets. @throws Error if one fails, after closing the others */
export async function listenOn(
  targets: readonly ListenTarget[],
  { handle, tlsSettings, logger }: ListenOptions,
): Promise<readonly Listener[]> {
  const servers: Listener[] = [];
  try {
    for (const target of targets) {
      const server =
        tlsSettings === undefined
          ? plainServer(handle)
          : await secureServer(tlsSettings, handle, logger);
      // Like Go, respond to a client that closes its sending side after the request. Node has no documented option for it.
      Object.assign(server, { httpAllowHalfOpen: true });
      // The connections of `acceptLenientRequests` are not sockets.
      server.on('connection', (socket: Partial<Socket>) => socket.setKeepAlive?.(TCP_KEEPALIVE));
      await listen(server, listenOptions(target, targets));
      servers.push(server);
      const address = formatAddress(server.address());
      logger.info('Listening on', { address });
      const isSecure = tlsSettings !== undefined;
      const http2 = tlsSettings?.http2 ?? false;
      logger.info(isSecure ? 'TLS is enabled.' : 'TLS is disabled.', { http2, address });
    }
  } catch (error) {
    for (const server of servers) server.close();
    throw error;
  }
  return servers;
}

/** Imported on demand, because TLS and HTTP/2 load a large part of Node's libraries. */
async function secureServer(
  tlsSettings: TlsSettings,
  handle: RequestListener,
  logger: Logger,
): Promise<Listener> {
  const { createSecureServer } = await import('./secure-server.ts');
  return createSecureServer(tlsSettings, HTTP, handle, logger);
}

function plainServer(handle: RequestListener): Listener {
  const server: HttpServer = createServer(HTTP, handle);
  acceptLenientRequests(server);
  return server;
}

/** Stops listening. Node closes the idle connections; those with a request are closed after `graceMs`. */
export async function closeServers(
  servers: readonly Listener[],
  clock: Clock,
  graceMs: number,
): Promise<void> {
  const timer = clock.after(graceMs, () => {
    for (const server of servers) server.closeAllConnections();
  });
  await Promise.all(
    servers.map((server) => new Promise<void>((resolve) => server.close(() => resolve()))),
  );
  timer.cancel();
}

function listen(server: Server, options: NetListenOptions): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(options, BACKLOG, () => {
      server.off('error', reject);
      resolve();
    });
  });
}

/**
 * As in Go, `0.0.0.0`, `::` and an empty host all mean both address families. Node listens on both if it gets no host,
 * and falls back to IPv4. `0.0.0.0` stays IPv4 only if another target is an IPv6 address with its port, which could
 * not be bound otherwise.
 */
function listenOptions(target: ListenTarget, targets: readonly ListenTarget[]): NetListenOptions {
  if ('fd' in target) return { fd: target.fd };
  const { host, port } = target;
  const isIPv4Only =
    host === '0.0.0.0' &&
    targets.some((other) => 'host' in other && other.port === port && isIPv6(other.host));
  return isUnspecified(host) && !isIPv4Only ? { port } : { port, host };
}

function formatAddress(address: ReturnType<Server['address']>): string {
  if (address === null || typeof address === 'string') return String(address);
  return formatEndpoint({ host: address.address, port: address.port });
}
