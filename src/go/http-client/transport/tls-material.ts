import { constants } from 'node:crypto';
import { DEFAULT_CIPHERS, type SecureContext, type SecureVersion } from 'node:tls';
import { compact } from '../../../base/compact.ts';
import { messageOf } from '../../../base/errors.ts';
import type { ClientContext, SecureContexts } from '../../tls/secure-contexts.ts';
import { type ServerIdentity, serverIdentity } from '../../tls/server-name.ts';
import type { FileTexts } from '../file-texts.ts';
import { requestError } from '../http-error.ts';
import type { HttpError } from '../http-sender.ts';
import type { TlsConfig, TlsVersion } from '../config/schema.ts';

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

/** The options of a TLS connection to `host`. */
export type TlsOptions = (host: string) => ServerIdentity & {
  readonly secureContext: SecureContext;
  readonly rejectUnauthorized?: false;
};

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
 * Validates the certificates. Without any, the system's CA certificates are not read before the first connection.
 * @throws HttpError in Alertmanager's wording, which names files but never their content
 */
export function tlsOptions(
  config: TlsConfig,
  texts: TlsTexts,
  contexts: SecureContexts,
): TlsOptions {
  const { minVersion, maxVersion, insecureSkipVerify, serverName } = config;
  const options = compact({
    ...texts,
    // Without verification, no CA certificate is needed.
    ca: insecureSkipVerify ? '' : texts.ca,
    ciphers: minVersion === 'TLS10' || minVersion === 'TLS11' ? OLD_CIPHERS : CIPHERS,
    minVersion: minVersion && VERSIONS[minVersion],
    maxVersion: maxVersion && VERSIONS[maxVersion],
    // Allows servers that predate RFC 5746. Renegotiation is never requested.
    secureOptions: constants.SSL_OP_LEGACY_SERVER_CONNECT,
  });
  if (texts.ca !== undefined && contexts.anchors(texts.ca).length === 0)
    throw requestError(
      'http_tls',
      `unable to use specified CA cert ${describeSource(config.caFile)}`,
    );
  try {
    if (texts.cert !== undefined || texts.key !== undefined) contexts.get(options).current();
  } catch (error) {
    const where = `(${describeSource(config.certFile)}) & key (${describeSource(config.keyFile)})`;
    throw requestError(
      'http_tls',
      `unable to use specified client cert ${where}: ${messageOf(error)}`,
    );
  }
  let context: ClientContext | undefined;
  return (host) => {
    context ??= contexts.get(options);
    const name = serverName === undefined || serverName === '' ? host : serverName;
    return {
      secureContext: context.current(),
      ...(insecureSkipVerify && { rejectUnauthorized: false }),
      ...serverIdentity(name, context.checkChain),
    };
  };
}

function unreadable(what: string, why: string): HttpError {
  return requestError('http_tls', `unable to read ${what}: ${why}`);
}

function describeSource(file: string | undefined): string {
  return file === undefined ? 'inline' : `file ${file}`;
}
