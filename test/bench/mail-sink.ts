import { createServer, type Server, type Socket } from 'node:net';
import { createSecureContext, TLSSocket } from 'node:tls';
import { fixture } from '../../src/receivers/testing/certificates.ts';
import type { Arrival } from './fast-sink.ts';

const END_OF_DATA = Buffer.from('\r\n.\r\n');
const REPLIES: Readonly<Record<string, string>> = {
  EHLO: '250-bench\r\n250 STARTTLS',
  STARTTLS: '220 ready',
  DATA: '354 go on',
  QUIT: '221 bye',
};

/** A minimal SMTP server that offers STARTTLS, and accepts every email after `latencyMs`. */
export class MailSink {
  readonly port: number;
  readonly arrivals: Arrival[] = [];
  connections = 0;
  readonly #latencyMs: number;
  readonly #tls = createSecureContext({ cert: fixture('server'), key: fixture('server-key') });
  readonly #server: Server;
  readonly #sockets = new Set<Socket>();
  #watch: (() => void) | undefined;

  private constructor(server: Server, port: number, latencyMs: number) {
    this.#latencyMs = latencyMs;
    this.#server = server;
    this.port = port;
    server.on('connection', (socket) => {
      this.connections++;
      this.#serve(socket);
      socket.write('220 bench ESMTP\r\n');
    });
  }

  static start(latencyMs = 0): Promise<MailSink> {
    return new Promise((resolve, reject) => {
      const server = createServer({ noDelay: true });
      server.once('error', reject);
      server.listen({ port: 0, host: '127.0.0.1', backlog: 4096 }, () => {
        const address = server.address();
        if (address === null || typeof address === 'string') reject(new Error('no port'));
        else resolve(new MailSink(server, address.port, latencyMs));
      });
    });
  }

  /** Resolves once `count` emails have arrived. Rejects after `limitMs`. */
  until(count: number, limitMs: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        reject(new Error(`${this.arrivals.length} of ${count} mails within ${limitMs} ms`));
      }, limitMs);
      this.#watch = () => {
        if (this.arrivals.length < count) return;
        clearTimeout(timer);
        resolve();
      };
      this.#watch();
    });
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #serve(socket: Socket): void {
    this.#sockets.add(socket);
    let held: Buffer = Buffer.alloc(0);
    let inData = false;
    socket.on('close', () => this.#sockets.delete(socket));
    socket.on('error', () => socket.destroy());
    socket.on('data', (data) => {
      held = Buffer.concat([held, data as Buffer]);
      for (;;) {
        const mark = inData ? END_OF_DATA : '\r\n';
        const end = held.indexOf(mark);
        if (end < 0) return;
        const part = held.subarray(0, end);
        held = held.subarray(end + mark.length);
        if (inData) this.#accept(socket, part);
        inData = !inData && this.#reply(socket, part) === 'DATA';
      }
    });
  }

  /** Returns the command's verb. */
  #reply(socket: Socket, command: Buffer): string {
    const [verb = ''] = command.toString('latin1').toUpperCase().split(' ');
    socket.write(`${REPLIES[verb] ?? '250 ok'}\r\n`);
    if (verb === 'STARTTLS')
      this.#serve(new TLSSocket(socket, { isServer: true, secureContext: this.#tls }));
    return verb;
  }

  #accept(socket: Socket, body: Buffer): void {
    this.arrivals.push({ at: performance.now(), body });
    setTimeout(() => socket.write('250 ok\r\n'), this.#latencyMs);
    this.#watch?.();
  }
}
