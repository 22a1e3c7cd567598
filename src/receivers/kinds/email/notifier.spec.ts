import { afterEach, describe, expect, it } from '@jest/globals';
import { simpleParser } from 'mailparser';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { Pairs } from '../../../labels/pairs.ts';
import type { SendResult } from '../../../notify/notifier.ts';
import { groupKeyHash } from '../../payload/group-key-hash.ts';
import { aFlushedAlert, aNotification } from '../../testing/notifications.ts';
import { receiverDeps } from '../../testing/samples.ts';
import { type SmtpOptions, type SmtpServer, startSmtpServer } from '../../testing/smtp-server.ts';
import { failingTemplating, realTemplating } from '../../testing/templating.ts';
import { Opened } from '../../testing/using.ts';
import type { Templating } from '../../templating.ts';
import { EmailNotifier } from './notifier.ts';
import type { EmailConfig } from './schema.ts';
import { aLogin, anSmtpConfig } from './testing/senders.ts';

const opened = new Opened();
afterEach(() => opened.closeAll());

const { signal } = new AbortController();
const TO = 'a@example.org, B <b@example.org>';
const FROM = 'Alerts <am@example.org>';

interface Setting {
  readonly config?: Partial<EmailConfig>;
  readonly server?: SmtpOptions;
  readonly templating?: Templating;
  readonly clock?: ManualClock;
}

interface World {
  readonly server: SmtpServer;
  /** Creates another notifier with the same configuration, as a reload does. */
  readonly reloaded: () => EmailNotifier;
  readonly notifier: EmailNotifier;
}

async function world({ config, server: options, templating, clock }: Setting = {}): Promise<World> {
  const server = opened.add(await startSmtpServer({ auth: 'PLAIN', ...options }));
  const deps = receiverDeps(clock === undefined ? {} : { clock }, templating);
  const complete: EmailConfig = {
    smtp: anSmtpConfig(server.port, { auth: aLogin() }),
    to: TO,
    from: FROM,
    headers: { Subject: '{{ template "email.default.subject" . }}', To: TO, From: FROM },
    html: '{{ template "email.default.html" . }}',
    text: '',
    threading: undefined,
    ...config,
  };
  const reloaded = (): EmailNotifier => opened.add(new EmailNotifier(complete, deps));
  return { server, notifier: reloaded(), reloaded };
}

