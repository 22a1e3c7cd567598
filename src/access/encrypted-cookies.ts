import { hash } from 'node:crypto';
import type { Clock } from '../base/clock.ts';
import type { Random } from '../base/random.ts';
import type { Secret } from '../base/secret.ts';
import { seal, unseal } from '../cluster/database/sealed.ts';

/** Browsers silently drop a cookie whose name and value exceed this. */
const MAX_COOKIE_BYTES = 4096;
/** Limits the decryption work that one request can cause. */
const MAX_COOKIES_PER_NAME = 16;

export interface CookieOptions {
  /** The first key encrypts; all of them decrypt. */
  readonly keys: () => readonly Secret[];
  /** The address of the web UI, which decides the `Path` and `Secure` attributes. */
  readonly baseUrl: string;
  readonly clock: Pick<Clock, 'now'>;
  readonly random: Random;
}

interface Envelope {
  readonly expiresAtMs: number;
  readonly value: unknown;
}

interface DecryptedCookie extends Envelope {
  /** The encrypted value. No other text decrypts to the same cookie. */
  readonly token: string;
}

interface Cookie {
  readonly name: string;
  readonly token: string;
}

/**
 * Authenticated, expiring cookies that every replica with the same keys can read. Browsers share cookies between the ports of
 * a host, so if another installation has taken a name, the port is appended to it. Reading accepts any port, because a reverse
 * proxy may hide it.
 */
export class EncryptedCookies {
  readonly #options: CookieOptions;
  readonly #attributes: string;
  readonly #port: string;

  constructor(options: CookieOptions) {
    this.#options = options;
    const url = URL.parse(options.baseUrl);
    const path = url?.pathname.replace(/\/+$/, '').replaceAll(';', '%3B') || '/';
    const secure = url?.protocol === 'https:' ? '; Secure' : '';
    this.#port = portOf(url);
    this.#attributes = `Path=${path}; HttpOnly; SameSite=Lax${secure}`;
  }

  /** For a browser that reaches the web UI at another address, such as a forwarded port. */
  at(baseUrl: string | undefined): EncryptedCookies {
    return baseUrl === undefined ? this : new EncryptedCookies({ ...this.#options, baseUrl });
  }

  /** Returns a `Set-Cookie` value, or undefined if the cookie is too large for browsers. `header` is the request's `Cookie`. */
  write(name: string, value: unknown, lifetimeMs: number, header?: string): string | undefined {
    const { clock, random } = this.#options;
    const [key] = this.#keys();
    if (key === undefined) throw new Error('no session key is loaded');
    const envelope: Envelope = { expiresAtMs: clock.now() + lifetimeMs, value };
    const sealed = seal(key, Buffer.from(JSON.stringify(envelope)), random, purposeOf(name));
    const cookie = `${this.#ownName(name, header)}=${Buffer.from(sealed).toString('base64url')}`;
    if (cookie.length > MAX_COOKIE_BYTES) return undefined;
    return `${cookie}; Max-Age=${Math.ceil(lifetimeMs / 1000)}; ${this.#attributes}`;
  }

  /** Returns a `Set-Cookie` value. */
  clear(name: string, header?: string): string {
    return `${this.#ownName(name, header)}=; Max-Age=0; ${this.#attributes}`;
  }

  /** Returns a `Set-Cookie` value for an unencrypted cookie, which lasts until the browser is closed. */
  plain(name: string, value: string): string {
    return `${name}=${value}; ${this.#attributes}`;
  }

  /** Reads the cookies of one name, which differ in their path or port, newest first. Omits expired and modified ones. */
  read(name: string, header: string | undefined): readonly DecryptedCookie[] {
    const nowMs = this.#options.clock.now();
    return cookiesNamed(name, header)
      .flatMap(({ token }) => {
        const envelope = this.#decrypt(name, token);
        return envelope !== undefined && nowMs < envelope.expiresAtMs
          ? [{ ...envelope, token }]
          : [];
      })
      .sort((a, b) => b.expiresAtMs - a.expiresAtMs);
  }

  #ownName(name: string, header: string | undefined): string {
    const cookies = cookiesNamed(name, header);
    const own = cookies.find(({ token }) => this.#decrypt(name, token) !== undefined);
    return (
      own?.name ?? (cookies.some((each) => each.name === name) ? `${name}_${this.#port}` : name)
    );
  }

  #keys(): readonly Uint8Array[] {
    return this.#options.keys().map((key) => hash('sha256', key.reveal(), 'buffer'));
  }

  #decrypt(name: string, text: string): Envelope | undefined {
    const sealed = Buffer.from(text, 'base64url');
    // The decoder skips invalid characters, which would let a modified value through.
    if (sealed.toString('base64url') !== text) return undefined;
    for (const key of this.#keys()) {
      try {
        return JSON.parse(Buffer.from(unseal(key, sealed, purposeOf(name))).toString()) as Envelope;
      } catch {
        // It may have been encrypted with the next key.
      }
    }
    return undefined;
  }
}

/** With or without a port after the name. */
export function cookiesNamed(name: string, header: string | undefined): readonly Cookie[] {
  return (header ?? '')
    .split(';')
    .flatMap((text) => {
      const cookie = text.trim();
      const suffix = cookie.startsWith(name)
        ? /^(?:_\d{1,5})?(?==)/.exec(cookie.slice(name.length))
        : null;
      if (suffix === null) return [];
      const fullName = name + suffix[0];
      return { name: fullName, token: cookie.slice(fullName.length + 1) };
    })
    .slice(0, MAX_COOKIES_PER_NAME);
}

function portOf(url: URL | null): string {
  return url?.port || (url?.protocol === 'https:' ? '443' : '80');
}

/** Binds a value to its cookie name, so that one cookie cannot be replayed as another. */
function purposeOf(name: string): string {
  return `tocsin/cookie/1/${name}`;
}
