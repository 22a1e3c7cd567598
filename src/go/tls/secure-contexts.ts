import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { LRUCache } from 'lru-cache';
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
  current(nowMs = Date.now()): SecureContext {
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

/** A parsed CA bundle, and the contexts that trust it by their other options. */
interface Bundle {
  readonly anchors: readonly Anchor[];
  readonly contexts: Map<string, ClientContext>;
}

/** The TLS contexts of clients. Equal settings share one, because each holds its own copy of the CA certificates. */
export class SecureContexts {
  readonly #readSystem: () => string;
  /** By PEM text. An LRU cache, so that a shared bundle outlasts the CAs of single receivers. */
  readonly #bundles = new LRUCache<string, Bundle>({ max: MAX_CACHED });
  #system: Bundle | undefined;
  #contextCount = 0;

  constructor(readSystem: () => string = systemCertificates) {
    this.#readSystem = readSystem;
  }

  /** The system's CA certificates, which are read on first use. */
  get system(): Trust {
    return trustIn(this.#bundle(undefined).anchors);
  }

  /** Cached, because parsing a bundle of public CAs takes about 30 ms. */
  anchors(ca: string): readonly Anchor[] {
    return this.#bundle(ca).anchors;
  }

  get(options: ContextOptions): ClientContext {
    const { anchors, contexts } = this.#bundle(options.ca);
    const key = JSON.stringify({ ...options, ca: undefined });
    let context = contexts.get(key);
    if (context === undefined) {
      context = new ClientContext(options, anchors);
      if (this.#contextCount >= MAX_CACHED) this.#clearContexts();
      this.#contextCount++;
      contexts.set(key, context);
    }
    return context;
  }

  #bundle(ca: string | undefined): Bundle {
    if (ca === undefined) return (this.#system ??= parseBundle(this.#readSystem()));
    const bundle = this.#bundles.get(ca) ?? parseBundle(ca);
    this.#bundles.set(ca, bundle);
    return bundle;
  }

  #clearContexts(): void {
    for (const bundle of [this.#system, ...this.#bundles.values()]) bundle?.contexts.clear();
    this.#contextCount = 0;
  }
}

function parseBundle(pem: string): Bundle {
  return { anchors: anchorsIn(pem), contexts: new Map() };
}
