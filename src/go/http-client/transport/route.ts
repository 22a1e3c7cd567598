import { once } from 'node:events';
import { request } from 'node:http';
import type { Duplex } from 'node:stream';
import { connect as secure } from 'node:tls';
import { messageOf } from '../../../base/errors.ts';
import { dial, type DialDeps } from './dial.ts';
import { withTimeout } from '../../../base/timeout.ts';
import { requestError } from '../http-error.ts';
import { basicAuthorization, type FlatHeaders } from '../header-values.ts';
import type { TlsOptions } from './tls-material.ts';

/** Go has no limit, so it waits two minutes for the kernel's. A retry connects sooner. */
const CONNECT_TIMEOUT_MS = 10_000;
/** Same as in Alertmanager. */
export const HANDSHAKE_TIMEOUT_MS = 10_000;
/** Includes the proxy's own DNS lookup. Same as in Go. */
const TUNNEL_TIMEOUT_MS = 60_000;
const SOCKS = new Set(['socks5:', 'socks5h:']);

/** How an origin is reached: directly, through a forwarding proxy, or through a proxy tunnel. */
export type Route =
  | { readonly kind: 'direct'; readonly origin: string }
  | { readonly kind: 'forward'; readonly proxy: URL }
  | { readonly kind: 'tunnel'; readonly origin: string; readonly proxy: URL };

export interface RouteOptions extends DialDeps {
  readonly tls: TlsOptions;
  /** Headers for the CONNECT request. */
  readonly connectHeaders: FlatHeaders;
}

/** The route for a request to `url` through `proxy`. */
export function routeTo(url: URL, proxy: URL | undefined): Route {
  if (proxy === undefined) return { kind: 'direct', origin: url.origin };
  const isSocks = SOCKS.has(proxy.protocol);
  if (!isSocks && proxy.protocol !== 'http:' && proxy.protocol !== 'https:') {
    throw requestError(
      'http_proxy',
      `proxy scheme ${proxy.protocol.slice(0, -1)} is not supported`,
    );
  }
  return isSocks || url.protocol === 'https:'
    ? { kind: 'tunnel', origin: url.origin, proxy }
    : { kind: 'forward', proxy };
}

/** Opens a connection along `route`. With TLS, ALPN selects one of `protocols`. */
export async function connectRoute(
  route: Route,
  protocols: string[],
  options: RouteOptions,
  signal: AbortSignal,
): Promise<Duplex> {
  if (route.kind === 'direct') return connectTo(new URL(route.origin), protocols, options, signal);
  const socket = await throughProxy(route, options, signal);
  if (route.kind === 'forward') return socket;
  return upgradeToTls(new URL(route.origin), socket, protocols, options, signal);
}

async function throughProxy(
  route: Exclude<Route, { readonly kind: 'direct' }>,
  options: RouteOptions,
  signal: AbortSignal,
): Promise<Duplex> {
  const { proxy } = route;
  try {
    // Proxies are always contacted over HTTP/1.1.
    const socket = await connectTo(proxy, ['http/1.1'], options, signal);
    if (route.kind === 'forward') return socket;
    const open = SOCKS.has(proxy.protocol) ? openBySocks : openByConnect;
    return await withTimeout(
      options.clock,
      TUNNEL_TIMEOUT_MS,
      'timeout waiting for the tunnel',
      signal,
      (limited) => destroyOnFailure(socket, limited, open(route, socket, options)),
    );
  } catch (error) {
    if (route.kind === 'forward') throw error;
    throw requestError('http_proxy', `proxyconnect: ${messageOf(error)}`);
  }
}

async function connectTo(
  url: URL,
  protocols: string[],
  options: RouteOptions,
  signal: AbortSignal,
): Promise<Duplex> {
  const target = { host: hostOf(url), port: portOf(url), timeoutMs: CONNECT_TIMEOUT_MS };
  return upgradeToTls(url, await dial(target, options, signal), protocols, options, signal);
}

