import { describe, expect, it } from '@jest/globals';
import { NodeRandom } from '../../base/node/node-random.ts';
import { Secret } from '../../base/secret.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { type LoggedLine, MemoryLogger } from '../../base/testing/memory-logger.ts';
import { stub } from '../../base/testing/stub.ts';
import { testFlags } from '../../base/testing/test-flags.ts';
import { ClusterConnection } from '../../cluster/cluster-connection.ts';
import { loadConfig } from '../../config/load.ts';
import type { HttpClients } from '../../go/http-client/http-clients.ts';
import type { ChangeQueue } from '../../state/change-queue.ts';
import { AccessControl } from '../access-control.ts';
import { NO_BASIC_USERS } from '../basic-users.ts';
import type { Identity } from '../identity.ts';
import { NO_SECRETS } from '../secrets.ts';
import { testSessionStore } from '../testing/session-store.ts';
import type { SignInFailure } from './oidc-sign-in.ts';
import { FakeProvider, ISSUER, type ProviderResponses } from './testing/fake-provider.ts';

const CLIENT_SECRET = 'client secret~/+';
const MANY_GROUPS = Array.from({ length: 300 }, (_, i) => `0b6f6c1e-5c1a-4d0e-9d53-team-${i}`);
const ZITADEL_ROLES = 'urn:zitadel:iam:org:project:roles';
const UNAUTHORIZED = { status: 401, body: { error: { code: 'InvalidAuthenticationToken' } } };

interface Scenario extends ProviderResponses {
  /** Additional keys of `access.oidc`. */
  readonly oidc?: object;
  /** The subjects of the viewer grant. */
  readonly viewers?: readonly string[];
  readonly delayMs?: number;
}

interface Outcome {
  readonly result: Identity | SignInFailure | undefined;
  readonly canView: boolean;
  readonly warnings: readonly LoggedLine[];
}

async function signIn(scenario: Scenario): Promise<Outcome> {
  const { oidc, viewers = ['group:sre', 'group:db'], delayMs = 0 } = scenario;
  const clock = new ManualClock();
  const logger = new MemoryLogger();
  const provider = new FakeProvider(scenario);
  const access = new AccessControl(
    NO_BASIC_USERS,
    testSessionStore(clock).store,
    new ClusterConnection(),
    stub<HttpClients>({ create: () => provider }),
    stub<ChangeQueue>({ keep: () => undefined }),
    testFlags({ externalUrl: { href: 'https://tocsin.example.org' } }),
    clock,
    new NodeRandom(),
    logger,
  );
  const files = { client_secret_file: 's', session_key_file: 'k' };
  const section = {
    oidc: { issuer: ISSUER, client_id: 'tocsin', ...files, ...oidc },
    grants: [
      { to: ['anyone'], role: 'sender' },
      { to: viewers, role: 'viewer' },
    ],
  };
  const { config } = loadConfig({
    text: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    file: 'main.yml',
    mode: 'fallback',
    extensions: { file: 'extensions.yml', text: JSON.stringify({ access: section }) },
  });
  const secrets = { sessionKeys: [new Secret('key')], clientSecret: new Secret(CLIENT_SECRET) };
  await access.prepare({ config, accessSecrets: { ...NO_SECRETS, ...secrets } })();
  logger.lines.length = 0;
  const sso = access.policy?.sso;
  if (sso === undefined) throw new Error('expected single sign-on');

  let step = await sso.signIn.start('', undefined);
  await clock.advance(delayMs);
  if (step.kind === 'redirect')
    step = await sso.signIn.finish(provider.authorize(step.url), step.cookies[0]);
  const result =
    step.kind === 'failed' ? step.failure : access.policy?.sessions.read(step.cookies[0]);
  return {
    result,
    canView: typeof result === 'object' && access.permissionsOf(result)?.has('viewer') === true,
    warnings: logger.lines.filter(({ level }) => level === 'warn'),
  };
}

