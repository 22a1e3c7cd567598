import { hash } from 'node:crypto';
import type { ClientAuth, Configuration } from 'openid-client';
import type { LogFields } from '../../base/logger.ts';
import { loadLazyModule } from '../../base/node/lazy-module.ts';
import type { Secret } from '../../base/secret.ts';
import type { HttpClients } from '../../go/http-client/http-clients.ts';
import type { HttpSender } from '../../go/http-client/http-sender.ts';
import { parsedObject } from '../../go/http-client/reply.ts';
import { senderFetch } from '../../go/http-client/sender-fetch.ts';
import type { OidcConfig } from '../schema.ts';
import type { Claims } from './claims.ts';
import { errorFields } from './error-fields.ts';
import type * as OidcSdk from './oidc-sdk.ts';

/**
 * Per request to the provider. An unreachable nameserver alone costs 5 seconds, and the three requests of a callback
 * must fit in the 60 seconds that reverse proxies allow.
 */
const TIMEOUT_SECONDS = 15;
/** For an ID token's `nbf` and `exp`. The nonce already limits a token to one sign-in attempt. */
const CLOCK_TOLERANCE_SECONDS = 300;

/** The random values that bind a callback to the browser that started the sign-in. */
export interface Challenge {
  readonly state: string;
  readonly nonce: string;
  readonly codeVerifier: string;
}

export interface VerifiedUser {
  readonly idToken: Claims;
  /** Undefined if the provider has no UserInfo endpoint. */
  readonly fetchUserInfo: (() => Promise<Claims>) | undefined;
}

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
  async authorizationUrl(
    { state, nonce, codeVerifier }: Challenge,
    prompt?: 'login',
  ): Promise<string> {
    const { config, redirectUri } = this.#options;
    const sdk = await loadSdk();
    return sdk.buildAuthorizationUrl(await this.#discover(), {
      redirect_uri: redirectUri,
      scope: config.scopes.join(' '),
      state,
      nonce,
      code_challenge: hash('sha256', codeVerifier, 'base64url'),
      code_challenge_method: 'S256',
      ...(prompt && { prompt }),
    }).href;
  }

  /** Exchanges the code in a callback's query string for verified claims. */
  async exchange(query: string, challenge: Challenge): Promise<VerifiedUser> {
    const sdk = await loadSdk();
    const provider = await this.#discover();
    // The external URL, because the provider compares it with the one in the authorization request.
    const callback = new URL(`${this.#options.redirectUri}?${query}`);
    const tokens = await sdk.authorizationCodeGrant(provider, callback, {
      expectedState: challenge.state,
      expectedNonce: challenge.nonce,
      pkceCodeVerifier: challenge.codeVerifier,
    });
    const idToken = tokens.claims();
    if (idToken === undefined) throw new Error('the token response has no ID token');
    const fetchUserInfo = (): Promise<Claims> =>
      sdk.fetchUserInfo(provider, tokens.access_token, idToken.sub);
    const hasUserInfo = provider.serverMetadata().userinfo_endpoint !== undefined;
    return { idToken, fetchUserInfo: hasUserInfo ? fetchUserInfo : undefined };
  }

  /** Log fields for an error of this client. A provider may echo the client secret in any form that it was sent in. */
  describeError(error: unknown): LogFields {
    const { config, clientSecret } = this.#options;
    const secret = clientSecret.reveal();
    return errorFields(error, [
      basicCredentials(config.clientId, clientSecret),
      new URLSearchParams({ '': secret }).toString().slice(1),
      encodeURIComponent(secret),
      secret,
    ]);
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
    const metadata = { [sdk.clockTolerance]: CLOCK_TOLERANCE_SECONDS };
    return sdk.discovery(issuer, config.clientId, metadata, clientAuth(clientSecret), {
      timeout: TIMEOUT_SECONDS,
      [sdk.customFetch]: async (url, request) =>
        normalizeResponse(await send(url, request as RequestInit)),
      // oxlint-disable-next-line typescript/no-deprecated -- the schema allows HTTP only on loopback
      execute: issuer.protocol === 'http:' ? [sdk.allowInsecureRequests] : [],
    });
  }
}

/**
 * Removes the empty fields of a JSON response, such as `"refresh_token": null`, which openid-client rejects. As in Go, a
 * token without a type is a bearer token.
 */
async function normalizeResponse(response: Response): Promise<Response> {
  const fields = parsedObject(await response.clone().text());
  if (fields === undefined) return response;
  const defaults = 'access_token' in fields && { token_type: 'Bearer' };
  return new Response(JSON.stringify({ ...defaults, ...fields }), response);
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
    headers.set('authorization', `Basic ${basicCredentials(clientId, secret)}`);
  };
}

function basicCredentials(clientId: string, secret: Secret): string {
  const credentials = [clientId, secret.reveal()].map(encodeURIComponent).join(':');
  return Buffer.from(credentials).toString('base64');
}

function loadSdk(): Promise<typeof OidcSdk> {
  return loadLazyModule({
    from: import.meta.url,
    source: './oidc-sdk.ts',
    bundle: './oidc-sdk.cjs',
  });
}