describe('email', () => {
  it('sends firing notifications', async () => {
    const { server, notifier } = await world({ config: { text: 'plain' } });
    expect(await notifier.notify(aNotification(), signal)).toEqual({ kind: 'sent' });
    const [mail] = server.mails;
    expect(mail).toMatchObject({ from: 'am@example.org', to: ['a@example.org', 'b@example.org'] });
    const parsed = await simpleParser(mail?.data ?? '');
    expect(parsed).toMatchObject({
      subject: 'email.default.subject (firing)',
      text: 'plain',
      html: 'email.default.html (firing)',
      from: { value: [{ name: 'Alerts', address: 'am@example.org' }] },
    });
    expect(parsed.to).toMatchObject({ text: 'a@example.org, "B" <b@example.org>' });
    expect(parsed.messageId).toMatch(/^<\d+\.\d+@alerts\.example>$/);
    expect(parsed.headers.has('references')).toBe(false);
  });

  it('separates the queues of different TLS settings, without changing the destination key', async () => {
    const destinationOf = async (requireTls: boolean) => {
      const { notifier } = await world({ config: { smtp: anSmtpConfig(587, { requireTls }) } });
      return notifier.destinationOf(aNotification());
    };
    const [plain, encrypted] = [await destinationOf(false), await destinationOf(true)];
    expect(plain.settings).not.toBe(encrypted.settings);
    expect(plain.key).toBe(encrypted.key);
  });

  it('closes its idle connection when it is closed', async () => {
    const { server, notifier } = await world({ clock: new ManualClock() });
    await notifier.notify(aNotification(), signal);
    await notifier.close();
    expect(server.conversations[0]?.lines.at(-1)).toBe('QUIT');
  });

  it('derives the Message-ID from the idempotency key and the content, not from the replica', async () => {
    const messageId = async (
      idempotencyKey: string,
      config: Partial<EmailConfig> = {},
    ): Promise<unknown> => {
      const { server, notifier } = await world({ config });
      await notifier.notify({ ...aNotification(), idempotencyKey }, signal);
      return (await simpleParser(server.mails[0]?.data ?? '')).messageId;
    };
    const id = await messageId('abc123');
    expect(id).toMatch(/^<[0-9a-f]{32}@example\.org>$/);
    expect(await messageId('abc123')).toBe(id);
    expect(await messageId('abc124')).not.toBe(id);
    expect(await messageId('abc123', { text: 'Seen from the north' })).not.toBe(id);
    expect(await messageId('abc123', { from: 'north@example.org' })).not.toBe(id);
  });

  it('dates a retry when it is sent, so that an inbox does not sort it into the past', async () => {
    const clock = new ManualClock(Date.parse('2026-03-02T02:00:00Z'));
    const { server, notifier } = await world({ clock });
    const notification = { ...aNotification(), idempotencyKey: 'abc123' };
    const aborted = await notifier.notify(notification, AbortSignal.abort(new Error('over')));
    expect(aborted).toMatchObject({ isOutcomeUnknown: true });
    await clock.advance(30 * 60_000);
    await notifier.notify(notification, signal);
    expect((await simpleParser(server.mails[0]?.data ?? '')).date).toEqual(new Date(clock.now()));
  });

  it('sends resolved notifications', async () => {
    const { server, notifier } = await world();
    const alerts = [aFlushedAlert('resolved')];
    await notifier.notify(aNotification({ alerts, reason: 'all alerts resolved' }), signal);
    expect(server.mails[0]?.data).toContain('Subject: email.default.subject (resolved)');
  });

  it.each([
    ['none', ''],
    ['daily', '2026-11-21'],
  ] as const)('has the threads of a group, by date: %s', async (threading, day) => {
    const clock = new ManualClock(new Date(2026, 10, 21, 12).getTime());
    const { server, notifier } = await world({ config: { threading }, clock });
    await notifier.notify(aNotification(), signal);
    const hash = groupKeyHash(aNotification()).slice(0, 16);
    expect(await simpleParser(server.mails[0]?.data ?? '')).toMatchObject({
      references: `<alert-${hash}-${day}@alertmanager>`,
      inReplyTo: `<alert-${hash}-${day}@alertmanager>`,
    });
  });

  it.each<[string, Partial<EmailConfig>, string]>([
    ['no recipient', { to: '' }, "parse 'to' addresses: no address"],
    [
      'a bad recipient',
      { to: 'root' },
      `parse 'to' addresses: invalid address at character 1: "root"`,
    ],
    [
      'a bad sender',
      { from: 'root' },
      `parse 'from' addresses: invalid address at character 1: "root"`,
    ],
    ['two senders', { from: TO }, "must be exactly one 'from' address (got: 2)"],
  ])('fails permanently with %s', async (_name, config, message) => {
    const { server, notifier } = await world({ config });
    const failed = { kind: 'failed', retry: false, reason: 'other', message };
    expect(await notifier.notify(aNotification(), signal)).toEqual(failed);
    expect(server.connections()).toBe(0);
  });

  it('uses the envelope recipients regardless of the To header', async () => {
    const headers = { Subject: 's', To: 'undisclosed', From: FROM };
    const { server, notifier } = await world({ config: { to: '"a b"@example.org', headers } });
    expect(await notifier.notify(aNotification(), signal)).toEqual({ kind: 'sent' });
    expect(server.mails[0]?.to).toEqual(['"a b"@example.org']);
    expect(server.mails[0]?.data).toContain('\r\nTo: undisclosed\r\n');
  });

  it('fails permanently if a template error has no fallback', async () => {
    const { notifier } = await world({ templating: failingTemplating });
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({
      retry: false,
      message: expect.stringContaining('template: x:1:2'),
    });
  });

  it('has a plain subject when its template fails', async () => {
    const config = { headers: { Subject: '{{ index .Alerts 99 }}' } };
    const { server, notifier } = await world({ templating: realTemplating(), config });
    const alerts = [aFlushedAlert(), aFlushedAlert(), aFlushedAlert('resolved')];
    const groupLabels = Pairs.of({ alertname: 'Down', job: 'db' });
    await notifier.notify(aNotification({ alerts, groupLabels }), signal);
    expect(server.mails[0]?.data).toContain('Subject: [FIRING:2, RESOLVED:1] Down db');
  });
});

