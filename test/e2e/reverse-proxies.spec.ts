import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { TLSSocket } from 'node:tls';
import { X509Certificate } from 'node:crypto';
import { afterAll, beforeAll, expect, it } from '@jest/globals';
import { fixture, fixturePath } from '../../src/receivers/testing/certificates.ts';
import { caddyProgram, startCaddy } from '../support/caddy.ts';
import { eventually } from '../support/eventually.ts';
import { haproxyProgram, startHaproxy } from '../support/haproxy.ts';
import { freePort } from '../support/ports.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { ChildProgram } from '../support/process.ts';
import type { ReverseProxy } from '../support/reverse-proxy.ts';
import { tocsinProgram } from '../support/servers.ts';
import { Prometheus, prometheusProgram } from './prometheus.ts';

const CONFIG = 'route: { receiver: nobody, group_wait: 1h }\nreceivers: [{ name: nobody }]\n';
const WEB = `tls_server_config: { cert_file: ${fixturePath('server')}, key_file: ${fixturePath('server-key')} }`;
const CA = fixturePath('ca');
const TIMEOUT_MS = 180_000;

let directory: string;
let tocsin: ChildProgram;
let tocsinPort: number;

async function send(port: number, path: string, body?: unknown): Promise<IncomingMessage> {
  const sent = request(`https://localhost:${port}${path}`, {
    method: body === undefined ? 'GET' : 'POST',
    headers: { 'content-type': 'application/json' },
    ca: fixture('ca'),
    agent: false,
  });
  const [response] = (await once(sent.end(JSON.stringify(body)), 'response')) as [IncomingMessage];
  return response;
}

async function status(port: number, path: string, body?: unknown): Promise<number | undefined> {
  return (await send(port, path, body)).resume().statusCode;
}

function postAlert(port: number, alertname: string): Promise<number | undefined> {
  return status(port, '/api/v2/alerts', [{ labels: { alertname } }]);
}

/** Returns the file that a proxy serves: a fixture's certificate chain, followed by its key. */
async function installCertificate(proxy: string, name: string): Promise<string> {
  const file = join(directory, `${proxy}.pem`);
  await writeFile(file, fixture(name) + fixture(`${name}-key`));
  return file;
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-proxied-'));
  await writeFile(join(directory, 'alertmanager.yml'), CONFIG);
  await writeFile(join(directory, 'web.yml'), WEB);
  tocsinPort = await freePort();
  const { name, command, args } = tocsinProgram();
  const flags = [
    `--web.listen-address=127.0.0.1:${tocsinPort}`,
    '--web.config.file=web.yml',
    '--cluster.listen-address=',
  ];
  tocsin = new ChildProgram({ name, command, args: [...args, ...flags], cwd: directory });
  const isReady = async (): Promise<boolean> =>
    (await status(tocsinPort, '/-/ready').catch(() => 0)) === 200;
  await eventually(isReady, 'Tocsin is ready', TIMEOUT_MS / 2);
  // A 10 MB list, which is more than the buffers between Tocsin and a client hold.
  const alerts = Array.from({ length: 1000 }, (_, i) => ({
    labels: { alertname: 'Large', index: String(i) },
    annotations: { description: 'x'.repeat(10_000) },
    endsAt: '2199-01-01T00:00:00Z',
  }));
  expect(await status(tocsinPort, '/api/v2/alerts', alerts)).toBe(200);
}, TIMEOUT_MS);

afterAll(async () => {
  await tocsin.stop();
  await rm(directory, { recursive: true });
});

