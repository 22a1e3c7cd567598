import type { Secret } from '../../../base/secret.ts';

/** Each value is set inline or in a file that is read on every use. */
export interface BasicAuth {
  readonly username: string;
  readonly usernameFile?: string;
  readonly password?: Secret;
  readonly passwordFile?: string;
}

/** The `Authorization` header. `type` is never empty and defaults to `Bearer`. */
export interface Authorization {
  readonly type: string;
  readonly credentials?: Secret;
  readonly credentialsFile?: string;
}

/** TLS versions as spelled in the configuration. */
export type TlsVersion = 'TLS10' | 'TLS11' | 'TLS12' | 'TLS13';

/** Each of `ca`, `cert` and `key` is either inline PEM or a file, never both. */
export interface TlsConfig {
  readonly ca?: string;
  readonly caFile?: string;
  readonly cert?: string;
  readonly certFile?: string;
  readonly key?: Secret;
  readonly keyFile?: string;
  readonly serverName?: string;
  readonly insecureSkipVerify: boolean;
  readonly minVersion?: TlsVersion;
  readonly maxVersion?: TlsVersion;
}

/** `proxyUrl` may contain a password: redact it before logging. */
export interface ProxyConfig {
  readonly proxyUrl?: string;
  /** Comma-separated hosts that bypass the proxy, as in `NO_PROXY`. */
  readonly noProxy?: string;
  readonly proxyFromEnvironment: boolean;
  /** Headers for the CONNECT request. */
  readonly proxyConnectHeader: Readonly<Record<string, readonly Secret[]>>;
}

export type OAuth2GrantType = 'client_credentials' | 'urn:ietf:params:oauth:grant-type:jwt-bearer';

/** OAuth 2 client credentials, or a signed assertion (RFC 7523). */
export interface OAuth2 {
  readonly clientId: string;
  readonly clientSecret?: Secret;
  readonly clientSecretFile?: string;
  readonly clientCertificateKeyId?: string;
  readonly clientCertificateKey?: Secret;
  readonly clientCertificateKeyFile?: string;
  readonly grantType: OAuth2GrantType;
  /** Defaults to `RS256`. */
  readonly signatureAlgorithm: 'RS256' | 'RS384' | 'RS512';
  /** If empty, the client ID is used. */
  readonly iss: string;
  /** If empty, the token URL is used. */
  readonly audience: string;
  /** JSON values. */
  readonly claims: Readonly<Record<string, unknown>>;
  readonly scopes: readonly string[];
  readonly tokenUrl: string;
  readonly endpointParams: Readonly<Record<string, string>>;
  readonly tls: TlsConfig;
  readonly proxy: ProxyConfig;
}

/** The values of one custom header, sent in this order: plain, secret, then from files (read for every request). */
export interface HttpHeader {
  readonly values: readonly string[];
  readonly secrets: readonly Secret[];
  readonly files: readonly string[];
}

/**
 * A parsed `http_config`. At most one of `basicAuth`, `authorization` and `oauth2` is set. File paths are resolved
 * against the configuration file's directory. Source: prometheus/common `config`.
 */
export interface HttpConfig {
  readonly basicAuth?: BasicAuth;
  readonly authorization?: Authorization;
  readonly oauth2?: OAuth2;
  readonly tls: TlsConfig;
  readonly followRedirects: boolean;
  readonly enableHttp2: boolean;
  readonly proxy: ProxyConfig;
  readonly httpHeaders: Readonly<Record<string, HttpHeader>>;
}

export const DEFAULT_TLS: TlsConfig = { insecureSkipVerify: false };

export const DEFAULT_HTTP_CONFIG: HttpConfig = {
  tls: DEFAULT_TLS,
  followRedirects: true,
  enableHttp2: true,
  proxy: { proxyFromEnvironment: false, proxyConnectHeader: {} },
  httpHeaders: {},
};
