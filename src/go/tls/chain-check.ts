import { X509Certificate } from 'node:crypto';
import type { DetailedPeerCertificate, PeerCertificate } from 'node:tls';
import type { Anchor } from './trust-anchors.ts';

const WEAK_SIGNATURE = /md\d|sha1/i;
const MIN_RSA_BITS = 1024;

/** Returns why Go would reject a chain that OpenSSL has verified, or undefined. */
export type ChainCheck = (peer: PeerCertificate, nowMs?: number) => string | undefined;

/**
 * OpenSSL accepts an anchor that does not declare that it is a CA and, in a server, an intermediate anchor outside its
 * validity period. At security level 0, which TLS 1.0 and 1.1 need, it also accepts any signature and key size.
 */
export function chainCheck(anchors: readonly Anchor[], ciphers = ''): ChainCheck {
  const allowsWeak = ciphers.includes('@SECLEVEL=0');
  return (peer, nowMs = Date.now()) => {
    const doubtful = anchors.filter((anchor) => issuerProblem(anchor, nowMs) !== undefined);
    if (!allowsWeak && doubtful.length === 0) return undefined;
    const chain = chainOf(peer);
    const isAffected = chain.some(({ issuer }) => doubtful.some((each) => each.subject === issuer));
    return allowsWeak || isAffected ? pathProblem(chain, anchors, nowMs) : undefined;
  };
}

/**
 * Node's chain is not the one that OpenSSL verified. It may continue past an anchor, and ends early if the peer sends
 * its intermediates out of order. OpenSSL's verdict then stands for the rest.
 */
function pathProblem(
  chain: readonly X509Certificate[],
  anchors: readonly Anchor[],
  nowMs: number,
): string | undefined {
  if (anchors.some(({ fingerprint }) => fingerprint === chain[0]?.fingerprint256)) return undefined;
  let problem: string | undefined;
  for (const [i, certificate] of chain.entries()) {
    const weakness = weaknessOf(certificate);
    if (weakness !== undefined) return problem ?? weakness;
    for (const anchor of anchors.filter(({ subject }) => subject === certificate.issuer)) {
      if (!certificate.verify(new X509Certificate(anchor.pem).publicKey)) continue;
      problem = issuerProblem(anchor, nowMs);
      if (problem === undefined) return undefined;
    }
    const next = chain[i + 1];
    if (next === undefined) return problem;
    if (!certificate.verify(next.publicKey)) break;
  }
  return problem ?? 'certificate signed by unknown authority';
}

function issuerProblem(anchor: Anchor, nowMs: number): string | undefined {
  if (!anchor.canIssue)
    return 'trusted issuer is not a CA: expected basic constraints with CA:TRUE';
  const isValid = anchor.validFromMs <= nowMs && nowMs <= anchor.validToMs;
  return isValid ? undefined : 'trusted CA certificate has expired or is not yet valid';
}

function weaknessOf({ signatureAlgorithm = '', publicKey }: X509Certificate): string | undefined {
  if (WEAK_SIGNATURE.test(signatureAlgorithm))
    return `certificate has the insecure signature algorithm ${signatureAlgorithm}`;
  const bits = publicKey.asymmetricKeyDetails?.modulusLength ?? Infinity;
  return bits < MIN_RSA_BITS ? `certificate has an insecure key of ${bits} bits` : undefined;
}

/** A self-signed certificate is its own `issuerCertificate`. */
function chainOf(peer: PeerCertificate): X509Certificate[] {
  const chain = new Set([peer]);
  for (const each of chain) {
    const { issuerCertificate } = each as Partial<DetailedPeerCertificate>;
    if (issuerCertificate !== undefined) chain.add(issuerCertificate);
  }
  return [...chain].map(({ raw }) => new X509Certificate(raw));
}
