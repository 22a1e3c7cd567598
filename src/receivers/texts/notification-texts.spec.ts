import { describe, expect, it } from '@jest/globals';
import { Counter, Registry } from '@prometheus-io/client';
import { messageOf } from '../../base/errors.ts';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { UTC } from '../../go/zones/location.ts';
import { asRendered } from '../http/corrector.ts';
import { DEFAULT_TEMPLATES } from '../kinds.ts';
import { mailTexts } from '../kinds/email/mail-texts.ts';
import type { EmailConfig } from '../kinds/email/schema.ts';
import { mattermostPayload } from '../kinds/mattermost/payload.ts';
import { opsgenieRequests } from '../kinds/opsgenie/payload.ts';
import { opsgenieSchema } from '../kinds/opsgenie/schema.ts';
import { mattermostSchema } from '../kinds/mattermost/schema.ts';
import { slackSchema } from '../kinds/slack/schema.ts';
import { serializeBody, slackPayload } from '../kinds/slack/payload.ts';
import { snsPublication } from '../kinds/sns/payload.ts';
import { snsSchema } from '../kinds/sns/schema.ts';
import { telegramText } from '../kinds/telegram/payload.ts';
import { telegramSchema } from '../kinds/telegram/schema.ts';
import { wechatMessage } from '../kinds/wechat/payload.ts';
import { wechatSchema } from '../kinds/wechat/schema.ts';
import { Secret } from '../../base/secret.ts';
import type { Texts } from '../templating.ts';
import { configOf } from '../testing/configs.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import { AT_MENTION, PLAIN_TEXT } from './markup.ts';
import { NotificationTexts } from './notification-texts.ts';

const BROKEN = '{{ index .Alerts 99 }}';
const REASON = 'index out of range: 99';
const LOCATION = 'receivers[0].email_configs[1].text';

const URL_OF_HOOK = new Secret('http://service.example/hook');
const WITH_CHANNEL = { api_url: URL_OF_HOOK, channel: BROKEN };
const WITH_HOOK = { webhook_url: URL_OF_HOOK, channel: BROKEN };

const MAIL = {
  from: 'tocsin@example.com',
  to: 'a@example.com',
  headers: {},
  text: '',
  html: '{{ .Status }}',
} as unknown as EmailConfig;

interface Rendered {
  /** The rendered value or the error. */
  readonly result: unknown;
  readonly logged: readonly string[];
  readonly failures: number | undefined;
  readonly outcome: unknown;
}

async function making(
  build: (texts: Texts) => unknown,
  { fallback = true, alerts = 1 } = {},
): Promise<Rendered> {
  const logger = new MemoryLogger();
  const failures = new Counter({
    name: 'failures',
    help: 'x',
    labelNames: ['receiver', 'outcome'],
    registers: [new Registry()],
  });
  const library = new TemplateLibrary(DEFAULT_TEMPLATES, [], {
    clock: new ManualClock(0),
    localZone: () => UTC,
    externalUrl: 'http://alerts.example',
  });
  const locateTemplate = (receiver: string, template: string): string =>
    receiver === 'team' && template === BROKEN ? LOCATION : '';
  const texts = new NotificationTexts({
    library,
    externalUrl: 'http://alerts.example',
    locateTemplate,
    logger,
    failures,
    omittedAlerts: { inc: () => undefined },
    fallback,
  });
  const notification = aNotification({
    alerts: Array.from({ length: alerts }, (_, i) =>
      aFlushedAlert('firing', { alertname: 'Down', instance: `host-${i}`, more: 'm'.repeat(300) }),
    ),
  });
  let result: unknown;
  try {
    result = texts.render(notification, build);
  } catch (error) {
    result = messageOf(error);
  }
  return {
    result,
    logged: logger.lines.map(({ message }) => message),
    failures: (await failures.get()).values[0]?.value,
    outcome: (await failures.get()).values[0]?.labels as unknown,
  };
}

