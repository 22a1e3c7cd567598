import type { Logger } from '../../base/logger.ts';
import type { Random } from '../../base/random.ts';
import type { EncryptedCookies } from '../encrypted-cookies.ts';
import { type Identity, subjectOf, subjectsOf } from '../identity.ts';
import { logValue } from '../log-value.ts';
import { Permissions } from '../permissions.ts';
import type { Grant, OidcConfig } from '../schema.ts';
import type { Sessions } from '../sessions.ts';
import { type Claims, groupsOf, readClaim } from './claims.ts';
import type { Challenge, OidcClient, VerifiedUser } from './oidc-client.ts';

/** How long a user has to sign in at the provider. */
const ATTEMPT_MS = 10 * 60_000;
const MAX_NAME_LENGTH = 100;
/** Present from a sign-out until the next successful sign-in. */
const SIGNED_OUT_COOKIE = 'tocsin_signed_out';
/** Must outlast the provider's session. */
const SIGNED_OUT_MS = 365 * 24 * 3_600_000;

export type SignInFailure = 'unavailable' | 'expired' | 'rejected' | 'tooManyGroups';

/** `next` is the web UI's URL fragment to return to. `cookies` are `Set-Cookie` values. */
export type SignInStep =
  | { readonly kind: 'redirect'; readonly url: string; readonly cookies: readonly string[] }
  | { readonly kind: 'signed-in'; readonly next: string; readonly cookies: readonly string[] }
  | { readonly kind: 'failed'; readonly next: string; readonly failure: SignInFailure };

interface Attempt extends Challenge {
  readonly next: string;
}

export interface OidcSignInOptions {
  readonly config: OidcConfig;
  readonly grants: readonly Grant[];
  readonly client: Pick<OidcClient, 'authorizationUrl' | 'exchange' | 'describeError'>;
  readonly cookies: EncryptedCookies;
  readonly sessions: Sessions;
  readonly random: Random;
  readonly logger: Logger;
}

/** OIDC sign-in. The attempt is kept in a cookie, so any replica can finish it. */
export class OidcSignIn {
  readonly #options: OidcSignInOptions;
  readonly #grantedGroups: ReadonlySet<string>;

  constructor(options: OidcSignInOptions) {
    this.#options = options;
    const subjects = options.grants.flatMap(({ to }) => to);
    this.#grantedGroups = new Set(subjects.flatMap((each) => /^group:(.*)$/.exec(each)?.[1] ?? []));
  }

  async start(next: string, cookieHeader: string | undefined): Promise<SignInStep> {
    const { client, cookies, random, logger } = this.#options;
    const secret = (): string => Buffer.from(random.bytes(32)).toString('base64url');
    const attempt: Attempt = { state: secret(), nonce: secret(), codeVerifier: secret(), next };
    const name = cookieName(attempt.state);
    const cookie =
      cookies.write(name, attempt, ATTEMPT_MS) ??
      cookies.write(name, { ...attempt, next: '' }, ATTEMPT_MS);
    const hasSignedOut = cookies.read(SIGNED_OUT_COOKIE, cookieHeader).length > 0;
    try {
      const url = await client.authorizationUrl(attempt, hasSignedOut ? 'login' : undefined);
      return { kind: 'redirect', url, cookies: cookie === undefined ? [] : [cookie] };
    } catch (error) {
      logger.warn(
        'OIDC discovery failed; single sign-on is unavailable',
        client.describeError(error),
      );
      return { kind: 'failed', next, failure: 'unavailable' };
    }
  }

  /** `query` is the query string of the callback. */
  async finish(query: string, cookieHeader: string | undefined): Promise<SignInStep> {
    const { client, cookies, logger } = this.#options;
    const name = cookieName(new URLSearchParams(query).get('state') ?? '');
    const attempt = cookies.read(name, cookieHeader)[0]?.value as Attempt | undefined;
    if (attempt === undefined) {
      logger.warn('OIDC sign-in failed', {
        err:
          cookieHeader?.includes(`${name}=`) === true
            ? 'invalid sign-in cookie: expected at most 10 minutes of age and the same session key on all replicas'
            : 'missing sign-in cookie: expected a sign-in started at --web.external-url in the last 10 minutes',
      });
      return { kind: 'failed', next: '', failure: 'expired' };
    }
    const { next } = attempt;
    let user: VerifiedUser;
    try {
      user = await client.exchange(query, attempt);
    } catch (error) {
      logger.warn('OIDC sign-in failed', client.describeError(error));
      return { kind: 'failed', next, failure: 'rejected' };
    }
    const session = this.#startSession(await this.#claimsOf(user), cookieHeader);
    if (session === undefined) return { kind: 'failed', next, failure: 'tooManyGroups' };
    const cleared = [name, SIGNED_OUT_COOKIE].map((each) => cookies.clear(each, cookieHeader));
    return { kind: 'signed-in', next, cookies: [session, ...cleared] };
  }

