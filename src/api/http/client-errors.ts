import type { ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';

/** Node's default responses to parser errors, which a `clientError` listener replaces. */
const ERROR_STATUSES: Readonly<Record<string, string>> = {
  HPE_HEADER_OVERFLOW: '431 Request Header Fields Too Large',
  HPE_CHUNK_EXTENSIONS_OVERFLOW: '413 Payload Too Large',
  ERR_HTTP_REQUEST_TIMEOUT: '408 Request Timeout',
};

const INVALID_URL = 'invalid URL: expected printable ASCII; percent-encode other characters\n';

export interface ClientError extends Error {
  readonly code?: string;
  /** The last packet, and how much of it was parsed. */
  readonly rawPacket?: Buffer;
  readonly bytesParsed?: number;
}

/** Node has no public way to find the response in progress on a connection. */
export type Connection = Duplex & { readonly _httpMessage?: ServerResponse | null };

/**
 * A `clientError` listener. A client with oversized headers is usually still writing, and would get a reset instead of
 * the response. Its input is therefore discarded until it disconnects or the headers timeout expires; the parser
 * reports the same error for each packet.
 */
export function rejectRequest({ code = '', rawPacket }: ClientError, socket: Connection): void {
  // Never write into the middle of a response.
  const isResponding = socket._httpMessage?.headersSent === true;
  if (socket.writable && !isResponding) {
    const status = ERROR_STATUSES[code] ?? '400 Bad Request';
    const body = code === 'HPE_INVALID_URL' ? INVALID_URL : '';
    socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n${body}`);
  }
  const isDraining = code === 'HPE_HEADER_OVERFLOW' && rawPacket !== undefined && !isResponding;
  if (!isDraining) socket.destroy();
}
