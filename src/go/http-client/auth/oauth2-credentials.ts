import type { Credentials } from './credentials.ts';
import { type FileTexts, textOf } from '../file-texts.ts';
import { orAborted, withTimeout } from '../../../base/timeout.ts';
import { fetchToken, type Token, type TokenRequestDeps } from './oauth2-token.ts';
import { encodeHeaderValue } from '../header-values.ts';
import type { OAuth2 } from '../config/schema.ts';

/** A token this close to expiry is not used: it could expire in transit. */
const EXPIRY_MARGIN_MS = 10_000;
/** A token request is shared by all waiting requests, so it has its own timeout. */
const FETCH_TIMEOUT_MS = 60_000;

/**
 * Fetches OAuth2 tokens on demand. A token is cached until shortly before it expires, the client secret changes, or a
 * server rejects it.
 */
export class OAuth2Credentials implements Credentials {
  readonly #config: OAuth2;
  readonly #files: FileTexts;
  readonly #deps: TokenRequestDeps;
  readonly #closing = new AbortController();
  #token: Token | undefined;
  #fetching: Promise<Token> | undefined;
  #credential: string | undefined;
  /** Whether the token endpoint expects the client credentials in the body; undefined until detected. */
  #clientInBody: boolean | undefined;

  constructor(config: OAuth2, files: FileTexts, deps: TokenRequestDeps) {
    this.#config = config;
    this.#files = files;
    this.#deps = deps;
  }

  async header(signal: AbortSignal): Promise<string> {
    const credential = (await this.#read()) ?? '';
    if (credential !== this.#credential) {
      this.#credential = credential;
      this.#token = undefined;
      this.#fetching = undefined;
    }
    if (this.#token === undefined || this.#isExpired(this.#token))
      return (await this.#sharedFetch(credential, signal)).header;
    return this.#token.header;
  }

  invalidate(header: string): boolean {
    if (this.#token?.header === header) this.#token = undefined;
    return true;
  }

  get secrets(): readonly string[] {
    const token = this.#token?.header;
    return [
      this.#credential ?? '',
      ...(token === undefined ? [] : [token, token.slice(token.indexOf(' ') + 1)]),
    ];
  }

  async close(): Promise<void> {
    this.#closing.abort(new Error('closed'));
    await this.#deps.sender.close();
  }

  #read(): string | Promise<string> | undefined {
    const { clientSecret, clientSecretFile, clientCertificateKey, clientCertificateKeyFile } =
      this.#config;
    return this.#config.grantType === 'client_credentials'
      ? textOf(clientSecret, clientSecretFile, this.#files)
      : textOf(clientCertificateKey, clientCertificateKeyFile, this.#files);
  }

  #isExpired(token: Token): boolean {
    return (
      token.expiresAtMs !== undefined &&
      this.#deps.clock.monotonic() >= token.expiresAtMs - EXPIRY_MARGIN_MS
    );
  }

  /** Concurrent callers share one fetch; `signal` ends only this caller's wait. */
  async #sharedFetch(credential: string, signal: AbortSignal): Promise<Token> {
    if (this.#fetching === undefined) {
      const fetching: Promise<Token> = this.#fetch(credential).finally(() => {
        if (this.#fetching === fetching) this.#fetching = undefined;
      });
      this.#fetching = fetching;
    }
    return orAborted(this.#fetching, signal);
  }

  async #fetch(credential: string): Promise<Token> {
    const why = 'oauth2: timeout fetching token';
    const { clock } = this.#deps;
    return withTimeout(clock, FETCH_TIMEOUT_MS, why, this.#closing.signal, async (signal) => {
      const token = await this.#detectAuthStyle(credential, signal);
      const ready = { ...token, header: encodeHeaderValue(token.header) };
      if (credential === this.#credential) this.#token = ready;
      return ready;
    });
  }

  /** RFC 6749 puts client credentials in the header, but some servers require the body. The result is remembered. */
  async #detectAuthStyle(credential: string, signal: AbortSignal): Promise<Token> {
    const attempt = (inBody: boolean): Promise<Token> =>
      fetchToken(this.#config, credential, inBody, this.#deps, signal);
    if (this.#clientInBody !== undefined || this.#config.grantType !== 'client_credentials') {
      return attempt(this.#clientInBody ?? false);
    }
    let inBody = false;
    const token = await attempt(false).catch((error: unknown) => {
      if (signal.aborted) throw error;
      inBody = true;
      return attempt(true);
    });
    this.#clientInBody = inBody;
    return token;
  }
}
