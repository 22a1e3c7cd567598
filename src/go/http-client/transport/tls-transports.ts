import type { SecureContexts } from '../../tls/secure-contexts.ts';
import type { DialDeps } from './dial.ts';
import type { FileTexts } from '../file-texts.ts';
import { encodeHeaderValue } from '../header-values.ts';
import { canonicalHeader } from '../config/headers-schema.ts';
import type { IdleConnections } from './idle-connections.ts';
import type { RouteOptions } from './route.ts';
import type { HttpConfig } from '../config/schema.ts';
import { readTls, tlsOptions, type TlsTexts, usesTlsFiles } from './tls-material.ts';
import { Transport } from './transport.ts';

export interface TransportDeps extends DialDeps {
  readonly userAgent: string;
  readonly secureContexts: SecureContexts;
  readonly idleConnections: IdleConnections;
}

/** Supplies the transport for the current certificates. A changed file means new connections. */
export class TlsTransports {
  readonly #config: HttpConfig;
  readonly #files: FileTexts;
  readonly #deps: TransportDeps;
  readonly #usesFiles: boolean;
  #texts: TlsTexts;
  #transport: Transport;

  /**
   * `texts` are the initial certificates.
   * @throws HttpError if they are invalid
   */
  constructor(config: HttpConfig, texts: TlsTexts, files: FileTexts, deps: TransportDeps) {
    this.#config = config;
    this.#files = files;
    this.#deps = deps;
    this.#usesFiles = usesTlsFiles(config.tls);
    this.#texts = texts;
    this.#transport = this.#createTransport(texts);
  }

  /** Synchronous if no certificate comes from a file. */
  current(): Transport | Promise<Transport> {
    return this.#usesFiles ? this.#reload() : this.#transport;
  }

  close(): void {
    this.#transport.close();
  }

  async #reload(): Promise<Transport> {
    const texts = await readTls(this.#config.tls, this.#files);
    const { ca, cert, key } = this.#texts;
    if (texts.ca === ca && texts.cert === cert && texts.key === key) return this.#transport;
    const next = this.#createTransport(texts);
    this.#transport.retire();
    this.#texts = texts;
    this.#transport = next;
    return next;
  }

  #createTransport(texts: TlsTexts): Transport {
    return new Transport({
      ...routeOptionsOf(this.#config, texts, this.#deps),
      allowHttp2: this.#config.enableHttp2,
      idleConnections: this.#deps.idleConnections,
    });
  }
}

export function routeOptionsOf(
  { tls, proxy }: HttpConfig,
  texts: TlsTexts,
  { clock, resolver, secureContexts, userAgent }: TransportDeps,
): RouteOptions {
  const configured = Object.entries(proxy.proxyConnectHeader).flatMap(([name, values]) =>
    values.flatMap((value) => [canonicalHeader(name), encodeHeaderValue(value.reveal())]),
  );
  const hasAgent = Object.keys(proxy.proxyConnectHeader).some(
    (name) => canonicalHeader(name) === 'User-Agent',
  );
  const connectHeaders = hasAgent ? configured : ['User-Agent', userAgent, ...configured];
  return { tls: tlsOptions(tls, texts, secureContexts), connectHeaders, clock, resolver };
}
