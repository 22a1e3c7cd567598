import { describe, expect, it } from '@jest/globals';
import type { Notification } from '../../notify/notifier.ts';
import { EN } from '../../templates/translations/en.ts';
import type { Texts } from '../templating.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { realTemplating } from '../testing/templating.ts';
import { PLAIN_TEXT } from './markup.ts';
import { missedTextOf } from './missed-text.ts';

const ENGLISH = 'Could not be delivered in time, and already ended: Down · db2';
const CHINESE = '未能及时送达，现已结束：Down · db2';
const templating = realTemplating();

/** A group in which db1 fires, and these instances were missed. */
function groupOf(...instances: string[]): Notification {
  const ended = instances.map((instance) =>
    aFlushedAlert('resolved', { alertname: 'Down', instance }),
  );
  const alerts = [aFlushedAlert('firing', { alertname: 'Down', instance: 'db1' }), ...ended];
  return aNotification({ alerts, missed: new Set(ended.map(({ alert }) => alert.labels)) });
}

function call(name: string): string {
  return `{{ template "${name}" . }}`;
}

function message(template: string): (texts: Texts) => string {
  return (texts) => texts.message(template, undefined, { markup: PLAIN_TEXT });
}

function render(build: (texts: Texts) => string, isCompact = false) {
  return (notification: Notification): string =>
    templating.render(notification, build, { isCompact, configured: new Set() });
}

const slack = message(call('slack.default.text'));

describe.each<[string, (notification: Notification) => string, string]>([
  ['email', render((texts) => texts.htmlMessage(call('email.default.html'))), CHINESE],
  ['Slack', render(slack), ENGLISH],
  ['Rocket.Chat', render(message(call('rocketchat.default.text'))), ENGLISH],
  ['Teams', render(message(call('msteamsv2.default.text'))), ENGLISH],
  ['WeChat', render(message(call('wechat.default.message'))), ENGLISH],
  ['a compact message', render(slack, true), CHINESE],
  ['the plain-text fallback', render(message('{{ index .Alerts 9 }}')), CHINESE],
  [
    'a digest',
    ({ language, ...group }) => {
      const digest = [group, aNotification()];
      return render(slack)(aNotification({ digest, alerts: group.alerts, language }));
    },
    CHINESE,
  ],
])('the default text of %s', (_name, textOf, inChinese) => {
  it('names an alert that could not be delivered in time', () => {
    expect(textOf(groupOf('db2'))).toContain(ENGLISH);
    expect(textOf({ ...groupOf('db2'), language: 'zh' })).toContain(inChinese);
  });

  it('says nothing about an ordinary resolved alert', () => {
    expect(textOf(aNotification({ alerts: groupOf('db2').alerts }))).not.toContain('in time');
  });
});

it('counts the missed alerts that it does not name', () => {
  expect(missedTextOf(groupOf('a', 'b', 'c', 'd', 'e'), EN)).toMatch(/Down · c … and 2 more$/);
});

it('does not turn a label into a mention in Slack', () => {
  expect(render(slack)(groupOf('<!channel>'))).not.toContain('<!channel>');
});
