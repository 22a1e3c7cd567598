import { createSecureContext, type SecureContext, type SecureContextOptions } from 'node:tls';
import { systemCertificates } from './system-certificates.ts';
import { type Trust, trustIn } from './trust-anchors.ts';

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

/** The TLS contexts of clients. Equal settings share one, because each holds its own copy of the CA certificates. */
export class SecureContexts {
  readonly #readSystem: () => string;
  readonly #cached = new Map<string, SecureContext>();
  #system: Trust | undefined;

  constructor(readSystem: () => string = systemCertificates) {
    this.#readSystem = readSystem;
  }

  /** The system's CA certificates, which are read on first use. */
  get system(): Trust {
    return (this.#system ??= trustIn(this.#readSystem()));
  }

  /** @throws Error if the certificate or key is invalid */
  get(options: ContextOptions): SecureContext {
    const key = JSON.stringify(options);
    let context = this.#cached.get(key);
    if (context === undefined) {
      const trust = options.ca === undefined ? this.system : trustIn(options.ca);
      context = createSecureContext({ ecdhCurve: GROUPS, ...options, ...trust });
      if (this.#cached.size >= MAX_CACHED) this.#cached.clear();
      this.#cached.set(key, context);
    }
    return context;
  }
}
