import { afterEach, describe, expect, it } from '@jest/globals';
import { createServer } from 'node:net';
import { TLSSocket } from 'node:tls';
import { Secret } from '../../../base/secret.ts';
import { SecureContexts } from '../../tls/secure-contexts.ts';
import { fixture, fixturePath } from '../../../receivers/testing/certificates.ts';
import { aSender, post } from '../../../receivers/testing/senders.ts';
import {
  type Responder,
  listen,
  type ServerOptions,
  startServer,
  type TestServer,
} from '../../../receivers/testing/test-server.ts';
import { Opened } from '../../../receivers/testing/using.ts';
import type { HttpSenderDeps } from '../create-http-sender.ts';
import type { HttpSender } from '../http-sender.ts';
import type { HttpConfig, TlsConfig } from '../config/schema.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

async function startTestServer(tls: NonNullable<ServerOptions['tls']> = {}): Promise<TestServer> {
  return opened.add(await startServer({ protocol: 'HTTP/1.1', tls }));
}

function sending(
  tls: Partial<TlsConfig>,
  more: Partial<HttpConfig> = {},
  deps: Partial<HttpSenderDeps> = {},
): HttpSender {
  return opened.add(aSender({ tls: { insecureSkipVerify: false, ...tls }, ...more }, deps));
}

/** The server side of the nth request's connection. */
function connection(server: TestServer, n = 0): TLSSocket {
  const socket = server.received[n]?.socket;
  if (socket instanceof TLSSocket) return socket;
  throw new Error('no TLS');
}

function peerName(server: TestServer, n = 0): unknown {
  return connection(server, n).getPeerCertificate().subject.CN;
}

const trusting = { ca: fixture('ca') };