/** Defines the tests of every proxy, and returns a getter of its port. `start` gets the port and certificate on which to terminate TLS. */
function testProxy(
  name: string,
  start: (port: number, certificate: string) => Promise<ReverseProxy>,
): () => number {
  let proxy: ReverseProxy;
  let port: number;

  beforeAll(async () => {
    port = await freePort();
    proxy = await start(port, await installCertificate(name, 'server'));
  }, TIMEOUT_MS);
  afterAll(() => proxy.stop(), TIMEOUT_MS);

  it('returns a complete large list', async () => {
    const body = await text(await send(port, '/api/v2/alerts?filter=alertname%3DLarge'));
    expect(JSON.parse(body)).toHaveLength(1000);
  });

  it(
    'accepts alerts after clients have abandoned large lists',
    async () => {
      for (let i = 0; i < 150; i++) {
        const response = await send(port, '/api/v2/alerts');
        expect(response.statusCode).toBe(200);
        await once(response, 'readable');
        response.destroy();
      }
      expect(await postAlert(port, 'AfterAbandonedLists')).toBe(200);
    },
    TIMEOUT_MS,
  );

  it(
    'accepts alerts after a reload that rotates its certificate',
    async () => {
      await installCertificate(name, 'sibling');
      await proxy.reload();
      const { fingerprint256 } = new X509Certificate(fixture('sibling'));
      await eventually(async () => {
        const { socket } = (await send(port, '/-/ready')).resume();
        return (socket as TLSSocket).getPeerCertificate().fingerprint256 === fingerprint256;
      }, 'the new certificate');
      expect(await postAlert(port, 'AfterReload')).toBe(200);
    },
    TIMEOUT_MS,
  );

  describeWithProgram('with Prometheus', 'prometheus', prometheusProgram(), () => {
    it(
      'receives its alerts',
      async () => {
        const config = `
global: { evaluation_interval: 200ms }
rule_files: [rules.yml]
alerting:
  alertmanagers:
    - { scheme: https, tls_config: { ca_file: ${CA} }, static_configs: [{ targets: ['localhost:${port}'] }] }
`;
        const rules = `groups: [{ name: test, rules: [{ alert: Through_${name}, expr: vector(1) }] }]`;
        const prometheus = await Prometheus.start(prometheusProgram() ?? '', config, rules);
        const path = `/api/v2/alerts?filter=alertname%3DThrough_${name}`;
        const hasArrived = async (): Promise<boolean> =>
          (await text(await send(tocsinPort, path))).includes(name);
        try {
          await eventually(hasArrived, 'the alert', TIMEOUT_MS / 2);
        } finally {
          await prometheus.stop();
        }
      },
      TIMEOUT_MS,
    );
  });

  return () => port;
}

describeWithProgram('Tocsin behind Caddy', 'caddy', caddyProgram(), () => {
  const caddyPort = testProxy('caddy', (port, certificate) =>
    startCaddy(`
https://localhost:${port} {
  tls ${certificate} ${certificate}
  reverse_proxy https://localhost:${tocsinPort} {
    transport http {
      tls_trusted_ca_certs ${CA}
    }
  }
}`),
  );

  it("completes a client's response while another sends an oversized URL", async () => {
    const port = caddyPort();
    const list = await send(port, '/api/v2/alerts?filter=alertname%3DLarge');
    expect(await status(port, `/api/v2/alerts?${'a'.repeat(120_000)}`)).toBe(502);
    expect(JSON.parse(await text(list))).toHaveLength(1000);
  });
});

describeWithProgram('Tocsin behind HAProxy', 'haproxy', haproxyProgram(), () => {
  const server = (options: string): string =>
    `server tocsin localhost:${tocsinPort} resolve-prefer ipv4 ssl ca-file ${CA} sni str(localhost) verifyhost localhost ${options}`;

  testProxy('haproxy', (port, certificate) =>
    startHaproxy(`
listen tocsin
  bind 127.0.0.1:${port} ssl crt ${certificate} alpn h2,http/1.1
  http-reuse always
  option abortonclose
  ${server('alpn h2')}
`),
  );

  const READY = 'option httpchk GET /-/ready';
  it.each([
    ['the default check', 'option httpchk', ''],
    ['a readiness check', READY, ''],
    ['an HTTP/1.1 check beside HTTP/2 traffic', READY, 'alpn h2 check-alpn http/1.1'],
    [
      'an HTTP/2 check with a host',
      `${READY}\n  http-check send hdr host localhost`,
      'check-alpn h2',
    ],
  ])(
    'passes %s',
    async (_, check, options) => {
      // `inter` is also the timeout of a check's TLS handshake.
      const { program } = await startHaproxy(`
backend tocsin
  option log-health-checks
  ${check}
  ${server(`check inter 5s ${options}`)}
`);
      try {
        await eventually(() => program.output.includes('Health check for'), 'a health check');
        expect(program.output).toContain('Layer7 check passed');
      } finally {
        await program.stop();
      }
    },
    TIMEOUT_MS,
  );
});
