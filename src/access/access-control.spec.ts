import { beforeEach, describe, expect, it } from '@jest/globals';
import { HOUR_MS } from '../base/duration.ts';
import { NodeRandom } from '../base/node/node-random.ts';
import { Secret } from '../base/secret.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { MemoryLogger } from '../base/testing/memory-logger.ts';
import { stub } from '../base/testing/stub.ts';
import { testFlags } from '../base/testing/test-flags.ts';
import { ClusterConnection } from '../cluster/cluster-connection.ts';
import type { Config } from '../config/config.ts';
import { loadConfig } from '../config/load.ts';
import type { HttpClients } from '../go/http-client/http-clients.ts';
import type { ChangeQueue } from '../state/change-queue.ts';
import { AccessControl } from './access-control.ts';
import { type BasicUsers, NO_BASIC_USERS } from './basic-users.ts';
import { type Identity, namedIdentity } from './identity.ts';
import { NO_SECRETS, readAccessSecrets } from './secrets.ts';
import { testSessionStore } from './testing/session-store.ts';

const SENDER = '{ to: [anyone], role: sender }';
const oidc = (issuer = 'https://id.example.org'): string =>
  `oidc: { issuer: '${issuer}', client_id: a, client_secret_file: s, session_key_file: k }`;
const ALICE: Identity = { kind: 'oidc', id: 'u1', name: '王芳', groups: ['db'] };

let clock: ManualClock;
let logger: MemoryLogger;
let passwords: Map<string, Secret>;
beforeEach(() => {
  clock = new ManualClock();
  logger = new MemoryLogger();
  passwords = new Map([['emergency', new Secret('hash')]]);
});

function configOf(extensions: string): Config {
  return loadConfig({
    text: 'route: { receiver: r }\nreceivers: [{ name: r }]',
    file: 'main.yml',
    mode: 'fallback',
    extensions: { file: 'extensions.yml', text: extensions },
  }).config;
}

interface StartOptions {
  readonly keys?: string[];
  readonly openGossipAddress?: string;
  readonly basicUsers?: BasicUsers;
}

/** A new replica. */
function start(
  extensions: string,
  {
    keys = ['a'],
    openGossipAddress,
    basicUsers = { hashes: () => passwords, fileError: () => undefined },
  }: StartOptions = {},
): AccessControl {
  const access = new AccessControl(
    basicUsers,
    testSessionStore(clock).store,
    new ClusterConnection(undefined, undefined, openGossipAddress),
    stub<HttpClients>({
      create: () => {
        throw new Error('the provider must not be contacted');
      },
    }),
    stub<ChangeQueue>({ keep: () => undefined }),
    testFlags({ externalUrl: { href: 'https://example.org/tocsin' } }),
    clock,
    new NodeRandom(),
    logger,
  );
  const accessSecrets = { ...NO_SECRETS, sessionKeys: keys.map((key) => new Secret(key)) };
  void access.prepare({ config: configOf(extensions), accessSecrets })();
  return access;
}

describe('the configuration', () => {
  it.each([
    ['access:', 'no client can send alerts'],
    ["access: { grants: [{ to: ['group:sre'], role: admin }] }", 'no client can send alerts'],
    ["access: { grants: [{ to: ['token:x'], role: sender }] }", 'undefined token in "token:x"'],
    ['access: { grants: [{ to: [alice], role: sender }] }', 'invalid subject "alice"'],
    ['access: { grants: [{ to: [anyone] }] }', 'missing required field "role"'],
    ['access: { grants: [{ to: [anyone], role: admin, matchers: [a=b] }] }', 'only the responder'],
    ['access: { grants: [{ to: [anyone], role: responder, matchers: }] }', 'at least one'],
    ['access: { grants: [{ to: [loopback], role: sender }] }', 'expected reloader'],
    ['access: { grants: [{ to: [loopback], role: reloader }] }', 'no client can send alerts'],
    [`access: { proxy: {}, grants: [${SENDER}] }`, 'missing required field "from"'],
    [`access: { proxy: { from: [10.0.0.0/33] }, grants: [${SENDER}] }`, 'invalid address'],
    [`access: { ${oidc('http://id.example.org')}, grants: [${SENDER}] }`, 'expected an https://'],
    ["silence_rules: { comment_pattern: '(' }", 'error parsing regexp'],
    ['silence_rules: { max_duration: 0s }', 'invalid max_duration'],
  ])('%s is rejected: %s', (text, message) => {
    expect(() => configOf(text)).toThrow(message);
  });

  it('rejects one token under two names', async () => {
    const tokens = 'tokens: [{ name: a, token_file: a }, { name: b, token_file: b }]';
    const access = configOf(`access: { ${tokens}, grants: [${SENDER}] }`).extensions?.access;
    const read = (): Promise<string> => Promise.resolve('x'.repeat(32));
    await expect(access && readAccessSecrets(access, String, read)).rejects.toThrow(
      'access,tokens,1,token_file: same token as "a"',
    );
  });

  it('warns about single sign-on without an emergency password', () => {
    start(`access: { ${oidc()}, grants: [${SENDER}] }`);
    expect(JSON.stringify(logger.lines)).toContain('no emergency sign-in');
  });
});

describe('unauthenticated gossip', () => {
  const open = { openGossipAddress: '0.0.0.0:9094' };

  it('is rejected with access control, unless it is trusted', () => {
    expect(() => start(`access: { grants: [${SENDER}] }`, open)).toThrow('bypass access control');
    expect(start(`access: { trust_gossip: true, grants: [${SENDER}] }`, open).policy).toBeDefined();
  });

  it('causes a warning with passwords alone, and none without them', () => {
    start('', { ...open, basicUsers: NO_BASIC_USERS });
    expect(logger.lines).toEqual([]);
    start('', open);
    expect(JSON.stringify(logger.lines)).toContain('gossip is not authenticated');
  });
});

