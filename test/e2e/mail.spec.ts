import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, jest } from '@jest/globals';
import { type ParsedMail, simpleParser } from 'mailparser';
import { Secret } from '../../src/base/secret.ts';
import { aLogin } from '../../src/receivers/kinds/email/testing/senders.ts';
import { fixturePath } from '../../src/receivers/testing/certificates.ts';
import { postJson } from '../support/http.ts';
import { startServer, subjectProgram } from '../support/servers.ts';
import { type PostfixAuth, startPostfixAuth } from './postfix-auth.ts';
import { Postfix, postfixMissing } from './postfix.ts';
import { reportMissingProgram } from '../support/prerequisites.ts';
import { expectDeliveryAroundRejections } from './rejected-recipients.ts';

jest.setTimeout(90_000);

const LIMIT_MS = 30_000;
const [USER, PASSWORD] = ['alerts', 'p@ss wörd'];

/** Four ways to connect to one server. Each sends to the mailboxes a and b; one also to a nonexistent mailbox. */
function configuration({ port, tlsPort }: Postfix): string {
  const tls = `tls_config: { ca_file: ${fixturePath('ca')} }`;
  const [plain, implicit] = [`127.0.0.1:${port}`, `127.0.0.1:${tlsPort}`];
  const item = (name: string, rest: string): string =>
    `{ headers: { X-Way: ${name} }, text: "Größe: {{ .Status }}\\n.\\n", ${rest} }`;
  return `
global:
  smtp_from: Jürgen <am@example.org>
  smtp_auth_username: ${USER}
route: { receiver: team, group_by: [alertname], group_wait: 100ms }
receivers:
  - name: team
    email_configs:
      - ${item('clear', `to: "A <a@example.org>", smarthost: "${plain}", require_tls: false, auth_password: ${PASSWORD}`)}
      - ${item('starttls', `to: a@example.org, smarthost: "${plain}", auth_secret: ${PASSWORD}, ${tls}`)}
      - ${item('tls', `to: a@example.org, smarthost: "${implicit}", force_implicit_tls: true, auth_password: ${PASSWORD}, ${tls}`)}
      - ${item('gone', `to: "gone@example.org, b@example.org", smarthost: "${plain}", auth_password: ${PASSWORD}, ${tls}`)}
      - ${item('untrusted', `to: b@example.org, smarthost: "${plain}", auth_password: ${PASSWORD}, tls_config: { ca_file: ${fixturePath('other-ca')} }`)}
`;
}

const missing = postfixMissing();
if (missing !== undefined) {
  reportMissingProgram('email delivery to Postfix', `Postfix: ${missing}`);
} else {
  describe('email to a real Postfix', () => {
    let auth: PostfixAuth;
    let postfix: Postfix;
    let mails: ReadonlyMap<unknown, ParsedMail>;

    const cleanup = new AsyncDisposableStack();

    beforeAll(async () => {
      auth = await startPostfixAuth(USER, PASSWORD);
      cleanup.defer(() => auth.close());
      postfix = await Postfix.start(auth.port);
      cleanup.defer(() => postfix.stop());
      const config = configuration(postfix);
      const server = await startServer({ program: subjectProgram(), config });
      cleanup.defer(() => server.stop());
      const labels = { alertname: 'Down', instance: 'größe' };
      await postJson(`${server.url}/api/v2/alerts`, [{ labels }]);
      mails = await arrived(postfix, 4);
    });

    afterAll(() => cleanup.disposeAsync());

    it.each(['clear', 'starttls', 'tls', 'gone'])('arrives: %s', (way) => {
      const mail = mails.get(way);
      expect(mail).toMatchObject({
        subject: '[FIRING:1] Down (größe)',
        text: 'Größe: firing\n.\n',
        from: { value: [{ name: 'Jürgen', address: 'am@example.org' }] },
      });
      expect(mail?.html).toContain('größe');
    });

    it('uses TLS where configured', () => {
      const received = (way: string): string =>
        JSON.stringify(mails.get(way)?.headers.get('received'));
      // RFC 3848: S means TLS, and A means authentication.
      expect(received('clear')).toContain('with ESMTPA ');
      for (const way of ['starttls', 'tls', 'gone'])
        expect(received(way)).toContain('with ESMTPSA ');
    });

    it('supports each authentication mechanism', () => {
      expect([...new Set(auth.logins)].sort()).toEqual(['CRAM-MD5', 'PLAIN']);
    });

    it('is not sent if the certificate is untrusted', () => {
      expect(mails.has('untrusted')).toBe(false);
    });

    it('reaches the other recipients if one is rejected', async () => {
      expect(mails.get('gone')?.headers.get('delivered-to')).toMatchObject({
        text: 'b@example.org',
      });
      expect(await postfix.log()).toMatch(/gone@example\.org>: Recipient address rejected/);
    });

    it('arrives once after an email with a rejected recipient', async () => {
      const login = aLogin({ username: USER, password: new Secret(PASSWORD) });
      await expectDeliveryAroundRejections(postfix.port, { auth: login }, () => postfix.mails('a'));
    });
  });
}

/** Waits for the given number of emails, and returns those of both mailboxes by connection type. */
async function arrived(postfix: Postfix, count: number): Promise<ReadonlyMap<unknown, ParsedMail>> {
  const deadline = Date.now() + LIMIT_MS;
  for (;;) {
    const texts = [...(await postfix.mails('a')), ...(await postfix.mails('b'))];
    if (texts.length >= count) {
      const parsed = await Promise.all(texts.map((text) => simpleParser(text)));
      return new Map(parsed.map((mail) => [mail.headers.get('x-way'), mail]));
    }
    if (Date.now() > deadline)
      throw new Error(`${texts.length} mails came: ${await postfix.log()}`);
    await wait(100);
  }
}