describe('an email that exceeds the size limit of the server', () => {
  const config = { text: 'x'.repeat(2_000_000), html: '' };

  it('is shortened to an announced limit', async () => {
    const { server, notifier } = await world({ server: { announces: ['SIZE 300000'] }, config });
    expect(await notifier.notify(aNotification(), signal)).toEqual({ kind: 'sent' });
    expect(server.mails[0]?.data.length).toBeLessThan(300_000);
    expect(server.mails[0]?.data.length).toBeGreaterThan(100_000);
  });

  it('is shortened after a rejection, but the next one is whole if the limit was raised', async () => {
    let attempts = 0;
    const respond = (line: string): string | undefined =>
      line === 'mail' && ++attempts < 4 ? '552 5.3.4 message too big for system' : undefined;
    const { server, notifier } = await world({ server: { respond }, config });
    for (let i = 0; i < 2; i++)
      expect(await notifier.notify(aNotification(), signal)).toEqual({ kind: 'sent' });
    const [first = 0, second = 0] = server.mails.map(({ data }) => data.length);
    expect(first).toBeLessThan(300_000);
    expect(first).toBeGreaterThan(100_000);
    expect(second).toBeGreaterThan(2_000_000);
  });

  it('fails if the server accepts no size', async () => {
    const { server, notifier } = await world({ server: { announces: ['SIZE 10'] } });
    expect(await notifier.notify(aNotification(), signal)).toMatchObject({
      kind: 'failed',
      message: 'send MAIL command: Message size larger than allowed 10',
    });
    expect(server.mails).toEqual([]);
  });
});

describe('an email digest', () => {
  it('summarizes the groups in its subject and text', async () => {
    const digest = ['api', 'db'].map((job) =>
      aNotification({ groupKey: job, groupLabels: Pairs.of({ job }) }),
    );
    const { server, notifier } = await world({ templating: realTemplating() });
    const notification = aNotification({ digest, alerts: digest.flatMap(({ alerts }) => alerts) });
    expect(await notifier.notify(notification, signal)).toEqual({ kind: 'sent' });
    const parsed = await simpleParser(server.mails[0]?.data ?? '');
    expect(parsed.subject).toBe('[FIRING] 2 alert groups: 2 firing');
    expect(String(parsed.html).match(/•[^<]*/g)).toEqual([
      '• firing: Down api: a: it is down',
      '• firing: Down db: a: it is down',
    ]);
  });

  it('requires the same account and recipients', async () => {
    const to = '{{ template "owner" . }}';
    const { notifier } = await world({ config: { to } });
    const { notifier: other } = await world({ config: { to: 'b@example.org' } });
    const of = (made: EmailNotifier, status: 'firing' | 'resolved') =>
      made.destinationOf(aNotification({ alerts: [aFlushedAlert(status)] }));
    expect(of(notifier, 'firing').readBy).toBe('people');
    expect(of(notifier, 'firing')).toEqual(of(notifier, 'firing'));
    const keys = [of(notifier, 'firing'), of(notifier, 'resolved'), of(other, 'firing')];
    expect(new Set(keys.map(({ key }) => key)).size).toBe(3);
  });
});

