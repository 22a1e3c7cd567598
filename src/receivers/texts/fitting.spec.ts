import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../base/testing/manual-clock.ts';
import { MemoryLogger } from '../../base/testing/memory-logger.ts';
import { UTC } from '../../go/zones/location.ts';
import { Pairs } from '../../labels/pairs.ts';
import type { FlushedAlert, Notification } from '../../notify/notifier.ts';
import { TemplateLibrary } from '../../templates/template-library.ts';
import { DEFAULT_TEMPLATES } from '../kinds.ts';
import { SLACK_MARKUP } from '../kinds/slack/markup.ts';
import type { Fits, Texts } from '../templating.ts';
import { aFlushedAlert, aNotification } from '../testing/notifications.ts';
import { EMAIL_COLORS } from './email-layout.ts';
import { NotificationTexts } from './notification-texts.ts';

const LIST = '{{ range .Alerts }}<{{ .Labels.instance }} {{ .Status }}>\n{{ end }}';

/** Renders `notification`; also returns the number of omitted alerts. */
function renderWith(
  notification: Notification,
  build: (texts: Texts) => string,
): { readonly text: string; readonly omitted: number; readonly logged: readonly string[] } {
  let omitted = 0;
  const logger = new MemoryLogger();
  const templating = new NotificationTexts({
    library: new TemplateLibrary(DEFAULT_TEMPLATES, [], {
      clock: new ManualClock(0),
      localZone: () => UTC,
      externalUrl: 'http://tocsin.example',
    }),
    externalUrl: 'http://tocsin.example',
    locateTemplate: () => '',
    logger,
    failures: { inc: () => undefined },
    omittedAlerts: { inc: (_labels: unknown, count?: number) => void (omitted += count ?? 1) },
    fallback: true,
  });
  const text = templating.render(notification, build);
  return { text, omitted, logged: logger.lines.map(({ message }) => message) };
}

const alert = (
  instance: string,
  severity: string,
  status: FlushedAlert['status'] = 'firing',
): FlushedAlert => aFlushedAlert(status, { alertname: 'Down', instance, severity });

const upTo =
  (limit: number): Fits =>
  (text) =>
    text.length <= limit;

describe('a message of the changed alerts that exceeds the size limit', () => {
  const unchanged = Array.from({ length: 100 }, (_, i) => alert(`old-${i}`, 'critical'));
  const changed = Array.from({ length: 100 }, (_, i) =>
    alert(`new-${i}`, i === 70 ? 'warning' : 'info'),
  );
  const notification = aNotification({ alerts: [...unchanged, ...changed], changed });
  const template = `{{ len .Alerts.Changed.Firing }} ${LIST.replace('.Alerts', '.Alerts.Changed')}`;

  it('lists the most urgent changed alerts, although the unchanged ones are more urgent', () => {
    const { text } = renderWith(notification, (texts) => texts.message(template, upTo(300)));
    expect(text).toMatch(/^100 (<new-\d+ firing>\n){5,}… and \d+ more/);
    expect(text).toContain('<new-70 firing>');
  });

  it('truncates the values of a changed alert that does not fit alone', () => {
    const long = alert('x'.repeat(1000), 'info');
    const group = aNotification({ alerts: [...unchanged, long], changed: [long] });
    const { text } = renderWith(group, (texts) => texts.message(template, upTo(300)));
    expect(text).toMatch(/^1 <x+… firing>\n/);
  });
});

