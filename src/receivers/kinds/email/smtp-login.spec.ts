import { afterEach, describe, expect, it } from '@jest/globals';
import { Secret } from '../../../base/secret.ts';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import {
  DEFAULT_HTTP_CONFIG,
  type OAuth2,
  type TlsConfig,
} from '../../../go/http-client/config/schema.ts';
import { fixture, fixturePath } from '../../testing/certificates.ts';
import { type SmtpOptions, type SmtpServer, startSmtpServer } from '../../testing/smtp-server.ts';
import { startServer } from '../../testing/test-server.ts';
import { Opened } from '../../testing/using.ts';
import { Logins } from './logins.ts';
import type { PooledSmtpSender } from './pooled-smtp-sender.ts';
import type { SmtpConfig } from './smtp-sender.ts';
import { aLogin, aMail, aMailSender } from './testing/senders.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const { signal } = new AbortController();

async function startTestServer(options: SmtpOptions = {}): Promise<SmtpServer> {
  return opened.add(await startSmtpServer(options));
}

function sending(...args: Parameters<typeof aMailSender>): PooledSmtpSender {
  return opened.add(aMailSender(...args));
}

const own: TlsConfig = { insecureSkipVerify: false, caFile: fixturePath('ca') };

describe('logging in', () => {
  it.each([
    [['AUTH=NTLM', 'AUTH NTLM LOGIN'], 'LOGIN'],
    [['AUTH LOGIN', 'AUTH=PLAIN'], 'LOGIN'],
    [['AUTH NTLM', 'AUTH PLAIN'], 'PLAIN'],
    [['AUTH=LOGIN'], 'LOGIN'],
    [['AUTH=NTLM'], undefined],
  ])('after the EHLO lines %j uses %s', async (announces, method) => {
    const server = await startTestServer({ announces });
    await sending(server.port, { auth: aLogin() }).send(aMail(), signal);
    expect(server.mails).toHaveLength(1);
    expect(server.conversations[0]?.login?.method).toBe(method);
  });

  it.each([
    ['PLAIN LOGIN', {}, 'PLAIN'],
    ['LOGIN PLAIN', {}, 'LOGIN'],
    ['LOGIN', {}, 'LOGIN'],
    ['CRAM-MD5 PLAIN LOGIN', {}, 'PLAIN'],
    ['CRAM-MD5 PLAIN LOGIN', { secret: new Secret('pass') }, 'CRAM-MD5'],
    ['PLAIN CRAM-MD5', { secret: new Secret('pass') }, 'PLAIN'],
    ['XOAUTH2 GSSAPI LOGIN', {}, 'LOGIN'],
    ['CRAM-MD5', { password: undefined, secret: new Secret('pass') }, 'CRAM-MD5'],
  ] as const)('where the server announces %s, with %j, is by %s', async (auth, changes, method) => {
    const server = await startTestServer({ auth });
    await sending(server.port, { auth: aLogin(changes) }).send(aMail(), signal);
    expect(server.conversations[0]?.login).toMatchObject({ method, user: 'user' });
    expect(server.mails).toHaveLength(1);
  });

  it.each([
    [false, /NTLM; set require_tls: true/],
    [true, /unknown auth mechanism: NTLM$/],
  ])('with require_tls: %p and only NTLM fails with %p', async (requireTls, message) => {
    const server = await startTestServer({ auth: 'NTLM' });
    const sender = sending(server.port, { requireTls, auth: aLogin() });
    await expect(sender.send(aMail(), signal)).rejects.toThrow(message);
  });

  it('skips STARTTLS if TLS is not required', async () => {
    const server = await startTestServer({ auth: 'PLAIN' });
    await sending(server.port, { requireTls: false, auth: aLogin() }).send(aMail(), signal);
    expect(server.conversations[0]).toMatchObject({ secure: false, login: { method: 'PLAIN' } });
  });

  it('sends the authorization identity with PLAIN', async () => {
    const server = await startTestServer({ auth: 'PLAIN' });
    await sending(server.port, { auth: aLogin({ identity: 'boss' }) }).send(aMail(), signal);
    expect(server.conversations[0]?.login).toMatchObject({ identity: 'boss' });
  });

  it.each([
    ['the server does not offer AUTH', undefined, aLogin()],
    ['no user is configured', 'PLAIN', undefined],
  ])('is skipped if %s', async (_name, announced, auth) => {
    const server = await startTestServer(announced === undefined ? {} : { auth: announced });
    await sending(server.port, { auth }).send(aMail(), signal);
    expect(server.conversations[0]?.login).toBeUndefined();
    expect(server.mails).toHaveLength(1);
  });

  it.each([
    ['CRAM-MD5', {}, 'find auth mechanism: missing secret for CRAM-MD5 auth mechanism'],
    [
      'GSSAPI PLAIN LOGIN',
      { password: undefined },
      'find auth mechanism: unknown auth mechanism: GSSAPI; missing password for PLAIN auth mechanism; missing password for LOGIN auth mechanism',
    ],
    ['PLAIN', { passwordFile: '/no/such' }, 'find auth mechanism: could not read /no/such: ENOENT'],
    ['PLAIN', { password: new Secret('wrong') }, 'PLAIN auth: 535 5.7.8 no'],
    ['LOGIN', { password: new Secret('wrong') }, 'LOGIN auth: 535 5.7.8 no'],
    ['CRAM-MD5', { secret: new Secret('wrong') }, 'CRAM-MD5 auth: 535 5.7.8 no'],
  ])('fails if the server announces %s, with %j: %s', async (auth, changes, message) => {
    const server = await startTestServer({ auth });
    const sender = sending(server.port, { auth: aLogin(changes) });
    await expect(sender.send(aMail(), signal)).rejects.toMatchObject({
      message: expect.stringContaining(message),
      retry: true,
    });
    expect(server.mails).toHaveLength(0);
  });

  it('is attempted once for all queued emails if it is rejected', async () => {
    const server = await startTestServer({ auth: 'PLAIN' });
    const sender = sending(server.port, { auth: aLogin({ password: new Secret('wrong') }) });
    const sends = Array.from({ length: 50 }, () => sender.send(aMail(), signal));
    const outcomes = await Promise.allSettled(sends);
    expect(outcomes.map(({ status }) => status)).toEqual(Array(50).fill('rejected'));
    const lines = server.conversations.flatMap((each) => each.lines);
    expect(lines.filter((line) => line.startsWith('AUTH'))).toHaveLength(1);
    expect(server.connections()).toBeLessThanOrEqual(6);
  });

  it('reads and trims the password file at every login', async () => {
    const server = await startTestServer({ auth: 'PLAIN CRAM-MD5' });
    const files = new Map([['/password', '\n pass \n']]);
    const readText = (path: string): Promise<string> => Promise.resolve(files.get(path) ?? '');
    const auth = aLogin({ password: undefined, passwordFile: '/password' });
    await sending(server.port, { auth }, { readText }).send(aMail(), signal);
    files.set('/password', 'other');
    const again = sending(server.port, { auth }, { readText }).send(aMail(), signal);
    await expect(again).rejects.toThrow('PLAIN auth: 535');
  });

  it('redacts secrets that the server echoes', async () => {
    const server = await startTestServer({
      auth: 'PLAIN',
      respond: (line) => (line.startsWith('AUTH') ? `535 not ${line}, pass, cGFzcw==` : undefined),
    });
    const outcome = sending(server.port, { auth: aLogin() }).send(aMail(), signal);
    await expect(outcome).rejects.toThrow(
      'PLAIN auth: 535 not AUTH PLAIN <redacted>, <redacted>, <redacted>',
    );
  });
});

