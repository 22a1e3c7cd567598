import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, readFile, mkdtemp, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { connect } from 'node:http2';
import { Agent, get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { afterAll, afterEach, beforeAll, describe, expect, it } from '@jest/globals';
import { CA_EXTENSIONS, issue } from '../support/certificate-authority.ts';
import { eventually } from '../support/eventually.ts';
import { freePort } from '../support/ports.ts';
import { ChildProgram } from '../support/process.ts';
import { findOnPath, tocsinProgram } from '../support/servers.ts';
import { virtualClock } from '../support/timetable-clock.ts';
import { Prometheus, prometheusProgram } from './prometheus.ts';
import { describeWithProgram } from '../support/prerequisites.ts';

/** The bcrypt hash of `secret`. */
const HASH = '$2b$06$qPlNvhDv12A2PU6JGm8vnuczCTyQHl0cbeT2Vsz93Y73YOiDd6gaa';
const TLS = 'tls_server_config: { cert_file: server.crt, key_file: server.key';
const LIMIT_MS = 120_000;

let directory: string;

/** Creates a CA, a server certificate, a client certificate and a self-signed certificate. */
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'tocsin-tls-'));
  const issuer = issue(directory, 'ca', { extensions: CA_EXTENSIONS });
  issue(directory, 'self', { extensions: ['basicConstraints=critical,CA:TRUE'] });
  const server = ['subjectAltName=DNS:localhost,IP:127.0.0.1', 'extendedKeyUsage=serverAuth'];
  for (const name of ['server', 'newer']) issue(directory, name, { issuer, extensions: server });
  const client = [
    'subjectAltName=DNS:client.example,URI:spiffe://a/b',
    'extendedKeyUsage=clientAuth',
  ];
  issue(directory, 'client', { issuer, extensions: client });
  await writeFile(
    join(directory, 'am.yml'),
    'route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n',
  );
}, LIMIT_MS);
afterAll(() => rm(directory, { recursive: true }));

interface Outcome {
  readonly code: number;
  readonly out: string;
}

function run(command: string, args: readonly string[]): Promise<Outcome> {
  return new Promise((resolve) => {
    execFile(command, args, { cwd: directory, timeout: LIMIT_MS }, (error, stdout, stderr) => {
      const code = error === null ? 0 : Number(error.code ?? -1);
      resolve({ code, out: stdout + stderr });
    });
  });
}

/** The status and HTTP version, such as `200 2`, or curl's error. */
async function curl(url: string, ...args: readonly string[]): Promise<string> {
  const shown = [
    '-s',
    '-o',
    '/dev/null',
    '-w',
    '%{http_code} %{http_version}',
    '--cacert',
    'ca.crt',
  ];
  const { code, out } = await run('curl', [...shown, ...args, url]);
  return code === 0 ? out : `error ${code}`;
}

let running: { readonly url: string; readonly program: ChildProgram } | undefined;
afterEach(async () => {
  await running?.program.stop();
  running = undefined;
});

async function start(
  web: string,
  more: readonly string[] = [],
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  await writeFile(join(directory, 'web.yml'), web);
  const { command, args } = tocsinProgram();
  const port = await freePort();
  const url = `https://localhost:${port}`;
  const flags = [
    '--config.file=am.yml',
    `--storage.path=data-${port}`,
    `--web.listen-address=127.0.0.1:${port}`,
    '--cluster.listen-address=',
    '--web.config.file=web.yml',
    ...more,
  ];
  const program = new ChildProgram({
    name: 'tocsin',
    command,
    args: [...args, ...flags],
    env,
    cwd: directory,
  });
  running = { url, program };
  // A server that requires a client certificate would reject a readiness probe.
  await eventually(
    () => program.output.includes('Completed loading of configuration file'),
    'startup',
    LIMIT_MS,
  );
  return url;
}

