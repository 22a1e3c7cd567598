import { describe, expect, it } from '@jest/globals';
import type { Notification } from '../../notify/notifier.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { realTemplating } from '../testing/templating.ts';
import { AT_MENTION, PLAIN_TEXT } from './markup.ts';

const OWNERS = '{{ range .Alerts.Changed }}@{{ .Labels.owner }} {{ end }}';

const templating = realTemplating();

/** A notification with an alert for each owner. The last one has changed. */
function groupOf(...owners: string[]): Notification {
  const alerts = owners.map((owner) => aFlushedAlert('firing', { alertname: 'Down', owner }));
  return aNotification({ groupKey: owners.join(), alerts, changed: alerts.slice(-1) });
}

describe('.Alerts.Changed', () => {
  const group = groupOf('ann', 'bob');

  it('has all alerts if max_alerts has removed the changed ones', () => {
    const limited = { ...group, alerts: group.alerts.slice(0, 1) };
    expect(templating.renderOne(limited, OWNERS)).toBe('@ann ');
  });

  it('is not visible in JSON or printed data', () => {
    const template = '{{ toJson . }} {{ printf "%+v %#v" .Alerts .Alerts }}';
    const text = templating.renderOne(group, template);
    expect(text).toContain('"owner":"bob"');
    expect(text).not.toMatch(/changed/i);
    expect(text).toBe(templating.renderOne({ ...group, changed: [] }, template));
  });

  it('selects the mentions of each group in a digest', () => {
    const digest = [group, groupOf('cat', 'dan')];
    const notification = aNotification({ digest, alerts: digest.flatMap(({ alerts }) => alerts) });
    const markup = { ...PLAIN_TEXT, mentions: AT_MENTION };
    expect(templating.render(notification, (texts) => texts.mentionText(OWNERS, markup))).toBe(
      '@bob @dan',
    );
  });
});

describe('"N more" in a message about 60 changed alerts among 200', () => {
  const alerts = Array.from({ length: 200 }, (_, i) =>
    aFlushedAlert(i < 140 ? 'firing' : 'resolved', { alertname: 'Down', host: `db${i}` }),
  );
  const group = aNotification({ alerts, changed: alerts.slice(140) });
  const list = (source: string): string => `{{ range ${source} }}- {{ .Labels.host }}\n{{ end }}`;

  it.each([
    ['the changed ones', list('.Alerts.Changed.Resolved'), 60],
    [
      'the changed ones, with facts about all',
      `{{ (index .Alerts 0).Labels.alertname }} {{ len .Alerts }}\n${list('.Alerts.Changed')}`,
      60,
    ],
    ['all', list('.Alerts'), 200],
    [
      'all, and marks for the changed ones',
      `{{ range .Alerts.Changed }}*{{ end }}\n${list('.Alerts')}`,
      200,
    ],
  ])('completes a list of %s', (_name, template, total) => {
    const text = templating.render(group, (texts) =>
      texts.message(template, ({ length }) => length <= 300),
    );
    const more = Number(/… and (\d+) more/.exec(text)?.[1]);
    expect(text.split('- db').length - 1 + more).toBe(total);
  });
});