describe('rejected recipients', () => {
  /** The results of repeated attempts to send one notification. */
  async function attempts(
    count: number,
    respond: NonNullable<SmtpOptions['respond']>,
  ): Promise<World & { readonly results: readonly SendResult[] }> {
    const clock = new ManualClock();
    const made = await world({ server: { respond }, clock });
    const results: SendResult[] = [];
    for (let i = 0; i < count; i++) {
      results.push(await made.notifier.notify(aNotification(), signal));
      await clock.advance(15 * 60_000);
    }
    return { ...made, results };
  }

  it.each(['450 4.2.0 come back', '550 5.7.1 no relay'])(
    'are the only ones retried after %s',
    async (reply) => {
      let requests = 0;
      const { server, results } = await attempts(2, (line) =>
        line.startsWith('RCPT TO:<b@') && requests++ === 0 ? reply : undefined,
      );
      expect(results).toEqual([
        {
          kind: 'failed',
          retry: true,
          reason: 'other',
          message: `send RCPT command: b@example.org: ${reply}`,
          isOutcomeUnknown: true,
        },
        { kind: 'sent' },
      ]);
      expect(server.mails.map(({ to }) => to)).toEqual([['a@example.org'], ['b@example.org']]);
      const ids = server.mails.map(({ data }) => /^Message-Id: .*$/m.exec(data)?.[0]);
      expect(new Set(ids).size).toBe(1);
    },
  );

  it('are remembered across a reload', async () => {
    let isLater = true;
    const { server, notifier, reloaded } = await world({
      server: { respond: (line) => (isLater && line.includes('<b@') ? '450 later' : undefined) },
    });
    await notifier.notify(aNotification(), signal);
    isLater = false;
    expect(await reloaded().notify(aNotification(), signal)).toEqual({ kind: 'sent' });
    expect(server.mails.map(({ to }) => to)).toEqual([['a@example.org'], ['b@example.org']]);
  });

  it('neither block the others nor cause duplicates if permanent', async () => {
    const { server, results } = await attempts(2, (line) =>
      line.startsWith('RCPT TO:<b@') ? '550 5.1.1 gone' : undefined,
    );
    expect(results).toEqual([
      expect.objectContaining({ kind: 'failed', retry: true }),
      {
        kind: 'sent',
        warnings: [{ code: 'other', detail: 'send RCPT command: b@example.org: 550 5.1.1 gone' }],
      },
    ]);
    expect(server.mails.map(({ to }) => to)).toEqual([['a@example.org']]);
  });

  it('are retried as in Alertmanager if nobody has the email', async () => {
    const { server, results } = await attempts(3, (line) =>
      line.startsWith('RCPT') ? '550 no' : undefined,
    );
    const message = 'send RCPT command: a@example.org: 550 no; b@example.org: 550 no';
    expect(results.at(-1)).toEqual({ kind: 'failed', retry: true, reason: 'other', message });
    expect(server.mails).toEqual([]);
  });
});

describe('a rejected email', () => {
  const resolved = aFlushedAlert('resolved');
  const missed = new Set([resolved.alert.labels]);
  const rejecting = (stage: string, reply: string): Promise<World> =>
    world({
      server: { respond: (line) => (line.startsWith(stage) ? reply : undefined) },
      templating: realTemplating(),
    });

  it.each([
    ['RCPT', '550 5.1.1 no such user', false],
    ['mail', '554 5.7.1 rejected by policy', false],
    ['RCPT', '450 4.2.0 greylisted', true],
    ['mail', '451 4.3.0 try again', true],
    ['AUTH', '535 5.7.8 wrong password', true],
  ])('of missed alerts: after %s gets %s, retry is %s', async (stage, reply, retry) => {
    const { notifier } = await rejecting(stage, reply);
    const result = await notifier.notify(
      aNotification({ alerts: [resolved], isOnlyMissed: true }),
      signal,
    );
    expect(result).toMatchObject({ kind: 'failed', retry });
  });

  it('is retried after a permanent reply if an alert also fires', async () => {
    const { notifier } = await rejecting('RCPT', '550 5.1.1 no such user');
    const alerts = [resolved, aFlushedAlert('firing', { alertname: 'Other' })];
    const result = await notifier.notify(aNotification({ alerts, missed }), signal);
    expect(result).toMatchObject({ kind: 'failed', retry: true });
  });

  it('falls back to its essential content once per flush, and is retried whole', async () => {
    let isRejecting = true;
    const { server, notifier } = await world({
      server: { respond: (line) => (isRejecting && line === 'mail' ? '554 5.7.1 no' : undefined) },
      config: { headers: { Subject: 'PAGE-P1' } },
      templating: realTemplating(),
    });
    for (const nowMs of [1, 1, 1, 2]) await notifier.notify(aNotification({ nowMs }), signal);
    expect(server.connections()).toBe(6);
    isRejecting = false;
    await notifier.notify(aNotification({ nowMs: 2 }), signal);
    expect(server.mails.at(-1)?.data).toContain('Subject: PAGE-P1');
  });
});

