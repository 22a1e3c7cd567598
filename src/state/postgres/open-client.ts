import type { ConnectionOptions } from 'node:tls';
import pg from 'pg';
import { messageOf } from '../../base/errors.ts';
import type { SecureContexts } from '../../go/tls/secure-contexts.ts';
import { enforceAuthPolicy } from './authentication.ts';
import type { DatabaseAddress, DatabaseHost } from './database-url.ts';
import { describeTlsError, tlsOptions } from './tls.ts';

/** Client-side limit for one statement: a network that drops packets would otherwise block it forever. */
export const QUERY_TIMEOUT_MS = 3000;

/** The driver's messages for these failures, which have no error code. */
const TIMED_OUT = 'timeout expired';
const TLS_UNSUPPORTED = 'The server does not support SSL connections';

/** Connects to one server, with libpq's fallback between TLS and plaintext. Leaves no socket open on failure. */
export async function openClient(
  address: DatabaseAddress,
  host: DatabaseHost,
  trust: Pick<SecureContexts, 'system'>,
): Promise<pg.Client> {
  const failures = new Set<string>();
  for (const useTls of tlsAttempts(address, host)) {
    const ssl = useTls && tlsOptions(address.tls, host.host, trust);
    const client = createClient(address, host, ssl);
    const progress = { isReachable: false };
    client.connection.once('connect', () => (progress.isReachable = true));
    const verifyAuthentication = enforceAuthPolicy(client.connection, address.auth);
    try {
      await client.connect();
      verifyAuthentication();
      return client;
    } catch (error) {
      client.connection.stream.destroy();
      failures.add(describeError(error));
      if (!progress.isReachable || messageOf(error) === TIMED_OUT) break;
    }
  }
  if (failures.size > 1) failures.delete(TLS_UNSUPPORTED);
  throw new Error([...failures].join('; '));
}

/** Whether each attempt uses TLS, in order. */
function tlsAttempts({ tls, auth }: DatabaseAddress, host: DatabaseHost): readonly boolean[] {
  const isPlaintext = tls.mode === 'disable' || (host.hostaddr ?? host.host).startsWith('/');
  if (auth.channelBinding === 'require') {
    if (isPlaintext) throw new Error('channel_binding=require needs a TLS connection');
    return [true];
  }
  if (isPlaintext) return [false];
  if (tls.mode === 'allow') return [false, true];
  return tls.mode === 'prefer' ? [true, false] : [true];
}

function createClient(
  address: DatabaseAddress,
  host: DatabaseHost,
  ssl: false | ConnectionOptions,
): pg.Client {
  const client = new pg.Client({
    host: host.hostaddr ?? host.host,
    port: host.port,
    user: address.user,
    database: address.database,
    // A function keeps the driver from applying its own fallbacks, and runs only if the server asks.
    password: () => {
      const password = address.password(host);
      if (password === undefined)
        throw new Error('no password supplied: set it in the URL, passfile or PGPASSWORD');
      return password.reveal();
    },
    ssl,
    sslnegotiation: ssl === false ? 'postgres' : address.tls.negotiation,
    enableChannelBinding: ssl !== false && address.auth.channelBinding !== 'disable',
    application_name: address.applicationName,
    options: address.options,
    connectionTimeoutMillis: address.connectTimeoutMs,
    query_timeout: QUERY_TIMEOUT_MS,
    keepAlive: address.keepAlive,
    keepAliveInitialDelayMillis: address.keepAliveIdleMs,
  });
  // The server may close an idle connection at any time; an unhandled event would end the process.
  client.on('error', () => undefined);
  return client;
}

function describeError(error: unknown): string {
  return describeTlsError(error) ?? messageOf(error);
}
