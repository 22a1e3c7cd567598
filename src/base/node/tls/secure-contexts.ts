import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { type ChainCheck, chainCheck } from './chain-check.ts';
import { systemCertificates } from './system-certificates.ts';
import { type Anchor, anchorsIn, type Trust, trustIn } from './trust-anchors.ts';

/** Bounds the cache while certificates rotate. */
const MAX_CACHED = 32;

/**
 * Go's key exchange groups. `*` sends a key share, and `?` skips an unavailable group. The default depends on the
 * system's OpenSSL configuration, and a P-384 key share triples the CPU time of a ClientHello. OpenSSL before 3.5
 * (Node.js before 24.5) has neither the post-quantum hybrids nor that syntax.
 */
const GROUPS = /^3\.[0-4]\./.test(process.versions.openssl)
  ? 'X25519:P-256:P-384:P-521'
  : '?*X25519MLKEM768:?SecP256r1MLKEM768:?SecP384r1MLKEM1024:?*X25519:P-256:P-384:P-521';

export interface ContextOptions extends SecureContextOptions {
  /** A PEM bundle. Defaults to the system's CA certificates. */
  readonly ca?: string;
}

/** The TLS context of a client, which is rebuilt whenever one of its anchors has expired. */
export class ClientContext {
  readonly checkChain: ChainCheck;
  readonly #options: ContextOptions;
  readonly #anchors: readonly Anchor[];
  #built: { readonly context: SecureContext; readonly untilMs: number } | undefined;

  constructor(options: ContextOptions, anchors: readonly Anchor[]) {
    this.checkChain = chainCheck(anchors, options.ciphers);
    this.#options = options;
    this.#anchors = anchors;
  }

  /** @throws Error if the certificate or key is invalid */
  current(nowMs: number = Date.now()): SecureContext {
    if (this.#built === undefined || nowMs > this.#built.untilMs) {
      const trust = trustIn(this.#anchors, nowMs);
      const expiriesMs = this.#anchors.map(({ validToMs }) => validToMs);
      this.#built = {
        context: createSecureContext({ ecdhCurve: GROUPS, ...this.#options, ...trust }),
        untilMs: Math.min(...expiriesMs.filter((ms) => ms >= nowMs)),
      };
    }
    return this.#built.context;
  }
}

/** The TLS contexts of clients. Equal settings share one, because each holds its own copy of the CA certificates. */
export class SecureContexts {
  readonly #readSystem: () => string;
  readonly #cached = new Map<string, ClientContext>();
  #system: readonly Anchor[] | undefined;

  constructor(readSystem: () => string = systemCertificates) {
    this.#readSystem = readSystem;
  }

  /** The system's CA certificates, which are read on first use. */
  get system(): Trust {
    return trustIn(this.#systemAnchors());
  }

  get(options: ContextOptions): ClientContext {
    const key = JSON.stringify(options);
    let context = this.#cached.get(key);
    if (context === undefined) {
      const anchors = options.ca === undefined ? this.#systemAnchors() : anchorsIn(options.ca);
      context = new ClientContext(options, anchors);
      if (this.#cached.size >= MAX_CACHED) this.#cached.clear();
      this.#cached.set(key, context);
    }
    return context;
  }

  #systemAnchors(): readonly Anchor[] {
    return (this.#system ??= anchorsIn(this.#readSystem()));
  }
}
