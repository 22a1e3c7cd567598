import { readdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { getCACertificates } from 'node:tls';

/** The first that exists is used. Source: Go's crypto/x509. macOS has the last one. */
const BUNDLES = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/pki/tls/cacert.pem',
  '/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
const DIRECTORIES = ['/etc/ssl/certs', '/etc/pki/tls/certs'];

/**
 * The system's CA certificates as one PEM bundle. Node's bundled certificates are only the fallback, and
 * `NODE_EXTRA_CA_CERTS` adds to either. So does the macOS keychain, unless `SSL_CERT_FILE` is set.
 */
export function systemCertificates(environment = process.env): string {
  const system = fromFiles(environment);
  const hasAny = system.some((text) => text.includes('-----BEGIN '));
  const hasKeychain = process.platform === 'darwin' && !environment['SSL_CERT_FILE'];
  return [
    ...(hasAny ? system : getCACertificates('bundled')),
    ...getCACertificates('extra'),
    ...(hasKeychain ? getCACertificates('system') : []),
  ].join('\n');
}

/**
 * Node's own loader takes `SSL_CERT_DIR` for a single directory, and stops at an invalid block. On macOS it ignores
 * both variables, and returns the keychain's added certificates without the public roots.
 */
function fromFiles({ SSL_CERT_FILE, SSL_CERT_DIR }: NodeJS.ProcessEnv): string[] {
  const bundles = SSL_CERT_FILE ? [SSL_CERT_FILE] : BUNDLES;
  const directories = SSL_CERT_DIR ? SSL_CERT_DIR.split(delimiter) : DIRECTORIES;
  const bundle = bundles.map(readOrEmpty).find((text) => text !== '') ?? '';
  return [bundle, ...directories.flatMap(filesIn).map(readOrEmpty)];
}

function filesIn(directory: string): string[] {
  try {
    return readdirSync(directory).map((name) => join(directory, name));
  } catch {
    return [];
  }
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