describe.each([null, ''])('a provider that sends %j for unused fields', (empty) => {
  const idToken = { groups: ['sre'] };

  it.each(['refresh_token', 'scope', 'expires_in', 'token_type', 'error'])(
    'signs in a user despite %s in the token response',
    async (field) => {
      expect(await signIn({ idToken, token: { [field]: empty } })).toMatchObject({ canView: true });
    },
  );

  it('is not asked for UserInfo without an endpoint', async () => {
    const metadata = { userinfo_endpoint: empty, id_token_signing_alg_values_supported: [] };
    expect(await signIn({ idToken, metadata })).toMatchObject({ canView: true, warnings: [] });
  });

  it('is asked for the claims that are empty in the ID token', async () => {
    const outcome = await signIn({
      idToken: { groups: empty, preferred_username: 'ann' },
      userInfo: idToken,
    });
    expect(outcome.canView).toBe(true);
  });

  it('does not sign in a user without an ID token', async () => {
    expect(await signIn({ idToken, token: { id_token: empty } })).toMatchObject({ canView: false });
  });
});

describe('provider claims', () => {
  it.each<[string, string, Scenario]>([
    [
      'Keycloak realm roles',
      'ann',
      {
        oidc: { groups_claim: 'realm_access.roles' },
        idToken: { preferred_username: 'ann', realm_access: { roles: ['offline_access', 'sre'] } },
      },
    ],
    [
      'Keycloak client roles in UserInfo, with dots in the client ID',
      'ann',
      {
        oidc: { groups_claim: 'resource_access.alerts.example.org.roles' },
        idToken: { preferred_username: 'ann', resource_access: { alerts: { roles: ['db'] } } },
        userInfo: { resource_access: { 'alerts.example.org': { roles: ['sre'] } } },
      },
    ],
    [
      'Keycloak group paths',
      'ann',
      { viewers: ['group:/ops/sre'], idToken: { preferred_username: 'ann', groups: ['/ops/sre'] } },
    ],
    [
      'Entra ID app roles, with a groups overage',
      'ann@example.org',
      {
        oidc: { groups_claim: 'roles' },
        idToken: {
          preferred_username: 'ann@example.org',
          roles: ['sre'],
          _claim_names: { groups: 'src1' },
        },
      },
    ],
    [
      'Entra ID groups, while UserInfo rejects the access token',
      'Ann Lee',
      { idToken: { name: 'Ann Lee', groups: ['sre'] }, userInfoError: UNAUTHORIZED },
    ],
    [
      'a single AD FS group',
      'ann@example.org',
      {
        oidc: { groups_claim: 'group' },
        idToken: { upn: 'ann@example.org', unique_name: 'CORP\\ann', group: 'sre' },
        userInfoError: UNAUTHORIZED,
      },
    ],
    [
      'an AD FS claim whose name is a URL',
      'CORP\\ann',
      {
        oidc: { groups_claim: 'http://schemas.xmlsoap.org/claims/Group' },
        idToken: {
          unique_name: 'CORP\\ann',
          'http://schemas.xmlsoap.org/claims/Group': ['Domain Users', 'sre'],
        },
      },
    ],
    [
      'a Google Workspace domain',
      'ann@example.org',
      {
        oidc: { groups_claim: 'hd' },
        viewers: ['group:example.org'],
        idToken: { name: 'Ann Lee', email: 'ann@example.org', hd: 'example.org' },
      },
    ],
    [
      'Dex groups',
      'Ann Lee',
      { viewers: ['group:acme:sre'], idToken: { name: 'Ann Lee', groups: ['acme:sre'] } },
    ],
    [
      'Zitadel roles in UserInfo',
      'ann',
      {
        oidc: { groups_claim: ZITADEL_ROLES },
        idToken: { aud: ['tocsin', '2231'], azp: 'tocsin' },
        userInfo: { preferred_username: 'ann', [ZITADEL_ROLES]: { sre: { 2230: 'example.org' } } },
      },
    ],
    [
      'authentik groups, with a trailing slash in the issuer',
      'ann',
      {
        issuer: `${ISSUER}/`,
        oidc: { issuer: `${ISSUER}/` },
        idToken: { preferred_username: 'ann', groups: ['authentik Admins', 'sre'] },
      },
    ],
  ])('grant access by %s, as %s', async (_, name, scenario) => {
    expect(await signIn(scenario)).toMatchObject({ result: { id: 'u1', name }, canView: true });
  });

  it.each<[string, Scenario]>([
    ['a part of a group name', { idToken: { groups: 'guests,sre' } }],
    ['a key that is not a role', { idToken: { groups: { sre: false, db: null } } }],
    ['UserInfo for another user', { userInfo: { sub: 'u2', groups: ['sre'] } }],
    ['UserInfo against the ID token', { idToken: { groups: [] }, userInfo: { groups: ['sre'] } }],
    ...['preferred_username', 'upn', 'unique_name', 'email', 'name'].map(
      (claim): [string, Scenario] => [
        `the display name in ${claim}`,
        { viewers: ['oidc:u2', 'basic:u2', 'proxy:u2', 'group:u2'], idToken: { [claim]: 'u2' } },
      ],
    ),
  ])('never grant access by %s', async (_, scenario) => {
    expect(await signIn(scenario)).toMatchObject({ result: { id: 'u1' }, canView: false });
  });

  it.each<[string, Scenario]>([
    ['u1', {}],
    ['u1', { oidc: { name_claim: 'upn' }, idToken: { name: 'Ann Lee' } }],
    ['ann', { idToken: { name: 'Ann Lee' }, userInfo: { preferred_username: 'ann' } }],
  ])('give the display name %s for %j', async (name, scenario) => {
    expect((await signIn(scenario)).result).toMatchObject({ name });
  });
});

