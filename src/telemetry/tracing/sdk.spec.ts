import { afterEach, beforeEach, describe, expect, it } from '@jest/globals';
import { once } from 'node:events';
import {
  createSecureServer,
  createServer as createPlainServer,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from 'node:http2';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo, Server } from 'node:net';
import { gunzipSync } from 'node:zlib';
import { NodeClock } from '../../base/node/node-clock.ts';
import { fixture } from '../../receivers/testing/certificates.ts';
import { ScriptedSender } from '../../receivers/testing/scripted-sender.ts';
import { senderDeps } from '../../receivers/testing/senders.ts';
import { startProxy } from '../../receivers/testing/test-proxy.ts';
import { collectorOf } from './collector.ts';
import type { TracingConfig } from './schema.ts';
import { openSdk } from './sdk.ts';
import { tracedSender } from './traced-sender.ts';
import { inSpan } from './tracer.ts';
import type { OpenTracer } from './tracing.ts';

/** A request as an OpenTelemetry collector receives it. */
interface Export {
  readonly path: string | undefined;
  readonly key: unknown;
  /** The encoded spans. Protobuf stores strings verbatim, so they can be searched. */
  readonly text: string;
}

const TLS = { cert: fixture('server'), key: fixture('server-key') };

let exports: Export[];
let status: string;
let server: Server;
let failures: string[];

beforeEach(() => {
  exports = [];
  failures = [];
  status = '0';
});

afterEach(() => void server.close());

async function listen(): Promise<string> {
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return `otel.example.test:${(server.address() as AddressInfo).port}`;
}

/** Takes OTLP over gRPC. */
function grpcCollector(http2: Server = createSecureServer(TLS)): Promise<string> {
  http2.on('stream', (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => {
    const parts: Buffer[] = [];
    stream.on('data', (part: Buffer) => parts.push(part));
    stream.on('end', () => {
      const message = Buffer.concat(parts);
      expect(message.readUInt32BE(1)).toBe(message.length - 5);
      const text = gunzipSync(message.subarray(5)).toString('latin1');
      exports.push({ path: headers[':path'], key: headers['api-key'], text });
      stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () =>
        stream.sendTrailers({ 'grpc-status': status, 'grpc-message': 'no room' }),
      );
      stream.end(Buffer.alloc(5));
    });
  });
  server = http2;
  return listen();
}

/** Takes OTLP over HTTP. */
function httpCollector(): Promise<string> {
  server = createHttpsServer(TLS, (request, response) => {
    const parts: Buffer[] = [];
    request.on('data', (part: Buffer) => parts.push(part));
    request.on('end', () => {
      const text = gunzipSync(Buffer.concat(parts)).toString('latin1');
      exports.push({ path: request.url, key: request.headers['api-key'], text });
      response.end();
    });
  });
  return listen();
}

function open(endpoint: string, changes: Partial<TracingConfig>, environment = {}): OpenTracer {
  const config: TracingConfig = {
    clientType: 'grpc',
    endpoint,
    samplingFraction: 1,
    insecure: false,
    tls: undefined,
    headers: undefined,
    compression: 'gzip',
    timeoutMs: 5000,
    ...changes,
  };
  const clock = new NodeClock();
  return openSdk(config, {
    resource: { 'service.name': 'alertmanager' },
    collector: collectorOf(config, senderDeps({ clock, environment })),
    headers: { 'api-key': 'k' },
    clock,
    failed: (message) => failures.push(message),
  });
}

const FLUSH = { name: 'a flush', kind: 'internal', attributes: { alerts: 3 } } as const;

