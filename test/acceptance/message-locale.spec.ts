import { expect, it, jest } from '@jest/globals';
import { simpleParser } from 'mailparser';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { startSmtpServer } from '../../src/receivers/testing/smtp-server.ts';
import { eventually } from '../support/eventually.ts';
import { httpRequest, postJson } from '../support/http.ts';
import { startServer, tocsinProgram } from '../support/servers.ts';

jest.setTimeout(60_000);

const ON_CALL = `
page: { language: zh }
schedules:
  - name: ops
    location: Europe/Berlin
    rotations: [{ start: '2020-01-06T09:00', members: [alice] }]
receivers: [{ name: ops, on_call: { schedule: ops } }]
`;

const mainConfig = (smtpPort: number): string => `
global: { smtp_smarthost: '127.0.0.1:${smtpPort}', smtp_from: tocsin@example.org, smtp_require_tls: false }
route:
  receiver: team
  group_by: [alertname]
  group_wait: 0s
  routes: [{ receiver: ops, continue: true }, { receiver: team }]
receivers:
  - { name: team, email_configs: [{ to: team@example.org }] }
  - { name: alice, email_configs: [{ to: alice@example.org }] }
  - { name: ops }
`;

it("sends email in the language and time zone of `messages`, or in a schedule's time zone", async () => {
  await using cleanup = new AsyncDisposableStack();
  const smtp = cleanup.adopt(await startSmtpServer(), (each) => each.close());
  const directory = cleanup.use(await mkdtempDisposable(join(tmpdir(), 'tocsin-test-')));
  const file = join(directory.path, 'extensions.yml');
  await writeFile(file, ON_CALL);
  const server = await startServer({
    program: tocsinProgram(),
    config: mainConfig(smtp.port),
    flags: [`--config.extensions=${file}`],
  });
  cleanup.defer(() => server.stop());

  async function reload(messages: string): Promise<string> {
    await writeFile(file, `${ON_CALL}messages: ${messages}`);
    return (await httpRequest(`${server.url}/-/reload`, { method: 'POST' })).text;
  }
  /** The HTML bodies by mailbox. */
  async function emailsOf(alertname: string): Promise<Record<string, unknown>> {
    const alert = { labels: { alertname }, startsAt: '2026-01-01T00:00:00Z' };
    await postJson(`${server.url}/api/v2/alerts`, [alert]);
    const subject = `Subject: [FIRING:1] ${alertname}`;
    const received = () => smtp.mails.filter(({ data }) => data.includes(subject));
    await eventually(() => received().length === 2, 'two emails');
    const bodies = received().map(
      async ({ to, data }) => [to.join(), (await simpleParser(data)).html] as const,
    );
    return Object.fromEntries(await Promise.all(bodies));
  }

  expect(await emailsOf('First')).toEqual({
    'team@example.org': expect.stringContaining('Since Thursday 1 January 00:00 UTC'),
    'alice@example.org': expect.stringContaining('Since Thursday 1 January 01:00 CET'),
  });

  expect(await reload('{ language: zh, time_zone: Asia/Shanghai }')).toBe('');
  expect(await emailsOf('Second')).toEqual({
    'team@example.org': expect.stringContaining('开始于 1月1日周四 08:00 CST'),
    'alice@example.org': expect.stringContaining('开始于 1月1日周四 01:00 CET'),
  });

  expect(await reload('{ language: cn }')).toMatch(/messages\.language: .*expected en or zh/);
  for (const zone of ['Asia/Beijing', 'Local', 'UTC+8'])
    expect(await reload(`{ time_zone: ${zone} }`)).toMatch(
      /messages\.time_zone: .*expected an IANA time zone/,
    );
});
