import type { Duplex } from 'node:stream';
import { TLSSocket } from 'node:tls';
import type { Clock } from '../../../base/clock.ts';
import type { HttpResponse } from '../http-sender.ts';
import { Http2Session, type SessionDeps, UnprocessedError } from './http2-session.ts';
import type { ResponseReader, WireRequest } from './response-reader.ts';
import { HANDSHAKE_TIMEOUT_MS } from './route.ts';
import { orAborted, withTimeout } from '../../../base/timeout.ts';

/** How often a server may refuse a request before the attempt fails. A routine GOAWAY does not count. */
const MAX_REFUSALS = 3;
/** How long requests rely on one connection attempt. A load balancer may have sent it to a backend that hangs. */
const SHARED_ATTEMPT_MS = 1000;

export interface Http2PoolDeps {
  readonly clock: Clock;
  readonly reader: ResponseReader;
  /** Opens a connection that offers both HTTP versions. */
  readonly connect: () => Promise<Duplex>;
  /** Takes a connection for which the server chose HTTP/1.1. */
  readonly onHttp1: (socket: Duplex) => void;
  readonly closing: AbortSignal;
}

/** The HTTP/2 connections to one origin. There is usually one, unless requests use all its streams. */
export class Http2Pool {
  readonly #origin: string;
  readonly #deps: Http2PoolDeps;
  readonly #sessions = new Set<Http2Session>();
  /** Wakes each request that waits for a connection. */
  readonly #waiting = new Set<() => void>();
  /** The connection attempt that further requests share. */
  #opening: Promise<void> | undefined;
  #isSupported = true;

  constructor(origin: string, deps: Http2PoolDeps) {
    this.#origin = origin;
    this.#deps = deps;
  }

  get isSupported(): boolean {
    return this.#isSupported;
  }

  /** Repeats a request that the server did not process. Undefined if it has to be sent over HTTP/1.1 instead. */
  async send(request: () => WireRequest, signal: AbortSignal): Promise<HttpResponse | undefined> {
    let refusals = 0;
    while (this.#isSupported) {
      signal.throwIfAborted();
      const session = [...this.#sessions].find((each) => each.hasRoom);
      if (session === undefined) {
        await this.#waitForConnection(signal);
        continue;
      }
      try {
        return await session.send(request());
      } catch (error) {
        if (!(error instanceof UnprocessedError)) throw error;
        if (!error.isRoutine && ++refusals >= MAX_REFUSALS) throw error;
      }
    }
    return undefined;
  }

  retire(): void {
    for (const session of this.#sessions) session.retire();
  }

  close(): void {
    for (const session of this.#sessions) session.destroy();
  }

  /** Resolves once any connection has opened. Starts a second attempt if the first is slow, but fails only with the first. */
  async #waitForConnection(signal: AbortSignal): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<undefined>();
    const wake = (): void => resolve(undefined);
    this.#waiting.add(wake);
    this.#sharedAttempt().catch(reject);
    const timer = this.#deps.clock.after(SHARED_ATTEMPT_MS, () => {
      this.#sharedAttempt().catch(() => undefined);
    });
    try {
      await orAborted(promise, signal);
    } finally {
      timer.cancel();
      this.#waiting.delete(wake);
    }
  }

  #sharedAttempt(): Promise<void> {
    if (this.#opening !== undefined) return this.#opening;
    const stopSharing = (): void => {
      timer.cancel();
      if (this.#opening === attempt) this.#opening = undefined;
    };
    const timer = this.#deps.clock.after(SHARED_ATTEMPT_MS, stopSharing);
    const attempt = this.#open()
      .finally(stopSharing)
      .then(() => this.#waiting.forEach((wake) => wake()));
    return (this.#opening = attempt);
  }

  async #open(): Promise<void> {
    const { clock, reader, connect, onHttp1, closing } = this.#deps;
    const socket = await connect();
    if (!(socket instanceof TLSSocket) || socket.alpnProtocol !== 'h2') {
      this.#isSupported = false;
      onHttp1(socket);
      return;
    }
    const deps: SessionDeps = {
      clock,
      reader,
      onUnusable: () => (this.#isSupported = false),
      onClosed: (session) => this.#sessions.delete(session),
    };
    const message = 'timeout waiting for the HTTP/2 settings of the server';
    this.#sessions.add(
      await withTimeout(clock, HANDSHAKE_TIMEOUT_MS, message, closing, (signal) =>
        Http2Session.open(this.#origin, socket, deps, signal),
      ),
    );
  }
}
