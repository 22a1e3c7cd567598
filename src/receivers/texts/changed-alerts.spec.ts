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