describe('curl over TLS', () => {
  it('negotiates HTTP/2 or HTTP/1.1, and rejects old TLS versions', async () => {
    const url = await start(`${TLS} }\n`);
    expect(await curl(`${url}/api/v2/status`)).toBe('200 2');
    expect(await curl(`${url}/api/v2/status`, '--http1.1')).toBe('200 1.1');
    expect(await curl(`${url}/api/v2/status`, '--tls-max', '1.2')).toBe('200 2');
    expect(await curl(`${url}/api/v2/status`, '--tls-max', '1.1')).toMatch(/^error/);
    expect(
      await curl(
        `${url}/api/v2/alerts`,
        '-H',
        'content-type: application/json',
        '-d',
        '[{"labels":{"alertname":"a"}}]',
      ),
    ).toBe('200 2');
    expect((await run('curl', ['-s', '--cacert', 'ca.crt', `${url}/api/v2/alerts`])).out).toContain(
      '"alertname":"a"',
    );
  });

  it('negotiates only what the web configuration allows', async () => {
    const url = await start(`${TLS}, min_version: TLS13 }\nhttp_server_config: { http2: false }\n`);
    expect(await curl(`${url}/api/v2/status`)).toBe('200 1.1');
    expect(await curl(`${url}/api/v2/status`, '--tls-max', '1.2')).toMatch(/^error/);
  });

  it('uses the configured cipher suites', async () => {
    const suites = 'TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256';
    const url = await start(`${TLS}, max_version: TLS12, cipher_suites: [${suites}] }\n`);
    expect(await curl(`${url}/-/healthy`, '--ciphers', 'ECDHE-ECDSA-AES128-GCM-SHA256')).toBe(
      '200 2',
    );
    expect(await curl(`${url}/-/healthy`, '--ciphers', 'ECDHE-ECDSA-AES256-GCM-SHA384')).toMatch(
      /^error/,
    );
  });

  const CLIENT = ['--cert', 'client.crt', '--key', 'client.key'];
  const SELF = ['--cert', 'self.crt', '--key', 'self.key'];
  it.each([
    ['NoClientCert', '', true, true, true],
    ['RequestClientCert', '', true, true, true],
    ['RequireAnyClientCert', '', false, true, true],
    ['VerifyClientCertIfGiven', ', client_ca_file: ca.crt', true, false, true],
    ['RequireAndVerifyClientCert', ', client_ca_file: ca.crt', false, false, true],
    [
      'RequireAndVerifyClientCert',
      ', client_ca_file: ca.crt, client_allowed_sans: ["spiffe://a/b"]',
      false,
      false,
      true,
    ],
    [
      'RequireAndVerifyClientCert',
      ', client_ca_file: ca.crt, client_allowed_sans: [other]',
      false,
      false,
      false,
    ],
  ])(
    'shows a certificate to %s%s',
    async (policy, more, none, self, client) => {
      const url = await start(`${TLS}, client_auth_type: ${policy}${more} }\n`);
      for (const http of ['--http2', '--http1.1']) {
        const isLetIn = async (...args: readonly string[]): Promise<boolean> =>
          (await curl(`${url}/api/v2/status`, http, ...args)).startsWith('200');
        expect([await isLetIn(), await isLetIn(...SELF), await isLetIn(...CLIENT)]).toEqual([
          none,
          self,
          client,
        ]);
      }
    },
    LIMIT_MS,
  );

  it(
    'logs and counts rejected client certificates',
    async () => {
      const policy = 'client_auth_type: RequireAndVerifyClientCert, client_ca_file: ca.crt';
      const url = await start(`${TLS}, ${policy} }\n`);
      for (const client of [[], SELF, SELF]) await curl(`${url}/api/v2/alerts`, ...client);
      const { out } = await run('curl', ['-s', '--cacert', 'ca.crt', ...CLIENT, `${url}/metrics`]);
      expect(out).toContain('tocsin_web_refused_total{reason="no_certificate"} 3\n');
      expect(out).toContain('tocsin_web_refused_senders_total 2\n');
      const warnings = (): readonly string[] =>
        running?.program.output.match(/level=WARN.*client certificate rejected.*/g) ?? [];
      await eventually(() => warnings().length >= 2, 'both warnings');
      expect(warnings()).toEqual([
        expect.stringMatching(/address=127\.0\.0\.1 err="no certificate"/),
        expect.stringMatching(/subject="?CN=self"? err="self-signed certificate"/),
      ]);
    },
    LIMIT_MS,
  );

  it(
    'has people open links in messages without a certificate, and nothing else',
    async () => {
      await writeFile(join(directory, 'link.key'), 'k'.repeat(32));
      await writeFile(join(directory, 'tocsin.yml'), 'acknowledge: { link_key_file: link.key }');
      const policy = 'client_auth_type: RequireAndVerifyClientCert, client_ca_file: ca.crt';
      const url = await start(`${TLS}, ${policy} }\n`, ['--config.extensions=tocsin.yml']);
      for (const http of ['--http2', '--http1.1']) {
        const status = async (path: string, ...args: readonly string[]): Promise<string> =>
          (await curl(url + path, http, ...args)).slice(0, 3);
        // The page reports an invalid link.
        expect(await status('/ack/x')).toBe('404');
        for (const path of ['/api/v2/status', '/-/healthy', '/', '/ack/x/../../metrics'])
          expect([await status(path), await status(path, ...SELF)]).toEqual(['403', '403']);
        expect(await status('/api/v2/status', ...CLIENT)).toBe('200');
      }
    },
    LIMIT_MS,
  );

  it.each(['TLSv1.2', 'TLSv1.3'] as const)(
    'does not resume a %s session, whose client certificate may have expired',
    async (maxVersion) => {
      const policy = 'client_auth_type: RequireAndVerifyClientCert, client_ca_file: ca.crt';
      const url = await start(`${TLS}, ${policy} }\n`);
      const read = (name: string): Promise<Buffer> => readFile(join(directory, name));
      const [ca, cert, key] = await Promise.all(['ca.crt', 'client.crt', 'client.key'].map(read));
      const agent = new Agent({ ca, cert, key, maxVersion });
      const isResumed = async (): Promise<boolean> => {
        const [response] = (await once(get(url, { agent }), 'response')) as [IncomingMessage];
        const isReused = (response.socket as TLSSocket).isSessionReused();
        await once(response.resume(), 'end');
        return isReused;
      };
      expect([await isResumed(), await isResumed()]).toEqual([false, false]);
    },
    LIMIT_MS,
  );

  it(
    'sees a new certificate without a restart',
    async () => {
      for (const kind of ['crt', 'key'])
        await copyFile(join(directory, `server.${kind}`), join(directory, `live.${kind}`));
      const url = await start('tls_server_config: { cert_file: live.crt, key_file: live.key }\n');
      const subject = async (): Promise<string> =>
        (await run('curl', ['-sv', '--cacert', 'ca.crt', `${url}/-/healthy`])).out;
      expect(await subject()).toContain('subject: CN=server');
      for (const kind of ['crt', 'key'])
        await copyFile(join(directory, `newer.${kind}`), join(directory, `live.${kind}`));
      await eventually(
        async () => (await subject()).includes('subject: CN=newer'),
        'the new certificate',
        LIMIT_MS,
      );
    },
    LIMIT_MS,
  );

  it('authenticates', async () => {
    const url = await start(`${TLS} }\nbasic_auth_users: { alice: ${HASH} }\n`);
    for (const http of ['--http2', '--http1.1']) {
      expect(await curl(`${url}/api/v2/status`, http)).toMatch(/^401/);
      expect(await curl(`${url}/api/v2/status`, http, '-u', 'alice:secret')).toMatch(/^200/);
      expect(await curl(`${url}/-/healthy`, http)).toMatch(/^200/);
    }
  });

  it('does not block shutdown with open connections', async () => {
    // The clock is stopped, so a shutdown that waits for its grace period never ends.
    const url = await start(`${TLS} }\n`, [], (await virtualClock()).env);
    const ca = await readFile(join(directory, 'ca.crt'));
    const session = connect(url, { ca });
    await once(session.request({ ':path': '/-/healthy' }).resume(), 'end');
    const request = get(`${url}/-/healthy`, { agent: new Agent({ ca, keepAlive: true }) });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    await once(response.resume(), 'end');
    expect(await running?.program.stop()).toEqual({ code: 0, signal: null });
  });
});

