import { afterAll, beforeAll, expect, it, jest } from '@jest/globals';
import { fixture, fixturePath } from '../../src/receivers/testing/certificates.ts';
import { eventually } from '../support/eventually.ts';
import { Exim, eximProgram } from '../support/exim.ts';
import { postJson } from '../support/http.ts';
import { describeWithProgram } from '../support/prerequisites.ts';
import { type Server, startServer, subjectProgram } from '../support/servers.ts';
import { expectDeliveryAroundRejections } from './rejected-recipients.ts';

jest.setTimeout(90_000);

const LIMIT_MS = 45_000;

/** The `via` label of an alert selects the smarthost. */
function configuration(smarthosts: Readonly<Record<string, string>>): string {
  const names = Object.keys(smarthosts);
  const receiver = (name: string): string =>
    `{ name: ${name}, email_configs: [{ to: oncall@example.test, ${smarthosts[name] ?? ''} }] }`;
  return `
global:
  smtp_from: alerts@example.test
  smtp_tls_config: { ca_file: ${fixturePath('ca')} }
route:
  receiver: starttls
  group_by: [alertname]
  group_wait: 0s
  routes: [${names.map((name) => `{ receiver: ${name}, matchers: [via=${name}] }`).join()}]
receivers: [${names.map(receiver).join()}]
`;
}

describeWithProgram('email to a real Exim', 'exim4, as root', eximProgram(), () => {
  const cleanup = new AsyncDisposableStack();
  let exim: Exim;
  let slow: Exim;
  let rotating: Exim;
  let server: Server;

  async function fire(via: string, ...names: readonly string[]): Promise<void> {
    const alerts = names.map((alertname) => ({ labels: { alertname, via } }));
    await postJson(`${server.url}/api/v2/alerts`, alerts);
  }

  async function delivered(to: Exim, name: string, count = 1): Promise<readonly string[]> {
    const found = async (): Promise<readonly string[]> =>
      (await to.mails()).filter((mail) => mail.includes(`Subject: [FIRING:1] ${name}`));
    await eventually(async () => (await found()).length >= count, `${name} arrives`, LIMIT_MS);
    return found();
  }

  beforeAll(async () => {
    const stop = (each: Exim | Server): Promise<void> => each.stop();
    exim = cleanup.adopt(await Exim.start(), stop);
    rotating = cleanup.adopt(await Exim.start(), stop);
    // The effect of a reverse lookup of the client while the nameservers are unreachable.
    const settings = 'acl_smtp_connect = accept delay = 32s';
    slow = cleanup.adopt(await Exim.start({ settings }), stop);
    const config = configuration({
      starttls: `smarthost: "localhost:${exim.port}"`,
      implicit: `smarthost: "localhost:${exim.tlsPort}", force_implicit_tls: true`,
      rotating: `smarthost: "localhost:${rotating.port}"`,
      slow: `smarthost: "localhost:${slow.port}"`,
    });
    server = cleanup.adopt(await startServer({ program: subjectProgram(), config }), stop);
    // Fired here, so that the delay overlaps with the other tests.
    await fire('slow', 'SlowGreeting');
  });

  afterAll(() => cleanup.disposeAsync());

  it.each(['starttls', 'implicit'])('arrives over TLS, by host name: %s', async (via) => {
    await fire(via, `Via-${via}`);
    const [mail] = await delivered(exim, `Via-${via}`);
    expect(mail).toMatch(/with esmtps\s/);
    expect((await exim.log()).match(/ <= .*/g)?.at(-1)).toMatch(/SNI="?localhost/);
  });

  it('is not held for a queue run after the tenth message of a connection', async () => {
    for (let i = 10; i < 25; i++) {
      await fire('starttls', `Sequence${i}`);
      await delivered(exim, `Sequence${i}`);
    }
    expect(await exim.log()).not.toContain('no immediate delivery');
  });

  it('arrives once for each group of a burst that exceeds the connection limit', async () => {
    await fire('starttls', ...Array.from({ length: 80 }, (_, i) => `Burst${i}`));
    expect(await delivered(exim, 'Burst', 80)).toHaveLength(80);
  });

  it('arrives once after an email with a rejected recipient', async () => {
    // After the burst, the server's pool can hold every connection that the shared Exim allows.
    const unused = cleanup.adopt(await Exim.start(), (each) => each.stop());
    await expectDeliveryAroundRejections(unused.port, {}, () => unused.mails());
    expect(await unused.log()).toContain('rejected RCPT <gone@example.org>');
  });

  it('is retried until the server has a trusted certificate', async () => {
    await rotating.rotateCertificate({
      cert: fixture('client-a'),
      key: fixture('client-a-key'),
    });
    await fire('rotating', 'Rotation');
    await eventually(() => /certificate/.test(server.program.output), 'a TLS error', LIMIT_MS);
    expect(await rotating.mails()).toEqual([]);
    await rotating.rotateCertificate({ cert: fixture('sibling'), key: fixture('sibling-key') });
    expect(await delivered(rotating, 'Rotation')).toHaveLength(1);
  });

  it('waits for a greeting that takes more than 30 seconds', async () => {
    expect(await delivered(slow, 'SlowGreeting')).toHaveLength(1);
  });
});
