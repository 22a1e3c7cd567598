import type { ConnectionOptions, SecureContextOptions, TLSSocket } from 'node:tls';

/** TLS configuration for connections between members. */
export interface ClusterTls {
  /** Client certificate policy, as Node TLS options. */
  readonly clientAuth: { readonly requestCert: boolean; readonly rejectUnauthorized: boolean };
  /** Returns the reason to reject a connection after its handshake, if there is one. */
  rejectionReason(socket: TLSSocket): string | undefined;
  /**
   * Server certificates. It is called before every handshake, returns the same object while the
   * certificates are unchanged, and rejects if they cannot be read.
   */
  server(): Promise<SecureContextOptions>;
  /** The options for one connection to `host`. Rejects if the certificates cannot be read. */
  client(host: string): Promise<ConnectionOptions>;
}
