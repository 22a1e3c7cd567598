import { afterEach, describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { fixture } from '../../../receivers/testing/certificates.ts';
import { aSender, post } from '../../../receivers/testing/senders.ts';
import { startProxy, startSocks, type TestProxy } from '../../../receivers/testing/test-proxy.ts';
import {
  PROTOCOLS,
  type ServerOptions,
  startServer,
  type TestServer,
} from '../../../receivers/testing/test-server.ts';
import { Opened } from '../../../receivers/testing/using.ts';
import type { HttpSenderDeps } from '../create-http-sender.ts';
import type { HttpSender } from '../http-sender.ts';
import type { ProxyConfig } from '../config/schema.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

async function startTestServer(
  options: ServerOptions = { protocol: 'plain HTTP' },
): Promise<TestServer> {
  return opened.add(await startServer(options));
}

async function proxying(options: Parameters<typeof startProxy>[0] = {}): Promise<TestProxy> {
  return opened.add(await startProxy(options));
}

function sending(proxy: Partial<ProxyConfig>, deps: Partial<HttpSenderDeps> = {}): HttpSender {
  const whole = { proxyFromEnvironment: false, proxyConnectHeader: {}, ...proxy };
  return opened.add(
    aSender({ proxy: whole, tls: { insecureSkipVerify: false, ca: fixture('ca') } }, deps),
  );
}

describe.each([
  ['a proxy', false, 'http'],
  ['a proxy behind TLS', true, 'https'],
])('%s', (_name, tls, scheme) => {
  it('receives plain HTTP requests with the full URL and its own credentials', async () => {
    const [server, proxy] = [await startTestServer(), await proxying({ tls })];
    const proxyUrl = `${scheme}://us%20er:pass@127.0.0.1:${proxy.port}`;
    const sender = sending({
      proxyUrl,
      proxyConnectHeader: { 'x-own': [new Secret('only for CONNECT')] },
    });
    await sender.send(post(`http://u:p@127.0.0.1:${server.port}/a?b#c`));
    expect(proxy.requests[0]?.line).toBe(`POST http://127.0.0.1:${server.port}/a?b`);
    expect(proxy.requests[0]?.headers).toMatchObject({
      host: `127.0.0.1:${server.port}`,
      'proxy-authorization': `Basic ${Buffer.from('us er:pass').toString('base64')}`,
      authorization: `Basic ${Buffer.from('u:p').toString('base64')}`,
    });
    expect(proxy.requests[0]?.headers).not.toHaveProperty('x-own');
    expect(server.received).toHaveLength(1);
  });

  it.each(PROTOCOLS)('opens a tunnel for TLS requests over %s', async (protocol) => {
    const [server, proxy] = [await startTestServer({ protocol }), await proxying({ tls })];
    const proxyUrl = `${scheme}://user:pass@127.0.0.1:${proxy.port}`;
    const sender = sending({
      proxyUrl,
      proxyConnectHeader: { 'x-own': [new Secret('1'), new Secret('2')] },
    });
    const url = `https://webhook.test:${server.port}/a`;
    for (let i = 0; i < 2; i++) expect((await sender.send(post(url))).status).toBe(200);
    expect(proxy.requests).toHaveLength(1);
    expect(proxy.requests[0]).toMatchObject({
      line: `CONNECT webhook.test:${server.port}`,
      headers: {
        host: `webhook.test:${server.port}`,
        'user-agent': 'Alertmanager/test',
        'x-own': '1, 2',
        'proxy-authorization': `Basic ${Buffer.from('user:pass').toString('base64')}`,
      },
    });
    expect(server.received[0]?.headers).not.toHaveProperty('proxy-authorization');
    expect(server.received[0]?.version).toBe(protocol === 'HTTP/2' ? '2.0' : '1.1');
  });
});

describe('a SOCKS proxy', () => {
  it.each<[string, ServerOptions, string, string | undefined]>([
    ['socks5://us%20er:pass@', { protocol: 'plain HTTP' }, 'http', 'us er:pass'],
    ['socks5h://', {}, 'https', undefined],
  ])('with scheme %s resolves the host name', async (start, options, scheme, user) => {
    const [server, proxy] = [await startTestServer(options), opened.add(await startSocks())];
    const sender = sending({ proxyUrl: `${start}127.0.0.1:${proxy.port}` });
    const url = `${scheme}://webhook.test:${server.port}/a`;
    for (let i = 0; i < 2; i++) expect((await sender.send(post(url))).status).toBe(200);
    expect(proxy.requests).toEqual([{ user, target: `webhook.test:${server.port}` }]);
    expect(server.received[0]?.url).toBe('/a');
  });

  it('that does not speak SOCKS fails the request and names the step', async () => {
    const server = await startTestServer();
    const sender = sending({ proxyUrl: `socks5://127.0.0.1:${server.port}` });
    await expect(sender.send(post('http://a.test/'))).rejects.toThrow(
      /^Post "<redacted>": proxyconnect: /,
    );
  });
});

describe('proxies', () => {
  it('that reject the tunnel fail the request without revealing the URL or password', async () => {
    const proxy = await proxying({ rejectStatus: 407 });
    const sender = sending({ proxyUrl: `http://user:pass@127.0.0.1:${proxy.port}` });
    await expect(sender.send(post('https://secret.test/path'))).rejects.toThrow(
      new Error('Post "<redacted>": proxyconnect: proxy returned status 407'),
    );
    expect(proxy.requests).toHaveLength(1);
  });

  it('that are unreachable fail the request once', async () => {
    const proxy = await proxying();
    await proxy.close();
    const sender = sending({ proxyUrl: `http://127.0.0.1:${proxy.port}` });
    await expect(sender.send(post('https://secret.test/'))).rejects.toThrow(
      new Error(`Post "<redacted>": proxyconnect: connect ECONNREFUSED 127.0.0.1:${proxy.port}`),
    );
  });

  it('leave TLS verification to the server at the end of the tunnel', async () => {
    const [server, proxy] = [await startTestServer({}), await proxying()];
    const sender = sending({ proxyUrl: `http://127.0.0.1:${proxy.port}` });
    await expect(sender.send(post(`https://other.test:${server.port}/`))).rejects.toMatchObject({
      code: 'ERR_TLS_CERT_ALTNAME_INVALID',
    });
  });

  it('come from the environment only if configured', async () => {
    const [server, proxy] = [await startTestServer(), await proxying()];
    const environment = { HTTP_PROXY: `http://127.0.0.1:${proxy.port}` };
    const url = `http://webhook.test:${server.port}/`;
    await sending({ proxyFromEnvironment: true }, { environment })
      .send(post(url))
      .catch(() => undefined);
    expect(proxy.requests).toHaveLength(1);
    await sending({}, { environment })
      .send(post(url))
      .catch(() => undefined);
    expect(proxy.requests).toHaveLength(1);
  });

  it('are bypassed for hosts in no_proxy', async () => {
    const [server, proxy] = [await startTestServer(), await proxying()];
    const sender = sending({ proxyUrl: `http://127.0.0.1:${proxy.port}`, noProxy: 'a.test' });
    expect((await sender.send(post(server.origin))).status).toBe(200);
    expect(proxy.requests).toHaveLength(0);
  });

  it('with an unsupported scheme fail the request with a clear error', async () => {
    const sender = sending({ proxyUrl: 'socks4://user:pass@127.0.0.1:1' });
    await expect(sender.send(post('http://a.test/'))).rejects.toThrow(
      new Error('Post "<redacted>": proxy scheme socks4 is not supported'),
    );
  });
});
