import { STATUS_CODES } from 'node:http';
import type { Clock } from '../../../base/clock.ts';
import type { Random } from '../../../base/random.ts';
import { requestError } from '../http-error.ts';
import type { HttpResponse, HttpSender } from '../http-sender.ts';
import { basicAuthorization } from '../header-values.ts';
import { signedJwt } from './jwt.ts';
import type { OAuth2 } from '../config/schema.ts';
import { parsedObject, type Reply, textAt, valueAt, withoutEmptyFields } from '../reply.ts';
import { goQuery } from '../url-parts.ts';

/** A token, formatted for the `Authorization` header. */
export interface Token {
  readonly header: string;
  /** Monotonic time; undefined if the response has no expiry. */
  readonly expiresAtMs: number | undefined;
}

export interface TokenRequestDeps {
  readonly sender: HttpSender;
  readonly clock: Clock;
  readonly random: Random;
}

/** Lifetime of a JWT assertion. */
const ASSERTION_SECONDS = 600;
const FORM = { 'content-type': 'application/x-www-form-urlencoded' };
const TOKEN_TYPES: Readonly<Record<string, string>> = {
  '': 'Bearer',
  bearer: 'Bearer',
  mac: 'MAC',
  basic: 'Basic',
};

/**
 * Fetches one token. `clientInBody` selects where the client credentials go; the caller detects it by trying both.
 * Errors contain only the status and error code, never the rest of the response.
 */
export async function fetchToken(
  config: OAuth2,
  credential: string,
  clientInBody: boolean,
  deps: TokenRequestDeps,
  signal: AbortSignal,
): Promise<Token> {
  const assertion = config.grantType !== 'client_credentials';
  const form = new URLSearchParams({ grant_type: config.grantType });
  if (assertion) form.set('assertion', signAssertion(config, credential, deps));
  if (config.scopes.length > 0) form.set('scope', config.scopes.join(' '));
  for (const [name, value] of Object.entries(config.endpointParams)) {
    if (form.has(name) && name !== 'grant_type') {
      throw requestError('http_oauth2', `oauth2: cannot overwrite parameter "${name}"`);
    }
    form.set(name, value);
  }
  const headers: Record<string, string> = { ...FORM };
  if (!assertion) addClient(config.clientId, credential, clientInBody, form, headers);
  const body = goQuery(Object.fromEntries(form));
  const request = { method: 'POST', url: config.tokenUrl, headers, body, signal };
  const response = await deps.sender.send({ ...request, needsFullBody: true });
  return readToken(response, deps.clock.monotonic());
}

function addClient(
  id: string,
  secret: string,
  inBody: boolean,
  form: URLSearchParams,
  headers: Record<string, string>,
): void {
  if (!inBody) {
    headers['authorization'] = basicAuthorization(formEncoded(id), formEncoded(secret));
    return;
  }
  form.set('client_id', id);
  if (secret !== '') form.set('client_secret', secret);
}

/** RFC 6749, 2.3.1: the client ID and secret are form-encoded before they are joined. */
function formEncoded(text: string): string {
  return goQuery({ '': text }).slice(1);
}

function signAssertion(
  config: OAuth2,
  keyPem: string,
  { clock, random }: TokenRequestDeps,
): string {
  const nowSeconds = Math.floor(clock.now() / 1000);
  const claims = {
    iss: config.iss || config.clientId,
    sub: config.clientId,
    jti: Buffer.from(random.bytes(16)).toString('hex'),
    aud: config.audience || config.tokenUrl,
    iat: nowSeconds,
    exp: nowSeconds + ASSERTION_SECONDS,
    ...(config.scopes.length > 0 && { scope: config.scopes.join(' ') }),
    ...config.claims,
  };
  const kid = config.clientCertificateKeyId === '' ? undefined : config.clientCertificateKeyId;
  return signedJwt({ alg: config.signatureAlgorithm, kid }, claims, keyPem);
}

function readToken(response: HttpResponse, nowMs: number): Token {
  const reply = parseTokenResponse(response);
  const failed = response.status < 200 || response.status > 299;
  const error = valueAt(reply ?? {}, 'error');
  if (failed || error !== undefined)
    throw requestError('http_oauth2', failureText(response.status, error));
  const token = reply && (valueAt(reply, 'access_token') ?? '');
  if (reply === undefined || typeof token !== 'string')
    throw requestError('http_oauth2', 'oauth2: cannot parse the token response');
  if (token === '')
    throw requestError('http_oauth2', 'oauth2: server response missing access_token');
  const type = textAt(reply, 'token_type');
  // Numbers may be strings, and always are in form-encoded responses.
  const seconds = Math.trunc(Number(valueAt(reply, 'expires_in') ?? 0));
  return {
    header: `${TOKEN_TYPES[type.toLowerCase()] ?? type} ${token}`,
    expiresAtMs: seconds > 0 ? nowMs + seconds * 1000 : undefined,
  };
}

function parseTokenResponse({ headers, body }: HttpResponse): Reply | undefined {
  const type = String(headers['content-type'] ?? '')
    .split(';', 1)[0]
    ?.trim()
    .toLowerCase();
  return type === 'application/x-www-form-urlencoded' || type === 'text/plain'
    ? withoutEmptyFields(Object.fromEntries(new URLSearchParams(body)))
    : parsedObject(body);
}

/** Includes the error code only if it is short ASCII text (RFC 6749, 5.2). */
function failureText(status: number, error: unknown): string {
  if (typeof error === 'string' && /^[\w .:-]{1,64}$/.test(error)) return `oauth2: "${error}"`;
  return `oauth2: cannot fetch token: ${status} ${STATUS_CODES[status] ?? ''}`.trimEnd();
}
