import type { Server } from 'node:http';
import { Socket } from 'node:net';
import { type Duplex, duplexPair } from 'node:stream';
import { type ClientError, type Connection, rejectRequest } from './client-errors.ts';
import { escapeNonAscii } from './request-path.ts';

/** Bytes. Such requests are typed by hand or come from scripts, so they are small. */
const HEAD_LIMIT = 64 * 1024;

/**
 * Accepts two kinds of request that Go accepts and Node's parser rejects:
 *
 * - Bare LF line endings: `printf 'GET /-/healthy HTTP/1.0\n\n' | nc …` is the health check in images without curl.
 * - Unescaped UTF-8 in the URL: curl sends `?filter=site="Zürich"` as typed.
 *
 * Node's insecure parser allows request smuggling. So the parser stays strict, and the request is corrected and
 * resubmitted.
 */
export function acceptLenientRequests(server: Server): void {
  const corrected = new WeakMap<Duplex, CorrectedRequest>();
  server.on('clientError', (error: ClientError, socket) => {
    const { code, rawPacket: packet } = error;
    let request = corrected.get(socket);
    if (
      request === undefined &&
      (hasBareLineFeeds(error, socket) || hasUnescapedUrl(error, socket))
    ) {
      request = new CorrectedRequest(server, socket);
      corrected.set(socket, request);
    }
    if (request === undefined) rejectRequest(error, socket);
    // The parser fails again on every later packet, and at the end of the stream.
    else if (packet !== undefined) request.append(packet);
    else if (code === 'ERR_HTTP_REQUEST_TIMEOUT' || !request.hasStarted) socket.destroy();
  });
}

/** Only in a packet that starts the connection and holds no complete request, which would be handled twice. */
function hasBareLineFeeds(
  { rawPacket: packet, bytesParsed = 0 }: ClientError,
  socket: Duplex,
): boolean {
  if (!(socket instanceof Socket) || socket.bytesRead !== packet?.length) return false;
  return (
    /(^|[^\r])\n/.test(packet.toString('latin1')) &&
    !packet.subarray(0, bytesParsed).includes('\r\n\r\n')
  );
}

/**
 * Only if the parser stopped in a request line that starts the packet, and no response is pending. Proxies reuse their
 * connections, so this need not be the first request.
 */
function hasUnescapedUrl(
  { code, rawPacket, bytesParsed }: ClientError,
  socket: Connection,
): boolean {
  if (code !== 'HPE_INVALID_URL' || socket._httpMessage || !(socket instanceof Socket))
    return false;
  const start = /^[A-Z]+ [!-~]+(?=[\x80-\xff])/.exec(rawPacket?.toString('latin1') ?? '');
  return start !== null && start[0].length === bytesParsed;
}

/** Resubmits a request with CRLF line endings and an escaped URL, and forwards the response. */
class CorrectedRequest {
  readonly #client: Duplex;
  #head = '';
  #hasStarted = false;

  constructor(server: Server, socket: Duplex) {
    const [client, connection] = duplexPair();
    this.#client = client;
    // Failed logins are throttled by address.
    const remoteAddress = 'remoteAddress' in socket ? socket.remoteAddress : undefined;
    Object.assign(connection, { remoteAddress });
    server.emit('connection', connection);
    client.on('error', () => undefined).pipe(socket);
    socket.once('close', () => client.destroy());
  }

  /** Whether the headers have been resubmitted. */
  get hasStarted(): boolean {
    return this.#hasStarted;
  }

  append(packet: Buffer): void {
    if (this.#hasStarted) {
      this.#client.write(packet);
      return;
    }
    this.#head += packet.toString('latin1');
    const end = /\r?\n\r?\n/.exec(this.#head);
    if (end === null && this.#head.length <= HEAD_LIMIT) return;
    this.#hasStarted = true;
    if (end === null) {
      // Too long: pass it on unchanged for the server to reject.
      this.#client.write(this.#head, 'latin1');
      return;
    }
    const [requestLine = '', ...fields] = this.#head.slice(0, end.index).split(/\r?\n/);
    // A client such as `nc` waits for the connection to close.
    const head = [escapeNonAscii(requestLine), ...fields, 'Connection: close', '', ''].join('\r\n');
    this.#client.write(head + this.#head.slice(end.index + end[0].length), 'latin1');
  }
}
