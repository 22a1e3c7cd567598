import type { AgentOptions } from 'node:https';
import type { Duplex } from 'node:stream';
import { lookupWith } from '../../go/dns/resolver.ts';
import type { HttpSenderDeps } from '../../go/http-client/create-http-sender.ts';
import { proxyRules } from '../../go/http-client/transport/proxy-rules.ts';
import { connectRoute, type Route } from '../../go/http-client/transport/route.ts';
import { DEFAULT_HTTP_CONFIG, DEFAULT_TLS } from '../../go/http-client/config/schema.ts';
import { readTlsNow, tlsOptions } from '../../go/http-client/transport/tls-material.ts';
import type { TracingConfig } from './schema.ts';

/** The resolvers of a gRPC target that mean plain `host:port`. The nameserver in `dns://NAMESERVER/` is ignored. */
const GRPC_SCHEME = /^(?:dns|passthrough):(?:\/\/[^/]*\/|(?!\d+$))/;

/** How to reach the OpenTelemetry collector. */
export interface Collector {
  /** `http:` or `https:`, host and port. */
  readonly origin: string;
  /** Opens a connection for gRPC. */
  connect(signal: AbortSignal): Promise<Duplex>;
  /** For OpenTelemetry's HTTP exporter, which opens its own connections. `signal` cancels its DNS lookups. */
  agentOptions(signal: AbortSignal): AgentOptions;
}

/** @throws HttpError if a certificate is invalid */
export function collectorOf(config: TracingConfig, deps: HttpSenderDeps): Collector {
  const { clientType, insecure } = config;
  const endpoint =
    clientType === 'grpc' ? config.endpoint.replace(GRPC_SCHEME, '') : config.endpoint;
  const origin = `${insecure ? 'http' : 'https'}://${endpoint}`;
  const tlsConfig = insecure ? DEFAULT_TLS : (config.tls ?? DEFAULT_TLS);
  const tls = tlsOptions(tlsConfig, readTlsNow(tlsConfig, deps.readTextNow), deps.secureContexts);
  const proxyFor = proxyRules(
    { ...DEFAULT_HTTP_CONFIG.proxy, proxyFromEnvironment: true },
    deps.environment,
  );
  return {
    origin,
    connect: async (signal) => {
      // gRPC always uses a tunnel and HTTPS_PROXY, even without TLS.
      const proxy = proxyFor(new URL(`https://${endpoint}`));
      const route: Route =
        proxy === undefined ? { kind: 'direct', origin } : { kind: 'tunnel', origin, proxy };
      return connectRoute(route, ['h2'], { ...deps, tls, connectHeaders: [] }, signal);
    },
    agentOptions: (signal) => ({
      keepAlive: true,
      lookup: lookupWith(deps.resolver, signal),
      ...(!insecure && tls(URL.parse(origin)?.hostname ?? '')),
    }),
  };
}
