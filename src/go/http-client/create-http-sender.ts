import type { Clock } from '../../base/clock.ts';
import type { Resolver } from '../dns/resolver.ts';
import type { Random } from '../../base/random.ts';
import type { SecureContexts } from '../tls/secure-contexts.ts';
import { type Credentials, staticCredentials } from './auth/credentials.ts';
import { FileTexts, type ReadText } from './file-texts.ts';
import { ExtraHeaders } from './header-values.ts';
import type { HttpRequest, HttpResponse, HttpSender } from './http-sender.ts';
import type { IdleConnections } from './transport/idle-connections.ts';
import { OAuth2Credentials } from './auth/oauth2-credentials.ts';
import { type Environment, proxyRules } from './transport/proxy-rules.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig, type OAuth2 } from './config/schema.ts';
import { Targets } from './targets.ts';
import { readTlsNow, tlsOptions } from './transport/tls-material.ts';
import { TlsTransports } from './transport/tls-transports.ts';
import { NodeHttpSender } from './node-http-sender.ts';

export interface HttpSenderDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly readText: ReadText;
  /** Synchronous; used only while a sender is created. */
  readonly readTextNow: (path: string) => string;
  /** For `proxy_from_environment`. */
  readonly environment: Environment;
  readonly userAgent: string;
  readonly resolver: Resolver;
  readonly secureContexts: SecureContexts;
  readonly idleConnections: IdleConnections;
}

/**
 * Creates a sender for one `http_config`. Certificates are read immediately, so that an invalid one fails the
 * configuration load. Other files are read on use, as in Alertmanager.
 * @throws HttpError if a certificate is invalid; the message names files but never their content
 */
export function createHttpSender(config: HttpConfig, deps: HttpSenderDeps): HttpSender {
  const texts = readTlsNow(config.tls, deps.readTextNow);
  const proxyFor = proxyRules(config.proxy, deps.environment);
  // Validates the certificates.
  tlsOptions(config.tls, texts, deps.secureContexts);
  const tokens = config.oauth2 && tokensOf(config.oauth2, deps);
  return new LazySender(() => {
    const files = new FileTexts(deps.readText);
    return new NodeHttpSender({
      targets: new Targets(proxyFor),
      transports: new TlsTransports(config, texts, files, deps),
      credentials: tokens ?? staticCredentials(config, files),
      extraHeaders: new ExtraHeaders(config.httpHeaders, files),
      userAgent: deps.userAgent,
      followRedirects: config.followRedirects,
    });
  });
}

/** Creates its sender on first use. A sender takes 2 kB, and most integrations of a large configuration never send. */
class LazySender implements HttpSender {
  readonly #create: () => HttpSender;
  #sender: HttpSender | undefined;

  constructor(create: () => HttpSender) {
    this.#create = create;
  }

  send(request: HttpRequest): Promise<HttpResponse> {
    return (this.#sender ??= this.#create()).send(request);
  }

  redact(text: string): string {
    return (this.#sender ??= this.#create()).redact(text);
  }

  async close(): Promise<void> {
    await this.#sender?.close();
  }
}

/**
 * The token source for an `oauth2` section, used by HTTP and SMTP.
 * @throws HttpError if a certificate is invalid
 */
export function tokensOf(config: OAuth2, deps: HttpSenderDeps): Credentials {
  const { clock, random, readText } = deps;
  const sender = createHttpSender(tokenServerConfig(config), deps);
  return new OAuth2Credentials(config, new FileTexts(readText), { sender, clock, random });
}

/** The token endpoint has separate TLS and proxy settings, and never uses HTTP/2. */
function tokenServerConfig({ tls, proxy }: OAuth2): HttpConfig {
  return { ...DEFAULT_HTTP_CONFIG, tls, proxy, enableHttp2: false };
}
