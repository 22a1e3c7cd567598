import { Agent, type ClientRequest, type ClientRequestArgs, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Clock, Timer } from '../../../base/clock.ts';
import type { IdleConnections } from './idle-connections.ts';

/** How long an idle connection is kept open. */
export const IDLE_TIMEOUT_MS = 300_000;
/** Maximum idle connections per host. Same as in Alertmanager. */
const MAX_IDLE = 1000;
/** A connection is closed this long before the server would close it, so that no request is sent just then. */
const SERVER_TIMEOUT_MARGIN_MS = 1000;
/** How long a connection is kept before its first request. Servers time that out much sooner than an idle connection. */
const UNUSED_TIMEOUT_MS = 1000;
const ROUTE = 'route';

/**
 * An agent for a single route. Each connection keeps one idle timer, whereas Node's `timeout` option replaces the timer
 * for every request.
 */
export class KeepAliveAgent extends Agent {
  readonly #clock: Clock;
  readonly #idle: IdleConnections;
  readonly #connect: () => Promise<Duplex>;
  /** Open connections that have had no request, so Node does not know them. */
  readonly #unused = new Map<Duplex, Timer>();
  /** Starts each request that has no connection yet, oldest first. */
  readonly #waiting = new Set<() => void>();

  constructor(clock: Clock, idle: IdleConnections, connect: () => Promise<Duplex>) {
    super({ keepAlive: true, maxFreeSockets: MAX_IDLE });
    this.#clock = clock;
    this.#idle = idle;
    this.#connect = connect;
  }

  /**
   * Calls `send` once a connection is free; it must start its request synchronously, and not throw. If none is, it opens one, but
   * takes any other that is free first, as Go does. Node would wait for the new one.
   */
  async withConnection<T>(signal: AbortSignal, send: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    if (this.#hasFreeConnection()) return send();
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    const dequeue = (): boolean => {
      signal.removeEventListener('abort', abort);
      return this.#waiting.delete(start);
    };
    const start = (): void => {
      if (dequeue()) resolve(send());
    };
    const fail = (error: unknown): void => {
      if (dequeue()) reject(error);
    };
    const abort = (): void => fail(signal.reason);
    signal.addEventListener('abort', abort);
    this.#waiting.add(start);
    this.#connect().then((socket) => {
      this.adopt(socket);
      start();
      this.#startWaiting();
    }, fail);
    return promise;
  }

  /** Uses an open connection for the next request that needs one. */
  adopt(socket: Duplex): void {
    const timer = this.#clock.after(UNUSED_TIMEOUT_MS, () => this.#take(socket).destroy());
    this.#unused.set(socket, timer);
  }

  /** Called by Node when none of its connections is free. */
  override createConnection(
    _options: ClientRequestArgs,
    callback?: (error: Error | null, socket: Duplex) => void,
  ): undefined {
    const unused = [...this.#unused.keys()].find(isOpen);
    (unused === undefined ? this.#connect() : Promise.resolve(this.#take(unused))).then(
      (socket) => callback?.(null, this.#forgetOnClose(socket)),
      (error: unknown) => callback?.(error as Error, undefined as never),
    );
  }

  closeIdle(): void {
    for (const socket of this.freeSockets[ROUTE] ?? []) socket.destroy();
    for (const socket of this.#unused.keys()) this.#take(socket).destroy();
  }

  /** Closes connections as they become idle. */
  retire(): void {
    this.maxFreeSockets = 0;
    this.closeIdle();
  }

  override destroy(): void {
    this.closeIdle();
    super.destroy();
  }

  /** Sets the idle timeout of the response's connection. The agent ignores a timeout during a request. */
  onResponse({ socket, headers }: IncomingMessage): void {
    const timeoutMs = idleTimeoutMsOf(headers['keep-alive']);
    if (socket.timeout !== timeoutMs) socket.setTimeout(timeoutMs);
  }

  override keepSocketAlive(socket: Socket): boolean {
    socket.unref();
    // A connection without a response, whose request was aborted before it was sent.
    if (socket.timeout === undefined) socket.setTimeout(IDLE_TIMEOUT_MS);
    // Node lists the connection as free after this call.
    if (this.#waiting.size > 0) queueMicrotask(() => this.#startWaiting());
    if (socket.timeout === 0) return false;
    this.#idle.add(socket);
    return true;
  }

  override reuseSocket(socket: Duplex, request: ClientRequest): void {
    this.#idle.delete(socket);
    super.reuseSocket(socket, request);
  }

  override getName(): string {
    return ROUTE;
  }

  /** A listener created in `createConnection` would retain the first request for the life of the connection. */
  #forgetOnClose(socket: Duplex): Duplex {
    return socket.once('close', () => this.#idle.delete(socket));
  }

  #hasFreeConnection(): boolean {
    return this.freeSockets[ROUTE]?.some(isOpen) === true || [...this.#unused.keys()].some(isOpen);
  }

  #startWaiting(): void {
    for (const start of this.#waiting) {
      if (!this.#hasFreeConnection()) return;
      start();
    }
  }

  #take(unused: Duplex): Duplex {
    this.#unused.get(unused)?.cancel();
    this.#unused.delete(unused);
    return unused;
  }
}

function isOpen(socket: Duplex): boolean {
  return socket.writable;
}

/** 0 if the `Keep-Alive` header leaves no time to reuse the connection. */
function idleTimeoutMsOf(keepAlive: string | readonly string[] | undefined): number {
  const seconds = typeof keepAlive === 'string' ? /^timeout=(\d+)/.exec(keepAlive)?.[1] : undefined;
  if (seconds === undefined) return IDLE_TIMEOUT_MS;
  return Math.min(IDLE_TIMEOUT_MS, Math.max(0, Number(seconds) * 1000 - SERVER_TIMEOUT_MARGIN_MS));
}
