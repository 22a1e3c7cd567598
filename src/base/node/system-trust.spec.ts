import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { getCACertificates } from 'node:tls';
import { afterAll, expect, it } from '@jest/globals';
import { fixture } from '../../receivers/testing/certificates.ts';

/** Node.js reads its environment at startup, so each case needs a process. */
const PROGRAM = `
import { getCACertificates } from 'node:tls';
import { SystemTrust } from ${JSON.stringify(join(import.meta.dirname, 'system-trust.ts'))};
new SystemTrust().use();
console.log(JSON.stringify(getCACertificates('default')));
`;

const directory = mkdtempSync(join(tmpdir(), 'tocsin-trust-'));
afterAll(() => rmSync(directory, { recursive: true }));

// Neither is among the bundled certificates, so a result that lacks one differs.
const system = fixture('ca');
const extra = fixture('other-ca');

function fingerprints(certificates: readonly string[]): Set<string> {
  return new Set(certificates.map((pem) => new X509Certificate(pem).fingerprint256));
}

function trustedWith(pems: { readonly system: string; readonly extra: string }): Set<string> {
  for (const [name, pem] of Object.entries(pems)) writeFileSync(join(directory, name), pem);
  const env = {
    SSL_CERT_FILE: join(directory, 'system'),
    SSL_CERT_DIR: join(directory, 'missing'),
    NODE_EXTRA_CA_CERTS: join(directory, 'extra'),
  };
  const args = ['--input-type=module', '--eval', PROGRAM];
  const output = execFileSync(process.execPath, args, { env, encoding: 'utf8', stdio: 'pipe' });
  return fingerprints(JSON.parse(output) as string[]);
}

it('trusts the system CA certificates and NODE_EXTRA_CA_CERTS', () => {
  expect(trustedWith({ system, extra })).toEqual(fingerprints([system, extra]));
});

it('falls back to the bundled CA certificates and NODE_EXTRA_CA_CERTS if the system has none', () => {
  const expected = fingerprints([...getCACertificates('bundled'), extra]);
  expect(trustedWith({ system: '', extra })).toEqual(expected);
});