describe('receivers that share a mailbox', () => {
  function sendingTo(
    port: number,
    clock = new ManualClock(),
  ): (settings: Partial<SmtpConfig>) => Promise<unknown> {
    const deps = { logins: new Logins(clock) };
    return (settings) => sending(port, { auth: aLogin(), ...settings }, deps).send(aMail(), signal);
  }

  it.each([
    ['535 5.7.8 encryption required', { requireTls: false }],
    ['550 invalid EHLO name', { hello: 'invalid' }],
  ])('pause only the settings that got "%s"', async (response, settings) => {
    let attempts = 0;
    const server = await startTestServer({
      auth: 'PLAIN',
      respond: (line) => (line.startsWith('AUTH') && ++attempts === 1 ? response : undefined),
    });
    const send = sendingTo(server.port);
    await expect(send(settings)).rejects.toThrow(response);
    await send({});
    await expect(send(settings)).rejects.toThrow('logins are paused');
    expect(attempts).toBe(2);
  });

  it('try a wrong password once, although their other settings differ', async () => {
    const server = await startTestServer({ auth: 'PLAIN' });
    const send = sendingTo(server.port);
    const password = new Secret('wrong');
    await Promise.allSettled(
      [0, 1, 2].map((n) =>
        send({ hello: `team-${n}`, auth: aLogin({ password, isInherited: n === 0 }) }),
      ),
    );
    const lines = server.conversations.flatMap((each) => each.lines);
    expect(lines.filter((line) => line.startsWith('AUTH'))).toHaveLength(1);
  });

  it.each(['AUTH', 'MAIL'])('name require_tls if %s requires STARTTLS', async (command) => {
    const response = '530 Must issue a STARTTLS command first';
    const server = await startTestServer({
      auth: 'PLAIN',
      respond: (line) => (line.startsWith(command) ? response : undefined),
    });
    await expect(sendingTo(server.port)({ requireTls: false })).rejects.toThrow(
      `${response} (set 'require_tls' to true)`,
    );
  });

  it('log in once a minute while the server requires STARTTLS', async () => {
    let attempts = 0;
    const server = await startTestServer({
      auth: 'PLAIN',
      respond: (line) =>
        line.startsWith('AUTH') && ++attempts > 0
          ? '530 Must issue a STARTTLS command first'
          : undefined,
    });
    const clock = new ManualClock();
    const send = sendingTo(server.port, clock);
    for (let elapsedMs = 0; elapsedMs < 300_000; elapsedMs += 30_000) {
      await expect(send({ requireTls: false })).rejects.toThrow('530');
      await clock.advance(30_000);
    }
    expect(attempts).toBe(5);
  });
});

