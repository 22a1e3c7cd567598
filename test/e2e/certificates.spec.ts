// Tocsin must accept and reject the same certificates as Go. Every case also runs against a real Alertmanager.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from '@jest/globals';
import { startServer as startMock } from '../../src/receivers/testing/test-server.ts';
import {
  CA_EXTENSIONS,
  type Certificate,
  type CertificateRequest,
  issue,
} from '../support/certificate-authority.ts';
import { eventually } from '../support/eventually.ts';
import { postJson } from '../support/http.ts';
import { freePort } from '../support/ports.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { ChildProgram } from '../support/process.ts';
import {
  alertmanagerProgram,
  type ServerProgram,
  startServer,
  tocsinProgram,
} from '../support/servers.ts';

interface Case {
  readonly name: string;
  readonly isAccepted: boolean;
  readonly presented: Certificate;
  /** The text of the CA file. */
  readonly trusted: string;
  readonly serverName?: string;
  readonly minVersion?: string;
}

const TIMEOUT_MS = 120_000;
const LOCALHOST = 'subjectAltName=DNS:localhost';
/** Lets the test's own side present certificates that are signed with SHA-1. */
const ANY_SIGNATURE = 'DEFAULT@SECLEVEL=0';
const BAD_BLOCK = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n';

let directory: string;
let root: Certificate;
let anchorCases: Case[];
let nameCases: Case[];

