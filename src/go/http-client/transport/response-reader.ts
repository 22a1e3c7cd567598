import { request as startHttp1 } from 'node:http';
import type { ClientHttp2Stream } from 'node:http2';
import type { Readable } from 'node:stream';
import {
  type BodyStreamer,
  HttpError,
  RESPONSE_BODY_LIMIT,
  type HttpResponse,
} from '../http-sender.ts';
import type { FlatHeaders } from '../header-values.ts';
import type { KeepAliveAgent } from './keep-alive-agent.ts';

/** Maximum bytes read from a response. Beyond this, a new connection is cheaper than draining the body. */
const DRAIN_LIMIT = 4 * RESPONSE_BODY_LIMIT;
/** While this many responses are being read, further ones get `SHORT_LIMIT`. Bounds the total memory. */
const MAX_LARGE_READS = 32;
const SHORT_LIMIT = 64 * 1024;
/** Maximum size of the status line and headers. */
export const MAX_HEAD_BYTES = 256 * 1024;
/** Bytes searched for the status line when the parser rejects the headers. */
const STATUS_SEARCH_BYTES = 1024;

export interface WireRequest {
  readonly method: string;
  readonly path: string;
  /** The `Host` header, or `:authority` in HTTP/2. */
  readonly authority: string;
  readonly headers: FlatHeaders;
  readonly body: Buffer;
  readonly signal: AbortSignal;
  readonly maxResponseBytes: number | undefined;
  readonly streamBody: BodyStreamer | undefined;
}

/** A reused HTTP/1.1 connection closed before the first byte of the response. */
export class StaleConnectionError extends HttpError {}

/**
 * Sends requests and tolerates malformed responses. A received status always counts: a service that accepted a
 * notification must not get it again because the rest of its response was truncated or invalid.
 */
export class ResponseReader {
  #activeReads = 0;

  requestHttp1(agent: KeepAliveAgent, request: WireRequest): Promise<HttpResponse> {
    const { method, path, authority, headers, body, signal } = request;
    return new Promise((resolve, reject) => {
      signal.throwIfAborted();
      const outgoing = startHttp1({
        agent,
        method,
        path,
        headers: ['Host', authority, ...headers],
        // All required headers are already set, in their conventional spelling.
        setDefaultHeaders: false,
        insecureHTTPParser: true,
        maxHeaderSize: MAX_HEAD_BYTES,
      });
      // Node's `signal` option would also watch the request with a dozen stream listeners.
      const abort = (): void => {
        const error = new Error('aborted');
        outgoing.destroy(error);
        // Node reports the error only once the connection attempt has ended.
        if (outgoing.socket === null) reject(error);
      };
      signal.addEventListener('abort', abort);
      outgoing.on('close', () => signal.removeEventListener('abort', abort));
      let prefix = '';
      const capturePrefix = (chunk: Buffer): void => {
        if (prefix.length < STATUS_SEARCH_BYTES)
          prefix += chunk.toString('latin1', 0, STATUS_SEARCH_BYTES);
      };
      outgoing.on('socket', (socket) => socket.prependListener('data', capturePrefix));
      let hasResponse = false;
      outgoing.on('response', (incoming) => {
        hasResponse = true;
        agent.onResponse(incoming);
        incoming.socket.off('data', capturePrefix);
        const { statusCode: status = 0, headers: received } = incoming;
        this.#read(incoming, request, { status, headers: received }, resolve);
      });
      outgoing.on('error', (error: NodeJS.ErrnoException) => {
        // The part of the response that arrived is still read.
        if (hasResponse) return;
        const status = statusOf(prefix);
        const { code, message } = error;
        const isStale =
          outgoing.reusedSocket && prefix === '' && (code === 'ECONNRESET' || code === 'EPIPE');
        if (status !== undefined) resolve({ status, headers: {}, body: '', isPartial: true });
        else reject(isStale ? new StaleConnectionError(code, message) : error);
      });
      outgoing.end(body);
    });
  }

  readHttp2(stream: ClientHttp2Stream, request: WireRequest): Promise<HttpResponse> {
    return new Promise((resolve, reject) => {
      const fail = (error = new Error('stream closed by the server')): void => reject(error);
      stream.once('error', fail).once('close', fail);
      stream.once('response', (received) => {
        stream.off('error', fail).off('close', fail);
        const status = received[':status'] ?? 0;
        this.#read(stream, request, { status, headers: received }, resolve);
      });
    });
  }

  /** Calls `done` with the complete body, or with the part that arrived. */
  #read(
    body: Readable,
    { maxResponseBytes, streamBody }: WireRequest,
    { status, headers }: Pick<HttpResponse, 'status' | 'headers'>,
    done: (response: HttpResponse) => void,
  ): void {
    const usualLimit = this.#activeReads++ < MAX_LARGE_READS ? RESPONSE_BODY_LIMIT : SHORT_LIMIT;
    const stream = status === 200 ? streamBody?.(headers) : undefined;
    const limit = maxResponseBytes ?? (stream === undefined ? usualLimit : Infinity);
    const chunks: Buffer[] = [];
    let received = 0;
    body.on('data', (chunk: Buffer) => {
      if (stream !== undefined) stream(chunk);
      else if (received < limit) chunks.push(chunk.subarray(0, limit - received));
      received += chunk.length;
      if (received > Math.max(limit, DRAIN_LIMIT)) body.destroy();
    });
    body.on('error', () => undefined);
    body.on('close', () => {
      this.#activeReads--;
      const isPartial = !body.readableEnded || received > limit;
      done({ status, headers, body: Buffer.concat(chunks).toString('utf8'), isPartial });
    });
  }
}

/** The status of a truncated response. Interim (1xx) responses are ignored. */
function statusOf(prefix: string): number | undefined {
  const [, status] =
    /^(?:HTTP\/\d\.\d 1[^]*?\n\r?\n)?HTTP\/\d\.\d ([2-5]\d\d)\b/.exec(prefix) ?? [];
  return status === undefined ? undefined : Number(status);
}
