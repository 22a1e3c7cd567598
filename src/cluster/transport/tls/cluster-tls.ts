import type { ConnectionOptions, SecureContextOptions, TLSSocket } from 'node:tls';

/** TLS configuration for connections between members. */
export interface ClusterTls {
  /** Client certificate policy, as Node TLS options. */
  readonly clientAuth: { readonly requestCert: boolean; readonly rejectUnauthorized: boolean };
  /** Returns the reason to reject a connection after its handshake, if there is one. */
  rejectionReason(socket: TLSSocket): string | undefined;
  /**
   * Server certificates. Like `client`, it is called before every handshake, returns the same object while the
   * certificates are unchanged, and rejects if they cannot be read.
   */
  server(): Promise<SecureContextOptions>;
  /** Client certificates. */
  client(): Promise<ConnectionOptions>;
}
