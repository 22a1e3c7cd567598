import type { PlainFlag } from './flag-spec.ts';

/** Alertmanager's flags for its ConnectRPC API and the Go runtime. Tocsin has neither, but must start with them. */
export const IGNORED_FLAGS = {
  apiConnectUnaryConcurrency: ignored('api.connect.unary-concurrency', 'integer', '0'),
  apiConnectStreamConcurrency: ignored('api.connect.stream-concurrency', 'integer', '0'),
  apiConnectUnaryTimeoutMs: ignored('api.connect.unary-timeout', 'duration', '0'),
  apiConnectStreamIdleTimeoutMs: ignored('api.connect.stream-idle-timeout', 'duration', '0'),
  apiConnectStreamLifetimeMs: ignored('api.connect.stream-lifetime', 'duration', '0'),
  apiConnectReadMaxBytes: ignored('api.connect.read-max-bytes', 'integer', '0'),
  apiConnectSendMaxBytes: ignored('api.connect.send-max-bytes', 'integer', '0'),
  apiConnectMaxRequestBodyBytes: ignored('api.connect.max-request-body-bytes', 'integer', '0'),
  autoGomemlimit: ignored('auto-gomemlimit', 'boolean', 'false'),
  autoGomemlimitRefreshIntervalMs: ignored('auto-gomemlimit.refresh-interval', 'duration', '0s'),
  autoGomemlimitRatio: ignored('auto-gomemlimit.ratio', 'number', '0.9'),
} as const;

function ignored<Kind extends PlainFlag['kind']>(
  name: string,
  kind: Kind,
  defaultValue: string,
): PlainFlag & { readonly kind: Kind } {
  const help = 'Has no effect. Accepted for compatibility with Alertmanager.';
  return { name, kind, default: defaultValue, isIgnored: true, help };
}