describe('a notification whose template fails', () => {
  it('falls back to plain text, and is logged and counted once', async () => {
    const { result, logged, failures, outcome } = await making((texts) => texts.message(BROKEN));
    expect(result).toMatch(/^\[FIRING:1\] alertname=Down\n.*its template failed: .*\n/);
    expect(outcome).toMatchObject({ outcome: 'plain' });
    expect(result).toContain('instance=host-0');
    expect(logged).toEqual(['Template failed; its value is replaced or omitted']);
    expect(failures).toBe(1);
  });

  it('names the template at the start, where truncation cannot remove it', async () => {
    const { result } = await making((texts) => texts.message(BROKEN), { alerts: 30 });
    expect(String(result).slice(0, 700)).toContain(REASON);
    expect(result).toContain('… and 10 more');
  });

  it('includes the location of the template in the configuration', async () => {
    const { result } = await making((texts) => texts.message(BROKEN));
    expect(result).toContain(`its template failed: ${LOCATION}: template: :1:3: executing`);
    const { result: other } = await making((texts) => texts.message(`${BROKEN} `));
    expect(other).toContain('its template failed: template: :1:3: executing');
  });

  it('is neither sent nor reported as sent if its destination cannot be rendered', async () => {
    const build = (texts: Texts): string => texts.message(BROKEN) + texts.required(BROKEN);
    const { result, logged, failures, outcome } = await making(build);
    expect(result).toBe(
      `${LOCATION}: template: :1:3: executing "" at <index .Alerts 99>: error calling index: ${REASON}`,
    );
    expect(outcome).toMatchObject({ outcome: 'unsent' });
    expect(logged).toEqual(['Template failed; notification not sent']);
    expect(failures).toBe(1);
  });

  it('is not sent if the fallback is disabled', async () => {
    const made = await making((texts) => texts.message(BROKEN), { fallback: false });
    expect(made.result).toContain(REASON);
    expect(made.logged).toEqual(['Template failed; notification not sent']);
    expect(made.outcome).toMatchObject({ outcome: 'unsent' });
    expect(made.failures).toBe(1);
  });
});

