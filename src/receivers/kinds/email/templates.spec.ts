import { describe, expect, it } from '@jest/globals';
import { ManualClock } from '../../../base/testing/manual-clock.ts';
import { UTC } from '../../../go/zones/location.ts';
import { LabelSet } from '../../../labels/label-set.ts';
import { parseMatchersUtf8 } from '../../../labels/matchers/matcher-utf8.ts';
import { Pairs } from '../../../labels/pairs.ts';
import { EXPORTER_TEXT, RULE_SET_ALERTS } from '../../../labels/testing/rule-set-alerts.ts';
import { sampleNotifications } from '../../../templates/sample-data.ts';
import { TemplateLibrary } from '../../../templates/template-library.ts';
import type { TemplateInput } from '../../../templates/values/notification-data.ts';
import { DEFAULT_TEMPLATES } from '../../kinds.ts';
import { aFlushedAlert } from '../../testing/notifications.ts';

const NOW_MS = Date.parse('2026-01-01T00:00:00Z');

const SILENCE_OF_ONE_ALERT = /silences\/new\?filter=[^&"]*"/g;

const LABELS: Readonly<Record<string, string>> = {
  alertname: 'Disk "full" & more',
  'odd name': '<b>\\d+ {a="b"}',
  path: "C:\\it's, ü",
};

function mail(
  change: (sample: TemplateInput) => TemplateInput = (sample) => sample,
  part: 'html' | 'subject' = 'html',
): string {
  const templates = new TemplateLibrary(DEFAULT_TEMPLATES, [], {
    clock: new ManualClock(NOW_MS),
    localZone: () => UTC,
    externalUrl: 'http://tocsin.example.com/x',
  });
  const [sample] = sampleNotifications('team', NOW_MS);
  if (sample === undefined) throw new Error('there is no sample');
  const template = `{{ template "email.default.${part}" . }}`;
  const data = templates.data(change(sample));
  return part === 'html'
    ? templates.executeHtml(template, data)
    : templates.executeText(template, data);
}

/** The first sample alert, with labels and annotations that attempt HTML injection. */
function odd(sample: TemplateInput): TemplateInput {
  const alerts = sample.alerts.slice(0, 1).map(({ status, alert }) => ({
    status,
    alert: {
      ...alert,
      labels: LabelSet.of(LABELS),
      annotations: Pairs.of({
        '<i>': '</td><script>x</script>',
        link: 'javascript:alert(1)',
      }),
      generatorUrl: 'javascript:alert(1)',
    },
  }));
  return { ...sample, alerts };
}

function hrefs(html: string): readonly string[] {
  return [...html.matchAll(/href="([^"]*)"/g)].map(([, href = '']) =>
    href.replaceAll('&amp;', '&'),
  );
}

/** An email with one firing alert for each label set. */
function mailOf(...labelSets: readonly Readonly<Record<string, string>>[]): string {
  const alerts = labelSets.map((labels) => aFlushedAlert('firing', labels));
  return mail((sample) => ({ ...sample, groupLabels: Pairs.empty, alerts }));
}

