import { hash } from 'node:crypto';
import type { ClientAuth, Configuration } from 'openid-client';
import { loadLazyModule } from '../../base/node/lazy-module.ts';
import type { Secret } from '../../base/secret.ts';
import type { HttpClients } from '../../http-client/http-clients.ts';
import type { HttpSender } from '../../http-client/http-sender.ts';
import { senderFetch } from '../../http-client/sender-fetch.ts';
import type { OidcConfig } from '../schema.ts';
import type * as OidcSdk from './oidc-sdk.ts';

/** Per request to the provider. */
const TIMEOUT_SECONDS = 5;

/** The random values that bind a callback to the browser that started the sign-in. */
export interface Challenge {
  readonly state: string;
  readonly nonce: string;
  readonly codeVerifier: string;
}

export type Claims = Readonly<Record<string, unknown>> & { readonly sub: string };

export interface OidcClientOptions {
  readonly config: OidcConfig;
  readonly clientSecret: Secret;
  readonly redirectUri: string;
  readonly http: Pick<HttpClients, 'create'>;
}

/** The authorization code flow with PKCE. Only a sign-in contacts the provider; startup and reloads never do. */
export class OidcClient {
  readonly #options: OidcClientOptions;
  #sender: HttpSender | undefined;
  #discovery: Promise<Configuration> | undefined;

  constructor(options: OidcClientOptions) {
    this.#options = options;
  }

  /** Rejects if the provider is unreachable, so that the user is not redirected to it. */
  async authorizationUrl({ state, nonce, codeVerifier }: Challenge): Promise<string> {
    const { config, redirectUri } = this.#options;
    const sdk = await loadSdk();
    return sdk.buildAuthorizationUrl(await this.#discover(), {
      redirect_uri: redirectUri,
      scope: config.scopes.join(' '),
      state,
      nonce,
      code_challenge: hash('sha256', codeVerifier, 'base64url'),
      code_challenge_method: 'S256',
    }).href;
  }

  /**
   * Exchanges the code in a callback's query string for verified claims. `wanted` claims that the ID token lacks
   * are fetched from UserInfo, where Okta and others put them.
   */
  async exchange(query: string, challenge: Challenge, wanted: readonly string[]): Promise<Claims> {
    const sdk = await loadSdk();
    const provider = await this.#discover();
    // The external URL, because the provider compares it with the one in the authorization request.
    const callback = new URL(`${this.#options.redirectUri}?${query}`);
    const tokens = await sdk.authorizationCodeGrant(provider, callback, {
      expectedState: challenge.state,
      expectedNonce: challenge.nonce,
      pkceCodeVerifier: challenge.codeVerifier,
    });
    const claims = tokens.claims();
    if (claims === undefined) throw new Error('the token response has no ID token');
    const isComplete = wanted.every((name) => claims[name] !== undefined);
    if (isComplete || provider.serverMetadata().userinfo_endpoint === undefined) return claims;
    return { ...(await sdk.fetchUserInfo(provider, tokens.access_token, claims.sub)), ...claims };
  }

  async close(): Promise<void> {
    await this.#sender?.close();
  }

  /** Concurrent sign-ins share one request. The result is not cached, because it also shows that the provider is up. */
  #discover(): Promise<Configuration> {
    this.#discovery ??= this.#fetchMetadata().finally(() => (this.#discovery = undefined));
    return this.#discovery;
  }

  async #fetchMetadata(): Promise<Configuration> {
    const { config, clientSecret, http } = this.#options;
    const sdk = await loadSdk();
    const issuer = new URL(config.issuer);
    this.#sender ??= http.create(config.http);
    const send = senderFetch(this.#sender);
    return sdk.discovery(issuer, config.clientId, undefined, clientAuth(clientSecret), {
      timeout: TIMEOUT_SECONDS,
      [sdk.customFetch]: (url, request) => send(url, request as RequestInit),
      // eslint-disable-next-line @typescript-eslint/no-deprecated -- the schema allows HTTP only on loopback
      execute: issuer.protocol === 'http:' ? [sdk.allowInsecureRequests] : [],
    });
  }
}

/**
 * Prefers `client_secret_basic`, the default of the specification. The library's version also percent-encodes `-`,
 * `_` and `.`, which not every provider decodes.
 */
function clientAuth(secret: Secret): ClientAuth {
  return (server, { client_id: clientId }, body, headers) => {
    if (server.token_endpoint_auth_methods_supported?.includes('client_secret_basic') === false) {
      body.set('client_id', clientId);
      body.set('client_secret', secret.reveal());
      return;
    }
    const credentials = [clientId, secret.reveal()].map(encodeURIComponent).join(':');
    headers.set('authorization', `Basic ${Buffer.from(credentials).toString('base64')}`);
  };
}

function loadSdk(): Promise<typeof OidcSdk> {
  return loadLazyModule({
    from: import.meta.url,
    source: './oidc-sdk.ts',
    bundle: './oidc-sdk.cjs',
  });
}
