import { describe, expect, it } from '@jest/globals';
import { contentOf } from '../../src/go/http-client/http-sender.ts';
import { json, plain } from '../../src/receivers/testing/service.ts';
import { alerts } from './alerts.ts';
import { CASES, type ServiceCase } from './cases.ts';
import { Lab } from './lab.ts';
import { TEMPLATED_FIELDS } from './templated-fields.ts';

const NAME = 'KubePodCrashLooping';
const FORBIDDEN = 'forbiddenword';
const ESSENTIAL = /^replaced the message with its essential content after a rejection: /;

function caseOf(kind: string, settings: object): ServiceCase {
  const base = CASES.find((each) => each.kind === kind);
  if (base === undefined) throw new Error(`${kind} has no setup`);
  return { ...base, item: { ...base.item, send_resolved: true, ...settings } };
}

/** The service also rejects any request with `FORBIDDEN`, for a reason that Tocsin does not know. */
function labOf(kind: string, settings: object, fallback = true): { lab: Lab; bodies: string[] } {
  const lab = new Lab(caseOf(kind, settings), { fallback });
  const bodies: string[] = [];
  lab.fault = (request, respond) => {
    const body = contentOf(request.body).bytes.toString();
    bodies.push(body);
    return Promise.resolve(body.includes(FORBIDDEN) ? plain(400, 'bad content') : respond());
  };
  return { lab, bodies };
}

const OVERRIDES: Readonly<Record<string, object>> = {
  incidentio: { metadata: { host: FORBIDDEN } },
  wechat: { to_user: 'alice' },
  // Such a title identifies the incident, so the essential message keeps it.
  opsgenie: { message: NAME },
  victorops: { entity_display_name: NAME },
  jira: { summary: NAME },
};

// A webhook's payload has no known essential part.
const KINDS = Object.entries(TEMPLATED_FIELDS).filter(([kind]) => kind !== 'webhook');

describe.each(KINDS)('a message that %s rejects', (kind, fieldsOf) => {
  const [fields] = fieldsOf((valid = FORBIDDEN) => `{{ "${valid}" }}`);
  const settings = { ...fields, ...OVERRIDES[kind] };

  it('is replaced with its essential content in the same attempt', async () => {
    const { lab } = labOf(kind, settings);
    const report = await lab.notify(alerts(2, lab.clock.now()));
    const warnings = [{ code: 'other', detail: expect.stringMatching(ESSENTIAL) }];
    expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 1, warnings }]);
    expect(lab.service.shown).toMatchObject([{ text: expect.stringContaining(NAME) }]);
  });

  it('is not replaced without the fallback', async () => {
    const { lab } = labOf(kind, settings, false);
    await lab.notify(alerts(2, lab.clock.now()), { forMs: 300_000 });
    expect(lab.service.shown).toEqual([]);
  });
});

describe('the essential message', () => {
  const URL = `https://example.org/${FORBIDDEN}`;

  it.each<[string, object, readonly string[]]>([
    ['slack', { title_link: URL, pretext: 'Hello <@U1>', text: 'cc <@U2>' }, ['@U1', '@U2']],
    ['mattermost', { image_url: URL, fields: [{ title: 'Owner', value: '@ann' }] }, ['@ann']],
    ['discord', { avatar_url: URL, content: 'Look, <@&42>' }, ['@\\u002642']],
    ['pushover', { url: URL, priority: '1' }, ['priority=1']],
    ['pagerduty', { links: [{ href: URL }], severity: 'info' }, ['"severity":"info"']],
    [
      'opsgenie',
      { note: URL, priority: 'P1', responders: [{ type: 'team', name: 'dba' }] },
      ['"P1"', '"dba"', '"tags":["a","b"]'],
    ],
    ['sns', { subject: URL }, ['Name=severity']],
    [
      'jira',
      { fields: { link: `{{ "${URL}" }}`, team: 'dba', security: { name: '{{ "staff" }}' } } },
      ['"team":"dba"', '"security":{"name":"staff"}'],
    ],
  ])('of %s keeps who is notified and how urgently', async (kind, settings, kept) => {
    const { lab, bodies } = labOf(kind, settings);
    await lab.notify(alerts(2, lab.clock.now()));
    expect(lab.service.shown).toHaveLength(1);
    for (const text of kept) expect(bodies.at(-1)).toContain(text);
  });

  it('has the acknowledgement link, and no warning about the rejected request', async () => {
    const { lab } = labOf('telegram', { message: `{{ range .Alerts }}${FORBIDDEN} {{ end }}` });
    const routeLabels = { ack_url: 'https://tocsin.example/ack/0f' };
    const report = await lab.notify(alerts(500, lab.clock.now()), { routeLabels });
    expect(report.integrations).toMatchObject([{ warnings: [{ code: 'other' }] }]);
    expect(lab.service.shown[0]?.text).toContain('Acknowledge');
  });

  it('does not replace the next message', async () => {
    const message = `{{ if gt (len .Alerts) 1 }}${FORBIDDEN}{{ end }} as written`;
    const { lab } = labOf('webex', { message });
    await lab.notify(alerts(2, lab.clock.now()));
    await lab.notify(alerts(1, lab.clock.now()), { group: 'Other' });
    expect(lab.service.shown[1]?.text).toBe(' as written');
  });

  it('arrives if the service allows one request at a time', async () => {
    const { lab } = labOf('webex', { message: FORBIDDEN });
    const { fault } = lab;
    let allowedAtMs = 0;
    lab.fault = (request, respond) => {
      if (lab.clock.now() < allowedAtMs)
        return Promise.resolve(json(429, {}, { 'retry-after': '5' }));
      allowedAtMs = lab.clock.now() + 5000;
      return fault(request, respond);
    };
    const report = await lab.notify(alerts(2, lab.clock.now()));
    expect(report.integrations).toMatchObject([{ kind: 'sent', attempts: 2 }]);
  });

  it('is used for a digest too', async () => {
    const { lab } = labOf('discord', { avatar_url: URL });
    const groups = Array.from({ length: 200 }, (_, i) => `Group${i}x`);
    await lab.notifyOfMany(groups, 60_000);
    const text = lab.service.shown.map((each) => each.text).join();
    expect(lab.service.shown.length).toBeLessThan(groups.length);
    expect(groups.filter((group) => !text.includes(group))).toEqual([]);
  });
});

