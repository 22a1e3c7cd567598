import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { getCACertificates } from 'node:tls';
import { expect, it } from '@jest/globals';
import { fixture, fixturePath } from '../../receivers/testing/certificates.ts';
import { type Anchor, anchorsIn } from './trust-anchors.ts';

/** Node.js reads `NODE_EXTRA_CA_CERTS` at startup, so each case needs a process. */
const PROGRAM = `
import { systemCertificates } from ${JSON.stringify(join(import.meta.dirname, 'system-certificates.ts'))};
console.log(systemCertificates());
`;

function anchorsWith(SSL_CERT_FILE: string): readonly Anchor[] {
  const env = {
    SSL_CERT_FILE,
    SSL_CERT_DIR: '/missing',
    NODE_EXTRA_CA_CERTS: fixturePath('other-ca'),
  };
  const args = ['--input-type=module', '--eval', PROGRAM];
  return anchorsIn(execFileSync(process.execPath, args, { env, encoding: 'utf8', stdio: 'pipe' }));
}

it('trusts the system CA certificates and NODE_EXTRA_CA_CERTS', () => {
  expect(anchorsWith(fixturePath('ca'))).toEqual(anchorsIn(fixture('ca') + fixture('other-ca')));
});

it('falls back to the bundled CA certificates and NODE_EXTRA_CA_CERTS if the system has none', () => {
  const expected = anchorsIn([...getCACertificates('bundled'), fixture('other-ca')].join('\n'));
  expect(expected.length).toBeGreaterThan(100);
  expect(anchorsWith('/missing')).toEqual(expected);
});