describe('spans are sent', () => {
  it.each<[TracingConfig['clientType'], () => Promise<string>, string]>([
    ['grpc', grpcCollector, '/opentelemetry.proto.collector.trace.v1.TraceService/Export'],
    ['http', httpCollector, '/v1/traces'],
  ])('by %s', async (clientType, collector, path) => {
    const tracer = open(await collector(), { clientType });
    await inSpan(tracer, FLUSH, () => Promise.resolve());
    await tracer.close();
    expect(exports).toMatchObject([{ path, key: 'k' }]);
    for (const text of ['a flush', 'alerts', 'service.name', 'alertmanager'])
      expect(exports[0]?.text).toContain(text);
    expect(failures).toEqual([]);
  });

  it.each(['dns:///', 'dns://10.0.0.53/', 'dns:', 'passthrough:///'])(
    'to a gRPC target that starts with %s',
    async (scheme) => {
      const tracer = open(scheme + (await grpcCollector()), {});
      await inSpan(tracer, FLUSH, () => Promise.resolve());
      await tracer.close();
      expect(exports).toHaveLength(1);
    },
  );

  it.each([false, true])('by gRPC through HTTPS_PROXY (insecure: %p)', async (insecure) => {
    await using cleanup = new AsyncDisposableStack();
    const proxy = cleanup.adopt(await startProxy(), (each) => each.close());
    const endpoint = await grpcCollector(insecure ? createPlainServer() : undefined);
    const tracer = open(endpoint, { insecure }, { HTTPS_PROXY: `127.0.0.1:${proxy.port}` });
    await inSpan(tracer, FLUSH, () => Promise.resolve());
    await tracer.close();
    expect(proxy.requests).toMatchObject([{ line: `CONNECT ${endpoint}` }]);
    expect(exports).toHaveLength(1);
  });

  it('according to the sampling fraction, or to the sampling decision of the parent', async () => {
    const tracer = open(await grpcCollector(), { samplingFraction: 0 });
    const sampled = `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01`;
    await inSpan(tracer, FLUSH, () => Promise.resolve());
    const parent = { traceparent: sampled };
    await inSpan(tracer, { ...FLUSH, name: 'a request', parent }, () => Promise.resolve());
    await tracer.close();
    expect(exports).toHaveLength(1);
    expect(exports[0]?.text).toContain('a request');
    expect(exports[0]?.text).not.toContain('a flush');
  });
});

it('adds OTEL_RESOURCE_ATTRIBUTES to the resource, but keeps the service name', async () => {
  const endpoint = await grpcCollector();
  process.env['OTEL_RESOURCE_ATTRIBUTES'] = 'k8s.pod.name=tocsin-0,service.name=renamed';
  const tracer = open(endpoint, {});
  delete process.env['OTEL_RESOURCE_ATTRIBUTES'];
  await inSpan(tracer, FLUSH, () => Promise.resolve());
  await tracer.close();
  expect(exports[0]?.text).toContain('tocsin-0');
  expect(exports[0]?.text).not.toContain('renamed');
});

it('reports a collector that rejects spans', async () => {
  const tracer = open(await grpcCollector(), {});
  status = '8';
  await inSpan(tracer, FLUSH, () => Promise.resolve());
  await tracer.close();
  expect(failures).toEqual(['gRPC status 8: no room']);
});

it('requests carry the trace they belong to, and their spans no URL', async () => {
  const tracer = open(await grpcCollector(), {});
  const sender = new ScriptedSender('', '');
  const traced = tracedSender(tracer, sender);
  const signal = new AbortController().signal;
  const send = (url: string): Promise<unknown> =>
    traced.send({ method: 'POST', url, headers: { a: 'b' }, body: '', signal });
  await inSpan(tracer, FLUSH, () =>
    Promise.all([send('https://x.example/secret'), send('https://y.example/')]),
  );
  await tracer.close();
  const ids = sender.requests.map(({ headers }) => headers['traceparent']?.split('-'));
  expect(ids[0]?.[1]).toMatch(/^[0-9a-f]{32}$/);
  expect(ids[1]?.[1]).toBe(ids[0]?.[1]);
  expect(ids[1]?.[2]).not.toBe(ids[0]?.[2]);
  expect(sender.requests[0]?.headers).toMatchObject({ a: 'b' });
  expect(exports[0]?.text).toContain('x.example');
  expect(exports[0]?.text).not.toContain('secret');
});
