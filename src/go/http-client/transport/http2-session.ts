import { once } from 'node:events';
import type { ClientHttp2Session, ClientHttp2Stream } from 'node:http2';
import type { TLSSocket } from 'node:tls';
import type { Clock, Timer } from '../../../base/clock.ts';
import { messageOf } from '../../../base/errors.ts';
import type { FlatHeaders } from '../header-values.ts';
import { requestError } from '../http-error.ts';
import { HttpError, type HttpResponse } from '../http-sender.ts';
import { IDLE_TIMEOUT_MS } from './keep-alive-agent.ts';
import { MAX_HEAD_BYTES, type ResponseReader, type WireRequest } from './response-reader.ts';

/** After this long without data from the server it gets a PING, and as long again to respond. */
const CHECK_INTERVAL_MS = 15_000;

/** Error codes of RFC 9113, section 7. */
const PROTOCOL_ERROR = 0x1;
const REFUSED_STREAM = 0x7;
const HTTP_1_1_REQUIRED = 0xd;

/** Not allowed in HTTP/2. Go drops them too. */
const CONNECTION_HEADERS = /^(connection|proxy-connection|keep-alive|transfer-encoding|upgrade)$/;

/** With its defaults, Node rejects requests and responses that Go accepts. */
const SESSION_OPTIONS = {
  // Megabytes; no limit. Node would count our own request bodies, even those of closed streams, and then discard
  // responses. Flow control and `ResponseReader` bound what a server can make us hold.
  maxSessionMemory: 2 ** 32 - 1,
  maxHeaderListPairs: MAX_HEAD_BYTES,
  maxSendHeaderBlockLength: MAX_HEAD_BYTES,
  strictSingleValueFields: false,
  settings: { enablePush: false, maxHeaderListSize: MAX_HEAD_BYTES },
};

/** The server guarantees that it did not process the request, so a repeat is safe (RFC 9113, section 8.7). */
export class UnprocessedError extends HttpError {
  /** Whether the connection was closed after it had served other requests, as servers do routinely. */
  readonly isRoutine: boolean;

  constructor(cause: unknown, isRoutine: boolean) {
    super('http_unprocessed', `request refused by the server: ${messageOf(cause)}`);
    this.isRoutine = isRoutine;
  }
}

export interface SessionDeps {
  readonly clock: Clock;
  readonly reader: ResponseReader;
  /** Called if the server demands HTTP/1.1, or does not speak valid HTTP/2. */
  readonly onUnusable: () => void;
  readonly onClosed: (session: Http2Session) => void;
}

/** One HTTP/2 connection. It takes requests until it fails one, is idle for long, or the server ends it. */
export class Http2Session {
  readonly #session: ClientHttp2Session;
  readonly #socket: TLSSocket;
  readonly #deps: SessionDeps;
  #streams = 0;
  #isRetired = false;
  /** From the server's GOAWAY: it did not process later streams. */
  #lastStreamId = Infinity;
  #lastUsedMs: number;
  #check: Timer;

