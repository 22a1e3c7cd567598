import { parseGoUrl } from '../../base/schema/go-url.ts';
import { SECRET_TOKEN } from '../../base/secret.ts';
import type { Secret } from '../../base/secret.ts';
import type {
  Authorization,
  BasicAuth,
  HttpConfig,
  HttpHeader,
  OAuth2,
  ProxyConfig,
  TlsConfig,
} from '../../go/http-client/config/schema.ts';
import type { Printable } from '../../go/yaml/print.ts';
import {
  nonEmptyText,
  list,
  map,
  secret,
  sorted,
  text,
  texts,
  verbatim,
  whenTrue,
} from './build.ts';
import type { OptionalEntry } from './build.ts';
import { jsonValue } from './json-value.ts';

export function http(config: HttpConfig): Printable {
  return map([
    ['basic_auth', config.basicAuth && basicAuth(config.basicAuth)],
    ['authorization', config.authorization && authorization(config.authorization)],
    ['oauth2', config.oauth2 && oauth2(config.oauth2)],
    ['tls_config', tlsUnlessDefault(config.tls)],
    ['follow_redirects', verbatim(config.followRedirects)],
    ['enable_http2', verbatim(config.enableHttp2)],
    ...proxy(config.proxy),
    ['http_headers', headers(config.httpHeaders)],
  ]);
}

export function tls(config: TlsConfig): Printable {
  return map([
    ['ca', nonEmptyText(config.ca)],
    ['cert', nonEmptyText(config.cert)],
    ['key', secret(config.key)],
    ['ca_file', nonEmptyText(config.caFile)],
    ['cert_file', nonEmptyText(config.certFile)],
    ['key_file', nonEmptyText(config.keyFile)],
    ['server_name', nonEmptyText(config.serverName)],
    ['insecure_skip_verify', verbatim(config.insecureSkipVerify)],
    ['min_version', nonEmptyText(config.minVersion)],
    ['max_version', nonEmptyText(config.maxVersion)],
  ]);
}

/** Omitted if empty. */
export function headers(record: Readonly<Record<string, HttpHeader>>): Printable | undefined {
  return sorted(record, ({ values, secrets, files }) =>
    map([
      ['values', texts(values)],
      ['secrets', secretList(secrets)],
      ['files', texts(files)],
    ]),
  );
}

function secretList(items: readonly Secret[]): Printable | undefined {
  return list(items, secretItem);
}

/** An empty secret is printed as null. */
function secretItem(item: Secret): Printable {
  return item.reveal() === '' ? verbatim(null) : text(SECRET_TOKEN);
}

function tlsUnlessDefault(config: TlsConfig): Printable | undefined {
  const isDefault = Object.keys(config).length === 1 && !config.insecureSkipVerify;
  return isDefault ? undefined : tls(config);
}

function basicAuth(config: BasicAuth): Printable {
  return map([
    ['username', nonEmptyText(config.username)],
    ['username_file', nonEmptyText(config.usernameFile)],
    ['password', secret(config.password)],
    ['password_file', nonEmptyText(config.passwordFile)],
  ]);
}

function authorization(config: Authorization): Printable {
  return map([
    ['type', nonEmptyText(config.type)],
    ['credentials', secret(config.credentials)],
    ['credentials_file', nonEmptyText(config.credentialsFile)],
  ]);
}

function oauth2(config: OAuth2): Printable {
  const isSigned = config.grantType !== 'client_credentials';
  return map([
    ['client_id', nonEmptyText(config.clientId)],
    ['client_secret', secret(config.clientSecret)],
    ['client_secret_file', nonEmptyText(config.clientSecretFile)],
    ['client_certificate_key_id', nonEmptyText(config.clientCertificateKeyId)],
    ['client_certificate_key', secret(config.clientCertificateKey)],
    ['client_certificate_key_file', nonEmptyText(config.clientCertificateKeyFile)],
    ['grant_type', isSigned ? text(config.grantType) : undefined],
    ['signature_algorithm', isSigned ? text(config.signatureAlgorithm) : undefined],
    ['iss', nonEmptyText(config.iss)],
    ['audience', nonEmptyText(config.audience)],
    ['claims', sorted(config.claims, jsonValue)],
    ['scopes', texts(config.scopes)],
    ['token_url', nonEmptyText(config.tokenUrl)],
    ['endpoint_params', sorted(config.endpointParams, text)],
    ['tls_config', tlsUnlessDefault(config.tls)],
    ...proxy(config.proxy),
  ]);
}

function proxy(config: ProxyConfig): readonly OptionalEntry[] {
  return [
    ['proxy_url', nonEmptyText(config.proxyUrl && withoutPassword(config.proxyUrl))],
    ['no_proxy', nonEmptyText(config.noProxy)],
    ['proxy_from_environment', whenTrue(config.proxyFromEnvironment)],
    [
      'proxy_connect_header',
      sorted(
        config.proxyConnectHeader,
        (values) => secretList(values) ?? { kind: 'list', items: [] },
      ),
    ],
  ];
}

/** Redacts the password like Go's `URL.Redacted`. */
function withoutPassword(url: string): string {
  const { host } = parseGoUrl(url);
  return host === ''
    ? url
    : url.replace(/^([^/]*\/\/[^/?#]*?):[^/?#]*@(?=[^@/?#]*(?:[/?#]|$))/, '$1:xxxxx@');
}