describe('the fallback keeps', () => {
  it('the subject and the other body of an email', async () => {
    const config = { ...MAIL, text: BROKEN, headers: { Subject: '{{ .Status }}!' } };
    const { result } = await making((texts) => mailTexts(config, texts));
    expect(result).toMatchObject({
      headers: { Subject: 'firing!' },
      html: 'firing',
      text: expect.stringContaining(REASON),
    });
  });

  it.each([
    ['title', ['fallback', 'pretext', 'text']],
    ['text', ['pretext']],
  ])("Slack's formatting only for the operator's text, if the %s fails", async (key, expected) => {
    const { message } = configOf(slackSchema, { api_url: URL_OF_HOOK, [key]: BROKEN });
    const { result } = await making((texts) => serializeBody(slackPayload(message, texts)));
    expect(JSON.parse(String(result))).toHaveProperty('attachments.0.mrkdwn_in', expected);
  });

  it('the group name and literal mentions in a field that may be the only text', async () => {
    const markup = { ...PLAIN_TEXT, mentions: AT_MENTION };
    const { result } = await making((texts) => texts.mentionText(`@ops ${BROKEN}`, markup));
    expect(result).toMatch(/^\[FIRING.*Down.* @ops$/);
  });
});

describe('the fallback omits', () => {
  it.each([
    [
      'slack',
      (texts: Texts) =>
        serializeBody(slackPayload(configOf(slackSchema, WITH_CHANNEL).message, texts)),
    ],
    [
      'mattermost',
      (texts: Texts) =>
        mattermostPayload(configOf(mattermostSchema, WITH_HOOK).message, texts, asRendered).body,
    ],
  ])('the channel of %s, whose webhooks have a default', async (_kind, build) => {
    const { result, outcome } = await making(build);
    expect(JSON.parse(String(result))).not.toHaveProperty('channel');
    expect(outcome).toMatchObject({ outcome: 'plain' });
  });

  it('a failing OpsGenie responder, and notifies the rest', async () => {
    const nobody = { id: '', name: '', username: '', type: 'team' };
    const config = configOf(opsgenieSchema, {
      api_key: new Secret('k'),
      api_url: 'http://service.example/',
      responders: [
        { ...nobody, name: BROKEN },
        { ...nobody, name: '{{ .GroupLabels.alertname }}' },
      ],
    });
    const { result } = await making((texts) =>
      opsgenieRequests(config, aNotification(), texts, asRendered),
    );
    const [request] = result as ReturnType<typeof opsgenieRequests>;
    expect(JSON.parse(request?.body ?? '')).toMatchObject({
      responders: [{ name: 'Down', type: 'team' }],
    });
  });
});

describe('the remaining recipients are notified if the template of one fails', () => {
  const some = (texts: Texts): string => texts.message(BROKEN);

  it('by email', async () => {
    const to = `a@example.com, ${BROKEN}, {{ join "," (stringSlice "b@example.com" "c@example.com") }}`;
    const config = { ...MAIL, to, headers: { 'Reply-To': BROKEN, Subject: 's' } };
    const { result } = await making((texts) => mailTexts(config, texts));
    expect(result).toMatchObject({ to: 'a@example.com, b@example.com,c@example.com' });
    expect(result).toHaveProperty('headers', { Subject: 's' });
  });

  it('by email, unless no recipient is left', async () => {
    const config = { ...MAIL, to: BROKEN };
    const { result } = await making((texts) => mailTexts(config, texts));
    expect(result).toContain(REASON);
  });

  it('by WeChat', async () => {
    const settings = {
      api_secret: new Secret('s'),
      corp_id: 'c',
      api_url: 'http://x/',
      agent_id: '1',
    };
    const config = configOf(wechatSchema, { ...settings, to_user: BROKEN, to_party: 'all' });
    const { result } = await making((texts) => wechatMessage(config, texts));
    expect(JSON.parse(String(result))).toMatchObject({ toparty: 'all' });
    const nobody = configOf(wechatSchema, { ...settings, to_user: BROKEN });
    expect((await making((texts) => wechatMessage(nobody, texts))).result).toContain(REASON);
  });

  it('by SNS, without the attribute', async () => {
    const config = configOf(snsSchema, {
      topic_arn: 'arn:aws:sns:eu-central-1:1:t',
      attributes: { [BROKEN]: 'x', good: 'y' },
    });
    const { result } = await making(
      (texts) => snsPublication(config, aNotification(), texts, asRendered).body,
    );
    expect(result).toContain('MessageAttributes.entry.1.Name=good');
    expect(result).not.toContain('entry.2');
  });

  it('and none is omitted if no recipient template fails', async () => {
    const config = { ...MAIL, to: 'a@example.com, {{ .GroupLabels.alertname }}' };
    const made = await making((texts) => [some(texts), mailTexts(config, texts).to]);
    expect(made.result).toHaveProperty('1', 'a@example.com, Down');
  });
});

it.each([
  ['MarkdownV2', '\\[FIRING:30\\] alertname\\=Down\n'],
  ['HTML', '[FIRING:30] alertname=Down\n'],
])('Telegram gets a truncated fallback that is escaped for %s', async (parse_mode, start) => {
  const settings = { bot_token: new Secret('t'), chat_id: 1, message: BROKEN, parse_mode };
  const config = configOf(telegramSchema, settings);
  const { result } = await making((texts) => telegramText(config, texts, '').text, { alerts: 30 });
  expect(String(result).slice(0, start.length)).toBe(start);
  expect(result).toContain(REASON);
  expect(result).toMatch(/\n… and \d+ more$/);
});
