import type { PeerCertificate, TLSSocket } from 'node:tls';
import type { TlsMaterial } from './tls-material.ts';

/** The problem of a connection without a valid client certificate. It may open acknowledgement links only. */
const UNCERTIFIED = Symbol('uncertified');

/** Must be called before the first request on the connection. */
export function markUncertified(socket: object, problem: string): void {
  Object.assign(socket, { [UNCERTIFIED]: problem });
}

/** The problem that `markUncertified` recorded, if any. */
export function uncertifiedReason(socket: object): string | undefined {
  return (socket as Readonly<Record<symbol, string | undefined>>)[UNCERTIFIED];
}

/** Node's TLS options for client certificates. */
export interface ClientCertificateOptions {
  readonly requestCert: boolean;
  readonly rejectUnauthorized: boolean;
}

/** The part of the policy that Node can enforce; `certificateProblem` checks all of it. */
export function clientCertificateOptions({
  clientAuth,
  pinnedClients,
}: Pick<TlsMaterial, 'clientAuth' | 'pinnedClients'>): ClientCertificateOptions {
  return {
    requestCert: clientAuth !== 'NoClientCert',
    rejectUnauthorized: clientAuth === 'RequireAndVerifyClientCert' && pinnedClients.size === 0,
  };
}

export interface ClientSide extends Pick<TLSSocket, 'authorized' | 'authorizationError'> {
  /** Empty if the client sent no certificate. */
  getPeerCertificate(detailed: true): Partial<PeerCertificate>;
}

export const NO_CERTIFICATE = 'no certificate';

/** OpenSSL reports its last finding, and checks the validity period after the issuer. */
const UNKNOWN_ISSUER =
  /^(UNABLE_TO_(GET_ISSUER_CERT|VERIFY_LEAF_SIGNATURE)|SELF_SIGNED_CERT_IN_CHAIN)/;

/** OpenSSL's common codes. */
const PROBLEMS: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: 'certificate has expired',
  CERT_NOT_YET_VALID: 'certificate is not yet valid',
  DEPTH_ZERO_SELF_SIGNED_CERT: 'self-signed certificate',
  INVALID_PURPOSE: 'certificate does not allow client authentication',
};

/** Returns why a client's certificate, or its absence, violates the policy, or undefined. */
export function certificateProblem(
  { clientAuth, clientAllowedSans, pinnedClients, checkChain }: Omit<TlsMaterial, 'context'>,
  socket: ClientSide,
): string | undefined {
  if (clientAuth === 'NoClientCert') return undefined;
  const certificate = socket.getPeerCertificate(true);
  const { fingerprint256, subjectaltname = '' } = certificate;
  if (fingerprint256 === undefined) {
    const isNeeded = clientAuth !== 'RequestClientCert' && clientAuth !== 'VerifyClientCertIfGiven';
    return isNeeded || clientAllowedSans !== undefined ? NO_CERTIFICATE : undefined;
  }
  if (clientAuth === 'VerifyClientCertIfGiven' || clientAuth === 'RequireAndVerifyClientCert') {
    const problem = socket.authorized
      ? checkChain(certificate as PeerCertificate)
      : verificationProblem(String(socket.authorizationError), pinnedClients.has(fingerprint256));
    if (problem !== undefined) return problem;
  }
  if (clientAllowedSans === undefined) return undefined;
  const names = subjectAltNames(subjectaltname);
  if (names.some((name) => clientAllowedSans.includes(name))) return undefined;
  return 'client certificate has no SAN listed in client_allowed_sans';
}

function verificationProblem(code: string, isPinned: boolean): string | undefined {
  if (!UNKNOWN_ISSUER.test(code)) return PROBLEMS[code] ?? code;
  return isPinned ? undefined : 'certificate signed by unknown authority';
}

/** The supported types of subject alternative name. */
const NAME = /^(?:DNS|email|IP Address|URI):(.*)$/s;

/** Parses Node's format, `DNS:a, IP Address:10.0.0.1`, in which a name with a comma or quote is a JSON string. */
export function subjectAltNames(text: string): readonly string[] {
  const entries = text.match(/(?:"(?:[^"\\]|\\.)*"|[^,"])+/gs) ?? [];
  return entries.flatMap((entry) => {
    const [, given] = NAME.exec(entry.trim()) ?? [];
    if (given === undefined) return [];
    return given.startsWith('"') ? quoted(given) : [given];
  });
}

function quoted(text: string): readonly string[] {
  try {
    return [String(JSON.parse(text))];
  } catch {
    return [];
  }
}