describe('logging in with a token', () => {
  /** Starts a server that issues the tokens t1, t2, … and returns its OAuth2 settings. */
  async function tokenServer(status = 200): Promise<OAuth2> {
    let count = 0;
    const { origin } = opened.add(
      await startServer({
        respond: (_request, response) => {
          response.writeHead(status, { 'content-type': 'application/json' });
          response.end(JSON.stringify({ access_token: `t${++count}`, expires_in: 3600 }));
        },
      }),
    );
    const { tls, proxy } = DEFAULT_HTTP_CONFIG;
    return {
      clientId: 'id',
      clientSecret: new Secret('s'),
      grantType: 'client_credentials',
      signatureAlgorithm: 'RS256',
      iss: '',
      audience: '',
      claims: {},
      scopes: [],
      tokenUrl: `${origin}/token`,
      endpointParams: {},
      tls,
      proxy,
    };
  }

  const response = (token: string): string =>
    Buffer.from(`user=user\x01auth=Bearer ${token}\x01\x01`).toString('base64');

  it.each([
    ['at once', (line: string) => (line.startsWith('AUTH') ? '235 welcome' : undefined)],
    [
      'after a challenge',
      (line: string) => {
        if (line.startsWith('AUTH')) return '334 ';
        return line === response('t1') ? '235 welcome' : undefined;
      },
    ],
  ])('sends the token %s, in preference to a password', async (_when, respond) => {
    const server = await startTestServer({ auth: 'LOGIN XOAUTH2', respond });
    const auth = aLogin({ oauth2: await tokenServer() });
    await sending(server.port, { auth }).send(aMail(), signal);
    expect(server.conversations[0]?.lines).toContain(`AUTH XOAUTH2 ${response('t1')}`);
    expect(server.mails).toHaveLength(1);
  });

  it('reports why it was rejected and uses a new token next time', async () => {
    const clock = new ManualClock();
    const reason = '{"status":"400","schemes":"Bearer","scope":"https://mail.google.com/"}';
    const server = await startTestServer({
      auth: 'XOAUTH2',
      respond: (line) => {
        if (line === `AUTH XOAUTH2 ${response('t2')}`) return '235 welcome';
        if (line.startsWith('AUTH')) return `334 ${Buffer.from(reason).toString('base64')}`;
        return line === '' ? '535 5.7.8 not t1' : undefined;
      },
    });
    const auth = aLogin({ oauth2: await tokenServer() });
    const sender = sending(server.port, { auth }, { clock });
    await expect(sender.send(aMail(), signal)).rejects.toMatchObject({
      message: expect.stringContaining(`XOAUTH2 auth: 535 5.7.8 not <redacted> (${reason})`),
      pauseMs: 60_000,
    });
    await clock.advance(60_000);
    expect(await sender.send(aMail(), signal)).toEqual({ rejections: [] });
  });

  it('backs off per OAuth2 client, although each token is new', async () => {
    const clock = new ManualClock();
    let attempts = 0;
    const server = await startTestServer({
      auth: 'XOAUTH2',
      respond: (line) => (line.startsWith('AUTH') ? `535 5.7.3 rejected ${++attempts}` : undefined),
    });
    const oauth2 = await tokenServer();
    const deps = { clock, logins: new Logins(clock) };
    const send = (client: OAuth2): Promise<unknown> =>
      sending(server.port, { auth: aLogin({ oauth2: client }) }, deps).send(aMail(), signal);
    const totals: number[] = [];
    for (let minute = 0; minute < 4; minute++) {
      await Promise.allSettled([send(oauth2), send(oauth2)]);
      totals.push(attempts);
      await clock.advance(60_000);
    }
    expect(totals).toEqual([1, 2, 2, 3]);
    await expect(send({ ...oauth2, clientId: 'other' })).rejects.toThrow('rejected 4');
  });

  it('falls back to the password if the server does not support XOAUTH2', async () => {
    const server = await startTestServer({ auth: 'PLAIN' });
    const auth = aLogin({ oauth2: await tokenServer() });
    await sending(server.port, { auth }).send(aMail(), signal);
    expect(server.conversations[0]?.login).toMatchObject({ method: 'PLAIN' });
  });

  it.each([
    ['PLAIN', 200, 'find auth mechanism: the server does not support XOAUTH2; missing'],
    ['XOAUTH2', 401, 'find auth mechanism: '],
  ])('fails with %s if the token endpoint returns %i: %s', async (auth, status, message) => {
    const server = await startTestServer({ auth });
    const account = aLogin({ oauth2: await tokenServer(status), password: undefined });
    const outcome = sending(server.port, { auth: account }).send(aMail(), signal);
    await expect(outcome).rejects.toMatchObject({
      message: expect.stringContaining(message),
      retry: true,
    });
    expect(server.mails).toEqual([]);
  });
});

