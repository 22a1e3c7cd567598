import { describe, expect, it } from '@jest/globals';
import { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import type { AnnouncedAcknowledgement, Announcement } from '../announcement.ts';
import type { Texts } from '../templating.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { realTemplating } from '../testing/templating.ts';
import { PLAIN_TEXT } from './markup.ts';

const MESSAGE = '{{ template "http.default.message" . }}';
const EMAIL = '{{ template "email.default.html" . }}';
const templating = realTemplating();

function alert(status: FlushedAlert['status'], index: number): FlushedAlert {
  const flushed = aFlushedAlert(status, { alertname: '宕机', 节点: String(index) });
  const annotations = Pairs.of({ summary: '无响应', runbook: 'http://runbooks.example' });
  return { status, alert: { ...flushed.alert, annotations } };
}

const ALERTS = [alert('firing', 1), alert('firing', 2), alert('resolved', 3)];

/** An escalation in which no label, annotation or name has Latin letters. */
const GROUP = aNotification({
  language: 'zh',
  groupLabels: Pairs.empty,
  routeLabels: Pairs.of({
    ack_url: 'http://tocsin.example/ack/0f',
    follow_up_of: '运维',
    follow_up: 'not acknowledged for 2m',
  }),
  alerts: ALERTS,
  acknowledged: new Set(ALERTS.slice(1, 2).map((each) => each.alert.labels)),
  responders: { paged: () => ['王芳'], failed: () => ['李雷'], onCall: () => ['韩梅'] },
});

function announcement(
  event: Announcement['event'],
  changes: Partial<AnnouncedAcknowledgement> = {},
): Announcement {
  const acknowledgement = {
    by: '王芳',
    takenOverFrom: undefined,
    comment: '处理中',
    remainingMs: Infinity,
    isWithdrawn: false,
    includesNew: true,
    paged: ['李雷'],
    alerts: ALERTS,
    ...changes,
  };
  return { ...GROUP, kind: 'announcement', event, acknowledgements: [acknowledgement] };
}

function compact(notification: Notification, build: (texts: Texts) => string): string {
  return templating.render(notification, build, { isCompact: true, configured: new Set() });
}

const chat = (notification: Notification): string =>
  compact(notification, (texts) => texts.message(MESSAGE, undefined, { markup: PLAIN_TEXT }));
const email = (notification: Notification): string =>
  compact(notification, (texts) => texts.htmlMessage(EMAIL));

/** The visible words, except for names that are never translated. */
function englishIn(text: string): readonly string[] {
  const visible = text.replace(/<style>.*<\/style>|<[^>]*>|http:\S+/gs, ' ');
  return visible.replace(/Tocsin|UTC|alertname|runbook/g, '').match(/[a-z]{2,}/gi) ?? [];
}

describe.each([
  ['a group', GROUP],
  [
    'a large group',
    { ...GROUP, alerts: Array.from({ length: 501 }, (_, i) => alert('firing', i)) },
  ],
  ['a digest', { ...GROUP, digest: [{ ...GROUP, language: undefined }] }],
  [
    'a digest of a group with two alert names',
    {
      ...GROUP,
      digest: [
        {
          ...GROUP,
          alerts: [...ALERTS, aFlushedAlert('firing', { alertname: '磁盘已满' })],
          language: undefined,
        },
      ],
    },
  ],
  ['an acknowledgement', announcement({ kind: 'acknowledged' })],
  ['a takeover', announcement({ kind: 'acknowledged' }, { takenOverFrom: '李雷', remainingMs: 1 })],
  ['an expiry', announcement({ kind: 'ended' })],
  ['a manual escalation', announcement({ kind: 'ended' }, { escalatedBy: '李雷' })],
  ['a handover', announcement({ kind: 'handover', schedule: '运维' })],
])('%s', (_title, notification) => {
  it.each(Object.entries({ chat, email }))('has no English in %s', (_medium, render) => {
    expect(englishIn(render(notification))).toEqual([]);
  });
});

it('writes a compact message in Chinese', () => {
  expect(chat(GROUP).split('\n').slice(0, 6)).toEqual([
    '[触发中:2, 已恢复:1] 宕机',
    '由 运维 升级：2m 内未确认。王芳 未响应。无法联系到 李雷。值班：韩梅',
    '无响应',
    '• 节点=1',
    '• 已确认: 节点=2',
    '• 已恢复: 节点=3',
  ]);
});

it('declares the language of an email, which selects the font', () => {
  expect(email(GROUP)).toContain('<html lang="zh">');
});

it.each(['email.default.subject', 'slack.default.text', 'telegram.default.message'])(
  "leaves Alertmanager's %s unchanged",
  (name) => {
    const render = (notification: Notification): string =>
      templating.render(notification, (texts) => texts.message(`{{ template "${name}" . }}`));
    expect(render(GROUP)).toBe(render({ ...GROUP, language: undefined }));
  },
);
