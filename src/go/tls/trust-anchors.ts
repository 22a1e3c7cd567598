import { X509Certificate } from 'node:crypto';
import { hasUnknownCriticalExtension, isVersion1 } from './certificate-fields.ts';

const PEM_CERTIFICATE = /-----BEGIN ((?:TRUSTED )?CERTIFICATE)-----[^-]+-----END \1-----/g;

const ANY_PURPOSE = '2.5.29.37.0';
/** Extended key usages, and their DER encoding. */
const SERVER_AUTH = { id: '1.3.6.1.5.5.7.3.1', der: '06082b06010505070301' };
const CLIENT_AUTH = { id: '1.3.6.1.5.5.7.3.2', der: '06082b06010505070302' };
const DER_SEQUENCE = 0x30;

/** The options of a TLS context that say whom it trusts. */
export interface Trust {
  readonly ca: string[];
  readonly allowPartialTrustChain: true;
}

/** A trusted certificate. It keeps no `X509Certificate`, because a system has hundreds. */
export interface Anchor {
  /** With OpenSSL's trust settings. */
  readonly pem: string;
  readonly subject: string;
  /** SHA-256. */
  readonly fingerprint: string;
  readonly validFromMs: number;
  readonly validToMs: number;
  /** Whether Go accepts certificates that it has signed. */
  readonly canIssue: boolean;
  /** Whether a client may present this certificate itself. */
  readonly isClient: boolean;
}

/**
 * Reads a PEM bundle as Go does. Each certificate is a trust anchor, whether it is a root, an intermediate or the
 * peer's own certificate, and invalid blocks are skipped. By default, OpenSSL accepts only self-signed anchors, and
 * stops reading at an invalid block.
 */
export function anchorsIn(bundle: string): readonly Anchor[] {
  return [...new Set(bundle.match(PEM_CERTIFICATE))].flatMap((pem) => {
    try {
      return anchorOf(pem, new X509Certificate(pem));
    } catch {
      return [];
    }
  });
}

/**
 * Omits expired anchors, because OpenSSL stops at the first anchor, whereas Go also tries other paths. If all have
 * expired, they stay, so that the error names the cause.
 */
export function trustIn(anchors: readonly Anchor[], nowMs = Date.now()): Trust {
  const unexpired = anchors.filter(({ validToMs }) => validToMs >= nowMs);
  const ca = (unexpired.length > 0 ? unexpired : anchors).map(({ pem }) => pem);
  return { ca, allowPartialTrustChain: true };
}

function anchorOf(pem: string, certificate: X509Certificate): Anchor {
  const { ca, subject, fingerprint256, validFromDate, validToDate } = certificate;
  return {
    pem: withTrustSettings(pem, certificate),
    subject,
    fingerprint: fingerprint256,
    validFromMs: validFromDate.getTime(),
    validToMs: validToDate.getTime(),
    canIssue: ca || isVersion1(certificate),
    isClient:
      !ca && allows(certificate, CLIENT_AUTH.id) && !hasUnknownCriticalExtension(certificate),
  };
}

/**
 * Adds OpenSSL's trust settings (`openssl x509 -addtrust`), which make an intermediate CA an anchor in a server too. They
 * also waive the check of the anchor's key usage, which Go does not make, and which fails for a server that uses its
 * self-signed CA certificate. The extended key usage still applies.
 */
function withTrustSettings(pem: string, certificate: X509Certificate): string {
  const purposes = [SERVER_AUTH, CLIENT_AUTH].filter(({ id }) => allows(certificate, id));
  if (purposes.length === 0 || pem.includes('BEGIN TRUSTED')) return pem;
  const settings = sequence(sequence(Buffer.from(purposes.map(({ der }) => der).join(''), 'hex')));
  const base64 = Buffer.concat([certificate.raw, settings]).toString('base64');
  const lines = base64.match(/.{1,64}/g) ?? [];
  return [
    '-----BEGIN TRUSTED CERTIFICATE-----',
    ...lines,
    '-----END TRUSTED CERTIFICATE-----',
  ].join('\n');
}

function allows(certificate: X509Certificate, purpose: string): boolean {
  // Node's `keyUsage` is the extended key usage, and is undefined if there is no restriction.
  const allowed = certificate.keyUsage as readonly string[] | undefined;
  return allowed === undefined || allowed.includes(purpose) || allowed.includes(ANY_PURPOSE);
}

/** `content` must be shorter than 128 bytes. */
function sequence(content: Buffer): Buffer {
  return Buffer.concat([Buffer.of(DER_SEQUENCE, content.length), content]);
}
