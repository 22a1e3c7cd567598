import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { connect } from 'node:http2';
import { afterEach, expect, it } from '@jest/globals';
import { fastify, type FastifyInstance, type FastifyReply } from 'fastify';
import { NodeClock } from '../../base/node/node-clock.ts';
import { TimeSlices } from '../../base/time-slices.ts';
import { streamResponse, type ResponseChunks } from './stream-response.ts';

const PART = 100_000;

let server: FastifyInstance | undefined;
/** The header that the response size metric reads. */
let counted: unknown;
afterEach(() => server?.close());

async function request(printing: () => ResponseChunks): Promise<IncomingMessage> {
  const slices = new TimeSlices(new NodeClock());
  server = fastify({ forceCloseConnections: true });
  server.get('/', async (_request, reply) => {
    void reply.header('x-own', 'kept');
    await streamResponse(reply, slices, printing());
    counted = reply.getHeader('content-length');
  });
  const url = await server.listen({ port: 0, host: '127.0.0.1' });
  const [response] = (await once(get(url, { agent: false }), 'response')) as [IncomingMessage];
  return response;
}

/** Yields chunks of one repeated letter each, reusing one buffer. */
function* letters(count: number, printed: { parts: number }): ResponseChunks {
  const memory = Buffer.alloc(PART);
  for (let i = 0; i < count; i++) {
    printed.parts++;
    yield memory.fill(65 + (i % 26));
    yield undefined;
  }
  return Buffer.from('.');
}

/** Lets the server run until it blocks on the client. */
async function idle(): Promise<void> {
  for (let i = 0; i < 1000; i++) await new Promise(setImmediate);
}

async function bodyOf(response: IncomingMessage): Promise<string> {
  let body = '';
  for await (const chunk of response) body += String(chunk);
  return body;
}

it('sends all chunks unchanged, with the response headers', async () => {
  const response = await request(() => letters(200, { parts: 0 }));
  expect(response.headers).toMatchObject({ 'x-own': 'kept', 'transfer-encoding': 'chunked' });
  await idle();
  const expected = Array.from({ length: 200 }, (_, i) => String.fromCharCode(65 + (i % 26)));
  expect(await bodyOf(response)).toBe(`${expected.map((each) => each.repeat(PART)).join('')}.`);
  expect(counted).toBe(200 * PART + 1);
});

it('sets Content-Length on a short response', async () => {
  const response = await request(() => letters(0, { parts: 0 }));
  expect(response.headers).toMatchObject({ 'content-length': '1', 'x-own': 'kept' });
  expect(await bodyOf(response)).toBe('.');
});

it('respects backpressure and stops when the client disconnects', async () => {
  const printed = { parts: 0 };
  const response = await request(() => letters(10_000, printed));
  await once(response, 'readable');
  let before = -1;
  // The kernel's socket buffers hold a few megabytes.
  while (before !== printed.parts) {
    before = printed.parts;
    await idle();
  }
  expect(printed.parts).toBeLessThan(1000);
  response.destroy();
  await server?.close();
  expect(printed.parts).toBeLessThanOrEqual(before + 1);
});

it('aborts the connection if serialization fails', async () => {
  const response = await request(function* () {
    yield Buffer.from('[1,');
    throw new Error('no');
  });
  await expect(bodyOf(response)).rejects.toThrow('aborted');
});

it('sends all chunks over HTTP/2', async () => {
  const slices = new TimeSlices(new NodeClock());
  const plain = fastify({ http2: true });
  plain.get('/', async (_request, reply) => {
    // For this test, its replies behave like HTTP/1 replies.
    const known = reply as unknown as FastifyReply;
    await streamResponse(known, slices, letters(50, { parts: 0 }));
  });
  const client = connect(await plain.listen({ port: 0, host: '127.0.0.1' }));
  const stream = client.request({ ':path': '/' });
  await idle();
  let body = '';
  for await (const chunk of stream) body += String(chunk);
  client.close();
  await plain.close();
  expect(body).toHaveLength(50 * PART + 1);
  expect(body.slice(49 * PART)).toBe(`${String.fromCharCode(65 + 23).repeat(PART)}.`);
});
