import { once } from 'node:events';
import { createServer, type IncomingMessage, request as httpRequest, type Server } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { connect, createServer as createTcpServer, type Socket } from 'node:net';
import { fixture } from './certificates.ts';
import { listen, type TestServer } from './test-server.ts';

/** A loopback proxy that records its requests. */
export interface TestProxy extends Pick<TestServer, 'port' | 'close'> {
  /** The request lines and headers received. */
  readonly requests: readonly {
    readonly line: string;
    readonly headers: IncomingMessage['headers'];
  }[];
}

/** Starts a forwarding and CONNECT proxy. `rejectStatus` is the status with which to reject CONNECT. */
export async function startProxy(
  options: { readonly tls?: boolean; readonly rejectStatus?: number } = {},
): Promise<TestProxy> {
  const requests: { line: string; headers: IncomingMessage['headers'] }[] = [];
  const server: Server =
    options.tls === true
      ? createTlsServer({ cert: fixture('server'), key: fixture('server-key') })
      : createServer();
  const keep = ({ method = '', url = '', headers }: IncomingMessage): void =>
    void requests.push({ line: `${method} ${url}`, headers });
  server.on('connect', (request: IncomingMessage, socket: Socket) => {
    keep(request);
    if (options.rejectStatus === undefined) tunnel(request.url ?? '', socket);
    else socket.end(`HTTP/1.1 ${options.rejectStatus} No\r\ncontent-length: 0\r\n\r\n`);
  });
  server.on('request', (request: IncomingMessage, response) => {
    keep(request);
    const { pathname, search, port } = new URL(request.url ?? '');
    const { method, headers } = request;
    const target = { host: '127.0.0.1', port, path: pathname + search, method, headers };
    const onward = httpRequest(target, (upstream) => {
      response.writeHead(upstream.statusCode ?? 500, upstream.headers);
      upstream.pipe(response);
    });
    onward.on('error', () => response.destroy());
    request.pipe(onward);
  });
  const { port, close } = await listen(server);
  return { port, close, requests };
}

/** A SOCKS proxy that records each client's credentials and `host:port`. */
export interface TestSocks extends Pick<TestServer, 'port' | 'close'> {
  readonly requests: readonly { readonly user: string | undefined; readonly target: string }[];
}

/** Starts a SOCKS5 proxy that accepts only host names and resolves them all to loopback. */
export async function startSocks(): Promise<TestSocks> {
  const requests: { user: string | undefined; target: string }[] = [];
  const server = createTcpServer((socket) => {
    void (async () => {
      const next = async (): Promise<Buffer> => (await once(socket, 'data'))[0] as Buffer;
      // Username and password authentication is offered last.
      const method = (await next()).at(-1) ?? 0;
      socket.write(Buffer.from([5, method]));
      const login = method === 2 ? await next() : undefined;
      if (login !== undefined) socket.write(Buffer.from([1, 0]));
      const nameEnd = 2 + (login?.[1] ?? 0);
      const user =
        login && `${login.toString('utf8', 2, nameEnd)}:${login.toString('utf8', nameEnd + 1)}`;
      const request = await next();
      const port = request.readUInt16BE(request.length - 2);
      requests.push({ user, target: `${request.toString('utf8', 5, request.length - 2)}:${port}` });
      const onward = connect(port, '127.0.0.1', () => {
        socket.write(Buffer.from([5, 0, 0, 1, 127, 0, 0, 1, 0, 0]));
        socket.pipe(onward).pipe(socket);
      });
      onward.on('error', () => socket.destroy());
      socket.on('close', () => onward.destroy());
    })().catch(() => socket.destroy());
  });
  const { port, close } = await listen(server);
  return { port, close, requests };
}

/** Always connects to loopback, so that tests can use any host name. */
function tunnel(authority: string, socket: Socket): void {
  const onward = connect(Number(authority.split(':').at(-1)), '127.0.0.1', () => {
    socket.write('HTTP/1.1 200 Connection established\r\n\r\n');
    socket.pipe(onward).pipe(socket);
  });
  onward.on('error', () => socket.destroy());
  socket.on('error', () => onward.destroy());
  socket.on('close', () => onward.destroy());
}
