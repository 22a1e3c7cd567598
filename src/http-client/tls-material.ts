import { constants } from 'node:crypto';
import { isIP } from 'node:net';
import { checkServerIdentity, createSecureContext, DEFAULT_CIPHERS } from 'node:tls';
import type { PeerCertificate, SecureContext, SecureContextOptions, SecureVersion } from 'node:tls';
import { messageOf } from '../base/errors.ts';
import type { FileTexts } from './file-texts.ts';
import { requestError } from './http-error.ts';
import type { HttpError } from './http-sender.ts';
import type { TlsConfig, TlsVersion } from './schema.ts';

const VERSIONS: Readonly<Record<TlsVersion, SecureVersion>> = {
  TLS10: 'TLSv1',
  TLS11: 'TLSv1.1',
  TLS12: 'TLSv1.2',
  TLS13: 'TLSv1.3',
};
/** The OpenSSL security level that matches Go: allows 1,024-bit RSA keys but not SHA-1 signatures. */
const CIPHERS = `${DEFAULT_CIPHERS}:@SECLEVEL=1`;
/** OpenSSL allows TLS 1.0 and 1.1 only at security level 0. */
const OLD_CIPHERS = 'DEFAULT@SECLEVEL=0';

export interface TlsOptions {
  readonly secureContext?: SecureContext;
  readonly rejectUnauthorized?: boolean;
  readonly servername?: string;
  readonly checkServerIdentity?: (host: string, certificate: PeerCertificate) => Error | undefined;
}

/** PEM-encoded certificates and key, whether inline or from files. */
export interface TlsTexts {
  readonly ca: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
}

/** Whether certificates come from files, which must be checked before each request. */
export function usesTlsFiles(config: TlsConfig): boolean {
  return (
    config.caFile !== undefined || config.certFile !== undefined || config.keyFile !== undefined
  );
}

/** Whether the system CA store is used. */
export function trustsSystem(config: TlsConfig): boolean {
  return config.ca === undefined && config.caFile === undefined && !config.insecureSkipVerify;
}

/**
 * Reads the certificates synchronously.
 * @throws HttpError
 */
export function readTlsNow(config: TlsConfig, readNow: (path: string) => string): TlsTexts {
  const read = (
    what: string,
    direct: string | undefined,
    file: string | undefined,
  ): string | undefined => {
    try {
      return direct ?? (file === undefined ? undefined : readNow(file).trim());
    } catch (error) {
      throw unreadable(what, messageOf(error));
    }
  };
  return {
    ca: read('CA cert', config.ca, config.caFile),
    cert: read('client cert', config.cert, config.certFile),
    key: read('client key', config.key?.reveal(), config.keyFile),
  };
}

/** Reads the certificates. Rejects with HttpError. */
export async function readTls(config: TlsConfig, files: FileTexts): Promise<TlsTexts> {
  const read = async (
    what: string,
    direct: string | undefined,
    file: string | undefined,
  ): Promise<string | undefined> => {
    try {
      return direct ?? (file === undefined ? undefined : await files.read(file));
    } catch (error) {
      throw unreadable(what, messageOf(error));
    }
  };
  const [ca, cert, key] = await Promise.all([
    read('CA cert', config.ca, config.caFile),
    read('client cert', config.cert, config.certFile),
    read('client key', config.key?.reveal(), config.keyFile),
  ]);
  return { ca, cert, key };
}

/**
 * Builds the options for TLS connections. A context that uses the system CA store is created on first use, after
 * calling `beforeTls`.
 * @throws HttpError in Alertmanager's wording, which names files but never their content
 */
export function tlsOptions(config: TlsConfig, texts: TlsTexts, beforeTls: () => void): TlsOptions {
  if (texts.ca !== undefined && !texts.ca.includes('-----BEGIN CERTIFICATE-----')) {
    throw requestError(
      'http_tls',
      `unable to use specified CA cert ${describeSource(config.caFile)}`,
    );
  }
  const isOld = config.minVersion === 'TLS10' || config.minVersion === 'TLS11';
  const context: SecureContextOptions = {
    ciphers: isOld ? OLD_CIPHERS : CIPHERS,
    // Allows servers that predate RFC 5746. Renegotiation is never requested.
    secureOptions: constants.SSL_OP_LEGACY_SERVER_CONNECT,
  };
  for (const name of ['ca', 'cert', 'key'] as const)
    if (texts[name] !== undefined) context[name] = texts[name];
  if (config.minVersion !== undefined) context.minVersion = VERSIONS[config.minVersion];
  if (config.maxVersion !== undefined) context.maxVersion = VERSIONS[config.maxVersion];
  let made: SecureContext | undefined;
  const ready = (): SecureContext => {
    if (made === undefined) beforeTls();
    return (made ??= secureContext(config, context));
  };
  if (Object.values(texts).some((text) => text !== undefined)) ready();
  return {
    get secureContext() {
      return ready();
    },
    ...(config.insecureSkipVerify && { rejectUnauthorized: false }),
    ...serverName(config.serverName),
  };
}

function secureContext(config: TlsConfig, context: SecureContextOptions): SecureContext {
  try {
    return createSecureContext(context);
  } catch (error) {
    const where = `(${describeSource(config.certFile)}) & key (${describeSource(config.keyFile)})`;
    throw requestError(
      'http_tls',
      `unable to use specified client cert ${where}: ${messageOf(error)}`,
    );
  }
}

/** An IP address is not allowed in SNI, but the certificate can still be verified against it. */
function serverName(name: string | undefined): TlsOptions {
  if (name === undefined || name === '') return {};
  if (isIP(name) === 0) return { servername: name };
  return { checkServerIdentity: (_host, certificate) => checkServerIdentity(name, certificate) };
}

function unreadable(what: string, why: string): HttpError {
  return requestError('http_tls', `unable to read ${what}: ${why}`);
}

function describeSource(file: string | undefined): string {
  return file === undefined ? 'inline' : `file ${file}`;
}
