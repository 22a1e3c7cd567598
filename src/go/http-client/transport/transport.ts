import type { Duplex } from 'node:stream';
import { abandonedLookup } from '../../dns/resolver.ts';
import type { FlatHeaders } from '../header-values.ts';
import {
  type BodyStreamer,
  contentOf,
  type HttpResponse,
  type RequestBody,
  type RequestContent,
} from '../http-sender.ts';
import { Http2Pool } from './http2-pool.ts';
import type { IdleConnections } from './idle-connections.ts';
import { KeepAliveAgent } from './keep-alive-agent.ts';
import { RequestPacer } from './request-pacer.ts';
import { ResponseReader, StaleConnectionError, type WireRequest } from './response-reader.ts';
import { connectRoute, type Route, type RouteOptions } from './route.ts';
import type { Target } from '../targets.ts';

/** A reused connection that closes later than this after the request was probably not being closed as idle. */
const IDLE_CLOSE_RACE_MS = 1000;

/** A request with its route and headers resolved. */
export interface PreparedRequest {
  readonly method: string;
  readonly target: Target;
  readonly headers: FlatHeaders;
  readonly body: RequestBody;
  readonly signal: AbortSignal;
  readonly maxResponseBytes: number | undefined;
  readonly streamBody: BodyStreamer | undefined;
}

export interface TransportOptions extends RouteOptions {
  /** Whether to use HTTP/2 with servers that support it. */
  readonly allowHttp2: boolean;
  readonly idleConnections: IdleConnections;
}

/** Connection pools by route, all with the same TLS settings. An unused pool is dropped, because each integration has its own. */
export class Transport {
  readonly #options: TransportOptions;
  readonly #connections = new Map<string, Connections>();

  constructor(options: TransportOptions) {
    this.#options = options;
  }

  run(request: PreparedRequest): Promise<HttpResponse> {
    const { route, routeKey } = request.target;
    let connections = this.#connections.get(routeKey);
    if (connections === undefined) {
      connections = this.#createPool(route, routeKey);
      this.#connections.set(routeKey, connections);
    }
    return connections.run(request);
  }

  /** Closes connections as their requests finish. Call it when the transport is replaced. */
  retire(): void {
    for (const connections of this.#connections.values()) connections.retire();
  }

  close(): void {
    for (const connections of this.#connections.values()) connections.close();
  }

  #createPool(route: Route, routeKey: string): Connections {
    const pool: Connections = new Connections(route, this.#options, () => {
      if (this.#connections.get(routeKey) === pool) this.#connections.delete(routeKey);
    });
    return pool;
  }
}

/** The connections of one route: shared with HTTP/2, one per request with HTTP/1.1. */
class Connections {
  readonly #route: Route;
  readonly #options: TransportOptions;
  readonly #pacer: RequestPacer;
  readonly #reader = new ResponseReader();
  readonly #closing = new AbortController();
  readonly #http1: KeepAliveAgent;
  readonly #http2: Http2Pool | undefined;
  /** The host name that is being resolved, if any. */
  #resolving: string | undefined;
  /** Requests in progress, and connections that are open or being opened. */
  #users = 0;
  readonly #onUnused: () => void;

  constructor(route: Route, options: TransportOptions, onUnused: () => void) {
    this.#onUnused = onUnused;
    this.#route = route;
    this.#options = options;
    this.#pacer = new RequestPacer(options.clock);
    this.#http1 = new KeepAliveAgent(options.clock, options.idleConnections, () =>
      this.#connect(['http/1.1']),
    );
    // Proxies are always contacted over HTTP/1.1.
    if (!options.allowHttp2 || route.kind === 'forward' || !route.origin.startsWith('https:'))
      return;
    this.#http2 = new Http2Pool(route.origin, {
      clock: options.clock,
      reader: this.#reader,
      connect: () => this.#connect(['h2', 'http/1.1']),
      onHttp1: (socket) => this.#http1.adopt(socket),
      closing: this.#closing.signal,
    });
  }

  async run({
    method,
    target,
    headers,
    body,
    signal,
    maxResponseBytes,
    streamBody,
  }: PreparedRequest): Promise<HttpResponse> {
    const request = (): WireRequest => {
      const content = contentOf(body);
      return {
        method,
        path: target.path,
        authority: target.host,
        headers: method === 'GET' ? headers : withContentHeaders(headers, content),
        body: content.bytes,
        signal,
        maxResponseBytes,
        streamBody,
      };
    };
    this.#users++;
    try {
      return await this.#pacer.run(
        async () => (await this.#http2?.send(request, signal)) ?? this.#sendHttp1(request, signal),
      );
    } catch (error) {
      throw signal.aborted && this.#resolving !== undefined
        ? abandonedLookup(this.#resolving, signal)
        : error;
    } finally {
      this.#release();
    }
  }

  /** Closes connections as they become idle. */
  retire(): void {
    this.#http1.retire();
    this.#http2?.retire();
  }

  close(): void {
    this.#closing.abort(new Error('closed'));
    this.#http1.destroy();
    this.#http2?.close();
  }

  /** Repeats a request once if it crossed the server's close of an idle connection. */
  async #sendHttp1(request: () => WireRequest, signal: AbortSignal): Promise<HttpResponse> {
    const { clock } = this.#options;
    let sentMs = 0;
    const send = (): Promise<HttpResponse> =>
      this.#http1.withConnection(signal, async () => {
        sentMs = clock.monotonic();
        return this.#reader.requestHttp1(this.#http1, request());
      });
    try {
      return await send();
    } catch (error) {
      if (
        !(error instanceof StaleConnectionError) ||
        clock.monotonic() - sentMs > IDLE_CLOSE_RACE_MS
      )
        throw error;
      this.#http1.closeIdle();
      const response = await send().catch(() => undefined);
      // The first request may have arrived after all, which a failure of the second must not hide.
      if (response === undefined || response.status >= 400) throw error;
      return response;
    }
  }

  #connect(protocols: string[]): Promise<Duplex> {
    const addresses = (host: string, signal: AbortSignal): Promise<readonly string[]> => {
      this.#resolving = host;
      return this.#options.resolver
        .addresses(host, signal)
        .finally(() => (this.#resolving = undefined));
    };
    const options = { ...this.#options, resolver: { addresses } };
    return this.#holdUntilClosed(
      connectRoute(this.#route, protocols, options, this.#closing.signal),
    );
  }

  #holdUntilClosed(connecting: Promise<Duplex>): Promise<Duplex> {
    const release = (): void => this.#release();
    this.#users++;
    connecting.then((socket) => socket.once('close', release), release);
    return connecting;
  }

  #release(): void {
    // A new pool would try HTTP/2 again, although the server lacks it or has failed at it.
    if (--this.#users === 0 && this.#http2?.isSupported !== false) this.#onUnused();
  }
}

function withContentHeaders(headers: FlatHeaders, content: RequestContent): FlatHeaders {
  const all = [...headers];
  for (const [name, value] of Object.entries(content.headers ?? {})) all.push(name, value);
  all.push('Content-Length', `${content.bytes.length}`);
  return all;
}