describe('TLS', () => {
  it.each(['starttls', 'implicit'] as const)('is used: %s', async (tls) => {
    const server = await startTestServer({ tls, auth: 'PLAIN' });
    const config = { implicitTls: tls === 'implicit', requireTls: true, tls: own, auth: aLogin() };
    await sending(server.port, config).send(aMail(), signal);
    expect(server.conversations[0]).toMatchObject({ secure: true, login: { user: 'user' } });
  });

  it.each([
    ['starttls', own, 'localhost', true],
    ['starttls', { insecureSkipVerify: false }, 'webhook.test.', true],
    ['implicit', { insecureSkipVerify: false }, 'webhook.test.', true],
    ['starttls', { insecureSkipVerify: true }, '127.0.0.1', true],
    ['implicit', { insecureSkipVerify: true }, '127.0.0.1', true],
    ['starttls', { ...own, serverName: 'webhook.test' }, '127.0.0.1', true],
    ['starttls', { ...own, serverName: 'other.test' }, '127.0.0.1', false],
    ['implicit', { ...own, serverName: 'other.test' }, '127.0.0.1', false],
    ['implicit', { insecureSkipVerify: false, ca: fixture('other-ca') }, '127.0.0.1', false],
    ['starttls', { insecureSkipVerify: false, ca: fixture('other-ca') }, '127.0.0.1', false],
  ] as const)('%s with %j to %s: good is %p', async (mode, tls, host, isGood) => {
    const server = await startTestServer({ tls: mode });
    const config = { host, implicitTls: mode === 'implicit', requireTls: true, tls };
    const outcome = sending(server.port, config).send(aMail(), signal);
    if (isGood) expect(await outcome).toEqual({ rejections: [] });
    else await expect(outcome).rejects.toMatchObject({ retry: true });
    expect(server.mails).toHaveLength(isGood ? 1 : 0);
  });

  it('is enforced if required, and nothing is sent in plain text', async () => {
    const server = await startTestServer({ auth: 'PLAIN', tls: 'none' });
    const outcome = sending(server.port, { requireTls: true, auth: aLogin() }).send(
      aMail(),
      signal,
    );
    await expect(outcome).rejects.toThrow(
      "'require_tls' is true (default) but the server does not support STARTTLS: 502 no TLS here",
    );
    expect(server.conversations[0]?.lines).toEqual(['EHLO localhost', 'STARTTLS']);
  });

  it('fails permanently if the certificates are unreadable', async () => {
    const server = await startTestServer({ tls: 'starttls' });
    const tls = { insecureSkipVerify: false, caFile: '/no/such' };
    const outcome = sending(server.port, { requireTls: true, tls }).send(aMail(), signal);
    await expect(outcome).rejects.toMatchObject({
      retry: false,
      message: expect.stringContaining('parse TLS configuration: unable to read CA cert'),
    });
  });

  it('reconnects when a certificate changes', async () => {
    const server = await startTestServer({ tls: 'starttls' });
    let ca = fixture('ca');
    const readText = (): Promise<string> => Promise.resolve(ca);
    const sender = sending(server.port, { requireTls: true, tls: own }, { readText });
    await sender.send(aMail(), signal);
    ca = fixture('other-ca');
    await expect(sender.send(aMail(), signal)).rejects.toMatchObject({ retry: true });
  });
});