const amtool = findOnPath(['amtool']);
describeWithProgram('amtool', 'amtool', amtool, () => {
  it('works over TLS with a user and a password', async () => {
    const url = await start(`${TLS} }\nbasic_auth_users: { alice: ${HASH} }\n`);
    await writeFile(
      join(directory, 'client.yml'),
      'basic_auth: { username: alice, password: secret }\ntls_config: { ca_file: ca.crt }\n',
    );
    const call = (...args: readonly string[]): Promise<Outcome> =>
      run(amtool ?? '', [
        '--alertmanager.url',
        url,
        '--http.config.file=client.yml',
        '--no-version-check',
        ...args,
      ]);
    expect(await call('alert', 'add', 'alertname=a', 'x=y')).toEqual({ code: 0, out: '' });
    expect((await call('alert', 'query')).out).toMatch(/^a /m);
    const { code, out } = await call('silence', 'add', '-a', 'me', '-c', 'quiet', 'x=y');
    expect([code, out]).toEqual([0, expect.stringMatching(/^[0-9a-f-]{36}\n$/)]);
    const rejected = await run(amtool ?? '', [
      '--alertmanager.url',
      url,
      '--tls.insecure.skip.verify',
      'alert',
      'query',
    ]);
    expect(rejected.code).not.toBe(0);
  });
});

const prometheus = prometheusProgram();
describeWithProgram('Prometheus', 'prometheus', prometheus, () => {
  it(
    'sends its alerts over TLS with a user and a password',
    async () => {
      const url = await start(`${TLS} }\nbasic_auth_users: { alice: ${HASH} }\n`);
      const { host } = new URL(url);
      const config = `global: { evaluation_interval: 1s }
rule_files: [rules.yml]
alerting:
  alertmanagers:
    - scheme: https
      basic_auth: { username: alice, password: secret }
      tls_config: { ca_file: ${join(directory, 'ca.crt')} }
      static_configs: [{ targets: ['${host}'] }]
`;
      const rules = 'groups: [{ name: g, rules: [{ alert: Always, expr: vector(1) }] }]\n';
      const sender = await Prometheus.start(prometheus ?? '', config, rules);
      try {
        const args = ['-s', '--cacert', 'ca.crt', '-u', 'alice:secret', `${url}/api/v2/alerts`];
        await eventually(
          async () => (await run('curl', args)).out.includes('"alertname":"Always"'),
          'the alert',
          LIMIT_MS,
        );
      } finally {
        await sender.stop();
      }
    },
    2 * LIMIT_MS,
  );
});