describe('the heading of the HTML email', () => {
  const summarized = (
    status: 'firing' | 'resolved',
    severity: string,
    summary: string,
  ): TemplateInput['alerts'][number] => {
    const { alert } = aFlushedAlert(status, { alertname: 'Errors', severity });
    return { status, alert: { ...alert, annotations: Pairs.of({ summary }) } };
  };
  const linesOf = (changes: Partial<TemplateInput>): readonly string[] => {
    const [, body = ''] = mail((sample) => ({ ...sample, ...changes })).split('</head>');
    return Array.from(body.matchAll(/<div[^>]*>([^<]*)/g), ([, text = '']) => text);
  };

  it('leads with the summary of the most severe firing alert', () => {
    const alerts = [
      summarized('resolved', 'critical', 'Over'),
      summarized('firing', 'warning', 'Slow'),
      summarized('firing', 'critical', 'Down'),
    ];
    expect(linesOf({ alerts }).slice(0, 2)).toEqual([
      'Down',
      '2 firing, 1 resolved &#183; critical &#183; Errors',
    ]);
  });

  it('repeats a summary below only if it was truncated', () => {
    const long = 'x'.repeat(151);
    for (const summary of ['Down', long]) {
      const lines = linesOf({ alerts: [summarized('firing', 'critical', summary)] });
      expect(lines.filter((line) => line === summary)).toHaveLength(1);
    }
  });

  const annotated = (
    labels: Readonly<Record<string, string>>,
    annotations: Readonly<Record<string, string>>,
  ): TemplateInput['alerts'][number] => {
    const { alert, status } = aFlushedAlert('firing', { alertname: 'Errors', ...labels });
    return { status, alert: { ...alert, annotations: Pairs.of(annotations) } };
  };

  it.each([
    ['a message', { message: 'Too many' }, 'Too many'],
    ['a description', { description: 'Too many' }, 'Too many'],
    ['no label dump', { description: 'Too many\n  VALUE = 3\n  LABELS = map[]' }, 'Too many'],
    ['the summary, even if it omits the object', { summary: 'Bad', message: 'On a' }, 'Bad'],
    ['the name of an alert without annotations', {}, 'Errors'],
  ])('leads with %s', (_, annotations, headline) => {
    expect(linesOf({ alerts: [annotated({ pod: 'a' }, annotations)] })[0]).toBe(headline);
  });

  it('has the name and runbook of the most urgent alert', () => {
    const alerts = ['warning', 'critical'].map((severity) =>
      annotated({ alertname: `${severity}-rule`, severity }, { runbook: `http://x/${severity}` }),
    );
    expect(linesOf({ alerts }).slice(0, 2)).toEqual([
      'critical-rule &#43;1 more',
      '2 firing &#183; critical',
    ]);
    expect(hrefs(mail((sample) => ({ ...sample, alerts })))[0]).toBe('http://x/critical');
  });

  it('counts the alerts with other names after the name', () => {
    const alerts = [
      annotated({ severity: 'critical' }, { summary: 'Too many' }),
      annotated({ alertname: 'DiskFull' }, { summary: 'Full' }),
    ];
    expect(linesOf({ alerts }).slice(0, 2)).toEqual([
      'Too many',
      '2 firing &#183; critical &#183; Errors &#43;1 more',
    ]);
  });

  it('keeps descriptions and messages out of the small print', () => {
    const alerts = ['a', 'b'].map((pod) =>
      annotated({ pod }, { summary: 'Bad', description: `On ${pod}`, message: 'Call us' }),
    );
    const html = mail((sample) => ({ ...sample, alerts }));
    for (const text of ['On a', 'On b', 'Call us'])
      expect(html).toContain(`<div class="prose">${text}</div>`);
  });

  it('keeps a label dump in small print', () => {
    const alerts = [annotated({}, { summary: 'Bad', description: 'Too many\n  VALUE = 3' })];
    expect(mail((sample) => ({ ...sample, alerts }))).toContain(
      '<div class="prose">Too many</div><div class="small prose">VALUE = 3</div>',
    );
  });

  it('says that all alerts have resolved', () => {
    const alerts = [summarized('resolved', 'critical', 'Down')];
    expect(linesOf({ alerts })[0]).toBe('Resolved &#183; Down');
  });

  it('says who did not answer', () => {
    const routeLabels = Pairs.of({ follow_up_of: 'ops', follow_up: 'not acknowledged for 2m' });
    expect(linesOf({ routeLabels, unanswered: 'No answer from alice' })[1]).toBe(
      'Escalated from ops: not acknowledged for 2m. No answer from alice',
    );
  });

  it('names the object and not the exporter', () => {
    const wrong = RULE_SET_ALERTS.filter(({ labels, object }) => {
      const [heading = ''] = mailOf(labels).split('<a ');
      return EXPORTER_TEXT.test(heading) || !object.every((value) => heading.includes(value));
    });
    expect(wrong).toEqual([]);
  });

  it.each([
    [['warning', 'critical'], '#b3261e'],
    [['info', 'warning'], '#8a5a00'],
    [['info'], '#3d5a80'],
    [['unknown'], '#b3261e'],
  ])('has the color of the highest severity among %j', (severities, color) => {
    expect(mailOf(...severities.map((severity) => ({ severity })))).toContain(
      `background-color: ${color}`,
    );
  });
});

