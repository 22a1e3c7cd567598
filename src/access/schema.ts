import { ROLES, type Role } from '../contract/roles.ts';
import { promDuration, url } from '../base/schema/formats.ts';
import {
  bool,
  lazy,
  list,
  nonEmptyText,
  object,
  oneOf,
  optional,
  text,
  transform,
} from '../base/schema/schema.ts';
import type { Report, Schema } from '../base/schema/schema.ts';
import type { ExtensionSection } from '../config/extension-section.ts';
import { httpConfig, joinHttpPaths } from '../go/http-client/config/http-config-schema.ts';
import { DEFAULT_HTTP_CONFIG, type HttpConfig } from '../go/http-client/config/schema.ts';
import type { MatcherParser } from '../labels/matchers/matcher-parser.ts';
import type { Matcher } from '../labels/matchers/matcher.ts';
import { matcherList } from '../labels/schema.ts';
import { isLoopback, type Network, parseNetwork } from './networks.ts';

/** The `access` section of the extensions file. */
export interface AccessConfig {
  readonly tokens: readonly TokenConfig[];
  readonly proxy: ProxyConfig | undefined;
  readonly oidc: OidcConfig | undefined;
  readonly grants: readonly Grant[];
  readonly trustGossip: boolean;
}

export interface TokenConfig {
  readonly name: string;
  readonly tokenFile: string;
}

export interface ProxyConfig {
  readonly from: readonly Network[];
  /** Header names are lowercase. */
  readonly userHeader: string;
  readonly nameHeader: string | undefined;
  readonly groupsHeader: string | undefined;
  readonly groupsSeparator: string;
}

export interface OidcConfig {
  readonly issuer: string;
  readonly clientId: string;
  readonly clientSecretFile: string;
  readonly sessionKeyFile: string;
  readonly scopes: readonly string[];
  /** Candidates for the display name, in order of preference. */
  readonly nameClaims: readonly [string, ...string[]];
  readonly groupsClaim: string;
  readonly sessionMs: number;
  readonly http: HttpConfig;
}

export interface Grant {
  /** Subjects, such as `anyone` or `group:db`. */
  readonly to: readonly string[];
  readonly role: Role;
  /** The scope of a responder. Empty means all alerts. */
  readonly matchers: readonly Matcher[];
}

export const OIDC_DEFAULTS = {
  scopes: ['openid', 'profile'],
  groups_claim: 'groups',
  session: 24 * 3_600_000,
} as const;

/** Unique names come first. AD FS sends only `upn` and `unique_name`; Google and Dex send `email` and `name`. */
export const DEFAULT_NAME_CLAIMS = [
  'preferred_username',
  'upn',
  'unique_name',
  'email',
  'name',
] as const;

export const DEFAULT_USER_HEADER = 'X-Forwarded-User';
export const DEFAULT_GROUPS_SEPARATOR = ',';

const SUBJECT = /^(?:anyone|loopback|signed-in|(?:token|basic|proxy|oidc|group):.+)$/;

export const accessSection: ExtensionSection<AccessConfig> = {
  key: 'access',
  schema: accessSchema,
  resolve: (access, { join }) => access && joinAccessPaths(access, join),
};

/** An empty section is an error, because treating it as absent would leave the server open. */
function accessSchema(parser: MatcherParser): Schema<AccessConfig> {
  return lazy(() => {
    const shape = {
      tokens: list(tokenSchema()),
      proxy: proxySchema(),
      oidc: oidcSchema(),
      grants: list(grantSchema(parser)),
      trust_gossip: bool(),
    };
    return transform(object(shape), (given, report) => {
      const access = {
        tokens: given?.tokens ?? [],
        proxy: given?.proxy,
        oidc: given?.oidc,
        grants: given?.grants ?? [],
        trustGossip: given?.trust_gossip ?? false,
      };
      checkTokenNames(access.tokens, report);
      checkGrants(access, report);
      return access;
    });
  });
}

function joinAccessPaths(access: AccessConfig, join: (path: string) => string): AccessConfig {
  const { tokens, oidc } = access;
  return {
    ...access,
    tokens: tokens.map(({ name, tokenFile }) => ({ name, tokenFile: join(tokenFile) })),
    oidc: oidc && {
      ...oidc,
      clientSecretFile: join(oidc.clientSecretFile),
      sessionKeyFile: join(oidc.sessionKeyFile),
      http: joinHttpPaths(oidc.http, join),
    },
  };
}

function tokenSchema(): Schema<TokenConfig> {
  return transform(
    object({ name: nonEmptyText(), token_file: nonEmptyText() }),
    (given, report) => ({
      name: required(given?.name, 'name', report),
      tokenFile: required(given?.token_file, 'token_file', report),
    }),
  );
}

function proxySchema(): Schema<ProxyConfig | undefined> {
  const header = transform(nonEmptyText(), (name, report) => {
    if (name !== undefined && !/^[\w-]+$/.test(name))
      report(`invalid header name ${JSON.stringify(name)}: expected letters, digits and hyphens`);
    return name?.toLowerCase();
  });
  const shape = {
    from: list(transform(text(), parseNetwork)),
    user_header: header,
    name_header: header,
    groups_header: header,
    groups_separator: nonEmptyText(),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { from = [], user_header: userHeader = DEFAULT_USER_HEADER.toLowerCase() } = given;
    if (from.length === 0)
      report('missing required field "from": list the addresses of the proxy', { code: 'missing' });
    return {
      from,
      userHeader,
      nameHeader: given.name_header,
      groupsHeader: given.groups_header,
      groupsSeparator: given.groups_separator ?? DEFAULT_GROUPS_SEPARATOR,
    };
  });
}

