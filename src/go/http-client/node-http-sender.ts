import { SECRET_TOKEN } from '../../base/secret.ts';
import type { Credentials } from './auth/credentials.ts';
import { canonicalHeader } from './config/headers-schema.ts';
import { type ExtraHeaders, type FlatHeaders, encodeHeaderValue } from './header-values.ts';
import { httpError, requestError } from './http-error.ts';
import type { HttpRequest, HttpResponse, HttpSender } from './http-sender.ts';
import { isKeyError, withoutKey } from './idempotency-key.ts';
import { redactText } from './redact-text.ts';
import { hasSameContent, headersFor, type Hop, nextHop } from './redirects.ts';
import { type Diversion, isSignInPage } from './sign-in-page.ts';
import type { Targets } from './targets.ts';
import type { TlsTransports } from './transport/tls-transports.ts';
import type { Transport } from './transport/transport.ts';

/** Maximum requests in a redirect chain. Same as in Go. */
const MAX_REQUESTS = 10;

export interface SenderDeps {
  readonly targets: Targets;
  readonly transports: TlsTransports;
  readonly credentials: Credentials;
  readonly extraHeaders: ExtraHeaders;
  readonly userAgent: string;
  readonly followRedirects: boolean;
}

/** An `HttpSender` built on Node's HTTP clients; see `createHttpSender`. */
export class NodeHttpSender implements HttpSender {
  readonly #deps: SenderDeps;
  /** Caches the flattened form of each headers object. */
  readonly #flat = new WeakMap<object, FlatHeaders>();

  constructor(deps: SenderDeps) {
    this.#deps = deps;
  }

  async send(request: HttpRequest): Promise<HttpResponse> {
    try {
      request.signal.throwIfAborted();
      const first = await this.#follow(request);
      const response = isKeyError(first) ? await this.#repeatWithoutKey(request, first) : first;
      if (response.isPartial === true && request.needsFullBody === true)
        throw requestError('http_answer', 'incomplete response, or response too large');
      return response;
    } catch (error) {
      throw httpError(request.method, error, request.signal);
    }
  }

  redact(text: string): string {
    const { credentials, extraHeaders } = this.#deps;
    return redactText(text, [...credentials.secrets, ...extraHeaders.secrets], SECRET_TOKEN);
  }

  async close(): Promise<void> {
    this.#deps.transports.close();
    await this.#deps.credentials.close();
  }

  /** Alertmanager sends no idempotency key, so ours must not cost a notification. Some servers require one. */
  async #repeatWithoutKey(request: HttpRequest, rejection: HttpResponse): Promise<HttpResponse> {
    const body = withoutKey(request.body);
    if (body === undefined) return rejection;
    const response = await this.#follow({ ...request, body });
    return isKeyError(response) ? rejection : response;
  }

  async #follow(request: HttpRequest): Promise<HttpResponse> {
    let hop: Hop = {
      method: request.method,
      url: request.url,
      body: request.body,
      leftHost: false,
    };
    let diversion: Diversion | undefined;
    for (let requestCount = 1; ; requestCount++) {
      const configured = this.#configuredAuthorization(hop, request);
      const response = await (configured === undefined
        ? this.#sendOnce(hop, request, undefined)
        : this.#sendAuthorized(hop, request, configured));
      const next = this.#deps.followRedirects ? nextHop(hop, request.url, response) : undefined;
      if (next === undefined) {
        if (diversion === undefined || hasSameContent(request, hop)) return response;
        const isSignIn = isSignInPage(diversion, response.body);
        return { ...response, isDiverted: true, isSignInPage: isSignIn };
      }
      if (!hasSameContent(request, next)) diversion ??= { from: hop.url, to: next.url };
      if (requestCount >= MAX_REQUESTS)
        throw requestError('http_redirect', `stopped after ${MAX_REQUESTS} redirects`);
      hop = next;
    }
  }

  /** Retries once with a new token after a 401. */
  async #sendAuthorized(
    hop: Hop,
    request: HttpRequest,
    authorization: string | Promise<string | undefined>,
  ): Promise<HttpResponse> {
    const configured = await authorization;
    const response = await this.#sendOnce(hop, request, configured);
    if (response.status !== 401 || configured === undefined) return response;
    if (!this.#deps.credentials.invalidate(configured)) return response;
    const renewed = await this.#configuredAuthorization(hop, request);
    return renewed === configured ? response : this.#sendOnce(hop, request, renewed);
  }

  #configuredAuthorization(
    hop: Hop,
    request: HttpRequest,
  ): string | undefined | Promise<string | undefined> {
    if (hop.leftHost || 'authorization' in request.headers) return undefined;
    if (this.#deps.targets.of(hop.url).authorization !== undefined) return undefined;
    return this.#deps.credentials.header(request.signal);
  }

  /** Stays synchronous in the common case, in which no file or token has to be loaded. */
  #sendOnce(hop: Hop, request: HttpRequest, configured: string | undefined): Promise<HttpResponse> {
    const headers = this.#headers(request.headers);
    const transport = this.#deps.transports.current();
    if (headers instanceof Promise || transport instanceof Promise) {
      return Promise.all([headers, transport]).then(([flat, via]) =>
        this.#run(hop, request, configured, flat, via),
      );
    }
    return this.#run(hop, request, configured, headers, transport);
  }

  #run(
    hop: Hop,
    request: HttpRequest,
    configured: string | undefined,
    flat: FlatHeaders,
    transport: Transport,
  ): Promise<HttpResponse> {
    const target = this.#deps.targets.of(hop.url);
    const own = 'authorization' in request.headers;
    const authorization = own ? undefined : (configured ?? target.authorization);
    let headers = headersFor(hop, request.method, flat);
    if (target.headers.length > 0) headers = [...headers, ...target.headers];
    if (authorization !== undefined) headers = [...headers, 'Authorization', authorization];
    const { method, body } = hop;
    const { signal, maxResponseBytes, streamBody } = request;
    return transport.run({ method, target, headers, body, signal, maxResponseBytes, streamBody });
  }

  #headers(own: Readonly<Record<string, string>>): FlatHeaders | Promise<FlatHeaders> {
    const known = this.#flat.get(own);
    if (known !== undefined) return known;
    const { extraHeaders, userAgent } = this.#deps;
    const flat = Object.entries(own).flatMap(([name, value]) => [
      canonicalHeader(name),
      encodeHeaderValue(value),
    ]);
    // Libraries that send through this client bring their own.
    const hasAgent = Object.keys(own).some((name) => name.toLowerCase() === 'user-agent');
    const base = hasAgent ? flat : ['User-Agent', userAgent, ...flat];
    if (extraHeaders.static === undefined)
      return extraHeaders.read().then((extra) => [...base, ...extra]);
    const all = [...base, ...extraHeaders.static];
    this.#flat.set(own, all);
    return all;
  }
}