  private constructor(session: ClientHttp2Session, socket: TLSSocket, deps: SessionDeps) {
    this.#session = session;
    this.#socket = socket;
    this.#deps = deps;
    this.#lastUsedMs = deps.clock.monotonic();
    this.#check = this.#scheduleCheck(false);
    // Each request gets the error from its stream.
    session.on('error', () => undefined);
    session.on(
      'goaway',
      (_code: number, lastStreamId: number) => (this.#lastStreamId = lastStreamId),
    );
    socket.once('close', () => {
      this.#check.cancel();
      deps.onClosed(this);
    });
  }

  /** Waits for the server's settings, so that no request exceeds its stream limit. Closes the socket on failure. */
  static async open(
    origin: string,
    socket: TLSSocket,
    deps: SessionDeps,
    signal: AbortSignal,
  ): Promise<Http2Session> {
    const { connect } = await import('node:http2');
    const session = connect(origin, { ...SESSION_OPTIONS, createConnection: () => socket });
    const opened = new Http2Session(session, socket, deps);
    const closed = new Promise((resolve) => session.once('close', resolve));
    try {
      await Promise.race([once(session, 'remoteSettings', { signal }), closed]);
      if (!opened.hasRoom) throw requestError('http_closed', 'connection closed by the server');
      session.unref();
      return opened;
    } catch (error) {
      opened.destroy();
      throw signal.aborted ? signal.reason : error;
    }
  }

  /** Whether a request would be sent immediately. A full session queues it behind streams that may hang. */
  get hasRoom(): boolean {
    const session = this.#session;
    if (this.#isRetired || session.closed || session.destroyed) return false;
    return this.#streams < Math.max(1, session.remoteSettings.maxConcurrentStreams ?? Infinity);
  }

  /** Rejects with `UnprocessedError` if the request can be repeated safely. */
  async send(request: WireRequest): Promise<HttpResponse> {
    const { method, path, authority, headers, body, signal } = request;
    const pseudo = { ':method': method, ':path': path, ':authority': authority };
    // By default, Node ends the stream by the method, and then fails any write, even an empty one.
    const endStream = body.length === 0;
    const stream = this.#session.request(
      { ...pseudo, ...groupHeaders(headers) },
      { signal, endStream },
    );
    if (!endStream) stream.end(body);
    // Only a pending request keeps the process alive.
    if (this.#streams++ === 0) this.#session.ref();
    try {
      return await this.#deps.reader.readHttp2(stream, request);
    } catch (error) {
      // Whatever the cause, the next request must not meet it on the same connection.
      this.#isRetired = true;
      throw this.#explain(error, stream);
    } finally {
      if (--this.#streams === 0) this.#session.unref();
      this.#lastUsedMs = this.#deps.clock.monotonic();
      if (this.#isRetired) this.retire();
    }
  }

  /** Takes no more requests, and closes once the current ones have finished. */
  retire(): void {
    this.#isRetired = true;
    if (this.#streams === 0) this.#session.close();
  }

  destroy(error?: Error): void {
    this.#check.cancel();
    this.#session.destroy(error);
    this.#socket.destroy();
  }

  #explain(error: unknown, { id, rstCode }: ClientHttp2Stream): unknown {
    if (rstCode === PROTOCOL_ERROR || rstCode === HTTP_1_1_REQUIRED) this.#deps.onUnusable();
    // A stream without an ID was never sent, because the connection has used all of them.
    if (id === undefined) return new UnprocessedError(error, false);
    if (id > this.#lastStreamId) return new UnprocessedError(error, this.#lastStreamId > 0);
    const isRefused = rstCode === REFUSED_STREAM || rstCode === HTTP_1_1_REQUIRED;
    return isRefused ? new UnprocessedError(error, false) : error;
  }

  /** Detects a dead connection, also behind a proxy that still answers TCP keepalive probes. */
  #scheduleCheck(wasSilent: boolean): Timer {
    const { clock } = this.#deps;
    const bytesRead = this.#socket.bytesRead;
    return clock.after(CHECK_INTERVAL_MS, () => {
      const isSilent = this.#socket.bytesRead === bytesRead;
      if (isSilent && wasSilent) {
        this.destroy(requestError('ETIMEDOUT', 'connection lost: no response to HTTP/2 PING'));
        return;
      }
      this.#check = this.#scheduleCheck(isSilent);
      if (this.#streams === 0 && clock.monotonic() - this.#lastUsedMs >= IDLE_TIMEOUT_MS)
        this.retire();
      else if (isSilent) this.#probe();
    });
  }

  #probe(): void {
    const session = this.#session;
    if (session.destroyed) return;
    // After a GOAWAY, Node sends no PING. A server must also acknowledge SETTINGS (RFC 9113, section 6.5.3).
    if (session.closed) session.settings({});
    else session.ping(() => undefined);
  }
}

/** Groups header values by name, as the HTTP/2 client requires. */
function groupHeaders(headers: FlatHeaders): Record<string, string[]> {
  const byName: Record<string, string[]> = {};
  for (let i = 0; i < headers.length; i += 2) {
    const name = (headers[i] ?? '').toLowerCase();
    if (!CONNECTION_HEADERS.test(name)) (byName[name] ??= []).push(headers[i + 1] ?? '');
  }
  return byName;
}
