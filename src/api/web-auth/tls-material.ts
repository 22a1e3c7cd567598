import { constants } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import type { SecureContextOptions, SecureVersion } from 'node:tls';
import { compact } from '../../base/compact.ts';
import { messageOf } from '../../base/errors.ts';
import { type ChainCheck, chainCheck } from '../../go/tls/chain-check.ts';
import { systemCertificates } from '../../go/tls/system-certificates.ts';
import { anchorsIn, trustIn } from '../../go/tls/trust-anchors.ts';
import { opensslCiphers, opensslCurves, type Version } from './tls-names.ts';
import type { ClientAuth, ServerTls } from './server-tls.ts';

const OPENSSL_VERSIONS: Readonly<Record<Version, SecureVersion>> = {
  TLS10: 'TLSv1',
  TLS11: 'TLSv1.1',
  TLS12: 'TLSv1.2',
  TLS13: 'TLSv1.3',
};

/** The loaded certificates and TLS options. */
export interface TlsMaterial {
  readonly context: SecureContextOptions;
  readonly clientAuth: ClientAuth;
  /** Undefined if unrestricted. */
  readonly clientAllowedSans: readonly string[] | undefined;
  /**
   * The SHA-256 fingerprints of the clients' own certificates in the client CA file. OpenSSL does not recognize them,
   * because Node ignores `allowPartialTrustChain` in a server.
   */
  readonly pinnedClients: ReadonlySet<string>;
  readonly checkChain: ChainCheck;
}

/** Reports a problem with a key of `tls_server_config`. */
type ReportProblem = (message: string, key?: string) => void;

/** Loads and validates the certificates. Returns undefined after reporting a problem. */
export function tlsMaterial(
  tls: ServerTls,
  read: (path: string) => string,
  report: ReportProblem,
): TlsMaterial | undefined {
  const unreadable: string[] = [];
  const textOf = (
    key: string,
    path: string | undefined,
    inline: string | undefined,
  ): string | undefined => {
    if (path === undefined) return inline;
    try {
      return read(path);
    } catch (error) {
      unreadable.push(key);
      report(`failed to read ${key} (${path}): ${messageOf(error)}`, key);
      return undefined;
    }
  };
  const cert = textOf('cert_file', tls.certFile, tls.cert);
  const key = textOf('key_file', tls.keyFile, tls.key?.reveal());
  const ca = textOf('client_ca_file', tls.clientCaFile, tls.clientCa);
  if (unreadable.length > 0) return undefined;
  const isVerified =
    tls.clientAuth === 'VerifyClientCertIfGiven' || tls.clientAuth === 'RequireAndVerifyClientCert';
  const anchors = anchorsIn(ca ?? (isVerified ? systemCertificates() : ''));
  if (ca !== undefined && !ca.includes('-----BEGIN ')) {
    report(
      'invalid client CA: expected a PEM certificate',
      tls.clientCaFile === undefined ? 'client_ca' : 'client_ca_file',
    );
    return undefined;
  }
  const context: SecureContextOptions = compact({
    cert,
    key,
    ca: trustIn(anchors).ca,
    ciphers: opensslCiphers(tls.cipherSuites, tls.minVersion),
    ecdhCurve: opensslCurves(tls.curves),
    minVersion: OPENSSL_VERSIONS[tls.minVersion],
    maxVersion: OPENSSL_VERSIONS[tls.maxVersion],
    honorCipherOrder: tls.preferServerCipherSuites,
    // Resuming a session would skip the verification of the client's certificate.
    secureOptions: tls.clientAuth === 'NoClientCert' ? undefined : constants.SSL_OP_NO_TICKET,
  });
  try {
    createSecureContext(context);
  } catch (error) {
    report(`the certificate cannot be used: ${messageOf(error)}`);
    return undefined;
  }
  const { clientAuth, clientAllowedSans } = tls;
  const clients = anchors.filter(({ isClient }) => isClient);
  const pinnedClients = new Set(clients.map(({ fingerprint }) => fingerprint));
  const checkChain = chainCheck(anchors, context.ciphers);
  return { context, clientAuth, clientAllowedSans, pinnedClients, checkChain };
}
