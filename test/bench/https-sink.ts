import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import { createServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import type { Readable } from 'node:stream';
import { fixture } from '../../src/receivers/testing/certificates.ts';
import type { Arrival } from './fast-sink.ts';

/** A webhook receiver that uses TLS and takes a while to respond, as hosted services do. */
export class HttpsSink {
  readonly arrivals: Arrival[] = [];
  connections = 0;
  readonly #server: Server;

  private constructor(isHttp2: boolean, latencyMs: number) {
    const tls = { cert: fixture('server'), key: fixture('server-key') };
    const receive = (request: Readable, response: { end(body: string): void }): void => {
      const chunks: Buffer[] = [];
      request.on('error', () => undefined);
      request.on('data', (chunk: Buffer) => chunks.push(chunk));
      request.on('end', () => {
        this.arrivals.push({ at: performance.now(), body: Buffer.concat(chunks) });
        setTimeout(() => response.end('ok'), latencyMs);
      });
    };
    this.#server = isHttp2 ? createSecureServer(tls, receive) : createServer(tls, receive);
    this.#server.on('connection', () => this.connections++);
  }

  static async start(isHttp2: boolean, latencyMs: number): Promise<HttpsSink> {
    const sink = new HttpsSink(isHttp2, latencyMs);
    await once(sink.#server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }), 'listening');
    return sink;
  }

  get port(): number {
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    this.#server.close();
  }
}
