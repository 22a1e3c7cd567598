import { hash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';
import { DAY_MS } from '../base/duration.ts';
import type { BasicUsers } from './basic-users.ts';
import type { EncryptedCookies } from './encrypted-cookies.ts';
import { type Identity, namedIdentity, subjectOf } from './identity.ts';
import { IGNORE_BASIC_COOKIE, withIgnoredPort } from './ignore-basic.ts';
import type { OidcConfig } from './schema.ts';
import type { SessionReference, SessionStore } from './session-store.ts';

const COOKIE = 'tocsin_session';
/** Without OIDC. Longer than with it, because removing a password user ends their sessions immediately. */
const PASSWORD_SESSION_MS = 7 * DAY_MS;

interface Session extends Identity {
  /** Identifies what verified the user. The session ends when that changes. */
  readonly authority: string;
}

export interface SessionsOptions {
  readonly cookies: EncryptedCookies;
  /** Without it, the store generates the keys of `cookies`. */
  readonly oidc: Pick<OidcConfig, 'issuer' | 'sessionMs'> | undefined;
  readonly users: BasicUsers;
  readonly store: SessionStore;
}

/**
 * The cookie holds the identity, and grants are evaluated for each request. Methods return `Set-Cookie` values, which
 * apply to the web UI at `baseUrl`, or else at `--web.external-url`.
 */
export class Sessions {
  readonly #options: SessionsOptions;
  readonly #lifetimeMs: number;

  constructor(options: SessionsOptions) {
    this.#options = options;
    this.#lifetimeMs = options.oidc?.sessionMs ?? PASSWORD_SESSION_MS;
  }

  /** Undefined if the identity does not fit in a cookie. */
  start(identity: Identity, cookieHeader?: string, baseUrl?: string): string | undefined {
    const session = { ...identity, authority: this.#authorityOf(identity) };
    return this.#options.cookies.at(baseUrl).write(COOKIE, session, this.#lifetimeMs, cookieHeader);
  }

  /** Call it once the user's password is verified. */
  async startForPassword(
    user: string,
    headers: IncomingHttpHeaders,
    baseUrl?: string,
  ): Promise<readonly string[]> {
    const { oidc, store } = this.#options;
    if (oidc === undefined) await store.ensureKey(this.#lifetimeMs);
    const cookie = this.start(namedIdentity('basic', user), headers.cookie, baseUrl);
    return cookie === undefined ? [] : [cookie, this.#ignoreBasic(headers, baseUrl)];
  }

  /** Revokes every session of the request: a browser may have one for each path. */
  async end(headers: IncomingHttpHeaders, baseUrl?: string): Promise<readonly string[]> {
    const { cookies, store } = this.#options;
    await Promise.all(this.#unrevoked(headers.cookie).map((each) => store.revoke(each)));
    return [cookies.at(baseUrl).clear(COOKIE, headers.cookie), this.#ignoreBasic(headers, baseUrl)];
  }

  /** Undefined without a valid session. */
  read(cookieHeader: string | undefined): Identity | undefined {
    for (const { session } of this.#unrevoked(cookieHeader)) {
      const { authority, ...identity } = session;
      const current = this.#authorityOf(identity);
      if (current !== undefined && current === authority) return { ...identity, isSession: true };
    }
    return undefined;
  }

  #ignoreBasic(headers: IncomingHttpHeaders, baseUrl: string | undefined): string {
    return this.#options.cookies
      .at(baseUrl)
      .plain(IGNORE_BASIC_COOKIE, withIgnoredPort(headers, baseUrl));
  }

  #unrevoked(cookieHeader: string | undefined): (SessionReference & { session: Session })[] {
    const { cookies, store } = this.#options;
    return cookies
      .read(COOKIE, cookieHeader)
      .map(({ value, token, expiresAtMs }) => {
        const session = value as Session;
        return { session, subject: subjectOf(session), token, expiresAtMs };
      })
      .filter((each) => !store.isRevoked(each));
  }

  /** The issuer, or a digest of the password hash: deleting a user or changing the password ends their sessions. */
  #authorityOf({ kind, id }: Identity): string | undefined {
    if (kind === 'oidc') return this.#options.oidc?.issuer;
    const passwordHash = this.#options.users.hashes().get(id);
    return passwordHash && hash('sha256', passwordHash.reveal(), 'base64url');
  }
}