function createCases(): void {
  let count = 0;
  const create = (request: CertificateRequest): Certificate =>
    issue(directory, `c${count++}`, request);
  const ca = (issuer?: Certificate, ...more: string[]) =>
    create({ issuer, extensions: [...CA_EXTENSIONS, ...more] });
  const leaf = (issuer: Certificate, names = LOCALHOST, ...more: string[]) =>
    create({ issuer, extensions: ['basicConstraints=CA:FALSE', names, ...more] });
  const check =
    (isAccepted: boolean) =>
    (name: string, presented: Certificate, trusted: Certificate | string = presented): Case => ({
      name,
      isAccepted,
      presented,
      trusted: typeof trusted === 'string' ? trusted : trusted.cert,
    });
  const [accepted, rejected] = [check(true), check(false)];

  root = ca();
  const issuing = ca(root);
  const usual = leaf(issuing);
  const expiredCa = create({ issuer: root, extensions: CA_EXTENSIONS, isExpired: true });
  const constrained = ca(root, 'nameConstraints=critical,permitted;DNS:example.org');
  const forEmail = ca(root, 'extendedKeyUsage=emailProtection');
  const shallow = create({
    issuer: root,
    extensions: ['basicConstraints=critical,CA:TRUE,pathlen:0'],
  });
  const renewed = create({ issuer: root, extensions: CA_EXTENSIONS, renews: expiredCa });
  const undeclared = create({ extensions: ['keyUsage=keyCertSign,digitalSignature', LOCALHOST] });
  const version1 = create({ extensions: [] });
  const sha1 = (issuer?: Certificate, extensions = CA_EXTENSIONS) =>
    create({ issuer, extensions, digest: 'sha1' });
  const [sha1Root, sha1Ca] = [sha1(), sha1(root)];
  const lower = ca(issuing);
  const deep = leaf(lower);
  const unordered = { ...deep, chain: deep.cert + issuing.cert + lower.cert };
  anchorCases = [
    accepted('root CA', usual, root),
    accepted('intermediate CA', usual, issuing),
    accepted('own certificate', usual),
    accepted('own certificate without its chain', { ...usual, chain: usual.cert }),
    accepted('self-signed with the key usage of a CA', ca(undefined, LOCALHOST)),
    accepted('bundle with an invalid block', usual, BAD_BLOCK + issuing.cert),
    accepted(
      'bundle with CRLF and text',
      usual,
      `subject=a\n${issuing.cert}`.replaceAll('\n', '\r\n'),
    ),
    accepted(
      'expired copy of a renewed intermediate CA',
      leaf(renewed),
      expiredCa.cert + root.cert,
    ),
    accepted('version 1 root CA', leaf(version1), version1),
    accepted('self-signed without basic constraints', undeclared),
    rejected('issuer without basic constraints', leaf(undeclared), undeclared),
    rejected(
      'own certificate with an unknown critical extension',
      leaf(issuing, LOCALHOST, '1.2.3.4=critical,ASN1:NULL'),
    ),
    ...[
      accepted('TLS 1.0 allowed, SHA-256', usual, root),
      accepted('TLS 1.0 allowed, intermediate CAs in reverse order', unordered, root),
      rejected('TLS 1.0 allowed, reverse order and another root CA', unordered, ca()),
      accepted('TLS 1.0 allowed, root CA with SHA-1', leaf(ca(sha1Root)), sha1Root),
      accepted('TLS 1.0 allowed, trusted intermediate CA with SHA-1', leaf(sha1Ca), sha1Ca),
      rejected('TLS 1.0 allowed, intermediate CA with SHA-1', leaf(sha1Ca), root),
      rejected('TLS 1.0 allowed, SHA-1', sha1(issuing, [LOCALHOST]), root),
    ].map((each) => ({ ...each, minVersion: 'TLS10' })),
    rejected('another root CA', usual, ca()),
    rejected('another intermediate CA of the same root', usual, ca(root)),
    rejected('another certificate of the same CA', usual, leaf(issuing)),
    rejected('issued by a trusted certificate that is no CA', leaf(usual), usual),
    rejected('expired intermediate CA', leaf(expiredCa), expiredCa),
    rejected(
      'expired own certificate',
      create({ issuer: issuing, extensions: [LOCALHOST], isExpired: true }),
    ),
    rejected(
      'own certificate for another purpose',
      leaf(issuing, LOCALHOST, 'extendedKeyUsage=emailProtection'),
    ),
    rejected('intermediate CA for another purpose', leaf(forEmail), forEmail),
    rejected('outside the name constraints', leaf(constrained), constrained),
    rejected('beyond the path length', leaf(ca(shallow)), shallow),
  ];
  const wildcard = leaf(issuing, 'subjectAltName=DNS:*.Monitoring,IP:::1');
  const named =
    (isAccepted: boolean) =>
    (serverName: string): Case => ({
      ...check(isAccepted)(`server_name ${serverName}`, wildcard, issuing),
      serverName,
    });
  nameCases = [
    ...['hook.monitoring', 'HOOK.monitoring.', 'a_b.monitoring', '[::1]'].map(named(true)),
    ...['monitoring', 'a.b.monitoring', 'hook.monitoring.svc', 'hook.xmonitoring', '127.0.0.1'].map(
      named(false),
    ),
  ];
}

const expected = (cases: readonly Case[]) =>
  Object.fromEntries(cases.map((each) => [each.name, each.isAccepted]));

function file(name: string, text: string): string {
  writeFileSync(join(directory, name), text);
  return join(directory, name);
}

/** Whether a webhook of `program` reaches a server that presents each certificate. */
async function deliveries(
  program: ServerProgram,
  cases: readonly Case[],
  env?: Record<string, string>,
) {
  await using cleanup = new AsyncDisposableStack();
  const mocks = [];
  for (const { presented } of cases)
    mocks.push(
      cleanup.adopt(
        await startMock({
          tls: { cert: presented.chain, key: presented.key, ciphers: ANY_SIGNATURE },
        }),
        (each) => each.close(),
      ),
    );
  const hooks = mocks.map(({ origin }, i) => {
    const ca_file = env === undefined ? file(`ca-${i}.pem`, cases[i]?.trusted ?? '') : undefined;
    const { serverName: server_name, minVersion: min_version } = cases[i] ?? {};
    return { url: origin, http_config: { tls_config: { ca_file, server_name, min_version } } };
  });
  const route = { receiver: 'all', group_wait: '0s' };
  const config = JSON.stringify({ route, receivers: [{ name: 'all', webhook_configs: hooks }] });
  const server = cleanup.adopt(
    await startServer({ program, config, ...(env && { env }) }),
    (each) => each.stop(),
  );
  await postJson(`${server.url}/api/v2/alerts`, [{ labels: { alertname: 'DiskFull' } }]);
  const outcomes: Record<string, boolean> = {};
  for (const [i, mock] of mocks.entries()) {
    const name = cases[i]?.name ?? '';
    // A slow handshake causes a second connection, so only the third is a retry after a failure.
    await eventually(() => mock.received.length > 0 || mock.connections() > 2, name, 30_000);
    outcomes[name] = mock.received.length > 0;
  }
  return outcomes;
}

