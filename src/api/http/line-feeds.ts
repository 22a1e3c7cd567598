import type { Server } from 'node:http';
import { Socket } from 'node:net';
import { type Duplex, duplexPair } from 'node:stream';

/** The largest head that is waited for, bytes: such requests are typed, or come from scripts. */
const HEAD_LIMIT = 64 * 1024;

/** What is answered to what is no request, as Node does where nobody listens for such errors. */
const REFUSALS: Readonly<Record<string, string>> = {
  HPE_HEADER_OVERFLOW: '431 Request Header Fields Too Large',
  HPE_CHUNK_EXTENSIONS_OVERFLOW: '413 Payload Too Large',
  ERR_HTTP_REQUEST_TIMEOUT: '408 Request Timeout',
};

/** An error of Node's server about what a client sends. */
interface ClientError extends Error {
  readonly code?: string;
  /** What came last, and how much of it the parser took. */
  readonly rawPacket?: Buffer;
  readonly bytesParsed?: number;
}

/**
 * Has `server` take requests whose lines end in LF alone, as Go does: `printf 'GET /-/healthy HTTP/1.0\n\n' | nc …` is the
 * health check of images without curl. Node's parser takes them only together with all else that it calls insecure,
 * by which requests can be smuggled through a proxy. So it stays strict; what it fails on at the beginning of a
 * connection is handed to the server once more, with the line ends that it wants.
 */
export function takeBareLineFeeds(server: Server): void {
  const corrected = new WeakMap<Duplex, CorrectedRequest>();
  server.on('clientError', (error: ClientError, socket) => {
    const { code = '', rawPacket: packet } = error;
    let request = corrected.get(socket);
    if (request === undefined && packet !== undefined && isFirst(packet, error, socket)) {
      request = new CorrectedRequest(server, socket);
      corrected.set(socket, request);
    }
    if (request === undefined) refuse(socket, REFUSALS[code] ?? '400 Bad Request');
    // The parser fails anew at everything that comes, and at the end.
    else if (packet !== undefined) request.take(packet);
    else if (code === 'ERR_HTTP_REQUEST_TIMEOUT' || !request.isBegun) socket.destroy();
  });
}

/** Whether the server has seen no other request in what came: it would get that twice. */
function isFirst(packet: Buffer, { bytesParsed = 0 }: ClientError, socket: Duplex): boolean {
  if (!(socket instanceof Socket) || socket.bytesRead !== packet.length) return false;
  return (
    /(^|[^\r])\n/.test(packet.toString('latin1')) &&
    !packet.subarray(0, bytesParsed).includes('\r\n\r\n')
  );
}

function refuse(socket: Duplex, status: string): void {
  // Never into the middle of an answer.
  const isFresh = !(socket instanceof Socket) || socket.bytesWritten === 0;
  if (isFresh && socket.writable) socket.write(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`);
  socket.destroy();
}

/** A request on its way to the server once more, and its answer on the way back. */
class CorrectedRequest {
  readonly #client: Duplex;
  #head = '';
  #isBegun = false;

  constructor(server: Server, socket: Duplex) {
    const [client, connection] = duplexPair();
    this.#client = client;
    // By which wrong passwords are counted.
    const remoteAddress = 'remoteAddress' in socket ? socket.remoteAddress : undefined;
    Object.assign(connection, { remoteAddress });
    server.emit('connection', connection);
    client.on('error', () => undefined).pipe(socket);
    socket.once('close', () => client.destroy());
  }

  /** Whether the server has its head. */
  get isBegun(): boolean {
    return this.#isBegun;
  }

  take(packet: Buffer): void {
    if (this.#isBegun) {
      this.#client.write(packet);
      return;
    }
    this.#head += packet.toString('latin1');
    const end = /\r?\n\r?\n/.exec(this.#head);
    if (end === null && this.#head.length <= HEAD_LIMIT) return;
    this.#isBegun = true;
    if (end === null) {
      // As it is: it is refused now.
      this.#client.write(this.#head, 'latin1');
      return;
    }
    const lines = this.#head.slice(0, end.index).split(/\r?\n/);
    // Who sends one request by a pipe waits for the end of the connection.
    const head = [...lines, 'Connection: close', '', ''].join('\r\n');
    this.#client.write(head + this.#head.slice(end.index + end[0].length), 'latin1');
  }
}
