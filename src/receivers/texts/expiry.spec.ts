import { describe, expect, it } from '@jest/globals';
import { lifetimeMs } from '../../alerts/alert.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import type { TextProfile, Texts } from '../templating.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { realTemplating } from '../testing/templating.ts';
import { EMAIL_COLORS } from './email-layout.ts';
import { PLAIN_TEXT } from './markup.ts';

const COLOR = '{{ template "slack.default.color" . }}';
const templating = realTemplating();

const recovered = aFlushedAlert('resolved', { alertname: 'Down', instance: 'b' });
const { alert } = aFlushedAlert('resolved');
const expired: FlushedAlert = {
  status: 'resolved',
  alert: { ...alert, resendWithinMs: lifetimeMs(alert) },
};
const single = aNotification({ alerts: [expired] });
const mixed = aNotification({ alerts: [expired, recovered] });
const digest = { ...mixed, digest: [single, aNotification({ alerts: [recovered] })] };

const email = (texts: Texts): string => texts.htmlMessage('{{ template "email.default.html" . }}');
const title = (texts: Texts): string => texts.title('{{ template "__subject" . }}');
const color = (texts: Texts): string => texts.attribute(COLOR);
const message = (texts: Texts): string =>
  texts.message('{{ template "slack.default.text" . }}', undefined, { markup: PLAIN_TEXT });

function render(
  of: Notification,
  part: (texts: Texts) => string,
  profile?: Partial<TextProfile>,
): string {
  return templating.render(of, part, { isCompact: true, configured: new Set(), ...profile });
}

it('gives the time of the last receipt in an email, without any green', () => {
  const html = render({ ...single, language: 'zh', timeZone: 'Asia/Shanghai' }, email);
  expect(html).toContain('已停止上报 &#183; it is down');
  expect(html).toContain('最后一次收到：1月2日周五 11:04 CST');
  expect(html).not.toMatch(new RegExp(`已恢复|${EMAIL_COLORS.good}`));
});

it('distinguishes expired and recovered alerts in a compact message', () => {
  expect(render(mixed, message).split('\n')).toEqual([
    '[EXPIRED:1, RESOLVED:1] Down',
    'it is down',
    '• no longer reported: instance=a',
    '• resolved: instance=b',
    '1 no longer reported. Last received Friday 2 January 03:04 UTC, without a recovery. The sender may be down.',
  ]);
});

it('counts expired alerts in a digest', () => {
  expect(render(digest, title)).toBe(
    '[EXPIRED:1, RESOLVED:1] 2 alert groups: 1 no longer reported, 1 resolved',
  );
  expect(render(digest, message)).toContain('• no longer reported: Down');
  expect(render(digest, email)).not.toContain(EMAIL_COLORS.good);
});

it('replaces only the default green of compact messages and digests', () => {
  expect([render(single, color), render(digest, color)]).toEqual(['warning', 'warning']);
  expect(render(single, color, { isCompact: false })).toBe('good');
  expect(render(single, color, { configured: new Set([COLOR]) })).toBe('good');
});

it('keeps the word that a chat robot may require as its keyword', () => {
  expect(render(single, title)).toBe('[EXPIRED:1, RESOLVED:0] Down');
  expect(render({ ...single, language: 'zh' }, title)).toBe('[已过期:1, 已恢复:0] Down');
  expect(render({ ...single, digest: [single] }, title)).toContain('[EXPIRED:1, RESOLVED:0]');
});

it("marks an expiry in a compact email subject, but not in Alertmanager's", () => {
  const subject = (texts: Texts): string => texts.title('{{ template "email.default.subject" . }}');
  expect(render(single, subject)).toBe('[EXPIRED:1, RESOLVED:0] Down');
  expect(render(single, subject, { isCompact: false })).toMatch(/^\[RESOLVED\] Down/);
});

describe.each([
  'discord.default.message',
  'mattermost.default.text',
  'msteams.default.text',
  'msteamsv2.default.text',
  'rocketchat.default.text',
  'slack.default.text',
  'telegram.default.message',
  'webex.default.message',
  'wechat.default.message',
])('%s', (name) => {
  const note =
    '1 no longer reported. Last received Friday 2 January 03:04 UTC, without a recovery. The sender may be down.';
  const textOf = (notification: Notification, maxLength = Infinity): string =>
    render(
      notification,
      (texts) => texts.message(`{{ template "${name}" . }}`, (text) => text.length <= maxLength),
      { isCompact: false },
    );

  it('has a line about the alerts that are no longer reported', () => {
    expect(textOf(mixed).split('\n')).toContain(note);
  });

  it('keeps that line if the size limit omits those alerts', () => {
    const firing = Array.from({ length: 50 }, (_, i) => aFlushedAlert('firing', { id: `${i}` }));
    expect(textOf(aNotification({ alerts: [...firing, expired] }), 1500)).toContain(note);
  });

  it('has no such line after a recovery', () => {
    expect(textOf(aNotification({ alerts: [recovered] }))).not.toContain('no longer reported');
  });
});