describe('the notifier contract for email', () => {
  it.each([
    ['a deadline', 'TimeoutError', 'contextDeadlineExceeded'],
    ['a stop', 'AbortError', 'contextCanceled'],
  ])('stops promptly after %s if the server hangs', async (_name, name, reason) => {
    const controller = new AbortController();
    const { notifier } = await world({
      server: {
        respond: (line) => {
          if (line !== 'mail') return undefined;
          controller.abort(Object.assign(new Error('over'), { name }));
          return null;
        },
      },
    });
    expect(await notifier.notify(aNotification(), controller.signal)).toEqual({
      isOutcomeUnknown: true,
      kind: 'failed',
      retry: true,
      reason,
      message: 'send mail: over',
    });
  });

  it('sends nothing once its signal has aborted', async () => {
    const { server, notifier } = await world();
    expect(
      await notifier.notify(aNotification(), AbortSignal.abort(new Error('over'))),
    ).toMatchObject({ kind: 'failed', retry: true });
    expect(server.connections()).toBe(0);
  });

  it.each([
    ['greeting', '421 4.7.0 too many concurrent SMTP connections', 'rateLimited'],
    ['MAIL', '450 4.7.1 Error: too much mail from 192.0.2.1', 'rateLimited'],
    ['MAIL', '432 4.3.2 Concurrent connections limit exceeded', 'rateLimited'],
    ['mail', '454 Throttling failure: Maximum sending rate exceeded.', 'rateLimited'],
    ['MAIL', '451 4.3.0 queue file write error', 'other'],
  ])('fails if the server responds to %s with %s, with reason %s', async (stage, reply, reason) => {
    const respond = (line: string): string | undefined =>
      line.startsWith(stage) ? reply : undefined;
    const { notifier } = await world({ server: { respond } });
    const result = await notifier.notify(aNotification(), signal);
    expect(result).toMatchObject({ kind: 'failed', retry: true, reason });
  });

  it.each([
    ['AUTH', { retry: true, reason: 'authError', pauseMs: 60_000 }],
    ['MAIL', { retry: true, reason: 'other' }],
    ['RCPT', { retry: true, reason: 'other' }],
    ['DATA', { retry: true, reason: 'other' }],
    ['mail', { retry: true, reason: 'other', isContentRejected: true }],
  ])(
    'fails with a short, redacted message if the server rejects %s: %j',
    async (stage, failure) => {
      const repeated = 'pass AHVzZXIAcGFzcw== '.repeat(1000);
      const { notifier } = await world({
        server: {
          respond: (line) => (line.startsWith(stage) ? `554 no: ${repeated}` : undefined),
        },
      });
      const result = await notifier.notify(aNotification(), signal);
      expect(result).toEqual({ kind: 'failed', message: expect.any(String), ...failure });
      const shown = JSON.stringify(result);
      expect(shown.length).toBeLessThan(5000);
      expect(shown).not.toMatch(/pass|AHVzZXIAcGFzcw/);
    },
  );
});