describe('a message that exceeds the size limit', () => {
  const many = Array.from({ length: 500 }, (_, i) =>
    alert(`host-${i}`, i === 321 ? 'critical' : 'warning', i % 2 === 0 ? 'resolved' : 'firing'),
  );
  const notification = aNotification({ alerts: many, receiver: 'team-x' });

  it('lists as many alerts as fit, most severe first, and counts the rest', () => {
    const { text, omitted, logged } = renderWith(notification, (texts) =>
      texts.message(LIST, upTo(1000)),
    );
    const shown = text.match(/<host-\d+ \w+>/g) ?? [];
    expect(text.length).toBeLessThanOrEqual(1000);
    expect(shown.length).toBeGreaterThan(30);
    expect(shown.every((each) => each.endsWith('firing>'))).toBe(true);
    expect(shown).toContain('<host-321 firing>');
    expect(text).toMatch(
      new RegExp(
        `\n… and ${500 - shown.length} more: http://tocsin\\.example/#/alerts\\?receiver=team-x`,
      ),
    );
    expect(omitted).toBe(500 - shown.length);
    expect(logged).toHaveLength(1);
  });

  it('keeps the common labels of all alerts', () => {
    const template = `{{ .CommonLabels.Names }}{{ .Status }}${LIST}`;
    const { text } = renderWith(notification, (texts) => texts.message(template, upTo(1000)));
    expect(text).toMatch(/^\[alertname\]firing/);
  });

  it.each([1000, 300])('keeps the true counts within %i characters', (limit) => {
    const counts = '{{ len .Alerts }} {{ .Alerts.Firing | len }} {{ len .Alerts.Resolved }}';
    const alerts = many.map(({ status }, i) => alert(`${i}`.padEnd(250, 'x'), 'warning', status));
    const { text } = renderWith(aNotification({ alerts }), (texts) =>
      texts.message(`${counts} ${LIST}`, upTo(limit)),
    );
    expect(text).toMatch(/^500 250 250 </);
  });

  it('still renders a template that checks a count before indexing', () => {
    const guarded = '{{ if len .Alerts.Resolved }}{{ (index .Alerts.Resolved 0).Status }}{{ end }}';
    const { text } = renderWith(notification, (texts) => texts.message(guarded + LIST, upTo(1000)));
    expect(text).toMatch(/^<host-1 firing>/);
  });

  it('keeps the mentions of omitted alerts', () => {
    const template = `${LIST}{{ range .Alerts.Resolved }}<@{{ .Labels.severity }}>{{ end }}`;
    const { text } = renderWith(notification, (texts) =>
      texts.message(template, upTo(1000), { markup: SLACK_MARKUP }),
    );
    expect(text).toMatch(/\|… and \d+ more> <@warning>$/);
  });

  it.each([
    ['is too long', 'x'.repeat(2000)],
    ['fails', '{{ index .Alerts 999 }}'],
  ])('keeps the link and mentions, and escapes labels, if the template %s', (_what, template) => {
    const routeLabels = Pairs.of({ ack_url: 'http://t/ack/0f' });
    const alerts = [alert('log: <!channel>', 'critical')];
    const { text } = renderWith(aNotification({ alerts, routeLabels }), (texts) =>
      texts.message(`<!here> ${template}`, upTo(1000), { markup: SLACK_MARKUP }),
    );
    expect(text).toContain('instance=log: &lt;!channel&gt;');
    expect(text).toMatch(/\n<http:\/\/t\/ack\/0f\|Acknowledge>\n<!here>$/);
  });

  it('is unchanged if it fits', () => {
    const { text, omitted } = renderWith(notification, (texts) =>
      texts.message(LIST, upTo(100_000)),
    );
    expect(text.match(/<host/g)).toHaveLength(500);
    expect(text).not.toContain('more');
    expect(omitted).toBe(0);
  });

  it('is fully escaped in HTML', () => {
    const { text } = renderWith(notification, (texts) =>
      texts.htmlMessage('{{ range .Alerts }}<b>{{ .Labels.instance }}</b>{{ end }}', upTo(900)),
    );
    expect(text).toMatch(/<\/b><br>\n<a href="http:\S+&amp;filter=\S+">… and \d+ more<\/a>$/);
  });

  it('falls back to plain text if the template itself is too long', () => {
    const huge = `{{ range .Alerts }}${'x'.repeat(2000)}{{ end }}`;
    const { text } = renderWith(notification, (texts) => texts.message(huge, upTo(1000)));
    expect(text.length).toBeLessThanOrEqual(1000);
    expect(text).toMatch(/^\[FIRING:250\] .*\n.*size limit\nFiring:\n- alertname=Down/);
    expect(text).toMatch(/… and \d+ more$/);
  });

  it('truncates the long values of a single alert, keeping markup and the rest', () => {
    const alerts = [aFlushedAlert('firing', { alertname: 'Down', error: '磁<🔥'.repeat(1000) })];
    const template = '<i>{{ .CommonLabels.error }}</i><b>{{ .CommonLabels.alertname }}</b>';
    const { text, omitted, logged } = renderWith(aNotification({ alerts }), (texts) =>
      texts.htmlMessage(template, upTo(1000)),
    );
    expect(text).toMatch(/^<i>(磁|&lt;|🔥)+…<\/i><b>Down<\/b>$/u);
    expect(text.length).toBeGreaterThan(940);
    expect(text.length).toBeLessThanOrEqual(1000);
    expect(omitted).toBe(0);
    expect(logged).toEqual([expect.stringContaining('truncated')]);
  });

  it('never splits a character, even with a tiny limit', () => {
    const { text } = renderWith(notification, (texts) => texts.message(LIST, upTo(20)));
    expect(text).toMatch(/^\[FIRING:250\] Down.*…$/s);
    expect(text.length).toBeLessThanOrEqual(20);
  });
});