describe('the loopback subject', () => {
  it.each([
    ['127.0.0.1', {}, true],
    ['::1', {}, true],
    ['::ffff:127.0.0.1', {}, true],
    ['10.0.0.1', {}, false],
    [undefined, {}, false],
    ['10.0.0.1', { 'x-forwarded-for': '127.0.0.1' }, false],
    ['127.0.0.1', { 'x-forwarded-for': '127.0.0.1' }, false],
    ['127.0.0.1', { 'x-forwarded-host': 'example.org' }, false],
    ['127.0.0.6', { 'x-forwarded-proto': 'http' }, false],
    ['127.0.0.1', { 'x-real-ip': '10.0.0.1' }, false],
    ['127.0.0.1', { forwarded: 'for=10.0.0.1' }, false],
    ['127.0.0.1', { via: '1.1 proxy' }, false],
  ])('from %s with %j may reload: %s', (remoteAddress, headers, expected) => {
    const grants = "[{ to: [loopback], role: reloader }, { to: ['basic:emergency'], role: admin }]";
    const request = { headers, rawHeaders: [], socket: { remoteAddress } };
    const permissions = start(`access: { grants: ${grants} }`).permissionsOf(undefined, request);
    expect(permissions?.has('reloader')).toBe(expected);
  });
});

describe('the groups header of a proxy', () => {
  it.each([
    ['', ['staff|sre', 'db']],
    ["groups_separator: '|'", ['staff', 'sre, db']],
  ])('is split only at the separator: {%s}', (setting, groups) => {
    const proxy = `proxy: { from: [10.0.0.1], groups_header: Groups, ${setting} }`;
    const result = start(
      `access: { ${proxy}, grants: [${SENDER}] }`,
    ).policy?.authenticator.authenticate({
      headers: { 'x-forwarded-user': 'ann', groups: 'staff|sre, db' },
      rawHeaders: [],
      socket: { remoteAddress: '10.0.0.1' },
    });
    expect(result).toMatchObject({ identity: { groups } });
  });
});

describe('the name header of a proxy', () => {
  const authenticate = (names: readonly string[]): unknown => {
    const proxy = 'proxy: { from: [10.0.0.1], name_header: Name }';
    return start(`access: { ${proxy}, grants: [${SENDER}] }`).policy?.authenticator.authenticate({
      headers: { 'x-forwarded-user': 'u1', ...(names.length > 0 && { name: names.join(', ') }) },
      rawHeaders: names.flatMap((name) => ['Name', name]),
      socket: { remoteAddress: '10.0.0.1' },
    });
  };

  it.each([
    [[Buffer.from('王芳').toString('latin1')], '王芳'],
    [[''], 'u1'],
    [[], 'u1'],
  ])('%j gives the display name %s, and does not change the subject', (names, name) => {
    expect(authenticate(names)).toMatchObject({ identity: { kind: 'proxy', id: 'u1', name } });
  });

  it('is rejected if it is repeated', () => {
    expect(authenticate(['forged', 'ann'])).toEqual({
      kind: 'invalid',
      problem: 'invalid name header: expected only one',
    });
  });
});

describe('a session', () => {
  const SSO = `access: { ${oidc()}, grants: [${SENDER}] }`;
  const signIn = (identity: Identity): string => start(SSO).policy?.sessions.start(identity) ?? '';

  function userAt(replica: AccessControl, setCookie: string): string | undefined {
    const headers = { cookie: `other=1; ${setCookie.split(';')[0]}` };
    const result = replica.policy?.authenticator.authenticate({
      headers,
      rawHeaders: [],
      socket: {},
    });
    return result?.kind === 'identified' ? result.identity.name : undefined;
  }

  it('is valid on another replica until it expires', async () => {
    const cookie = signIn(ALICE);
    expect(cookie).toMatch(/; Max-Age=86400; Path=\/tocsin; HttpOnly; SameSite=Lax; Secure$/);
    await clock.advance(24 * HOUR_MS - 1);
    expect(userAt(start(SSO), cookie)).toBe('王芳');
    await clock.advance(1);
    expect(userAt(start(SSO), cookie)).toBeUndefined();
  });

  it('is invalid if any character changes', () => {
    const [cookie = ''] = signIn(ALICE).split(';');
    const replica = start(SSO);
    const altered = Array.from(
      cookie,
      (char, i) => cookie.slice(0, i) + (char === 'A' ? 'B' : 'A') + cookie.slice(i + 1),
    );
    expect(altered.filter((each) => userAt(replica, each) !== undefined)).toEqual([]);
  });

  it('survives a key rotation, but not a new key or issuer', () => {
    const cookie = signIn(ALICE);
    const otherIssuer = `access: { ${oidc('https://other.example.org')}, grants: [${SENDER}] }`;
    const replicas = [
      start(SSO, { keys: ['b', 'a'] }),
      start(SSO, { keys: ['b'] }),
      start(otherIssuer),
    ];
    expect(replicas.map((replica) => userAt(replica, cookie))).toEqual([
      '王芳',
      undefined,
      undefined,
    ]);
  });

  it('of a basic user ends when the password changes or the user is deleted', () => {
    const cookie = signIn(namedIdentity('basic', 'emergency'));
    const replica = start(SSO);
    expect(userAt(replica, cookie)).toBe('emergency');
    passwords.set('emergency', new Secret('other hash'));
    expect(userAt(replica, cookie)).toBeUndefined();
    passwords.clear();
    expect(userAt(replica, cookie)).toBeUndefined();
  });
});