describe('TLS', () => {
  it.each<[string, Partial<TlsConfig>]>([
    ['signed by the configured CA', trusting],
    ['signed by the configured intermediate CA', { ca: fixture('issuing-ca') }],
    ['signed by a CA of the system', {}],
    ['signed by the CA in ca_file', { caFile: fixturePath('ca') }],
    ['untrusted, if verification is disabled', { insecureSkipVerify: true }],
    ['for server_name instead of the URL host', { ...trusting, serverName: 'webhook.test' }],
    ['for the expected IP address', { ...trusting, serverName: '127.0.0.1' }],
  ])('accepts a server whose certificate is %s', async (_name, tls) => {
    const server = await startTestServer();
    expect((await sending(tls).send(post(server.origin))).status).toBe(200);
  });

  it.each<[string, Partial<TlsConfig>, string]>([
    ['signed by another CA', { ca: fixture('other-ca') }, 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY'],
    ['for another name', { ...trusting, serverName: 'other.test' }, 'ERR_TLS_CERT_ALTNAME_INVALID'],
    [
      'for another IP address',
      { ...trusting, serverName: '10.0.0.1' },
      'ERR_TLS_CERT_ALTNAME_INVALID',
    ],
  ])('rejects a server whose certificate is %s', async (_name, tls, code) => {
    const server = await startTestServer();
    await expect(sending(tls).send(post(`${server.origin}/secret`))).rejects.toMatchObject({
      code,
      message: expect.not.stringContaining('secret') as unknown,
    });
    expect(server.received).toHaveLength(0);
  });

  it('does not advise an option of Node.js for an untrusted certificate', async () => {
    const server = await startTestServer({
      cert: fixture('old-device'),
      key: fixture('old-device-key'),
    });
    await expect(sending(trusting).send(post(server.origin))).rejects.toThrow(
      /: self-signed certificate$/,
    );
  });

  it('accepts a legacy device with a short key that is configured as its own CA', async () => {
    const own = { cert: fixture('old-device'), key: fixture('old-device-key') };
    const server = opened.add(await startServer({ tls: own }));
    await sending({ caFile: fixturePath('old-device') }).send(
      post(`https://127.0.0.1:${server.port}`),
    );
    expect(server.received).toHaveLength(1);
  });

  it('accepts a server without secure renegotiation', async () => {
    // TLS 1.2, a random number, no session, ECDHE-ECDSA-AES128-GCM-SHA256, no compression, no extensions.
    const hello = Buffer.from(`160303002a020000260303${'00'.repeat(32)}00c02b00`, 'hex');
    const records: string[] = [];
    const server = createServer((socket) => {
      socket.once('data', () => {
        socket.on('data', (data) => records.push(data.toString('hex')));
        socket.end(hello);
      });
    });
    const { port } = opened.add(await listen(server));
    const sender = sending({ insecureSkipVerify: true });
    await expect(sender.send(post(`https://127.0.0.1:${port}/`))).rejects.toMatchObject({
      code: 'ECONNRESET',
    });
    expect(records).toEqual([]);
  });

  it('rejects a certificate from another intermediate CA of the same root', async () => {
    const server = await startTestServer({ cert: fixture('sibling'), key: fixture('sibling-key') });
    const sent = sending({ ca: fixture('issuing-ca') }).send(post(server.origin));
    await expect(sent).rejects.toMatchObject({ code: 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY' });
    expect((await sending(trusting).send(post(server.origin))).status).toBe(200);
  });

  it('omits the final dot of a host from the server name', async () => {
    const server = await startTestServer();
    await sending(trusting).send(post(`https://webhook.test.:${server.port}`));
    expect(connection(server).servername).toBe('webhook.test');
  });

  it('sends the expected server name', async () => {
    const server = await startTestServer();
    await sending({ ...trusting, serverName: 'webhook.test' }).send(post(server.origin));
    expect(connection(server).servername).toBe('webhook.test');
  });

  it('presents a client certificate on request', async () => {
    const server = await startTestServer({ clientCa: fixture('ca') });
    const own = { cert: fixture('client-a'), key: new Secret(fixture('client-a-key')) };
    await sending({ ...trusting, ...own }).send(post(server.origin));
    expect(peerName(server)).toBe('client-a');
    await expect(sending(trusting).send(post(server.origin))).rejects.toThrow();
  });

  it('uses only the configured TLS versions', async () => {
    const server = await startTestServer({ maxVersion: 'TLSv1.2' });
    await expect(
      sending({ ...trusting, minVersion: 'TLS13' }).send(post(server.origin)),
    ).rejects.toThrow(/protocol version/);
    await sending({ ...trusting, maxVersion: 'TLS12' }).send(post(server.origin));
    const modern = await startTestServer();
    await sending({ ...trusting, minVersion: 'TLS10', maxVersion: 'TLS12' }).send(
      post(modern.origin),
    );
    expect(connection(modern).getProtocol()).toBe('TLSv1.2');
  });

  it.each([
    'X25519MLKEM768',
    'SecP256r1MLKEM768',
    'SecP384r1MLKEM1024',
    'X25519',
    'P-256',
    'P-384',
    'P-521',
  ])('connects to a server whose only key exchange group is %s', async (ecdhCurve) => {
    const server = await startTestServer({ ecdhCurve });
    expect((await sending(trusting).send(post(server.origin))).status).toBe(200);
  });

  it('reloads changed certificate files', async () => {
    const names: unknown[] = [];
    const respond: Responder = (_request, response) => {
      names.push(peerName(server, names.length));
      response.end();
    };
    const server = opened.add(
      await startServer({ protocol: 'HTTP/1.1', tls: { clientCa: fixture('ca') }, respond }),
    );
    let client = 'client-a';
    const files: Record<string, () => string> = {
      '/cert': () => fixture(client),
      '/key': () => fixture(`${client}-key`),
    };
    const read = (path: string): string => files[path]?.() ?? '';
    const deps = { readText: (path: string) => Promise.resolve(read(path)), readTextNow: read };
    const sender = sending({ ...trusting, certFile: '/cert', keyFile: '/key' }, {}, deps);
    await sender.send(post(server.origin));
    await sender.send(post(server.origin));
    const gone = new Promise((resolve) => server.received[0]?.socket.once('close', resolve));
    client = 'client-b';
    await sender.send(post(server.origin));
    expect(names).toEqual(['client-a', 'client-a', 'client-b']);
    expect(server.connections()).toBe(2);
    await gone;
  });

  it.each<[string, Partial<TlsConfig>, boolean]>([
    ['a custom CA', trusting, false],
    ['no verification', { insecureSkipVerify: true }, false],
    ['nothing', {}, true],
    ['only a version', { minVersion: 'TLS12' }, true],
  ])('with %s uses the system CA store: %p', async (_name, tls, expected) => {
    let isLoaded = false;
    const server = await startTestServer();
    const sender = sending(
      tls,
      {},
      { secureContexts: new SecureContexts(() => ((isLoaded = true), '')) },
    );
    await sender.send(post(server.origin)).catch(() => undefined);
    expect(isLoaded).toBe(expected);
  });

  it('does not load the system CA store for plain HTTP', async () => {
    let isLoaded = false;
    const server = opened.add(await startServer({ protocol: 'plain HTTP' }));
    await sending(
      {},
      {},
      { secureContexts: new SecureContexts(() => ((isLoaded = true), '')) },
    ).send(post(server.origin));
    expect(isLoaded).toBe(false);
  });

  it.each<[string, Partial<TlsConfig>, RegExp]>([
    [
      'an unreadable CA file',
      { caFile: '/gone/ca.pem' },
      /^unable to read CA cert: ENOENT.*\/gone\/ca\.pem/,
    ],
    ['an invalid CA', { ca: 'nonsense' }, /^unable to use specified CA cert inline$/],
    [
      'a key that does not match its certificate',
      { cert: fixture('client-a'), key: new Secret(fixture('client-b-key')) },
      /^unable to use specified client cert \(inline\) & key \(inline\): /,
    ],
  ])('fails immediately with %s', (_name, tls, message) => {
    expect(() => sending(tls)).toThrow(message);
  });
});