describe('a digest', () => {
  const group = (alertname: string, alerts: readonly FlushedAlert[]): Notification =>
    aNotification({
      alerts,
      receiver: 'chat',
      groupLabels: Pairs.of({ alertname, cluster: 'eu' }),
    });
  const digest = [
    group('DiskFull', [alert('a', 'warning'), alert('b', 'warning')]),
    group('Ended', [alert('c', 'critical', 'resolved')]),
    group('SiteDown', [alert('d', 'info'), alert('e', 'critical')]),
  ];
  const digestOf = (groups: readonly Notification[]): Notification =>
    aNotification({ alerts: groups.flatMap(({ alerts }) => alerts), digest: groups });
  const all = digestOf(digest);

  it('counts by severity and lists each group, most severe first, with a link', () => {
    const { text } = renderWith(all, (texts) => texts.message(LIST));
    expect(text).toBe(
      [
        '[FIRING] 3 alert groups: 1 critical, 2 warning, 1 info, 1 resolved',
        'View alerts: http://tocsin.example/#/alerts?receiver=team',
        '• critical: SiteDown eu (2): e: it is down',
        '• warning: DiskFull eu (2): a: it is down',
        '• resolved: Ended eu: c: it is down',
      ].join('\n'),
    );
  });

  it('has the layout of an alert email, in the color of the most severe group', () => {
    const htmlOf = (groups: readonly Notification[]): string =>
      renderWith(digestOf(groups), (texts) => texts.htmlMessage(LIST)).text;
    expect(htmlOf(digest)).toContain(`background-color: ${EMAIL_COLORS.critical}`);
    expect(htmlOf(digest.slice(0, 2))).toContain(`background-color: ${EMAIL_COLORS.warning}`);
    expect(htmlOf(digest.slice(1, 2))).toContain(`background-color: ${EMAIL_COLORS.good}`);
    expect(htmlOf(digest)).toMatch(/<a class="button" [^>]*>View alerts</);
    expect(htmlOf([group('<b>', [alert('a', 'info')])])).toContain('• info: &lt;b&gt; eu');
  });

  it('counts the groups that do not fit', () => {
    const { text } = renderWith(all, (texts) => texts.message(LIST, upTo(180)));
    expect(text.split('\n').slice(2)).toEqual([
      '• critical: SiteDown eu (2)',
      '… and 2 more groups',
    ]);
  });

  it('takes its attributes from the most severe group', () => {
    const { text } = renderWith(all, (texts) => texts.attribute('{{ .GroupLabels.alertname }}'));
    expect(text).toBe('SiteDown');
  });

  it('moves the mentions of the title that it replaces into the text', () => {
    const layout = { markup: SLACK_MARKUP, title: '<@{{ .GroupLabels.cluster }}> {{ .Status }}' };
    const { text } = renderWith(all, (texts) => texts.message('<!here> <@eu>', undefined, layout));
    expect(text.split('\n')[0]).toBe('<@eu> <!here>');
  });

  it('mentions only the groups that it lists', () => {
    const groups = Array.from({ length: 40 }, (_, i) => group(`user${i}`, [alert('a', 'info')]));
    const template = `<@{{ .GroupLabels.alertname }}|${'x'.repeat(50)}>`;
    const { text } = renderWith(aNotification({ digest: groups }), (texts) =>
      texts.message(template, upTo(1000), { markup: SLACK_MARKUP }),
    );
    expect(text).toContain('• info: user5');
    expect(text.match(/(?<=<@)user\d+/g)).toEqual(text.match(/(?<=info: )user\d+/g));
  });

  it('leaves groups for the next digest rather than dropping their mentions', () => {
    const groups = Array.from({ length: 60 }, (_, i) => group(`user${i}`, [alert('a', 'info')]));
    let listed: readonly Notification[] = [];
    const named = (shown: readonly Notification[]): void => void (listed = shown);
    const { text } = renderWith(aNotification({ digest: groups, named }), (texts) =>
      [...texts.mentionList(['@{{ .GroupLabels.alertname }}']), texts.message(LIST)].join(' '),
    );
    expect(text.match(/@user/g)).toHaveLength(50);
    expect(text).toMatch(/… and 10 more groups$/);
    expect(listed).toEqual(groups.slice(0, 50));
  });

  it('is sent to the destination of its groups', () => {
    const { text } = renderWith(all, (texts) => texts.required('#{{ .GroupLabels.cluster }}'));
    expect(text).toBe('#eu');
  });
});