/** Adds TLS if the URL's scheme requires it. */
async function upgradeToTls(
  url: URL,
  socket: Duplex,
  ALPNProtocols: string[],
  { tls, clock }: RouteOptions,
  signal: AbortSignal,
): Promise<Duplex> {
  if (url.protocol !== 'https:') return socket;
  const host = hostOf(url);
  const secureSocket = secure({ socket, host, ...tls(host), ALPNProtocols });
  secureSocket.on('error', () => undefined);
  await withTimeout(clock, HANDSHAKE_TIMEOUT_MS, 'TLS handshake timeout', signal, (limited) =>
    destroyOnFailure(secureSocket, limited, once(secureSocket, 'secureConnect')),
  );
  return secureSocket;
}

/** Awaits `step`, and destroys the socket if it fails or `signal` aborts. */
async function destroyOnFailure<T>(
  socket: Duplex,
  signal: AbortSignal,
  step: Promise<T>,
): Promise<T> {
  const abort = (): void => void socket.destroy(signal.reason as Error);
  if (signal.aborted) abort();
  signal.addEventListener('abort', abort);
  try {
    return await step;
  } catch (error) {
    socket.destroy();
    throw error;
  } finally {
    signal.removeEventListener('abort', abort);
  }
}

interface Tunnel {
  readonly origin: string;
  readonly proxy: URL;
}

async function openByConnect(
  { origin, proxy }: Tunnel,
  socket: Duplex,
  { connectHeaders }: RouteOptions,
): Promise<Duplex> {
  const url = new URL(origin);
  const path = `${url.hostname}:${portOf(url)}`;
  const connectRequest = request({
    method: 'CONNECT',
    path,
    headers: ['Host', path, ...connectHeaders, ...proxyAuthorization(proxy)],
    setDefaultHeaders: false,
    insecureHTTPParser: true,
    createConnection: () => socket,
  }).end();
  const [{ statusCode }, , head] = (await once(connectRequest, 'connect')) as [
    { readonly statusCode: number },
    Duplex,
    Buffer,
  ];
  if (statusCode !== 200) throw requestError('http_proxy', `proxy returned status ${statusCode}`);
  if (head.length > 0) socket.unshift(head);
  return socket;
}

/** The proxy resolves the host name, for both socks5 and socks5h, as in Go. */
async function openBySocks({ origin, proxy }: Tunnel, socket: Duplex): Promise<Duplex> {
  const { SocksClient } = await import('socks');
  const url = new URL(origin);
  await SocksClient.createConnection({
    command: 'connect',
    destination: { host: hostOf(url), port: portOf(url) },
    proxy: { host: hostOf(proxy), port: portOf(proxy), type: 5, ...socksUser(proxy) },
    existing_socket: socket,
    timeout: TUNNEL_TIMEOUT_MS,
  });
  return socket.resume();
}

function socksUser(proxy: URL): { readonly userId?: string; readonly password?: string } {
  if (proxy.username === '') return {};
  return { userId: decoded(proxy.username), password: decoded(proxy.password) };
}

/** Credentials from the proxy's URL. */
export function proxyAuthorization(proxy: URL): FlatHeaders {
  const header = userAuthorization(proxy);
  return header === undefined ? [] : ['Proxy-Authorization', header];
}

/** Basic authentication from the URL's userinfo; undefined if it has none. */
export function userAuthorization(url: URL): string | undefined {
  if (url.username === '' && url.password === '') return undefined;
  return basicAuthorization(decoded(url.username), decoded(url.password));
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

function hostOf({ hostname }: URL): string {
  return hostname.startsWith('[') ? hostname.slice(1, -1) : hostname;
}

const DEFAULT_PORTS: Readonly<Record<string, number>> = { 'http:': 80, 'https:': 443 };

function portOf({ port, protocol }: URL): number {
  return port === '' ? (DEFAULT_PORTS[protocol] ?? 1080) : Number(port);
}
