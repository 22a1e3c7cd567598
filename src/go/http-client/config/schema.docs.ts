import {
  parseExample,
  required,
  withFile,
  type KeysDocs,
  type SectionDocs,
} from '../../../base/schema/key-docs.ts';
import { authorization } from './credentials-schema.ts';
import { oauth2 } from './oauth2-schema.ts';
import { DEFAULT_HTTP_CONFIG } from './schema.ts';

const UNSUPPORTED_REFERENCE = 'Not supported, as in Alertmanager: there is no secret manager.';

function withFileAndReference(key: string, text: string): KeysDocs {
  return { ...withFile(key, text), [`${key}_ref`]: UNSUPPORTED_REFERENCE };
}

export const tlsConfigDocs: SectionDocs = {
  name: 'tls_config',
  keys: {
    ...withFileAndReference(
      'ca',
      'PEM certificates to verify the server with, instead of the system roots.',
    ),
    ...withFileAndReference('cert', 'PEM client certificate. Requires a key.'),
    ...withFileAndReference('key', 'PEM private key of the client certificate.'),
    server_name: {
      text: 'Name to send as SNI and to verify in the server certificate.',
      defaultText: 'the host',
    },
    insecure_skip_verify: 'Accept any server certificate.',
    min_version: 'Lowest TLS version to use.',
    max_version: 'Highest TLS version to use.',
  },
};

const proxyKeys: KeysDocs = {
  proxy_url: 'URL of the proxy to send requests through.',
  no_proxy: 'Comma-separated hosts, domains and CIDR ranges that bypass `proxy_url`.',
  proxy_from_environment:
    'Use `HTTP_PROXY`, `HTTPS_PROXY` and `NO_PROXY` instead of `proxy_url` and `no_proxy`.',
  proxy_connect_header: 'Headers for the CONNECT request to the proxy.',
};

const oauth2Defaults = parseExample(oauth2(), { client_id: 'id', token_url: 'http://localhost' });

export const oauth2Docs: SectionDocs = {
  name: 'oauth2',
  keys: {
    client_id: required('OAuth 2.0 client ID.'),
    token_url: required('Endpoint that issues access tokens.'),
    grant_type: {
      text: '`client_credentials`, or `urn:ietf:params:oauth:grant-type:jwt-bearer` to authenticate with a signed JWT (RFC 7523).',
      default: oauth2Defaults.grantType,
    },
    ...withFileAndReference('client_secret', 'Secret for the `client_credentials` grant.'),
    scopes: 'Scopes to request.',
    endpoint_params: 'Additional parameters of the token request.',
    ...withFileAndReference('client_certificate_key', 'PEM RSA key that signs the JWT.'),
    client_certificate_key_id: 'Key ID (`kid`) in the JWT header.',
    signature_algorithm: {
      text: 'JWT signature: `RS256`, `RS384` or `RS512`.',
      default: oauth2Defaults.signatureAlgorithm,
    },
    iss: { text: 'Issuer claim of the JWT.', defaultText: '`client_id`' },
    audience: { text: 'Audience claim of the JWT.', defaultText: '`token_url`' },
    claims: 'Additional JWT claims.',
    tls_config: { text: 'TLS settings for the token request.', section: tlsConfigDocs },
    ...proxyKeys,
  },
};

export const headerDocs: SectionDocs = {
  name: 'http_header',
  intro: 'The values of one header, in the order in which they are sent.',
  keys: {
    values: 'Plain values.',
    secrets: 'Values that are redacted when the configuration is displayed.',
    files: 'Files that each contain one value.',
  },
};

export const httpConfigDocs: SectionDocs = {
  name: 'http_config',
  intro: 'Set at most one authentication method.',
  keys: {
    basic_auth: {
      text: 'HTTP basic authentication.',
      section: {
        keys: {
          ...withFileAndReference('username', 'User name.'),
          ...withFileAndReference('password', 'Password.'),
        },
      },
    },
    authorization: {
      text: 'The `Authorization` header.',
      section: {
        keys: {
          type: {
            text: 'Authentication scheme. For `Basic`, use `basic_auth`.',
            default: parseExample(authorization(), {}).type,
          },
          ...withFileAndReference('credentials', 'Token that follows the scheme.'),
        },
      },
    },
    oauth2: { text: 'Authenticate with an OAuth 2.0 access token.', section: oauth2Docs },
    ...withFile('bearer_token', 'Deprecated: use `authorization`.'),
    tls_config: { text: 'TLS settings.', section: tlsConfigDocs },
    follow_redirects: {
      text: 'Follow HTTP redirects.',
      default: DEFAULT_HTTP_CONFIG.followRedirects,
    },
    enable_http2: {
      text: 'Use HTTP/2 if the server supports it.',
      default: DEFAULT_HTTP_CONFIG.enableHttp2,
    },
    ...proxyKeys,
    http_headers: {
      text: 'Additional request headers, by name. Reserved headers, such as `Authorization` and `Content-Type`, are rejected.',
      section: headerDocs,
    },
  },
};