describe('the email of a manual page', () => {
  const page = (status: 'firing' | 'resolved'): TemplateInput['alerts'][number] => {
    const { alert } = aFlushedAlert(status, {
      alertname: 'ManualPage',
      page_id: '2de54a',
      team: 'shop',
    });
    const annotations = Pairs.of({
      summary: 'Checkout <is>\ndown',
      source_alert_id: 'manual page/id/shop:2de54a',
    });
    return { status, alert: { ...alert, annotations, startsAtMs: NOW_MS } };
  };
  const other = (startsAtMs: number): TemplateInput['alerts'][number] => ({
    status: 'firing',
    alert: { ...aFlushedAlert('firing', { alertname: 'Down' }).alert, startsAtMs },
  });

  it('leads with the message instead of the ID', () => {
    const html = mail((sample) => ({ ...sample, alerts: [page('firing')] }));
    const [heading] = html.split('<a ');
    expect(heading).toContain('>Checkout &lt;is&gt; down</div>');
    expect(heading).toContain('team=shop');
    expect(heading).not.toContain('2de54a');
    expect(html).not.toContain('source_alert_id');
  });

  it.each([
    ['alone', [page('firing')], /^\[FIRING:1\] Checkout <is> down$/],
    ['resolved', [page('resolved')], /^\[RESOLVED\] Checkout <is> down$/],
    ['after another alert', [other(NOW_MS - 1), page('firing')], /^\[FIRING:2\] Checkout/],
    ['before another alert', [page('firing'), other(NOW_MS + 1)], /^\[FIRING:2\] InstanceDown/],
    ['resolved beside a firing alert', [page('resolved'), other(0)], /^\[FIRING:1\] InstanceDown/],
  ])('titles the email only if it is the news: %s', (_, alerts, subject) => {
    expect(mail((sample) => ({ ...sample, alerts }), 'subject')).toMatch(subject);
  });
});