describe('OIDC sign-in', () => {
  it('keeps only the groups that grants name', async () => {
    const { result } = await signIn({ idToken: { groups: [...MANY_GROUPS, 'db'] } });
    expect(result).toMatchObject({ groups: ['db'] });
  });

  it.each([
    ['do not fit in a cookie', { groups: MANY_GROUPS }],
    ['were omitted by the provider', { _claim_names: { groups: 'src1' } }],
  ])('reports groups that %s', async (_, idToken) => {
    const viewers = MANY_GROUPS.map((group) => `group:${group}`);
    expect((await signIn({ idToken, viewers })).result).toBe('tooManyGroups');
  });

  it.each([
    ['nbf', 240, true],
    ['nbf', 360, false],
    ['exp', -240, true],
    ['exp', -360, false],
  ])('tolerates five minutes of clock skew: %s in %d s', async (claim, seconds, canView) => {
    const idToken = { groups: ['sre'], [claim]: Math.floor(Date.now() / 1000) + seconds };
    expect(await signIn({ idToken })).toMatchObject({ canView });
  });

  it('expires after ten minutes', async () => {
    expect((await signIn({ delayMs: 600_000 })).result).toBe('expired');
  });

  it.each<[string, Scenario, object]>([
    ['an issuer mismatch', { issuer: `${ISSUER}/` }, { received: `${ISSUER}/`, expected: ISSUER }],
    ['a wrong audience', { idToken: { aud: 'other' } }, { received: 'other', expected: 'tocsin' }],
    ['an expired ID token', { idToken: { exp: 1 } }, { received: '1', now: expect.any(Number) }],
    ['an expired attempt', { delayMs: 600_000 }, { err: expect.stringContaining('10 minutes') }],
    [
      'a denied authorization',
      { authorizationError: { error: 'invalid_scope', error_description: 'unknown: groups' } },
      { provider_error: 'invalid_scope', provider_description: 'unknown: groups' },
    ],
    [
      'a token error, without the client secret',
      {
        tokenError: {
          status: 401,
          body: {
            error: 'invalid_client',
            error_description: `${CLIENT_SECRET} or ${encodeURIComponent(CLIENT_SECRET)}`,
          },
        },
      },
      {
        status: 401,
        provider_error: 'invalid_client',
        provider_description: '<secret> or <secret>',
      },
    ],
    [
      'a UserInfo error',
      { idToken: { groups: ['sre'] }, userInfoError: UNAUTHORIZED },
      { status: 401, missing_claims: 'preferred_username' },
    ],
    [
      'a missing groups claim',
      { idToken: { roles: ['sre'] } },
      { groups_claim: 'groups', received_claims: expect.stringContaining('"roles"') },
    ],
    [
      'groups without a grant',
      { idToken: { groups: ['/sre'] } },
      { received_groups: '["/sre"]', expected_groups: '["sre","db"]' },
    ],
  ])('logs the details of %s', async (_, scenario, fields) => {
    expect((await signIn(scenario)).warnings[0]).toMatchObject({ fields });
  });
});