function oidcSchema(): Schema<OidcConfig | undefined> {
  const shape = {
    issuer: url(),
    client_id: nonEmptyText(),
    client_secret_file: nonEmptyText(),
    session_key_file: nonEmptyText(),
    scopes: list(text()),
    name_claim: nonEmptyText(),
    groups_claim: nonEmptyText(),
    session: optional(promDuration()),
    http_config: httpConfig(),
  };
  return transform(object(shape), (given, report) => {
    if (given === undefined) return undefined;
    const { issuer, scopes = OIDC_DEFAULTS.scopes, session = OIDC_DEFAULTS.session } = given;
    if (issuer !== undefined && !isSecureIssuer(issuer))
      report('invalid issuer: expected an https:// URL', { path: ['issuer'] });
    if (!scopes.includes('openid'))
      report('invalid scopes: expected a list that includes openid', { path: ['scopes'] });
    if (session === 0) report('invalid session: expected more than 0', { path: ['session'] });
    return {
      issuer: required(issuer, 'issuer', report),
      clientId: required(given.client_id, 'client_id', report),
      clientSecretFile: required(given.client_secret_file, 'client_secret_file', report),
      sessionKeyFile: required(given.session_key_file, 'session_key_file', report),
      scopes,
      // An explicit claim has no fallback, because users may be able to edit the others.
      nameClaims: given.name_claim === undefined ? DEFAULT_NAME_CLAIMS : [given.name_claim],
      groupsClaim: given.groups_claim ?? OIDC_DEFAULTS.groups_claim,
      sessionMs: session,
      http: given.http_config ?? DEFAULT_HTTP_CONFIG,
    };
  });
}

/** ID tokens are trusted because they arrive over TLS, so plain HTTP is for loopback only. */
function isSecureIssuer(issuer: string): boolean {
  const parsed = URL.parse(issuer);
  return parsed !== null && (parsed.protocol === 'https:' || isLoopback(parsed.hostname));
}

function grantSchema(parser: MatcherParser): Schema<Grant> {
  const subject = transform(text(), (given, report) => {
    if (!SUBJECT.test(given))
      report(
        `invalid subject ${JSON.stringify(given)}: expected anyone, loopback, signed-in, token:NAME, basic:NAME, proxy:NAME, oidc:SUB or group:NAME`,
      );
    return given;
  });
  const shape = {
    to: list(subject),
    role: oneOf(
      ROLES,
      (given) => `invalid role ${JSON.stringify(given)}: expected one of ${ROLES.join(', ')}`,
    ),
    // An empty value, such as from a failed template, must not widen the grant to all alerts.
    matchers: transform(matcherList(parser), (matchers = [], report) => {
      if (matchers.length === 0)
        report('invalid matchers: expected at least one; omit the key to grant all alerts');
      return matchers;
    }),
  };
  return transform(object(shape), (given, report) => {
    const to = given?.to ?? [];
    const role = given?.role;
    const matchers = given?.matchers ?? [];
    if (to.length === 0) report('missing required field "to"', { code: 'missing' });
    if (role === undefined) report('missing required field "role"', { code: 'missing' });
    else if (role !== 'responder' && matchers.length > 0)
      report(`invalid matchers: only the responder role has a scope, not ${role}`, {
        path: ['matchers'],
      });
    if (role !== undefined && role !== 'reloader' && to.includes('loopback'))
      report(
        'invalid role for loopback: expected reloader, because clients of a local reverse proxy may also match',
        { path: ['role'] },
      );
    return { to, role: role ?? 'viewer', matchers };
  });
}

function required(value: string | undefined, key: string, report: Report): string {
  if (value === undefined) report(`missing required field "${key}"`, { code: 'missing' });
  return value ?? '';
}

function checkTokenNames(tokens: readonly TokenConfig[], report: Report): void {
  for (const [i, { name }] of tokens.entries())
    if (tokens.findIndex((each) => each.name === name) !== i)
      report(`${JSON.stringify(name)} is not unique in tokens`, {
        code: 'duplicate_name',
        path: ['tokens', i, 'name'],
      });
}

function checkGrants({ tokens, grants }: AccessConfig, report: Report): void {
  const known = tokens.map(({ name }) => `token:${name}`);
  for (const [i, { to }] of grants.entries())
    for (const [k, subject] of to.entries())
      if (subject.startsWith('token:') && !known.includes(subject))
        report(`undefined token in ${JSON.stringify(subject)}: add it to access.tokens`, {
          path: ['grants', i, 'to', k],
        });
  // Prometheus cannot sign in with OIDC, so a grant to such users does not let alerts in.
  const canSend = ({ to, role }: Grant): boolean =>
    role === 'sender' || (role === 'admin' && to.some((each) => !/^(?:oidc|group):/.test(each)));
  if (!grants.some(canSend))
    report('invalid grants: no client can send alerts; grant the sender role to Prometheus');
}
