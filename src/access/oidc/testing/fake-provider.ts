import type { HttpRequest, HttpResponse, HttpSender } from '../../../go/http-client/http-sender.ts';

export const ISSUER = 'https://id.example.org/tocsin';

interface JsonResponse {
  readonly status: number;
  readonly body: object;
}

export interface ProviderResponses {
  readonly issuer?: string;
  /** Claims in addition to those of a valid ID token for the user `u1` and the client `tocsin`. */
  readonly idToken?: object;
  readonly userInfo?: object;
  /** Fields that replace those of the discovery document and of the token response. */
  readonly metadata?: object;
  readonly token?: object;
  readonly authorizationError?: Readonly<Record<string, string>>;
  readonly tokenError?: JsonResponse;
  readonly userInfoError?: JsonResponse;
}

/** An OpenID provider without a network. ID tokens are not signed, because the code flow trusts the TLS connection. */
export class FakeProvider implements HttpSender {
  readonly #responses: ProviderResponses;
  #nonce: string | null = null;

  constructor(responses: ProviderResponses) {
    this.#responses = responses;
  }

  /** Returns the query string of the callback. */
  authorize(url: string): string {
    const { searchParams } = new URL(url);
    this.#nonce = searchParams.get('nonce');
    const result = this.#responses.authorizationError ?? { code: 'code' };
    return new URLSearchParams({ ...result, state: searchParams.get('state') ?? '' }).toString();
  }

  async send({ url }: HttpRequest): Promise<HttpResponse> {
    const { status, body } = this.#respond(url);
    return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  }

  redact(text: string): string {
    return text;
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  #respond(url: string): JsonResponse {
    const {
      issuer = ISSUER,
      userInfo,
      metadata,
      token,
      tokenError,
      userInfoError,
    } = this.#responses;
    const endpoints = {
      authorization_endpoint: `${ISSUER}/authorize`,
      token_endpoint: `${ISSUER}/token`,
      userinfo_endpoint: `${ISSUER}/userinfo`,
    };
    if (url === endpoints.userinfo_endpoint)
      return userInfoError ?? { status: 200, body: { sub: 'u1', ...userInfo } };
    if (url !== endpoints.token_endpoint)
      return { status: 200, body: { issuer, ...endpoints, ...metadata } };
    const body = { token_type: 'Bearer', access_token: 'a', id_token: this.#idToken(issuer) };
    return tokenError ?? { status: 200, body: { ...body, ...token } };
  }

  #idToken(iss: string): string {
    // openid-client validates timestamps against the system clock.
    const iat = Math.floor(Date.now() / 1000);
    const claims = { iss, sub: 'u1', aud: 'tocsin', iat, exp: iat + 600, nonce: this.#nonce };
    return [{ alg: 'RS256' }, { ...claims, ...this.#responses.idToken }, 'signature']
      .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
      .join('.');
  }
}