  /**
   * Returns `Set-Cookie` values. The provider's session stays open, because other applications share it, so the next
   * sign-in asks the provider to authenticate the user again.
   */
  signOut(cookieHeader: string | undefined): readonly string[] {
    const signedOut = this.#options.cookies.write(
      SIGNED_OUT_COOKIE,
      true,
      SIGNED_OUT_MS,
      cookieHeader,
    );
    return signedOut === undefined ? [] : [signedOut];
  }

  /**
   * Adds claims from UserInfo, where Okta, Zitadel and others put them. AD FS and Entra ID may reject that request.
   * Continuing without it is safe, because a missing claim can only reduce access.
   */
  async #claimsOf({ idToken, fetchUserInfo }: VerifiedUser): Promise<Claims> {
    const { config, client, logger } = this.#options;
    const missing = [
      config.nameClaims[0],
      ...(this.#grantedGroups.size > 0 ? [config.groupsClaim] : []),
    ].filter((path) => readClaim(idToken, path) === undefined);
    if (missing.length === 0 || fetchUserInfo === undefined) return idToken;
    try {
      const userInfo = await fetchUserInfo();
      // The ID token may have the parent of a missing nested claim, which would hide the one in UserInfo.
      const found = missing.map((path) => [path, readClaim(userInfo, path)] as const);
      const added = Object.fromEntries(found.filter(([, value]) => value !== undefined));
      return { ...userInfo, ...idToken, ...added };
    } catch (error) {
      logger.warn('OIDC UserInfo request failed; using only the ID token', {
        missing_claims: missing.join(','),
        ...client.describeError(error),
      });
      return idToken;
    }
  }

  /** Undefined if the user has too many groups to get access. */
  #startSession(claims: Claims, cookieHeader: string | undefined): string | undefined {
    const { config, grants, sessions } = this.#options;
    const identity = this.#identityOf(claims);
    const logger = this.#options.logger.with({ user: identity.name, subject: subjectOf(identity) });
    const canView = new Permissions(grants, subjectsOf(identity)).has('viewer');
    const groupsClaim = readClaim(claims, config.groupsClaim);
    const groupFields = {
      groups_claim: config.groupsClaim,
      received_groups: logValue(groupsClaim),
    };
    // Microsoft Entra ID replaces the claim with a reference for users in more than 200 groups.
    const isOverage = readClaim(claims['_claim_names'], config.groupsClaim) !== undefined;
    if (groupsClaim === undefined && isOverage) {
      logger.warn('OIDC provider omitted the groups claim; group grants do not apply', groupFields);
      if (!canView) return undefined;
    } else if (this.#grantedGroups.size > 0 && groupsOf(groupsClaim).length === 0) {
      logger.warn('no groups found in the OIDC claims; group grants do not apply', {
        ...groupFields,
        received_claims: logValue(Object.keys(claims)),
      });
    }
    const cookie = sessions.start(identity, cookieHeader);
    const fields = { groups: identity.groups.join(','), ...groupFields };
    if (cookie === undefined) logger.warn('too many granted groups for a session cookie');
    else if (canView) logger.info('user signed in', fields);
    else
      logger.warn('user signed in, but no grant allows viewing', {
        ...fields,
        expected_groups: logValue([...this.#grantedGroups]),
      });
    return cookie;
  }

  /** Keeps only the groups that grants name, because all of them may not fit in a cookie. */
  #identityOf(claims: Claims): Identity {
    const { nameClaims, groupsClaim } = this.#options.config;
    const name = nameClaims
      .map((path) => readClaim(claims, path))
      .find((value): value is string => typeof value === 'string' && value !== '');
    const groups = new Set(groupsOf(readClaim(claims, groupsClaim)));
    return {
      kind: 'oidc',
      id: claims.sub,
      name: name?.slice(0, MAX_NAME_LENGTH) ?? claims.sub,
      groups: [...this.#grantedGroups].filter((group) => groups.has(group)),
    };
  }
}

/** One cookie per attempt, so that sign-ins in several tabs do not overwrite each other. */
function cookieName(state: string): string {
  return `tocsin_login_${state}`;
}
