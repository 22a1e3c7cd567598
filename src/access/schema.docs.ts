import { required, type KeysDocs, type SectionDocs } from '../base/schema/key-docs.ts';
import { httpConfigDocs } from '../go/http-client/config/schema.docs.ts';
import {
  DEFAULT_GROUPS_SEPARATOR,
  DEFAULT_NAME_CLAIMS,
  DEFAULT_USER_HEADER,
  OIDC_DEFAULTS,
} from './schema.ts';

const KEY_FILE =
  'At least 32 characters, and the same on all replicas. An optional second line is a previous value that is still accepted.';

const tokenDocs: SectionDocs = {
  keys: {
    name: required('Unique name. Grants refer to it as `token:NAME`.'),
    token_file: required(`File with the token. ${KEY_FILE}`),
  },
};

const proxyDocs: SectionDocs = {
  keys: {
    from: required('IP addresses or CIDR ranges of the proxy. Others cannot set the headers.'),
    user_header: {
      text: 'Header that identifies the user. Grants refer to its value as `proxy:NAME`.',
      default: DEFAULT_USER_HEADER,
    },
    name_header: {
      text: 'Header with the name to display and record. Grants never use it.',
      defaultText: 'the value of `user_header`',
    },
    groups_header: "Header with the user's groups.",
    groups_separator: {
      text: 'Separator in `groups_header`. authentik uses a vertical bar.',
      default: DEFAULT_GROUPS_SEPARATOR,
    },
  },
};

const oidcDocs: SectionDocs = {
  defaults: OIDC_DEFAULTS,
  keys: {
    issuer: required('Issuer URL of the provider. Must use HTTPS, except on loopback.'),
    client_id: required('Client ID.'),
    client_secret_file: required('File with the client secret.'),
    session_key_file: required(`File with the key that encrypts session cookies. ${KEY_FILE}`),
    scopes: 'Scopes to request. Many providers need `groups` to send groups.',
    name_claim: {
      text: 'Claim with the name to display and record. Grants never use it. If it is missing, `sub` is used.',
      defaultText: `the first of ${DEFAULT_NAME_CLAIMS.map((claim) => `\`${claim}\``).join(', ')}`,
    },
    groups_claim:
      "Claim with the user's groups or roles. Use dots for a nested claim, as in `realm_access.roles`.",
    session: 'How long a sign-in lasts.',
    http_config: { text: 'HTTP client settings for the provider.', section: httpConfigDocs },
  },
};

const grantDocs: SectionDocs = {
  keys: {
    to: required(
      'Subjects: `anyone`, `loopback`, `signed-in`, `token:NAME`, `basic:NAME`, `proxy:NAME`, `oidc:SUB` or `group:NAME`.',
    ),
    role: required('The [role](../guides/access-control.md#roles) to grant.'),
    matchers: {
      text: 'Limits a `responder` to alerts that satisfy all of these matchers.',
      defaultText: 'all alerts',
    },
  },
};

const accessDocs: SectionDocs = {
  keys: {
    tokens: { text: 'Bearer tokens for programs.', section: tokenDocs },
    proxy: { text: 'A reverse proxy that authenticates users.', section: proxyDocs },
    oidc: { text: 'Single sign-on with OpenID Connect.', section: oidcDocs },
    grants: {
      ...required('Roles of users and tokens. Grants add up, and anything else is denied.'),
      section: grantDocs,
    },
    trust_gossip: {
      text: 'Allows [gossip without client certificates](../guides/access-control.md#secure-the-cluster-port), if a firewall protects its port.',
      default: false,
    },
  },
};

export const extensionKeys: KeysDocs = {
  access: {
    text: '[Access control](../guides/access-control.md): tokens, single sign-on and roles.',
    section: accessDocs,
  },
};
