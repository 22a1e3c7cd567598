import type { Duplex } from 'node:stream';
import type { HttpSenderDeps } from '../create-http-sender.ts';
import { FileTexts } from '../file-texts.ts';
import { proxyRules } from './proxy-rules.ts';
import { connectRoute, type Route } from './route.ts';
import type { HttpConfig } from '../config/schema.ts';
import { readTls } from './tls-material.ts';
import { routeOptionsOf } from './tls-transports.ts';

/**
 * Connects to the origin of an http or https URL with the proxy and TLS settings of `config`, for a library that speaks
 * HTTP/1.1 itself. A proxy is always asked for a tunnel, which a WebSocket needs.
 */
export async function openSocket(
  url: URL,
  config: HttpConfig,
  deps: HttpSenderDeps,
  signal: AbortSignal,
): Promise<Duplex> {
  const { origin } = url;
  const proxy = proxyRules(config.proxy, deps.environment)(url);
  const route: Route = proxy ? { kind: 'tunnel', origin, proxy } : { kind: 'direct', origin };
  const texts = await readTls(config.tls, new FileTexts(deps.readText));
  return connectRoute(route, ['http/1.1'], routeOptionsOf(config, texts, deps), signal);
}
