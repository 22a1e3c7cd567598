export type RecordType = 'A' | 'AAAA' | 'CNAME';

export type Answer =
  /** Empty if the name or its record does not exist. */
  ({ readonly addresses: readonly string[] } | { readonly failure: string }) & {
    /** Whether the C library may read the same response differently. */
    readonly isInconclusive?: boolean;
  };

/** The operating system, as the resolver needs it. */
export interface NameServices {
  /** The files' texts, which are empty if they are missing. */
  readFiles(): Promise<Readonly<Record<'resolvConf' | 'hosts' | 'nsswitch', string>>>;
  hostname(): string;
  /** Whether this machine has a global IPv6 address. */
  prefersIpv6(): boolean;
  /** Asks one nameserver. Never rejects, and settles when `signal` aborts. */
  query(nameserver: string, name: string, type: RecordType, signal: AbortSignal): Promise<Answer>;
  /** `getaddrinfo`. Resolves to no addresses if it fails. */
  lookUp(host: string): Promise<readonly string[]>;
}
