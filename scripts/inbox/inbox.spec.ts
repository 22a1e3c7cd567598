import { afterEach, beforeEach, expect, it } from '@jest/globals';
import { createTransport } from 'nodemailer';
import { eventually } from '../../test/support/eventually.ts';
import { httpRequest, postJson } from '../../test/support/http.ts';
import { freePort } from '../../test/support/ports.ts';
import { Inbox, MAX_MESSAGES } from './inbox.ts';
import { messageText } from './message-text.ts';

let inbox: Inbox;
beforeEach(async () => {
  inbox = await Inbox.start({ httpPort: 0, smtpPort: 0 });
});
afterEach(() => inbox.close());

const printedLines = (): string[] =>
  inbox.messages.flatMap((message) => messageText(message).split(/\n +/));
const firstBody = (): ReturnType<typeof httpRequest> =>
  httpRequest(`${inbox.url}/messages/${inbox.messages[0]?.id ?? ''}`);

async function sendEmail(
  subject: string,
  body: { html: string } | { text: string },
): Promise<void> {
  const mail = { from: 'tocsin@example.org', to: 'ops@example.org', subject, ...body };
  await createTransport(`smtp://${inbox.smtpAddress}`).sendMail(mail);
  await eventually(() => inbox.messages.some(({ title }) => title === subject), 'the email');
}

it('prints the path, sender, group and alerts of a webhook', async () => {
  const groupLabels = { alertname: 'DiskFull' };
  await postJson(`${inbox.url}/db/alice`, {
    externalURL: 'http://tocsin-1:9093',
    groupLabels,
    alerts: [
      { status: 'firing', labels: groupLabels, annotations: { summary: '磁盘已满\n\x1b[2J' } },
      { status: 'resolved', labels: { ...groupLabels, instance: 'db-2' }, annotations: {} },
    ],
  });
  expect(printedLines()).toEqual([
    'webhook to /db/alice from tocsin-1:9093: [FIRING:1, RESOLVED:1] alertname=DiskFull',
    '磁盘已满 [2J; instance=db-2 (resolved)',
  ]);
});

it.each(['{"blocks":[]}', '<b>not JSON</b>'])(
  'serves the custom payload %s as text',
  async (body) => {
    await httpRequest(`${inbox.url}/`, { method: 'POST', body });
    expect(printedLines()).toEqual(['webhook to /: custom payload', body]);
    expect((await firstBody()).headers['content-type']).toContain('text/plain');
  },
);

it('decodes an HTML email, names its sender and serves it in a sandbox', async () => {
  const html = '<a href="http://tocsin-2:9093/#/alerts?receiver=team">查看告警</a>';
  await sendEmail('磁盘已满', { html });
  expect(printedLines()).toEqual(['email to ops@example.org from tocsin-2:9093: 磁盘已满']);
  const { text, headers } = await firstBody();
  expect(text).toContain(html);
  expect(headers['content-security-policy']).toMatch(/^sandbox (?!.*allow-(scripts|same-origin))/);
});

it.each([{ Origin: 'https://example.org' }, { Origin: 'null' }, { Host: 'example.org' }])(
  'rejects requests with %j',
  async (headers) => {
    for (const method of ['GET', 'POST'])
      expect((await httpRequest(`${inbox.url}/messages`, { method, headers })).status).toBe(403);
    expect(inbox.messages).toEqual([]);
  },
);

it('ignores SMTP commands in the body of an HTTP request', async () => {
  const body = 'RCPT TO:<ops@example.org>\r\nDATA\r\nSubject: HTTP\r\n\r\n.\r\n';
  await expect(
    httpRequest(`http://${inbox.smtpAddress}`, { method: 'POST', body }),
  ).rejects.toThrow();
  await sendEmail('SMTP', { text: 'plain' });
  expect(printedLines()).toEqual(['email to ops@example.org: SMTP']);
});

it('drops the oldest message at the limit', async () => {
  for (let index = 0; index <= MAX_MESSAGES; index++) await postJson(`${inbox.url}/${index}`, {});
  expect([inbox.messages.length, inbox.messages[0]?.to]).toEqual([MAX_MESSAGES, '/1']);
});

it('releases the HTTP port if the SMTP port is in use', async () => {
  const ports = { httpPort: await freePort(), smtpPort: Number(new URL(inbox.url).port) };
  await expect(Inbox.start(ports)).rejects.toThrow('EADDRINUSE');
  await expect(httpRequest(`http://127.0.0.1:${ports.httpPort}`)).rejects.toThrow('ECONNREFUSED');
});
