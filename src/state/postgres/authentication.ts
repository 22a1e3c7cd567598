import type { Connection as DriverConnection } from 'pg';
import { invalidParameter, oneOf, type ParameterValues } from './parameters.ts';

const METHODS = ['none', 'password', 'md5', 'scram-sha-256', 'gss', 'sspi', 'oauth'] as const;
type AuthMethod = (typeof METHODS)[number];

/** The requirements that `channel_binding` and `require_auth` place on the server. */
export interface AuthPolicy {
  readonly channelBinding: 'disable' | 'prefer' | 'require';
  readonly methods: readonly AuthMethod[];
}

export function parseAuthPolicy(values: ParameterValues): AuthPolicy {
  // libpq defaults to prefer, which an attacker can downgrade anyway, and which fails with
  // Ed25519 certificates and behind TLS proxies.
  const channelBinding =
    oneOf(values, 'channel_binding', ['disable', 'prefer', 'require']) ?? 'disable';
  const entries = values.require_auth?.split(',') ?? METHODS;
  const prefix = entries[0].startsWith('!') ? '!' : '';
  const listed = entries.map(
    (entry) =>
      METHODS.find((method) => entry === prefix + method) ??
      invalidParameter('require_auth', `a list of ${METHODS.join(', ')}, all or none with !`),
  );
  const methods = prefix === '' ? listed : METHODS.filter((method) => !listed.includes(method));
  return { channelBinding, methods };
}

/**
 * Enforces the policy, which the driver does not. A forbidden authentication request closes the socket before the driver can send
 * the password. Call the returned function after connecting: it throws if the server skipped a required exchange.
 */
export function enforceAuthPolicy(connection: DriverConnection, policy: AuthPolicy): () => void {
  let completed: AuthMethod = 'none';
  let violation: Error | undefined;
  const onRequest = (method: AuthMethod, isBound: boolean): void => {
    violation ??= checkMethod(policy, method, isBound);
    if (violation !== undefined) connection.stream.destroy(violation);
    else if (method !== 'scram-sha-256') completed = method;
  };
  connection.prependListener('authenticationCleartextPassword', () => onRequest('password', false));
  connection.prependListener('authenticationMD5Password', () => onRequest('md5', false));
  connection.prependListener('authenticationSASL', ({ mechanisms }: { mechanisms: string[] }) =>
    onRequest('scram-sha-256', mechanisms.includes('SCRAM-SHA-256-PLUS')),
  );
  // SCRAM proves nothing until the final message, whose signature the driver verifies.
  connection.on('authenticationSASLFinal', () => (completed = 'scram-sha-256'));
  return () => {
    if (completed === 'none') violation ??= checkMethod(policy, 'none', false);
    if (violation !== undefined) throw violation;
  };
}

function checkMethod(policy: AuthPolicy, method: AuthMethod, isBound: boolean): Error | undefined {
  if (policy.channelBinding === 'require' && !isBound)
    return new Error(
      `channel_binding=require, but the server chose authentication method "${method}" without channel binding`,
    );
  if (!policy.methods.includes(method))
    return new Error(`require_auth does not allow the server's authentication method "${method}"`);
  return undefined;
}