describe('the sections of the HTML email', () => {
  type Texts = Readonly<Record<string, string>>;
  const PODS = ['cart-1', 'cart-2', 'cart-3', 'cart-4'];
  const alertOf = (labels: Texts, annotations: Texts = {}): TemplateInput['alerts'][number] => {
    const { alert, status } = aFlushedAlert('firing', { alertname: 'NotReady', ...labels });
    return { status, alert: { ...alert, annotations: Pairs.of(annotations), generatorUrl: '' } };
  };
  /** The lines of text in each section. */
  const sectionsOf = (alerts: TemplateInput['alerts']): readonly (readonly string[])[] =>
    mail((sample) => ({ ...sample, alerts }))
      .split(/<td class="rule[^>]*>/)
      .slice(1, -1)
      .map((cell) =>
        cell
          .replace(/<[^>]*>/g, '')
          .replaceAll('&#183;', '·')
          .split('\n')
          .filter((line) => line !== '' && !line.startsWith('Since ')),
      );

  it('show what alerts share once, most severe first', () => {
    const warnings = PODS.map((pod) =>
      alertOf(
        { pod, severity: 'warning', zone: 'a', uid: `id-${pod}` },
        { summary: 'Not ready', description: `Pod ${pod} is pending`, runbook: 'Call us' },
      ),
    );
    expect(sectionsOf([...warnings, alertOf({ pod: 'db', severity: 'critical' })])).toEqual([
      ['Firing · critical', 'pod=db'],
      [
        'Firing · warning (4)',
        'Not ready',
        'Pod {pod} is pending',
        'runbook: Call us',
        'zone=a',
        ...PODS.map((pod) => `pod=${pod} Silence`),
      ],
    ]);
  });

  it('keep a text with a URL on the line of its alert', () => {
    const alerts = PODS.map((pod) => alertOf({ pod }, { description: `https://logs.test/${pod}` }));
    expect(sectionsOf(alerts)[0]).toEqual(
      expect.arrayContaining(PODS.map((pod) => `https://logs.test/${pod}`)),
    );
  });

  it('name the host of a container that has no pod', () => {
    const alerts = PODS.map((name, i) => alertOf({ job: 'cadvisor', name, instance: `host-${i}` }));
    expect(sectionsOf(alerts)[0]?.join()).toContain('instance=host-3');
  });

  it.each([
    ['job', (i: number) => ({ job: `blackbox-${i}`, instance: `host-${i}` })],
    [
      'pod',
      (i: number) => ({
        job: 'shop/redis',
        pod: `redis-${i}-exporter`,
        instance: `10.0.0.${i}:9121`,
      }),
    ],
  ])("list the exporter's %s if it differs", (name, labelsOf) => {
    const labels = PODS.map((_, i): Record<string, string> => labelsOf(i));
    const text = sectionsOf(labels.map((each) => alertOf(each)))[0]?.join();
    for (const each of labels) expect(text).toContain(`${name}=${each[name]}`);
  });

  it('keep a text with a value on the line of its alert', () => {
    const alerts = PODS.map((pod, i) => alertOf({ pod }, { description: `${pod} uses ${i}0%` }));
    expect(sectionsOf(alerts)[0]).toEqual(
      expect.arrayContaining(['cart-1 uses 00%', 'cart-4 uses 30%']),
    );
  });

  it('keep only the value of a label dump on each line', () => {
    const alerts = PODS.map((pod, i) =>
      alertOf({ pod }, { description: `Full\n  VALUE = 9${i}\n  LABELS = map[pod:${pod}]` }),
    );
    expect(sectionsOf(alerts)[0]?.slice(1, 4)).toEqual([
      'Full',
      'pod=cart-1 Silence',
      'VALUE = 90',
    ]);
  });

  it("show the exporter's labels if nothing else tells the alerts apart", () => {
    const alerts = ['a', 'b'].map((uid) => alertOf({ pod: 'cart-1', uid }));
    expect(sectionsOf(alerts)[0]).toContain('uid=b Silence');
  });

  it('escape the content of a line, and link to its own URLs', () => {
    const alerts = PODS.map((pod, i) =>
      alertOf(
        { '<i>': `<b>${pod}` },
        { summary: `<b>${i}`, '<b>': `<i>${i}`, graph: `http://x/${i}` },
      ),
    );
    const html = mail((sample) => ({ ...sample, alerts }));
    expect(html).not.toMatch(/<b>|<i>/);
    expect(html).toContain('<a href="http://x/3">graph</a>');
  });
});

describe('the HTML email of a large group', () => {
  type Alerts = TemplateInput['alerts'];
  const alertsOf = (
    count: number,
    alertname: string,
    severity: string,
    status: 'firing' | 'resolved' = 'firing',
  ): Alerts =>
    Array.from({ length: count }, (_, i) =>
      aFlushedAlert(status, { alertname, severity, pod: `${alertname}-${i}` }),
    );
  const warnings = alertsOf(4, 'NotReady', 'warning');
  const critical = alertsOf(1, '<Full>', 'critical');
  const resolved = alertsOf(2, 'Slow', 'critical', 'resolved');
  const alerts = [...resolved, ...warnings, ...critical];
  const linesOf = (changes: Partial<TemplateInput>): readonly string[] =>
    (mail((sample) => ({ ...sample, alerts, ...changes })).split('</head>')[1] ?? '')
      .replaceAll('</td><td>', ' ')
      .replace(/<[^>]*>/g, '')
      .replaceAll('&#183;', '·')
      .split('\n')
      .filter((line) => line !== '');
  const overviewOf = (changes: Partial<TemplateInput>): readonly string[] => {
    const lines = linesOf(changes);
    const end = lines.findIndex((line) => /^(Firing|触发中)/.test(line));
    const start = lines.findIndex((line) => /^(View alerts|查看告警)/.test(line));
    return lines.slice(start + 1, end).filter((line) => line !== 'it is down');
  };

  it('begins with the names and counts, most urgent first', () => {
    expect(overviewOf({})).toEqual([
      '1 &lt;Full&gt; critical',
      '4 NotReady warning',
      '2 Slow resolved',
    ]);
  });

  it('counts the alerts beyond 15 names', () => {
    const many = Array.from({ length: 17 }, (_, i) => alertsOf(2, `Rule${i}`, 'info')).flat();
    expect(overviewOf({ alerts: many }).slice(14)).toEqual(['2 Rule14 info', ' … and 4 more']);
  });

  it.each([
    ['a small group', [...warnings, ...critical]],
    ['alerts with one name', alertsOf(50, 'NotReady', 'warning')],
  ])('has no such list for %s', (_, group) => {
    expect(overviewOf({ alerts: group })).toEqual([]);
  });

  it('marks the new alerts in a later message, but not in its subject', () => {
    const changed = [...resolved, ...warnings.slice(2, 3), ...critical];
    expect(linesOf({ changed }).filter((line) => /new/i.test(line))).toEqual([
      '5 firing (2 new), 2 resolved · critical · &lt;Full&gt; &#43;6 more',
      '1 &lt;Full&gt; critical 1 new',
      '4 NotReady warning 1 new',
      'Firing · critical · &lt;Full&gt; New',
      'New pod=NotReady-2 Silence',
    ]);
    expect(overviewOf({ changed, language: 'zh' })[1]).toBe('4 NotReady warning 1 条新增');
    expect(mail((sample) => ({ ...sample, alerts, changed }), 'subject')).toBe(
      mail((sample) => ({ ...sample, alerts }), 'subject'),
    );
  });

  it.each([
    ['a first message', alerts],
    ['a repeat', []],
  ])('marks nothing in %s', (_, changed) => {
    expect(linesOf({ changed }).join()).not.toMatch(/new/i);
  });

  it('shows the date of a section once, unless its alerts began on different days', () => {
    const timesOf = (...hours: number[]): readonly string[] => {
      const group = warnings.slice(0, hours.length).map(({ alert, status }, i) => ({
        status,
        alert: { ...alert, startsAtMs: NOW_MS + (hours[i] ?? 0) * 3_600_000 },
      }));
      return linesOf({ alerts: group }).flatMap((line) => /.*(January|UTC)/.exec(line)?.[0] ?? []);
    };
    expect(timesOf(2, 1)).toEqual(['Thursday 1 January', 'Since 02:00 UTC', 'Since 01:00 UTC']);
    expect(timesOf(25, 1)).toEqual([
      'Since Friday 2 January 01:00 UTC',
      'Since Thursday 1 January 01:00 UTC',
    ]);
  });
});

describe('the HTML email', () => {
  it.each([1, 2, 7])('omits names like __values__ from %i alerts, except in links', (count) => {
    const alerts = Array.from({ length: count }, (_, i) => {
      const labels = { alertname: `A${i >> 1}`, pod: `p${i}`, __org__: '1', __uid__: `u${i}` };
      const { alert, status } = aFlushedAlert('firing', { ...labels, __rule__: `r${i >> 1}` });
      const annotations = Pairs.of({ __values__: `${i}`, __panel__: `${i >> 1}`, __orgId__: '1' });
      return { status, alert: { ...alert, annotations } };
    });
    const html = mail((sample) => ({ ...sample, groupLabels: Pairs.of({ __org__: '1' }), alerts }));
    expect(html.replace(/<[^>]*>/g, '')).not.toContain('__');
    expect(decodeURIComponent(hrefs(html).join())).toContain('__uid__="u0"');
  });

  it.each([
    [{ __values__: '{"B":97.5,"C":1}' }, 'values: B=97.5, C=1'],
    [{ __value_string__: '[ metric=load value=10 ]' }, 'values: [ metric=load value=10 ]'],
    [{ __values__: '{"B":97.5}', summary: 'The disk is full' }, undefined],
  ])('shows the value of a Grafana alert only without a summary: %j', (given, expected) => {
    for (const pods of [['a'], ['a', 'b']]) {
      const alerts = pods.map((pod) => {
        const { alert, status } = aFlushedAlert('firing', { alertname: 'DiskFull', pod });
        return { status, alert: { ...alert, annotations: Pairs.of(given) } };
      });
      expect(/values: [^<]*/.exec(mail((sample) => ({ ...sample, alerts })))?.[0]).toBe(expected);
    }
  });

  it("shows times in the schedule's zone, or else in UTC, whatever offset the sender used", () => {
    const { alert, status } = aFlushedAlert('firing');
    const startsAtDetail = { offsetMinutes: 480, nanos: 0 };
    const alerts = [{ status, alert: { ...alert, startsAtMs: NOW_MS, startsAtDetail } }];
    expect(mail((sample) => ({ ...sample, alerts }))).toContain(
      'Since Thursday 1 January 00:00 UTC',
    );
    const timeZone = 'Europe/Berlin';
    expect(mail((sample) => ({ ...sample, alerts, timeZone }))).toContain(
      'Since Thursday 1 January 01:00 CET',
    );
  });

  it('shows every alert with its labels, annotations and source', () => {
    const html = mail();
    for (const host of ['host-1', 'host-2', 'host-3']) {
      expect(html).toContain(`>${host}.example.com:9100</strong>`);
      expect(html).toContain(`Instance ${host}.example.com:9100 down`);
    }
    expect(html.match(/>Source<\/a>/g)).toHaveLength(3);
    expect(html.match(SILENCE_OF_ONE_ALERT)).toHaveLength(2);
    expect(html).toContain('2 firing, 1 resolved');
    expect(hrefs(html)).toContain('https://runbooks.example.com/InstanceDown');
    expect(hrefs(html)).toContain('http://tocsin.example.com/x/#/alerts?receiver=team');
    expect(html).toContain('@media (prefers-color-scheme: dark)');
    expect(html.startsWith('<!DOCTYPE html>')).toBe(true);
  });

  it('sets resolved alerts apart by a mark and a background', () => {
    const rows = mail().split('<tr>');
    const resolved = rows.filter((row) => row.includes('background-color: #eef7f1'));
    expect(resolved).toEqual([expect.stringContaining('&#10003; Resolved')]);
    expect(rows.filter((row) => row.includes('>Firing'))).toHaveLength(2);
  });

  it('limits the number of alerts and reports the truncation', () => {
    const many = (sample: TemplateInput): TemplateInput => {
      const [first] = sample.alerts;
      if (first === undefined) throw new Error('there is no alert');
      return { ...sample, alerts: Array.from({ length: 501 }, () => first) };
    };
    const html = mail(many);
    expect(html.match(SILENCE_OF_ONE_ALERT)).toHaveLength(500);
    expect(html).toContain('501 firing');
    expect(html).toContain('no more than 500 firing and 500 resolved alerts are listed here');
    expect(mail()).not.toContain('Too many');
  });

  it('links to a silence of the labels of an alert and its missing severity, whatever is in them', () => {
    const [link] = hrefs(mail(odd))
      .filter((href) => href.includes('/silences/new'))
      .slice(-1);
    const [page, filter = ''] = (link ?? '').split('?filter=');
    expect(page).toBe('http://tocsin.example.com/x/#/silences/new');
    const matchers = parseMatchersUtf8(decodeURIComponent(filter));
    const found = matchers.map(({ name, value, operator }) => [name, operator, value]);
    const expected = { ...LABELS, severity: '', priority: '' };
    expect(found).toEqual(Object.entries(expected).map(([name, value]) => [name, '=', value]));
  });

  it('links to a silence of the labels that the firing alerts share', () => {
    const html = mail((sample) => {
      const alerts = sample.alerts.map(({ status, alert }, i) => {
        const severity = status === 'firing' ? 'warning' : 'critical';
        const labels = LabelSet.of({ alertname: 'A', node: 'a', pod: `p${i}`, severity });
        return { status, alert: { ...alert, labels } };
      });
      return { ...sample, alerts };
    });
    const link = hrefs(html).find((href) => href.includes('scope=group')) ?? '';
    expect(decodeURIComponent(link)).toContain('={alertname="A",node="a",severity="warning"}&');
  });

  it('escapes all alert content', () => {
    const html = mail(odd);
    expect(html).not.toMatch(/<script|<b>|<i>|href="javascript:/);
    expect(html).toContain('&lt;/td&gt;&lt;script&gt;x&lt;/script&gt;');
  });

  it('replaces right-to-left overrides, which would reverse the text after them', () => {
    const html = mail((sample) => {
      const alerts = sample.alerts.map(({ status, alert }, i) => {
        const pairs = { alertname: 'A\u202e', 'x\u202e': 'y\u202e', pod: `${i}\u202egpj.exe` };
        const annotations = Pairs.of({ ...pairs, summary: '\u202e', description: `${i}\u2067` });
        return { status, alert: { ...alert, labels: LabelSet.of(pairs), annotations } };
      });
      return { ...sample, groupLabels: Pairs.of({ 'x\u202e': 'y\u202e' }), alerts };
    });
    expect(html).not.toMatch(/[\u202e\u2067]/);
    expect(html).toContain('0\ufffdgpj.exe');
  });

  it('loads nothing and has nothing but tables, links and one style sheet', () => {
    const tags = new Set([...mail().matchAll(/<([a-z]+)/g)].map(([, tag]) => tag));
    expect([...tags].sort().join(' ')).toBe(
      'a body div head html meta strong style table td title tr',
    );
  });
});