/** Whether `program` serves a client that presents each certificate. */
async function logins(program: ServerProgram, cases: readonly Case[]) {
  const own = issue(directory, 'server', { issuer: root, extensions: [LOCALHOST] });
  const outcomes: Record<string, boolean> = {};
  for (const { name, presented, trusted, minVersion } of cases) {
    const tls_server_config = {
      cert_file: own.certFile,
      key_file: own.keyFile,
      client_ca_file: file('client-ca.pem', trusted),
      client_auth_type: 'RequireAndVerifyClientCert',
      min_version: minVersion,
    };
    const port = await freePort();
    const flags = {
      'config.file': file('alertmanager.yml', 'route: { receiver: a }\nreceivers: [{ name: a }]'),
      'web.config.file': file('web.yml', JSON.stringify({ tls_server_config })),
      'storage.path': mkdtempSync(join(directory, 'data-')),
      'web.listen-address': `127.0.0.1:${port}`,
      'cluster.listen-address': '',
    };
    const args = [
      ...program.args,
      ...Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`),
    ];
    const server = new ChildProgram({ ...program, args });
    try {
      await eventually(
        () => server.output.includes('TLS is enabled'),
        `${name}: ${server.output}`,
        30_000,
      );
      outcomes[name] = await isServed(port, presented);
    } finally {
      await server.stop();
    }
  }
  return outcomes;
}

function isServed(port: number, { chain: cert, key }: Certificate): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({
      host: '127.0.0.1',
      port,
      servername: 'localhost',
      ca: root.cert,
      cert,
      key,
      ciphers: ANY_SIGNATURE,
    });
    socket.write('GET /-/healthy HTTP/1.0\r\n\r\n');
    socket.once('data', (data) => resolve(data.includes(' 200 ')));
    socket.on('error', () => undefined).once('close', () => resolve(false));
  });
}

const alertmanager = alertmanagerProgram();

describeWithProgram('certificates', 'prometheus-alertmanager', alertmanager?.command, () => {
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'tocsin-certificates-'));
    createCases();
  }, TIMEOUT_MS);
  afterAll(() => rmSync(directory, { recursive: true }));

  describe.each([tocsinProgram(), alertmanager as ServerProgram])('$name', (program) => {
    it(
      'verifies servers against ca_file and server_name',
      async () => {
        const cases = [...anchorCases, ...nameCases];
        expect(await deliveries(program, cases)).toEqual(expected(cases));
      },
      TIMEOUT_MS,
    );

    it(
      'verifies servers against SSL_CERT_FILE and each directory of SSL_CERT_DIR',
      async () => {
        const names = ['bundle with an invalid block', 'self-signed with the key usage of a CA'];
        const cases = anchorCases.filter(({ name }) => names.includes(name));
        const [inDirectory, inFile] = cases as [Case, Case];
        mkdirSync(join(directory, 'company'), { recursive: true });
        file('company/ca.crt', inDirectory.trusted);
        const env = {
          SSL_CERT_FILE: file('system.pem', inFile.trusted),
          SSL_CERT_DIR: `${directory}/missing:${directory}/company`,
        };
        expect(await deliveries(program, cases, env)).toEqual(expected(cases));
      },
      TIMEOUT_MS,
    );

    it(
      'verifies clients against client_ca_file',
      async () => {
        expect(await logins(program, anchorCases)).toEqual(expected(anchorCases));
      },
      TIMEOUT_MS,
    );
  });
});