it('reports a blank text as a failed template, without a rejected request', async () => {
  const { lab, bodies } = labOf('telegram', { message: '{{ .CommonAnnotations.summary }}' });
  const report = await lab.notify(alerts(2, lab.clock.now()));
  const warnings = [{ code: 'template_failed', detail: expect.stringContaining('it is blank') }];
  expect(report.integrations).toMatchObject([{ kind: 'sent', warnings }]);
  expect(bodies).toEqual([expect.stringContaining('because its template produced no text')]);
});

it('omits only the empty field of a Rocket.Chat message', async () => {
  const fields = ['instance', 'team'].map((title) => ({
    title,
    value: `{{ .CommonLabels.${title} }}`,
  }));
  const { lab, bodies } = labOf('rocketchat', { fields, text: 'as written' });
  await lab.notify(alerts(2, lab.clock.now()));
  expect(JSON.parse(bodies.at(-1) ?? '')).toMatchObject({
    attachments: [{ text: 'as written', fields: [{ title: 'team' }] }],
  });
});

describe('a persistent Mattermost notification', () => {
  const settings = {
    pretext: '{{ if eq .Status "firing" }}@alice{{ end }}',
    priority: { priority: 'urgent', persistent_notifications: true },
  };
  const persistence = (bodies: readonly string[]): readonly boolean[] =>
    bodies.map((body) => body.includes('persistent_notifications'));

  it('loses the option only in the message that mentions nobody', async () => {
    const { lab, bodies } = labOf('mattermost', settings);
    for (const resolved of [0, 2, 0]) await lab.notify(alerts(2, lab.clock.now(), resolved));
    expect(persistence(bodies)).toEqual([true, true, false, true]);
    expect(lab.service.shown).toHaveLength(3);
  });

  it('keeps the option after an outage of the server', async () => {
    const { lab, bodies } = labOf('mattermost', settings);
    const { fault } = lab;
    const failure = json(500, { id: 'web.incoming_webhook.general.app_error' });
    lab.fault = (request, respond) =>
      fault(request, () => (bodies.length < 3 ? failure : respond()));
    await lab.notify(alerts(2, lab.clock.now()));
    expect(persistence(bodies)).toEqual([true, false, true]);
  });
});

describe("a large group in version 3 of Jira's API", () => {
  const paragraph =
    '{"type":"paragraph","content":[{"type":"text","text":{{ .Labels.pod | toJson }}}]}';
  const document = `{"type":"doc","version":1,"content":[{{ range $i, $_ := .Alerts }}{{ if $i }},{{ end }}${paragraph}{{ end }}]}`;

  it.each([
    ['a text', {}],
    ['a document', { description: document }],
  ])('fits as %s, and counts the omitted alerts', async (_name, settings) => {
    const api_url = 'https://jira.atlassian.net/rest/api/3';
    const { lab } = labOf('jira', { api_url, ...settings });
    const report = await lab.notify(alerts(500, lab.clock.now()));
    expect(report.integrations).toMatchObject([{ warnings: [{ code: 'alerts_omitted' }] }]);
    expect(lab.service.shown[0]?.text).toMatch(/… and \d+ more/);
    expect(lab.service.shown[0]?.text).not.toContain('\\"type\\"');
  });
});

it("keeps Telegram's mention and the link to omitted alerts in a large group", async () => {
  const line = '<b>Pod:</b> <code>{{ .Labels.pod }}</code> <i>{{ .Status }}</i>\n';
  const message = `{{ range .Alerts }}${line}{{ end }}<a href="tg://user?id=42">On call</a>`;
  const { lab, bodies } = labOf('telegram', { message });
  await lab.notify(alerts(200, lab.clock.now()));
  const { text } = JSON.parse(bodies.at(-1) ?? '') as { text: string };
  const kept = text.match(/<[a-z][^>]*>/g)?.slice(0, 100);
  expect(kept?.slice(-2).join()).toMatch(/tg:\/\/user.*#\/alerts/);
  expect(lab.service.shown[0]?.text.length).toBeGreaterThan(4000);
});
