import type { IncomingHttpHeaders } from 'node:http';
import { beforeEach, describe, expect, it } from '@jest/globals';
import { NodeRandom } from '../base/node/node-random.ts';
import { Secret } from '../base/secret.ts';
import { ManualClock } from '../base/testing/manual-clock.ts';
import { EncryptedCookies } from './encrypted-cookies.ts';
import { ignoresBasicAuth } from './ignore-basic.ts';
import { Sessions } from './sessions.ts';
import { testSessionStore } from './testing/session-store.ts';

const clock = new ManualClock();
const users = {
  fileError: () => undefined,
  hashes: () => new Map(['alice', 'bob'].map((name) => [name, new Secret(name)])),
};
/** The cookies of one host, whatever the port. */
const jar = new Map<string, string>();

function keep(setCookies: readonly string[]): void {
  for (const each of setCookies) {
    const [name = '', value = ''] = each.split(/[=;]/);
    if (each.includes('Max-Age=0')) jar.delete(name);
    else jar.set(name, value);
  }
}

/** `host` is the header that reaches the server. */
function serverAt(baseUrl: string, host = new URL(baseUrl).host) {
  const { store } = testSessionStore(clock);
  const random = new NodeRandom();
  const cookies = new EncryptedCookies({ keys: () => store.keys, baseUrl, clock, random });
  const sessions = new Sessions({ cookies, oidc: undefined, users, store });
  const headers = (): IncomingHttpHeaders => ({
    host,
    cookie: [...jar].map((each) => each.join('=')).join('; '),
  });
  return {
    signIn: async (user: string) => keep(await sessions.startForPassword(user, headers(), baseUrl)),
    signOut: async () => keep(await sessions.end(headers(), baseUrl)),
    user: () => sessions.read(headers().cookie)?.name,
    ignoresBasicAuth: () => ignoresBasicAuth(headers()),
  };
}

beforeEach(() => jar.clear());

describe.each([
  ['forwarded ports', undefined],
  ['a proxy that replaces the Host header', 'upstream'],
])('two servers on one host name, behind %s', (_, host) => {
  const start = () =>
    [serverAt('http://localhost:9093/', host), serverAt('http://localhost:9094/', host)] as const;

  it('keep separate sessions', async () => {
    const [a, b] = start();
    await a.signIn('alice');
    await b.signIn('alice');
    await b.signIn('bob');
    expect([a.user(), b.user()]).toEqual(['alice', 'bob']);
    await a.signOut();
    expect([a.user(), b.user()]).toEqual([undefined, 'bob']);
    await a.signIn('bob');
    await b.signOut();
    await b.signOut();
    expect([a.user(), b.user()]).toEqual(['bob', undefined]);
  });
});

it("a server that is alone on its host keeps the cookie's name", async () => {
  const server = serverAt('http://tocsin.example:9093/');
  await server.signIn('alice');
  await server.signIn('bob');
  expect([...jar.keys()]).toEqual(['tocsin_session', 'tocsin_ignore_basic']);
});

describe('cached basic credentials', () => {
  it('are ignored only at the ports where the browser has signed in or out', async () => {
    const [a, b, c] = [':9093', '', ':9095'].map((port) => serverAt(`http://localhost${port}/`));
    await a?.signIn('alice');
    await b?.signOut();
    expect([a, b, c].map((each) => each?.ignoresBasicAuth())).toEqual([true, true, false]);
  });

  it("are ignored on every replica if a load balancer sends each one's own address", async () => {
    await serverAt('http://tocsin.example:9093/', '10.0.0.1:9093').signOut();
    expect(serverAt('http://tocsin.example:9093/', '10.0.0.1:9094').ignoresBasicAuth()).toBe(true);
  });
});
